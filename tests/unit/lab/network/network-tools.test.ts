import { beforeAll, describe, expect, it } from 'vitest';
import { advanceTo, createLab, headerOf, runCommand, type Lab } from '../../../../src/lab/index.ts';
import { second } from '../../../../src/emulator/sim/index.ts';

/* Network tools, in a container on an overlay (BusyBox, as recorded) and on a host (Debian). */

const hosts = ['swarm-manager', 'swarm-worker1'];
let lab: Lab;

const typed = async (line: string): Promise<{ text: string; exit: number }> => {
  const { stdout, stderr, exit } = await runCommand(lab, 'swarm-manager', line);
  return { text: stdout + stderr, exit };
};
const inside = (line: string): Promise<{ text: string; exit: number }> => typed(`docker exec box ${line}`);

beforeAll(async () => {
  const topology = hosts.map((name, i) => ({ name, address: `192.168.99.10${String(i + 1)}` }));
  lab = createLab(headerOf({ hosts: topology, swarm: hosts }, 'tools'));
  await typed('docker network create -d overlay --attachable --subnet 10.0.9.0/24 net');
  await typed('docker service create -d --name web --network net alicek106/book:hostname');
  await typed('docker run -d --name box --network net alpine sleep 100000');
  await advanceTo(lab, lab.now + 6 * second);
});

describe('in a BusyBox container', () => {
  it('ifconfig shows the overlay, the gateway bridge and the loopback', async () => {
    const { text } = await inside('ifconfig');
    expect(text.split('\n\n').map((part) => part.split('\n')[0])).toEqual([
      expect.stringMatching(/^eth0 {6}Link encap:Ethernet {2}HWaddr 02:42:0A:00:09:[0-9A-F]{2} {2}$/),
      expect.stringMatching(/^eth1 {6}Link encap:Ethernet {2}HWaddr [0-9A-F][26AE](:[0-9A-F]{2}){5} {2}$/),
      'lo        Link encap:Local Loopback  ',
      '',
    ]);
    expect(text).toMatch(/inet addr:10\.0\.9\.\d+ {2}Bcast:10\.0\.9\.255 {2}Mask:255\.255\.255\.0\n/);
    expect(text).toContain('          UP BROADCAST RUNNING MULTICAST  MTU:1450  Metric:1\n');
    expect(text).toMatch(/inet addr:172\.18\.0\.\d+ {2}Bcast:172\.18\.255\.255 {2}Mask:255\.255\.0\.0\n/);
  });

  it('ip shows addresses and routes', async () => {
    const { text } = await inside('ip addr show eth0');
    expect(text).toMatch(
      /^\d+: eth0@if\d+: <BROADCAST,MULTICAST,UP,LOWER_UP,M-DOWN> mtu 1450 qdisc noqueue \n {4}link\/ether 02:42:0a:00:09:\w\w brd ff:ff:ff:ff:ff:ff\n {4}inet 10\.0\.9\.\d+\/24 brd 10\.0\.9\.255 scope global eth0\n {7}valid_lft forever preferred_lft forever\n$/,
    );
    expect((await inside('ip route')).text).toMatch(
      /^default via 172\.18\.0\.1 dev eth1 \n10\.0\.9\.0\/24 dev eth0 scope link {2}src 10\.0\.9\.\d+ \n172\.18\.0\.0\/16 dev eth1 scope link {2}src 172\.18\.0\.\d+ \n$/,
    );
  });

  it('ip shows the IPv6 address of the loopback interface, unless it is asked for IPv4', async () => {
    const families = async (flags: string): Promise<unknown> => (await inside(`ip ${flags}`)).text.match(/inet6? \S+/g);
    expect(await families('addr show lo')).toEqual(['inet 127.0.0.1/8', 'inet6 ::1/128']);
    expect(await families('-4 addr show lo')).toEqual(['inet 127.0.0.1/8']);
    expect(await families('-o -6 addr')).toEqual(['inet6 ::1/128']);
  });

  it('nslookup queries 127.0.0.11 for IPv4 and IPv6', async () => {
    expect(await inside('nslookup web')).toEqual({
      text: 'Server:\t\t127.0.0.11\nAddress:\t127.0.0.11:53\n\nNon-authoritative answer:\nName:\tweb\nAddress: 10.0.9.2\n\nNon-authoritative answer:\n\n',
      exit: 0,
    });
    const unknown = "** server can't find nosuch: NXDOMAIN\n\n";
    expect(await inside('nslookup nosuch')).toEqual({
      text: `Server:\t\t127.0.0.11\nAddress:\t127.0.0.11:53\n\n${unknown}${unknown}`,
      exit: 1,
    });
  });

  it('nslookup finds the container of an address, but none for a virtual address', async () => {
    const [, task = ''] = /Address: (\S+)/.exec((await inside('nslookup tasks.web')).text) ?? [];
    expect((await inside(`nslookup ${task}`)).text).toMatch(
      /\n\d+\.9\.0\.10\.in-addr\.arpa\tname = web\.1\.\w{25}\.net\n/,
    );
    expect((await inside('nslookup 10.0.9.2')).exit).toBe(1);
  });

  it('ping prints statistics, and reports an unknown name', async () => {
    expect((await inside('ping -c 2 tasks.web')).text).toMatch(
      /^PING tasks\.web \((10\.0\.9\.\d+)\): 56 data bytes\n64 bytes from \1: seq=0 ttl=64 time=0\.\d{3} ms\n64 bytes from \1: seq=1 ttl=64 time=0\.\d{3} ms\n\n--- tasks\.web ping statistics ---\n2 packets transmitted, 2 packets received, 0% packet loss\nround-trip min\/avg\/max = 0\.\d{3}\/0\.\d{3}\/0\.\d{3} ms\n$/,
    );
    expect(await inside('ping -c 1 nosuch')).toEqual({ text: "ping: bad address 'nosuch'\n", exit: 1 });
    const silent = await inside('ping -c 2 -W 1 10.0.9.250');
    expect(silent.text).toContain('2 packets transmitted, 0 packets received, 100% packet loss\n');
    expect(silent.exit).toBe(1);
  });
});

describe('on a Debian host', () => {
  it('ip shows whether a bridge is in use, and by what', async () => {
    expect((await typed('ip link show docker0')).text).toContain(
      'docker0: <NO-CARRIER,BROADCAST,MULTICAST,UP> mtu 1500 qdisc noqueue state DOWN mode DEFAULT group default ',
    );
    await typed('docker run -d --name plugged alpine sleep 1000');
    expect((await typed('ip a')).text).toMatch(
      /\d+: veth[0-9a-f]{7}@if\d+: <BROADCAST,MULTICAST,UP,LOWER_UP> mtu 1500 qdisc noqueue master docker0 state UP group default \n/,
    );
    await typed('docker rm -f plugged');
  });

  it('ping, ip and getent have Debian’s format', async () => {
    expect((await typed('ping -c 1 swarm-worker1')).text).toMatch(
      /^PING swarm-worker1 \(192\.168\.99\.102\) 56\(84\) bytes of data\.\n64 bytes from swarm-worker1 \(192\.168\.99\.102\): icmp_seq=1 ttl=64 time=0\.[67]\d\d ms\n\n--- swarm-worker1 ping statistics ---\n1 packets transmitted, 1 received, 0% packet loss, time 0ms\nrtt min\/avg\/max\/mdev = /,
    );
    expect(await typed('ping -c 1 nosuch')).toEqual({ text: 'ping: nosuch: Name or service not known\n', exit: 2 });
    expect((await typed('ip route')).text).toContain(
      '192.168.99.0/24 dev eth0 proto kernel scope link src 192.168.99.101 \n',
    );
    expect((await typed('ip -4 a s docker0')).text).toContain('inet 172.17.0.1/16 brd 172.17.255.255 scope global');
    expect((await typed('getent hosts swarm-worker1')).text).toBe('192.168.99.102  swarm-worker1\n');
    expect((await typed('getent hosts nosuch')).exit).toBe(2);
  });

  it('ping distinguishes a silent host from an unused address', async () => {
    lab.input({ type: 'link', between: ['swarm-manager', 'swarm-worker1'], cut: true });
    expect((await typed('ping -c 1 -W 1 swarm-worker1')).text).toContain(
      '1 packets transmitted, 0 received, 100% packet loss, time 0ms\n',
    );
    lab.input({ type: 'link', between: ['swarm-manager', 'swarm-worker1'], cut: false });
    expect((await typed('ping -c 1 192.168.99.200')).text).toContain(
      'From 192.168.99.101 icmp_seq=1 Destination Host Unreachable\n',
    );
  });
});

describe('listening sockets and packet rules', () => {
  it('ss and netstat show what a manager and its published ports listen on', async () => {
    await typed('docker service create -d --name site -p 8080:80 --network net alicek106/book:hostname');
    await advanceTo(lab, lab.now + 5 * second);
    const { text } = await typed('ss -tlnp');
    expect(text).toMatch(/^LISTEN 0 +4096 +\*:2377 +\*:\* +users:\(\("dockerd",pid=\d+,fd=\d+\)\)$/m);
    expect(text).toMatch(/^LISTEN 0 +4096 +\*:8080 /m);
    expect((await typed('ssh swarm-worker1 netstat -tln')).text).toMatch(
      /^tcp6 {7}0 {6}0 :::8080 {17}:::\* {20}LISTEN {5}$/m,
    );
  });

  it('iptables shows the rule of a published port', async () => {
    expect((await typed('iptables -t nat -L DOCKER-INGRESS')).text).toBe(
      'Chain DOCKER-INGRESS (2 references)\n' +
        'target     prot opt source               destination         \n' +
        'DNAT       tcp  --  anywhere             anywhere             tcp dpt:http-alt to:172.18.0.2:8080\n' +
        'RETURN     all  --  anywhere             anywhere            \n',
    );
  });

  it('brctl shows the containers on the gateway bridge', async () => {
    const { text } = await typed('brctl show docker_gwbridge');
    expect(text).toMatch(
      /^bridge name\tbridge id\t\tSTP enabled\tinterfaces\ndocker_gwbridge\t\t8000\.[0-9a-f]{12}\tno\t\tveth/,
    );
  });

  it('ip supports -br, -o and a single address', async () => {
    expect((await typed('ip -br a show eth0')).text).toBe('eth0             UP             192.168.99.101/24 \n');
    expect((await typed('ip -o -4 a show eth0')).text).toBe(
      '2: eth0    inet 192.168.99.101/24 brd 192.168.99.255 scope global eth0\\       valid_lft forever preferred_lft forever\n',
    );
    expect((await typed('ip route get 8.8.8.8')).text).toBe(
      '8.8.8.8 via 192.168.99.1 dev eth0 src 192.168.99.101 uid 0 \n    cache \n',
    );
  });
});

describe('programs from packages', () => {
  beforeAll(async () => {
    await inside('apk add -q --no-cache bind-tools drill');
  });

  it("dig asks Docker's name server", async () => {
    const { text } = await inside('dig tasks.web');
    expect(text).toContain(';; flags: qr rd ra; QUERY: 1, ANSWER: 1, AUTHORITY: 0, ADDITIONAL: 0\n');
    expect(text).toMatch(/\n;; ANSWER SECTION:\ntasks\.web\.\t\t600\tIN\tA\t10\.0\.9\.\d+\n/);
    expect(text).toContain(';; SERVER: 127.0.0.11#53(127.0.0.11) (UDP)\n');
    expect((await inside('dig +short web')).text).toMatch(/^10\.0\.9\.\d+\n$/);
    expect((await inside('drill nosuch')).text).toContain('rcode: NXDOMAIN');
  });

  it('nc distinguishes open from closed ports, and sends typed HTTP', async () => {
    expect((await inside('nc -zv web 80')).text).toMatch(/^web \(10\.0\.9\.\d+:80\) open\n$/);
    expect((await inside('nc -zv web 81')).exit).toBe(1);
    expect((await typed('printf "GET / HTTP/1.0\\r\\n\\r\\n" | nc localhost 8080')).text).toMatch(
      /^HTTP\/1\.1 200 OK\r\n/,
    );
  });

  it('nc transfers text between hosts', async () => {
    const { text } = await typed(
      'ssh swarm-worker1 "nc -l -p 9000 > got" & sleep 1; echo hello | nc -N swarm-worker1 9000; sleep 2; ssh swarm-worker1 cat got',
    );
    expect(text).toBe('hello\n');
  });

  it('ab sends its requests through the routing mesh', async () => {
    const { text } = await typed('apt-get install -yqq apache2-utils >/dev/null; ab -n 20 -c 4 http://localhost:8080/');
    expect(text).toContain('Complete requests:      20\n');
    expect(text).toContain('Concurrency Level:      4\n');
  });
});

describe("bash's /dev/tcp", () => {
  const host = (script: string): Promise<{ text: string; exit: number }> => typed(`bash -c '${script}'`);

  it('is a connection: its server answers a request', async () => {
    await typed('docker run -d --name page -p 7070:80 nginx');
    const request = 'printf "GET / HTTP/1.1\\r\\n" >&3; printf "host: a\\r\\n\\r\\n" >&3';
    expect(await host(`exec 3<>/dev/tcp/127.0.0.1/7070; ${request}; head -1 <&3`)).toEqual({
      text: 'HTTP/1.1 200 OK\r\n',
      exit: 0,
    });
    expect(await host('until </dev/tcp/127.0.0.1/7070; do sleep 1; done; echo up')).toEqual({ text: 'up\n', exit: 0 });
  });

  it('names what is in its way', async () => {
    const refused = await host('</dev/tcp/127.0.0.1/7071');
    expect(refused.text).toContain('bash: line 1: /dev/tcp/127.0.0.1/7071: Connection refused\n');
    expect(refused.exit).toBe(1);
    expect((await host('</dev/tcp/nohost/80')).text).toContain('nohost: Name or service not known\n');
  });
});
