import { beforeAll, describe, expect, it } from 'vitest';
import { advanceTo, createLab, headerOf, runCommand, topologyOf, type Lab } from '../../../../src/lab/index.ts';

/* What keeps containers on different nodes apart although the nodes see each other. */

let lab: Lab;
const on = async (host: string, line: string): Promise<string> => {
  const { stdout, stderr } = await runCommand(lab, host, line);
  return stdout + stderr;
};
const wait = (seconds: number): Promise<unknown> => advanceTo(lab, lab.now + seconds * 1_000_000);
/** What a container on the first worker gets from the service api, which runs on the second. */
const ask = (client: string, path = ''): Promise<string> =>
  on('swarm-worker1', `docker exec $(docker ps -q -f name=${client}.1) wget -qO- -T 3 api/${path} 2>&1 | tail -1`);

beforeAll(async () => {
  lab = createLab(headerOf(topologyOf({ nodes: 3, managers: 1, swarm: true }), 'overlay'));
  const client = 'docker service create -d --constraint node.hostname==swarm-worker1';
  for (const line of [
    'docker network create -d overlay app',
    'docker network create -d overlay -o com.docker.network.driver.mtu=1350 narrow',
    'docker service create -d --name api --network app --network narrow --constraint node.hostname==swarm-worker2 nginx',
    `${client} --name usual --network app alpine sleep 1d`,
    `${client} --name narrow --network narrow alpine sleep 1d`,
  ])
    await on('swarm-manager', line);
  await wait(15);
  await on(
    'swarm-worker2',
    'docker exec $(docker ps -q) sh -c "cd /usr/share/nginx/html; seq 1000 > large; echo ok > small"',
  );
});

describe('a firewall between nodes', () => {
  const udp = (port: number, verb = 'A'): string => `iptables -${verb} INPUT -p udp --dport ${port} -j DROP`;

  it('that drops 4789/udp keeps data out, not names', async () => {
    expect(await ask('usual', 'small')).toBe('ok\n');
    await on('swarm-worker2', udp(4789));
    expect(await on('swarm-worker2', 'iptables -L INPUT -n')).toContain('udp dpt:4789');
    expect(await ask('usual', 'small')).toBe('wget: download timed out\n');
    expect(await on('swarm-worker1', 'docker exec $(docker ps -q -f name=usual) nslookup api')).toContain('10.0.1.');
    expect(await on('swarm-worker1', 'ping -c 1 swarm-worker2')).toContain(' 0% packet loss');
    await on('swarm-worker2', udp(4789, 'D'));
    expect(await ask('usual', 'small')).toBe('ok\n');
  });

  it('that drops 7946 keeps names out, once both protocols are closed', async () => {
    await on('swarm-worker2', udp(7946));
    await wait(10);
    expect(await ask('usual', 'small')).toBe('ok\n');
    await on('swarm-worker2', udp(7946).replace('udp', 'tcp'));
    await wait(10);
    expect(await ask('usual', 'small')).toBe("wget: bad address 'api'\n");
    await on('swarm-worker2', 'iptables -F INPUT');
    await wait(10);
    expect(await ask('usual', 'small')).toBe('ok\n');
  });
});

describe('a link that carries 1,400 bytes', () => {
  it('lets only small answers through, unless the network was made for it', async () => {
    const between = ['swarm-worker1', 'swarm-worker2'] as const;
    const link = { type: 'link.quality', between, latency: 0, loss: 0 } as const;
    lab.input({ ...link, mtu: 1400 });
    expect(await ask('usual', 'small')).toBe('ok\n');
    expect(await ask('usual', 'large')).toBe('wget: download timed out\n');
    expect(await ask('narrow', 'large')).toBe('1000\n');
    const ping = (size: number): Promise<string> =>
      on('swarm-worker1', `ping -c 1 -W 1 -M do -s ${size} swarm-worker2`);
    expect(await ping(1372)).toContain(' 0% packet loss');
    expect(await ping(1373)).toContain('100% packet loss');
    expect(await ping(1473)).toContain('ping: local error: message too long, mtu=1500\n');
    lab.input({ ...link, mtu: 1500 });
    expect(await ask('usual', 'large')).toBe('1000\n');
  });
});

describe('a connection that is quiet for longer than a load balancer remembers it', () => {
  const logsOf = (name: string): Promise<string> =>
    on('swarm-manager', `docker service logs --raw ${name} | cut -d' ' -f1-5`);

  it('is reset, unless keepalive is quicker or there is no load balancer', async () => {
    const pool = 'docker service create -d --network app -e EVERY=1000';
    await on('swarm-manager', `${pool} --name quiet demo/pool:1`);
    await on('swarm-manager', `${pool} --name kept --sysctl net.ipv4.tcp_keepalive_time=600 demo/pool:1`);
    await on('swarm-manager', `${pool} --name direct -e SERVER=tasks.api:80 demo/pool:1`);
    await wait(1100);
    expect(await logsOf('quiet')).toContain('error: connection reset by peer');
    for (const name of ['kept', 'direct']) {
      expect(await logsOf(name)).not.toContain('error');
      expect((await logsOf(name)).match(/^answer/gm)).toHaveLength(2);
    }
  });
});
