import { expect, test } from 'vitest';
import { createLab, headerOf, runCommand, topologyOf } from '../../../src/lab/index.ts';
import { reportsLimit } from '../../../src/lab/rules/limits.ts';

const header = headerOf(topologyOf({ nodes: 1, managers: 1, swarm: true }), 'limits');

test.each([
  ['docker scout', ['refused', 'any']],
  ['vmstat', ['refused', 'any']],
  ['coproc ls', ['refused', 'any']],
  [
    `docker run --rm nginx sh -c 'echo "server { location / { fastcgi_pass a:1; } }" > /etc/nginx/conf.d/a.conf; nginx -t'`,
    ['differs', 'any'],
  ],
  ['docker run --rm node node -e 1', ['refused', 'remark', 'any']],
  ['docker service rm web', []],
])('what %j prints reports the limits %j', async (command, expected) => {
  const { stdout, stderr } = await runCommand(createLab(header), 'swarm-manager', command);
  const kinds = (['refused', 'differs', 'remark', 'any'] as const).filter((kind) =>
    reportsLimit(stdout + stderr, kind),
  );
  expect(kinds, stdout + stderr).toEqual(expected);
});
