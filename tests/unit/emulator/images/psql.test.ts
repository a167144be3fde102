import { expect, test } from 'vitest';
import { createLab, headerOf, runCommand, topologyOf } from '../../../../src/lab/index.ts';

const lab = createLab(headerOf(topologyOf({ nodes: 1, managers: 1, swarm: false }), 'psql'));
const psql = (script: string, options = '') =>
  runCommand(lab, 'swarm-manager', `echo "${script}" | docker exec -i db psql -qAtU postgres ${options}`);
await runCommand(lab, 'swarm-manager', 'docker run -d --name db -e POSTGRES_PASSWORD=x postgres:16; sleep 10');
await psql('CREATE TABLE t (n text);');

test.each([
  ['', '1\n'],
  ['-f -', '1\n'],
  ['-v ON_ERROR_STOP=1', ''],
])('after an error in a script, psql %s prints %j', async (options, stdout) => {
  expect(await psql('CREATE TABLE t (n text); SELECT 1;', options)).toMatchObject({
    stdout,
    stderr: 'ERROR:  relation "t" already exists\n',
  });
});

test.each([
  'BEGIN',
  'ROLLBACK',
  'SELECT n, count(*) FROM t GROUP BY n HAVING count(*) > 1',
  'SELECT max(length(n)) FROM t',
  'SELECT * FROM pg_stat_activity',
])("%s says that it isn't emulated", async (statement) => {
  expect((await psql(`${statement};`)).stderr).toContain('not emulated by Swarmbox');
});
