import { expect, test } from 'vitest';
import { createLab, headerOf, runCommand, topologyOf } from '../../../../src/lab/index.ts';

async function typed(line: string): Promise<string> {
  const lab = createLab(headerOf(topologyOf({ nodes: 2, managers: 1, swarm: false }), 'host-restart'));
  const { stdout, stderr } = await runCommand(lab, 'swarm-manager', line, { limit: 60_000_000 });
  return stderr + stdout;
}

test('a reboot ends the ssh session that asked for it, and the host comes back', async () => {
  expect(await typed('ssh swarm-worker1 reboot; echo $?; sleep 20; ssh swarm-worker1 hostname')).toBe(
    'Connection to swarm-worker1 closed by remote host.\r\n255\nswarm-worker1\n',
  );
});

test('last lists an orderly reboot', async () => {
  expect(await typed('ssh swarm-worker1 reboot 2>/dev/null; sleep 20; ssh swarm-worker1 last -x')).toMatch(
    /^reboot .* still running\nshutdown system down .*\(00:00\)\nreboot .* - .*\n\nwtmp begins /,
  );
});
