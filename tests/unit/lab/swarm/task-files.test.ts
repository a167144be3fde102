import { beforeAll, describe, expect, it } from 'vitest';
import { createLab, headerOf, runCommand, topologyOf, type Lab } from '../../../../src/lab/index.ts';

let lab: Lab;
const run = async (line: string) => {
  const { stdout, stderr } = await runCommand(lab, 'swarm-manager', line);
  return stdout + stderr;
};
const errors = (service: string) =>
  run(`sleep 3; docker service ps --no-trunc --format '{{.CurrentState}} {{.Error}}' ${service}`);

beforeAll(() => {
  lab = createLab(headerOf(topologyOf({ nodes: 1, managers: 1, swarm: true }), 'files'));
});

describe.each(['secret', 'config'])('a task with a %s', (kind) => {
  it('fails after a rollback to one that was removed', async () => {
    const id = (await run(`echo old | docker ${kind} create old -`)).trim();
    await run(`echo new | docker ${kind} create new -`);
    await run(`docker service create --name web --${kind} old nginx`);
    await run(`docker service update --${kind}-rm old --${kind}-add new web`);
    await run(`docker ${kind} rm old`);
    await run('docker service rollback -d web');
    expect(await errors('web')).toContain(
      `"starting container failed: unable to get ${kind} from ${kind} store: ${kind} ${id} not found"`,
    );
    await run('docker service rm web');
  });

  it.each(['uid', 'gid'])('fails if its %s is a name', async (owner) => {
    await run(`docker service create -d --name app-${owner} --${kind} source=new,target=/x,${owner}=nginx nginx`);
    expect(await errors(`app-${owner}`)).toMatch(
      /^Failed .*"starting container failed: strconv.Atoi: parsing "nginx": invalid syntax"$/m,
    );
  });
});
