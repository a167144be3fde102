import { describe, expect, it } from 'vitest';
import { createLab, headerOf, runCommand, topologyOf } from '../../../../src/lab/index.ts';

/* The results of port tests on a swarm: nodes gossip on 7946, managers answer on 2377, tunnels use 4789/udp. */

const [manager, worker, other] = ['swarm-manager', 'swarm-worker1', 'swarm-worker2'] as const;

const swarm = () => createLab(headerOf(topologyOf({ nodes: 3, managers: 1, swarm: true }), 'ports'));

async function run(lab: ReturnType<typeof swarm>, host: string, line: string) {
  const { stdout, stderr, exit } = await runCommand(lab, host, line);
  return { text: stdout + stderr, exit };
}

describe('the ports of a swarm', () => {
  it.each([
    [worker, `nc -zv ${other} 7946`, 0, '7946 port [tcp/*] succeeded!'],
    [worker, `nc -zvu ${other} 7946`, 0, '7946 port [udp/*] succeeded!'],
    [worker, `nc -zvu ${other} 4789`, 0, '4789 port [udp/*] succeeded!'],
    [worker, `nc -zvu ${other} 4790`, 1, ''],
    [worker, `nc -zv ${manager} 2377`, 0, 'succeeded!'],
    [manager, `nc -zv ${worker} 2377`, 1, 'Connection refused'],
    [manager, `curl -s ${manager}:2377`, 56, ''],
    [manager, `apt-get install -y telnet > /dev/null; telnet ${worker} 7946`, 1, `Connected to ${worker}.`],
  ])('%s: %s', async (host, line, exit, text) => {
    const found = await run(swarm(), host, line);
    expect(found.text).toContain(text);
    expect(found.exit).toBe(exit);
  });

  it('cannot be reached over a cut link, which a test by UDP does not notice', async () => {
    const lab = swarm();
    lab.input({ type: 'link', between: [worker, other], cut: true });
    expect(await run(lab, worker, `nc -zv -w 2 ${other} 7946`)).toMatchObject({
      exit: 1,
      text: expect.stringContaining('timed out') as string,
    });
    expect((await run(lab, worker, `nc -zv -w 2 ${manager} 7946`)).exit).toBe(0);
    expect((await run(lab, worker, `nc -zvu ${other} 4789`)).text).toContain('succeeded!');
  });

  it('keep a manager from starting if another program has them', async () => {
    const lab = swarm();
    const taken =
      'manager stopped: failed to listen on remote API address: listen tcp 0.0.0.0:2377: bind: address already in use';
    await run(lab, manager, 'nc -l -p 2377 2> /dev/null; systemctl stop docker; nc -l -p 2377 &');
    await run(lab, manager, 'systemctl start docker');
    expect((await run(lab, manager, 'docker info')).text).toContain(` Swarm: error\n  NodeID: `);
    expect((await run(lab, manager, 'docker info')).text).toContain(`  Error: ${taken}\n`);
    await run(lab, manager, 'docker swarm leave --force');
    expect(await run(lab, manager, 'docker swarm init')).toEqual({
      text: `Error response from daemon: ${taken}\n`,
      exit: 1,
    });
    await run(lab, manager, 'pkill nc');
    expect((await run(lab, manager, 'docker swarm init')).exit).toBe(0);
    const token = (await run(lab, manager, 'docker swarm join-token -q manager')).text.trim();
    await run(lab, worker, 'docker swarm leave; nc -l -p 2377 &');
    const join = await run(lab, worker, `docker swarm join --token ${token} ${manager}:2377`);
    expect(join).toEqual({ text: `Error response from daemon: ${taken}\n`, exit: 1 });
    // The node had a certificate, but has never reported its name.
    expect((await run(lab, manager, 'docker node ls')).text).toMatch(/^\w{25} {21,}Unknown {3}Active +$/m);
  });

  it('are closed on a host that has left', async () => {
    const lab = swarm();
    await run(lab, worker, 'docker swarm leave');
    expect((await run(lab, manager, `nc -zv ${worker} 7946`)).text).toContain('Connection refused');
    expect((await run(lab, worker, 'ss -Htuln')).text).not.toMatch(/7946|4789/);
  });
});
