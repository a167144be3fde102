import { beforeAll, expect, it } from 'vitest';
import { createLab, headerOf, runCommand, topologyOf } from '../../../../src/lab/index.ts';
import { secretInEnv } from '../../../../src/lessons/checks/definitions/leaks.ts';
import { condition } from '../../../../src/lessons/run/tracker.ts';

const lab = createLab(headerOf(topologyOf({ nodes: 1, managers: 1, swarm: true }), 'leaks'));
const run = async (line: string) => expect(await runCommand(lab, 'swarm-manager', line)).toMatchObject({ exit: 0 });

beforeAll(() => run("echo postgres | docker secret create one -; printf '녹차 p@ss' | docker secret create two -"));

it.each([
  ['ANY=postgres', false],
  ['ANY=녹차 p@ss', false],
  ['URL=mysql://shop:postgres@db/shop', false],
  ['DSN=host=db password=postgres port=1', false],
  ['POSTGRES_USER=postgres', true],
  ['URL=postgres://postgres@db/postgres', true],
  ['KEY_FILE=/run/secrets/postgres', true],
])('with %s, secret-in-env: false is %s', async (variable, holds) => {
  await run(`docker service rm app; docker service create -d --name app -e '${variable}' nginx`);
  expect(condition(secretInEnv('app', false))(lab.view())).toBe(holds);
});
