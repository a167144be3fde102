import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { createLab, replayLab, type Fault, type Lab } from '../../../src/library/index.ts';

/** The number of tasks that a lab's swarm should run. */
const wanted = (lab: Lab): number =>
  Object.values(lab.view().swarm?.tasks ?? {}).filter(({ desiredState }) => desiredState === 'running').length;

/** Collects console warnings until the test ends. */
function captureWarnings(): string[] {
  const warnings: string[] = [];
  const spy = vi.spyOn(console, 'warn').mockImplementation((text: string) => void warnings.push(text));
  onTestFinished(() => spy.mockRestore());
  return warnings;
}

describe('a lab of a program', () => {
  it('runs commands, lets time pass and shows its state', async () => {
    const lab = createLab();
    expect(lab.hosts).toEqual(['swarm-manager', 'swarm-worker1', 'swarm-worker2']);
    const created = await lab.run('docker service create --detach --name web --replicas 3 nginx');
    expect(created).toMatchObject({ exitCode: 0, stderr: '' });
    await lab.waitFor((view) => Object.values(view.swarm?.services ?? {})[0]?.running === 3);
    expect(wanted(lab)).toBe(3);

    const began = lab.now.getTime();
    await lab.inject({ type: 'power', host: 'swarm-worker1', on: false });
    await lab.advance(60);
    expect(lab.now.getTime() - began).toBe(60_000);
    expect(wanted(lab)).toBe(3);
    expect((await lab.run('docker node ls')).stdout).toMatch(/swarm-worker1 +Down/);
  });

  it('has files, and runs commands on any host', async () => {
    const lab = createLab({ nodes: 4, managers: 3 });
    expect(lab.hosts).toEqual(['swarm-manager', 'swarm-manager2', 'swarm-manager3', 'swarm-worker1']);
    await lab.writeFile('/srv/app/compose.yaml', 'services: { web: { image: nginx } }\n');
    const deployed = await lab.run('docker stack deploy --detach -c /srv/app/compose.yaml app');
    expect(deployed).toMatchObject({ exitCode: 0 });
    await lab.run('echo here > /tmp/note', { host: 'swarm-worker1' });
    expect(lab.readFile('/tmp/note', { host: 'swarm-worker1' })).toBe('here\n');
    expect(lab.readFile('/tmp/note')).toBeUndefined();
  });

  it('ends a command after its time limit, and returns its output', async () => {
    const lab = createLab({ nodes: 1 });
    expect(await lab.run('echo begun; sleep 100', { timeout: 5 })).toEqual({
      stdout: 'begun\n',
      stderr: '',
      exitCode: 124,
    });
    expect((await lab.run('tty', { terminal: { cols: 80, rows: 24 } })).stdout).toBe('/dev/pts/0\r\n');
  });

  it('performs calls in their order, awaited or not, without effect on other labs', async () => {
    const [a, b] = [createLab({ seed: 'a' }), createLab({ seed: 'a' })];
    const answers = await Promise.all([
      a.run('docker service create --detach --name web nginx'),
      a.run('docker service ls -q'),
      b.run('docker service ls -q'),
    ]);
    expect(answers.map(({ stdout }) => stdout === '')).toEqual([false, false, true]);
    await b.run('docker service create --detach --name web nginx');
    await b.run('docker service ls -q');
    const ids = [a, b].map((lab) => Object.keys(lab.view().swarm?.services ?? {}));
    expect(ids[0]).toEqual(ids[1]);
  });

  it('can be created again from its script', async () => {
    const lab = createLab({ seed: 'again' });
    await lab.run('docker service create --name web --replicas 2 nginx');
    await lab.inject({ type: 'link', between: ['swarm-manager', 'swarm-worker2'], cut: true });
    await lab.run('docker service logs -f web', { timeout: 3 });
    await lab.advance(40);
    const copy = await replayLab(JSON.parse(JSON.stringify(lab.script())));
    expect(copy.digest()).toBe(lab.digest());
    expect(copy.now).toEqual(lab.now);
    const line = 'docker service update --force web; docker service ps web';
    expect(await copy.run(line)).toEqual(await lab.run(line));
  });

  it('has a view in which the example of its page finds the services', async () => {
    const lab = createLab({ nodes: 1 });
    await lab.run('docker service create --name web nginx');
    // In strict programs, the view of hosts that form a swarm always contains a swarm.
    expect(Object.values(lab.view().swarm.services).map(({ name, running }) => [name, running])).toEqual([['web', 1]]);
    expect(createLab({ nodes: 1, swarm: false }).view().swarm).toBeUndefined();
  });

  it('warns about an unknown option once, and otherwise ignores it', async () => {
    const warnings = captureWarnings();
    const lab = createLab({ nodes: 1, node: 5 });
    expect(lab.hosts).toEqual(['swarm-manager']);
    for (let i = 0; i < 2; i++) expect((await lab.run('echo hi', { cwd: '/' })).stdout).toBe('hi\n');
    await lab.writeFile('/a', 'text', { mode: 0o600 });
    expect(lab.readFile('/a', { encoding: 'utf8' })).toBe('text');
    await lab.inject({ type: 'power', host: 'swarm-manager', on: false, reason: 'test' });
    expect(Object.values(lab.view().hosts)).toMatchObject([{ powered: false }]);
    expect(warnings).toEqual([
      'swarmbox: createLab ignores the unknown option "node". Its options are nodes, managers, swarm, engine, seed, start, images, logins, twin, showValues.',
      'swarmbox: run ignores the unknown option "cwd". Its options are host, timeout, terminal.',
      'swarmbox: writeFile ignores the unknown option "mode". Its options are host.',
      'swarmbox: readFile ignores the unknown option "encoding". Its options are host.',
      'swarmbox: inject ignores part of a "power" fault: it has no field "reason".',
    ]);
  });

  it('treats a numeric seed like the same digits as a string', () => {
    const warnings = captureWarnings();
    const lab = createLab({ nodes: 1, seed: 42 });
    expect(lab.digest()).toBe(createLab({ nodes: 1, seed: '42' }).digest());
    expect(lab.digest()).not.toBe(createLab({ nodes: 1, seed: 43 }).digest());
    // Users' snapshots contain such IDs, so they must stay the same from release to release.
    expect(Object.keys(lab.view().swarm.nodes)).toEqual(['37apfhv6lam5pwmjxdpqcp41a']);
    expect(lab.script().header.seed).toBe('42');
    expect(warnings).toEqual([]);
  });

  it('converts a seed or a swarm option of another type, with a warning', () => {
    const warnings = captureWarnings();
    const lab = createLab({ nodes: 1, seed: 7n, swarm: 0 } as object);
    expect(lab.digest()).toBe(createLab({ nodes: 1, seed: '7', swarm: false }).digest());
    expect(warnings).toEqual([
      'swarmbox: swarm should be true or false. Using false.',
      'swarmbox: seed should be a string or a number. Using "7".',
    ]);
  });

  it('rejects an unknown field in the description of an image', () => {
    expect(() => createLab({ images: { app: { prot: 1 } as object } })).toThrow(
      'images["app"] has no field "prot". Its fields are port, answers, log, startsIn, exit, jobs, tags, webApp. Did you mean "port"?',
    );
  });

  it('has its own images and the requested date, also after a reset', async () => {
    const start = new Date('2027-01-01T00:00:00Z');
    const lab = createLab({ nodes: 1, start, images: { shop: { port: 8080, answers: { '/': 'open' } } } });
    const line = 'docker run -d --name shop -p 80:8080 shop > /dev/null; sleep 1; curl -s localhost';
    expect((await lab.run(line)).stdout).toBe('open');
    expect((await (await replayLab(lab.script())).run('curl -s localhost')).stdout).toBe('open');
    await lab.reset();
    expect(lab.now).toEqual(start);
    expect((await lab.run(line)).stdout).toBe('open');
  });

  it('explains in its errors what a call should contain', async () => {
    expect(() => createLab({ nodes: 0 })).toThrow('nodes must be a whole number from 1 to 100, not 0.');
    expect(() => createLab({ nodes: 2, managers: 3 })).toThrow('managers must be a whole number from 1 to 2, not 3.');
    const lab = createLab({ nodes: 2 });
    const hosts = 'There is no host "worker" in this lab. Its hosts are swarm-manager, swarm-worker1.';
    await expect(lab.run('ls', { host: 'worker' })).rejects.toThrow(hosts);
    await expect(lab.inject({ type: 'link', between: ['worker', 'swarm-worker1'], cut: true })).rejects.toThrow(hosts);
    await expect(lab.inject({ type: 'disk', host: 'swarm-worker1' } as Fault)).rejects.toThrow('does not understand');
    await expect(lab.writeFile('compose.yaml', '')).rejects.toThrow('begin it with /');
    await expect(lab.writeFile('/etc', '')).rejects.toThrow('/etc cannot be written on swarm-manager');
    await expect(lab.advance(-1)).rejects.toThrow('seconds must be a number of seconds from 0 up, not -1.');
    await expect(lab.waitFor((view) => view.swarm === undefined, 2)).rejects.toThrow(
      /within 2 s .*swarm === undefined/,
    );
    expect((await lab.run('hostname')).stdout).toBe('swarm-manager\n');
  });
});
