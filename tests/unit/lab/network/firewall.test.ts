import { beforeEach, describe, expect, it } from 'vitest';
import { createLab, headerOf, runCommand, type Lab } from '../../../../src/lab/index.ts';

/* Tests the machines' firewalls: their output (ufw 0.36.2), and the connections that they block. */

let lab: Lab;

const on = async (host: string, line: string): Promise<string> => {
  const { stdout, stderr } = await runCommand(lab, host, line);
  return stdout + stderr;
};
const typed = (line: string): Promise<string> => on('node1', line);

beforeEach(() => {
  const hosts = ['node1', 'node2'].map((name, i) => ({ name, address: `192.168.99.10${String(i + 1)}` }));
  lab = createLab(headerOf({ hosts }, 'firewall'));
});

const join = async (): Promise<string> => {
  const token = (await typed('docker swarm join-token -q worker')).trim();
  return on('node2', `docker swarm join --token ${token} 192.168.99.101:2377`);
};

describe('ufw', () => {
  it('keeps rules from before it is enabled, and lists them then', async () => {
    expect(await typed('ufw status; ufw allow 22/tcp; ufw allow 2377/tcp; ufw allow 2377/tcp; ufw enable')).toBe(
      'Status: inactive\nRules updated\nRules updated (v6)\nRules updated\nRules updated (v6)\nSkipping adding existing rule\nSkipping adding existing rule (v6)\nFirewall is active and enabled on system startup\n',
    );
    expect((await typed('ufw allow from 10.0.0.0/8 to any port 7946; ufw status')).replace(/ +$/gm, '')).toBe(
      `Rule added
Status: active

To                         Action      From
--                         ------      ----
22/tcp                     ALLOW       Anywhere
2377/tcp                   ALLOW       Anywhere
7946                       ALLOW       10.0.0.0/8
22/tcp (v6)                ALLOW       Anywhere (v6)
2377/tcp (v6)              ALLOW       Anywhere (v6)

`,
    );
    expect(await typed('ufw delete allow 2377/tcp; ufw reload')).toBe(
      'Rule deleted\nRule deleted (v6)\nFirewall reloaded\n',
    );
  });

  it('keeps nodes from joining until the managers’ port is open', async () => {
    await typed('docker swarm init; ufw allow OpenSSH; ufw --force enable');
    expect(await on('node2', 'timeout 5 nc -z -w 2 node1 2377; echo $?')).not.toBe('0\n');
    expect(await on('node2', 'ssh node1 hostname')).toBe('node1\n');
    await typed('ufw allow 2377/tcp');
    expect(await join()).toBe('This node joined a swarm as a worker.\n');
  });

  it('blocks outgoing connections', async () => {
    await typed('ufw deny out 22/tcp; ufw --force enable');
    expect(await typed('nc -z -w 2 node2 22; echo $?; ufw status | grep -c "DENY OUT"')).toBe('1\n2\n');
    expect(await typed('ufw disable > x; nc -z -w 2 node2 22; echo $?')).toBe('0\n');
  });

  it('does not block published ports of containers', async () => {
    await typed('ufw --force enable; docker run -d -p 8080:80 nginx; sleep 1');
    expect(await on('node2', 'curl -s -o /dev/null -w "%{http_code}" node1:8080')).toBe('200');
  });
});

describe('a published port behind ufw', () => {
  const status = (): Promise<string> => on('node2', 'curl -s -m 3 -o /dev/null -w "%{http_code}" node1:8080');
  const stack = 'services: { web: { image: nginx, ports: ["127.0.0.1:8080:80"] } }';

  it.each([
    'docker service create -q -p 8080:80 nginx',
    'docker service create -q --publish published=8080,target=80,mode=host nginx',
    `echo '${stack}' | docker stack deploy --detach=false -c - app`,
  ])('is open until DOCKER-USER restricts it: %s', async (command) => {
    await typed(`docker swarm init; ${command}; ufw deny 8080; ufw --force enable`);
    expect(await status()).toBe('200');
    const allowOnly = (source: string): string =>
      `iptables -I DOCKER-USER -i eth0 ! -s ${source} -p tcp -m conntrack --ctorigdstport 8080 --ctdir ORIGINAL -j DROP`;
    await typed(allowOnly('192.168.99.0/24'));
    expect(await status()).toBe('200');
    await typed(allowOnly('203.0.113.0/24'));
    expect(await status()).toBe('000');
  });
});

describe('iptables', () => {
  it('numbers rules, and deletes them by their number', async () => {
    await typed('for port in 81 82 83; do iptables -A INPUT -p tcp --dport $port -j DROP; done');
    expect(await typed('iptables -L INPUT -n --line-numbers')).toBe(
      'Chain INPUT (policy ACCEPT)\n' +
        'num  target     prot opt source               destination         \n' +
        '1    DROP       6    --  0.0.0.0/0            0.0.0.0/0            tcp dpt:81\n' +
        '2    DROP       6    --  0.0.0.0/0            0.0.0.0/0            tcp dpt:82\n' +
        '3    DROP       6    --  0.0.0.0/0            0.0.0.0/0            tcp dpt:83\n',
    );
    await typed('iptables -D INPUT 2');
    const left = await typed('iptables -L INPUT -n');
    expect(left.match(/dpt:\d+/g)).toEqual(['dpt:81', 'dpt:83']);
    expect(await typed('iptables -D INPUT 3')).toBe('iptables: Index of deletion too big.\n');
  });

  it('filters answers, pings and the loopback interface too', async () => {
    const works = async (line: string): Promise<boolean> => (await typed(`${line} > x 2>&1; echo $?`)) === '0\n';
    const probes = async (): Promise<boolean[]> => [
      await works('nc -z -w 2 node2 22'),
      await works('ping -c 1 -W 1 node2'),
      await works('nc -z -w 2 localhost 22'),
    ];
    await typed('iptables -P INPUT DROP');
    expect(await probes()).toEqual([false, false, false]);
    await typed('iptables -A INPUT -m conntrack --ctstate ESTABLISHED -j ACCEPT');
    expect(await probes()).toEqual([true, true, false]);
    await typed('iptables -A INPUT -i lo -j ACCEPT; iptables -A OUTPUT -p icmp -j DROP');
    expect(await probes()).toEqual([true, false, true]);
  });

  it('says which rules it does not emulate', async () => {
    for (const rule of [
      '-t security -L',
      '-A INPUT -j NFQUEUE',
      '-A INPUT -m limit --limit 1/s -j ACCEPT',
      '-A INPUT -p tcp --tcp-flags ALL NONE -j DROP',
      '-A INPUT -f',
    ])
      expect(await typed(`iptables ${rule} 2>&1; echo $?`)).toMatch(
        /^iptables: .* is not emulated by Swarmbox\.\n1\n$/,
      );
    expect(await typed('iptables -A INPUT --dport 7946 -j DROP 2>&1; echo $?; iptables -S INPUT; ufw status')).toBe(
      'iptables v1.8.9 (nf_tables): unknown option "--dport"\n' +
        "Try `iptables -h' or 'iptables --help' for more information.\n2\n-P INPUT ACCEPT\nStatus: inactive\n",
    );
  });

  it('drops, and accepts, by port', async () => {
    await typed('docker swarm init; iptables -A INPUT -p tcp --dport 2377 -j DROP');
    expect(await on('node2', 'timeout 5 nc -z -w 2 node1 2377; echo $?')).not.toBe('0\n');
    await typed('iptables -I INPUT -p tcp -m tcp --dport 2377 -j ACCEPT');
    expect(await join()).toBe('This node joined a swarm as a worker.\n');
  });
});

describe('port 2377 between nodes that have joined', () => {
  const status = "docker node inspect -f '{{.Status.State}}' node1 node2 | xargs";

  it.each([
    ['node1', 'INPUT', 'DROP'],
    ['node1', 'INPUT', 'REJECT'],
    ['node2', 'OUTPUT', 'DROP'],
    ['node2', 'OUTPUT', 'REJECT'],
  ])('makes the worker Down until the rule is gone: %s %s %s', async (host, chain, target) => {
    await typed('docker swarm init');
    await join();
    await on(host, `iptables -A ${chain} -p tcp --dport 2377 -j ${target}`);
    expect(await typed(`sleep 20; ${status}`)).toBe('ready down\n');
    await on(host, `iptables -F ${chain}`);
    expect(await typed(`sleep 20; ${status}`)).toBe('ready ready\n');
  });

  it.each(['iptables -A INPUT -m state --state ESTABLISHED -j ACCEPT; iptables -P INPUT DROP', 'ufw --force enable'])(
    'stays open behind a rule for established connections: %s',
    async (rules) => {
      await typed('docker swarm init');
      await join();
      await typed(rules);
      expect(await typed(`sleep 30; ${status}`)).toBe('ready ready\n');
      expect(await on('node2', 'nc -z -w 2 node1 2377; echo $?')).toBe('1\n');
    },
  );
});

describe('firewall-cmd', () => {
  it('lists and opens ports', async () => {
    expect(
      await typed('firewall-cmd --state; firewall-cmd --add-port=2377/tcp --permanent; firewall-cmd --reload'),
    ).toBe('running\nsuccess\nsuccess\n');
    expect(await typed('firewall-cmd --list-ports')).toBe('2377/tcp\n');
  });
});
