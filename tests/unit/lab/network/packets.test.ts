// @module-tag slow
import { beforeEach, describe, expect, it } from 'vitest';
import { advanceTo, createLab, headerOf, runCommand, topologyOf, type Lab } from '../../../../src/lab/index.ts';

/* What the network tools show of faults that the recorder can't produce, and who may use them. */

let lab: Lab;
const on = async (host: string, line: string): Promise<string> => {
  const { stdout, stderr } = await runCommand(lab, host, line);
  return stdout + stderr;
};
const manager = (line: string): Promise<string> => on('swarm-manager', line);
const worker = (line: string): Promise<string> => on('swarm-worker1', line);

const request = (path = ''): string => `docker exec client wget -qO /dev/null -T 2 web/${path} 2>/dev/null`;
const works = async (line: string): Promise<boolean> => (await manager(`${line} >/dev/null; echo $?`)) === '0\n';
const capture = (options: string, line: string, prefix = ''): Promise<string> =>
  manager(`${prefix} timeout 4 tcpdump -n ${options} 2>/dev/null & sleep 1; ${line} >/dev/null; wait`);
const balancer = 'nsenter --net=$(echo /var/run/docker/netns/lb_*)';

beforeEach(async () => {
  lab = createLab(headerOf(topologyOf({ nodes: 2, managers: 1, swarm: true }), 'packets'));
  await manager('docker network create -d overlay --attachable app');
  await manager('docker service create --name web --network app --constraint node.role==worker -p 8080:80 nginx');
  await manager('docker run -d --name client --network app alpine sleep 1d');
});

describe('a vmxnet3 card', () => {
  beforeEach(() => void lab.input({ type: 'nic', host: 'swarm-worker1', driver: 'vmxnet3' }));
  const received = (): Promise<string> => capture('-vv src swarm-worker1 and port 4789', request());

  it('breaks connections over VXLAN, but not pings', async () => {
    expect(await works(request())).toBe(false);
    expect(await works('docker exec client ping -c 1 tasks.web')).toBe(true);
    expect(await works('curl -sm 2 swarm-worker1:8080')).toBe(true);
    expect(await received()).toContain('[bad udp cksum');
    expect(await worker('ethtool -i eth0')).toContain('driver: vmxnet3\n');
  });

  it("shows in the receiver's UDP counters", async () => {
    expect(await manager('sleep 5; netstat -su')).toMatch(/^Udp:\n +[1-9]\d* packets received\n +0 packets to unknown/);
    expect(await manager('netstat -su')).not.toContain('InCsumErrors');
    await works(request());
    expect(await manager('netstat -su')).toMatch(/ ([1-9]\d*) packet receive errors\n[^]* InCsumErrors: \1\n/);
    expect(await worker('netstat -su')).not.toContain('InCsumErrors');
  });

  it.each(['tx', 'tx-checksum-ip-generic'])('works with %s off, until the next boot', async (feature) => {
    await worker(`ethtool -K eth0 ${feature} off`);
    expect(await works(request())).toBe(true);
    expect(new Set((await received()).match(/\[.*udp.*?\]/g))).toEqual(new Set(['[udp sum ok]']));
    for (const isOn of [false, true]) lab.input({ type: 'power', host: 'swarm-worker1', on: isOn });
    await manager('sleep 5');
    expect(await worker('ethtool -k eth0')).toContain('tx-checksum-ip-generic: on\n');
  });
});

describe('an idle connection through a virtual IP', () => {
  const pool = (options = ''): Promise<string> =>
    manager(`docker run -d --name pool --network app -e SERVER=web:80 -e EVERY=1000 ${options} demo/pool:1; sleep 0.5`);
  const entries = (): Promise<string> => manager(`${balancer} ipvsadm -Lnc`);
  const socket = (): Promise<string> => manager("nsenter -n -t $(docker inspect -f '{{.State.Pid}}' pool) ss -tnoH");

  it('leaves the table after 15 minutes, while its socket stays open', async () => {
    await pool();
    expect(await entries()).toContain('TCP 14:59  ESTABLISHED');
    lab.input({ type: 'skip', span: 900_000_000 });
    expect(await entries()).not.toContain('TCP');
    expect(await socket()).toMatch(/^ESTAB .* timer:\(keepalive,104min,0\)/);
  });

  it('is refreshed by keepalive', async () => {
    await pool('--sysctl net.ipv4.tcp_keepalive_time=600');
    await advanceTo(lab, lab.now + 900_000_000);
    expect(await entries()).toContain('TCP 09:59  ESTABLISHED');
  });

  it.each(['postgres -c tcp_keepalives_idle=600', '--sysctl net.ipv4.tcp_keepalive_time=600 postgres'])(
    'is refreshed by the server: %s',
    async (server) => {
      await manager(`docker service create --name db --network app -e POSTGRES_PASSWORD=x ${server}; sleep 10`);
      await pool('-e SERVER=db:5432');
      await advanceTo(lab, lab.now + 900_000_000);
      expect(await entries()).toContain('ESTABLISHED');
    },
  );

  it('survives with a longer timeout', async () => {
    await manager(`${balancer} ipvsadm --set 3600 0 0`);
    await pool();
    await advanceTo(lab, lab.now + 1_010_000_000);
    expect(await manager('docker logs pool | grep -c ^answer')).toBe('2\n');
  });
});

it('shows the retransmissions of packets that are too large for a link', async () => {
  await worker('docker exec $(docker ps -q) sh -c "seq 1000 > /usr/share/nginx/html/large"');
  lab.input({ type: 'link.quality', between: ['swarm-manager', 'swarm-worker1'], latency: 0, loss: 0, mtu: 1400 });
  expect(await works('docker exec client ping -c 1 -W 1 -s 1322 tasks.web')).toBe(true);
  expect(await works('docker exec client ping -c 1 -W 1 -s 1323 tasks.web')).toBe(false);
  expect((await capture('greater 1400', request('large'), 'ssh swarm-worker1')).match(/seq 1:1399,/g)).toHaveLength(4);
  expect(await capture('greater 1400', request('large'))).toBe('\n');
  await worker('ip link set eth0 mtu 1400');
  expect(await works(request('large'))).toBe(true);
});

it('respects the MTU of the ingress network', async () => {
  lab.input({ type: 'link.quality', between: ['swarm-manager', 'swarm-worker1'], latency: 0, loss: 0, mtu: 600 });
  expect(await works('curl -sm 2 localhost:8080')).toBe(false);
  await manager('docker service update --publish-rm 80 web; yes | docker network rm ingress; sleep 5');
  await manager('docker network create -d overlay --ingress -o com.docker.network.driver.mtu=600 ingress');
  await manager('docker node update swarm-manager');
  await manager('docker service update --publish-add 8080:80 web');
  expect(await works('curl -sm 2 localhost:8080')).toBe(true);
});

it('hides the traffic of an encrypted network in ESP', async () => {
  expect(await capture('-A port 4789', request())).toContain('Welcome to nginx');
  await manager('docker network create -d overlay --attachable -o encrypted safe; docker network connect safe client');
  await manager('docker service update --network-rm app --network-add safe web');
  const packets = await capture('-A esp or port 4789', request());
  expect(packets).toContain('ESP(spi=');
  expect(packets).not.toMatch(/VXLAN|nginx/);
  await worker('iptables -A INPUT -p esp -j DROP');
  expect(await works(request())).toBe(false);
});

it('counts the gossip that a rule drops', async () => {
  await manager('sleep 60; iptables -A INPUT -p udp --dport 7946 -j DROP; sleep 10');
  expect(await manager("iptables -vnL INPUT 1 | awk '{print $1, $2}'")).toBe('20 2130\n');
});

it('brings the routing mesh back after a reboot', async () => {
  for (const isOn of [false, true]) lab.input({ type: 'power', host: 'swarm-manager', on: isOn });
  expect(await worker('sleep 40; curl -sI swarm-manager:8080')).toContain('200 OK');
  expect(await manager('ls /run/docker/netns | cut -c1-2; ip -br link | grep -c veth')).toBe('1-\nin\n1\n');
});

it('drops packets that NAT rules send in circles', async () => {
  await manager(
    'iptables -P FORWARD ACCEPT; iptables -t nat -A PREROUTING -p tcp --dport 9 -j DNAT --to 192.168.99.102',
  );
  await worker(
    'iptables -P FORWARD ACCEPT; iptables -t nat -A PREROUTING -p tcp --dport 9 -j DNAT --to 192.168.99.101',
  );
  expect(await works('nc -z -w 2 swarm-worker1 9')).toBe(false);
});

it('needs capabilities in a container', async () => {
  const run = (options: string, line: string): Promise<string> =>
    manager(`docker run --rm -v /var/run/docker/netns:/netns ${options} nicolaka/netshoot ${line}`);
  const inspect = 'nsenter --net=/netns/ingress_sbox ipvsadm';
  expect(await run('', inspect)).toContain('Operation not permitted');
  expect(await run('--privileged', inspect)).toContain('FWM');
  expect(await run('--network host', 'iptables -F')).toContain('Permission denied');
  await run('--network container:client --cap-add NET_ADMIN', 'iptables -A OUTPUT -j DROP');
  expect(await works(request())).toBe(false);
});

it('logs packets to the kernel', async () => {
  await worker("iptables -A DOCKER-USER -p tcp --syn -j LOG --log-prefix 'new: '");
  await manager('curl -s swarm-worker1:8080');
  expect(await worker('dmesg | grep new:')).toMatch(
    /^.*new: IN=eth0 OUT=docker_gwbridge SRC=192.168.99.101 .* DPT=8080 .*SYN.*\n$/,
  );
});

it('looks up the type of record that was asked for', async () => {
  const lines = 'dig +short -x $(dig +short tasks.web); host -t mx web; dig +noall +question web; dig +trace web';
  expect(await manager(`docker run -q --network app nicolaka/netshoot sh -c '${lines}' 2>&1 | tail -4`)).toMatch(
    /^web\.1\.\w+\.app\.\nweb has no MX record\n;web\.\s+IN\tA\ndig: option \+trace is not emulated by Swarmbox\.\n$/,
  );
});

it('moves a published port when its container changes networks', async () => {
  await manager(
    'docker run -d --name site -p 8085:80 nginx; docker network create other; docker network connect other site',
  );
  await manager('docker network disconnect bridge site; docker run -d alpine sleep 1d');
  expect(await worker('curl -sI swarm-manager:8085')).toContain('200 OK');
});

it('names the process that listens on each port', async () => {
  await manager('docker run -d -p 8085:80 nginx');
  const line = 'timeout 2 nc -l 9000 & sleep 1; for port in 22 8080 8085 9000; do lsof -i :$port | tail -1; done';
  expect(await manager(`${line} | cut -d' ' -f1 | xargs`)).toBe('sshd dockerd docker-pr nc\n');
});
