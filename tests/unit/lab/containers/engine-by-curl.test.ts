import { expect, it } from 'vitest';
import { headerOf } from '../../../../src/lab/create.ts';
import { createLab, runCommand } from '../../../../src/lab/index.ts';

it('the engine accepts JSON from curl, and reports invalid JSON', async () => {
  const lab = createLab(headerOf({ hosts: [{ name: 'node1', address: '192.168.99.101' }] }, 'curl'));
  const post = async (path: string, body: string): Promise<string> =>
    (
      await runCommand(
        lab,
        'node1',
        `curl -s --unix-socket /var/run/docker.sock -H 'Content-Type: application/json' -d '${body}' http://d${path}`,
      )
    ).stdout;
  expect(await post('/volumes/create', '{"Name":"kept"}')).toMatch(/"Name":"kept"/);
  expect((await runCommand(lab, 'node1', 'docker volume ls -q')).stdout).toBe('kept\n');
  // The engine returns a swarm's ID as JSON, too.
  expect(await post('/swarm/init', '{"AdvertiseAddr":"192.168.99.101"}')).toMatch(/^"[0-9a-z]{25}"\n$/);
  expect(await post('/volumes/create', 'Name')).toBe(
    '{"message":"invalid JSON: invalid character \'N\' looking for beginning of value"}\n',
  );
});
