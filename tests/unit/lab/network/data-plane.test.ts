// @module-tag slow
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { advanceTo, createLab, headerOf, runCommand, type Lab, type RequestView } from '../../../../src/lab/index.ts';
import { second } from '../../../../src/emulator/sim/index.ts';

/* Tests connections on networks with the commands of learners, on hosts and in containers. */

const hosts = ['swarm-manager', 'swarm-worker1', 'swarm-worker2'] as const;
const address = (n: number): string => `192.168.99.10${String(n)}`;

class TestLab {
  readonly lab: Lab;

  constructor(seed = 'data-plane') {
    const topology = hosts.map((name, i) => ({ name, address: address(i + 1) }));
    this.lab = createLab(headerOf({ hosts: topology, swarm: [...hosts] }, seed));
  }

  async typed(line: string, host: string = hosts[0]): Promise<string> {
    const { stdout, stderr } = await runCommand(this.lab, host, line);
    return (stdout + stderr).trimEnd();
  }

  pass(seconds: number): Promise<void> {
    return advanceTo(this.lab, this.lab.now + seconds * second);
  }

  get requests(): readonly RequestView[] {
    return this.lab.view().requests;
  }

  /** Runs a line in a container of the first host. */
  inside(container: string, line: string): Promise<string> {
    return this.typed(`docker exec ${container} ${line}`);
  }
}

/** A lab with an attachable overlay network, a service on it, and a container. */
async function withWeb(replicas = 2, options = ''): Promise<TestLab> {
  const desk = new TestLab();
  await desk.typed('docker network create -d overlay --attachable net');
  await desk.typed(
    `docker service create -d --name web --network net --replicas ${String(replicas)} ${options} alicek106/book:hostname`,
  );
  await desk.typed('docker run -d --name box --network net alpine sleep 100000');
  await desk.pass(8);
  return desk;
}

const who = /name is (\w+)/;
const get = (name: string): string => `wget -qO- http://${name}/`;

const answers = async (desk: TestLab, count: number, line: string, container?: string): Promise<string[]> => {
  const heard: string[] = [];
  for (let n = 0; n < count; n++) {
    const text = await (container === undefined ? desk.typed(line) : desk.inside(container, line));
    heard.push(who.exec(text)?.[1] ?? text);
  }
  return heard;
};

const counted = (heard: readonly string[]): number[] => {
  const counts = new Map<string, number>();
  for (const each of heard) counts.set(each, (counts.get(each) ?? 0) + 1);
  return [...counts.values()];
};

describe('load balancing', () => {
  it('spreads N connections over R replicas within one of N / R, through every node and by name', async () => {
    await fc.assert(
      fc.property(fc.integer({ min: 1, max: 5 }), fc.integer({ min: 1, max: 12 }), async (replicas, count) => {
        const desk = await withWeb(replicas, '-p 8080:80');
        const rows = [
          await answers(desk, count, `curl -s ${address(2)}:8080`),
          await answers(desk, count, `curl -s ${address(3)}:8080`),
          await answers(desk, count, get('web'), 'box'),
        ];
        for (const counts of rows.map(counted)) {
          expect(counts.length).toBe(Math.min(replicas, count));
          expect(Math.max(...counts) - Math.min(...counts)).toBeLessThanOrEqual(1);
        }
      }),
      { numRuns: 6 },
    );
  });

  it('loses no request while tasks are shut down, and sends none to a task that is shutting down', async () => {
    const desk = await withWeb(4, '-p 8080:80');
    await desk.typed('docker service scale -d web=1');
    const told = desk.lab.now;
    for (let n = 0; n < 60; n++) {
      await desk.typed(`curl -s ${address(1 + (n % 3))}:8080`);
      const request = desk.requests.at(-1);
      expect(request?.outcome).toBe('answered');
      // An agent begins to stop a running task a second after it gets the order.
      if (desk.lab.now > told + 1.3 * second)
        expect(desk.lab.view().swarm?.tasks[request?.taskId ?? '']?.desiredState).toBe('running');
      await desk.pass(0.1);
    }
  });

  it('is by connection: a client that keeps it alive stays with one task', async () => {
    const desk = await withWeb(3, '-p 8080:80');
    const url = `${address(2)}:8080`;
    const names = (text: string): string[] => text.match(/name is \w+/g) ?? [];
    const first = names(await desk.typed(`curl -s ${url} ${url} ${url}`));
    expect([first.length, new Set(first).size]).toEqual([3, 1]);
    expect(names(await desk.typed(`curl -s ${url}`))).not.toEqual(first.slice(0, 1));
  });

  it('leaves out a task that is not healthy yet', async () => {
    const desk = new TestLab();
    await desk.typed('docker network create -d overlay --attachable net');
    await desk.typed(
      "docker service create -d --name sick --network net --health-cmd 'test -e /ok' --health-interval 1s --health-retries 60 alicek106/book:hostname",
    );
    await desk.typed('docker run -d --name box --network net alpine sleep 1000');
    await desk.pass(6);
    expect(await desk.inside('box', get('sick'))).toBe("wget: bad address 'sick'");
  });
});

describe('a partition', () => {
  it('stops only the traffic that crosses it', async () => {
    const desk = await withWeb(1, '-p 8080:80 --constraint node.hostname==swarm-worker2');
    desk.lab.input({ type: 'link', between: ['swarm-worker1', 'swarm-worker2'], cut: true });
    // The connection goes directly from the manager to the task's node, not through the node that cannot reach it.
    expect(await desk.typed(`curl -s ${address(3)}:8080`)).toMatch(who);
    expect(await desk.typed(`curl -s ${address(1)}:8080`)).toMatch(who);
    expect(await desk.inside('box', get('web'))).toMatch(who);
    await desk.typed(`curl -s -m 3 ${address(2)}:8080`);
    const before = desk.requests.length;
    expect(await desk.typed(`curl -sS --connect-timeout 3 ${address(2)}:8080; echo $?`)).toMatch(/^28\n/);
    expect(desk.requests.slice(before).every(({ outcome }) => outcome !== 'answered')).toBe(true);
    desk.lab.input({ type: 'link', between: ['swarm-worker1', 'swarm-worker2'], cut: false });
    expect(await desk.typed(`curl -s ${address(2)}:8080`)).toMatch(who);
  });

  it('makes nodes remove the tasks of one without power after a while', async () => {
    const desk = await withWeb(2, '-p 8080:80 --constraint node.role==worker');
    desk.lab.input({ type: 'power', host: 'swarm-worker2', on: false });
    await desk.pass(1);
    const soon = await answers(desk, 2, `curl -sS --connect-timeout 1 ${address(1)}:8080`);
    expect(soon.filter((text) => text.startsWith('curl:'))).toHaveLength(1);
    await desk.pass(6);
    expect(counted(await answers(desk, 4, `curl -sS ${address(1)}:8080`))).toEqual([4]);
  });
});

describe('names', () => {
  it('of services resolve to the virtual address, tasks.NAME to the tasks, before and after scaling', async () => {
    const desk = await withWeb(2);
    const distinct = async (name: string): Promise<number> => new Set(await answers(desk, 12, get(name), 'box')).size;
    expect([await distinct('web'), await distinct('tasks.web')]).toEqual([2, 2]);
    await desk.typed('docker service scale -d web=4');
    await desk.pass(6);
    expect(await distinct('web')).toBe(4);
    expect((await desk.inside('box', get('web.net'))).replace(who, '')).toContain('Hello');
  });

  describe('of a service whose endpoint mode is changed', () => {
    // See moby/moby issues 41405 and 36988, and libnetwork's handling of a service's load balancer.
    const turn = async (desk: TestLab, mode: string): Promise<void> => {
      await desk.typed(`docker service update --endpoint-mode ${mode} web`);
    };
    const count = (desk: TestLab, name: string): Promise<string> =>
      desk.inside('box', `sh -c "nslookup ${name} | grep -c 'Address: 10'"`);

    it('keep the virtual address in addition to those of the tasks', async () => {
      const desk = await withWeb(3);
      expect([await count(desk, 'web'), await count(desk, 'tasks.web')]).toEqual(['1', '3']);
      await turn(desk, 'dnsrr');
      expect([await count(desk, 'web'), await count(desk, 'tasks.web')]).toEqual(['4', '3']);
      expect(new Set(await answers(desk, 30, get('web'), 'box')).size).toBe(3);
    });

    it('are missing after the opposite change, until no task is left', async () => {
      const desk = await withWeb(2, '--endpoint-mode dnsrr');
      expect(await count(desk, 'web')).toBe('2');
      await turn(desk, 'vip');
      expect(await desk.inside('box', get('web'))).toBe("wget: bad address 'web'");
      expect(await count(desk, 'tasks.web')).toBe('2');
      await desk.typed('docker service scale web=0');
      await desk.pass(15);
      await desk.typed('docker service scale web=2');
      expect(await count(desk, 'web')).toBe('1');
    });
  });

  it('are valid only on their network', async () => {
    const desk = await withWeb(1);
    const bad = "wget: bad address 'web'";
    expect(await desk.typed(`docker run --rm alpine ${get('web')}`)).toBe(bad);
    await desk.typed('docker network create other');
    expect(await desk.typed(`docker run --rm --network other alpine ${get('web')}`)).toBe(bad);
    expect(await desk.inside('box', get('nosuch.example'))).toBe("wget: bad address 'nosuch.example'");
  });

  it('of containers, aliases and short IDs work on user-defined bridges, not on the default one', async () => {
    const desk = new TestLab();
    await desk.typed('docker network create inner');
    const id = await desk.typed(
      'docker run -d --name one --network inner --network-alias first alicek106/book:hostname',
    );
    await desk.typed('docker run -d --name plain alicek106/book:hostname');
    for (const name of ['one', 'first', id.slice(0, 12)])
      expect(await desk.typed(`docker run --rm --network inner alpine ${get(name)}`)).toMatch(who);
    expect(await desk.typed(`docker run --rm alpine ${get('plain')}`)).toBe("wget: bad address 'plain'");
    // Addresses work too: 172.17.0.2 is the first on the default bridge.
    expect(await desk.typed(`docker run --rm alpine ${get('172.17.0.2')}`)).toMatch(who);
    await desk.typed('docker rename one two');
    expect(await desk.typed(`docker run --rm --network inner alpine ${get('two')}`)).toMatch(who);
    expect(await desk.typed(`docker run --rm --network inner alpine ${get('one')}`)).toBe("wget: bad address 'one'");
    await desk.typed('docker network connect inner plain');
    expect(await desk.typed(`docker run --rm --network inner alpine ${get('plain')}`)).toMatch(who);
    await desk.typed('docker network disconnect inner plain');
    expect(await desk.typed(`docker run --rm --network inner alpine ${get('plain')}`)).toBe(
      "wget: bad address 'plain'",
    );
  });
});

describe('routes', () => {
  it('exist from a container to hosts and their published ports, and from a host to its own containers', async () => {
    const desk = await withWeb(1, '-p 8080:80');
    expect(await desk.inside('box', get(`${address(3)}:8080`))).toMatch(who);
    await desk.typed('docker run -d --name plain -p 9090:80 alicek106/book:hostname');
    expect(await desk.typed('curl -s 172.17.0.2')).toMatch(who);
    expect(await desk.typed(`curl -s ${address(1)}:9090`, hosts[1])).toMatch(who);
    expect(await desk.inside('box', get('172.17.0.1:9090'))).toMatch(who);
    // Another host has no such bridge, or no container with this address on it.
    expect(await desk.typed('curl -sS 172.17.0.2; echo $?', hosts[1])).toMatch(/^7\n/);
  });

  it('do not leave an internal network, or connect bridges', async () => {
    const desk = new TestLab();
    await desk.typed('docker network create --internal closed');
    await desk.typed('docker network create open');
    await desk.typed('docker run -d --name server --network open alicek106/book:hostname');
    expect(await desk.typed(`docker run --rm --network closed alpine ${get(address(2))}`)).toMatch(
      /can't connect to remote host \(192\.168\.99\.102\): Network (is )?unreachable/,
    );
    expect(await desk.typed('docker run --rm alpine wget -T 2 -qO- http://172.18.0.2/')).toMatch(/timed out/);
  });
});

describe('a container that joins further networks', () => {
  it('gets the lowest free interface, stays in /etc/hosts, and uses Docker’s name server', async () => {
    const desk = new TestLab();
    for (const name of ['one', 'two']) await desk.typed(`docker network create ${name}`);
    await desk.typed('docker run -d --name box --add-host far:192.0.2.9 --dns-search corp alpine sleep 1000');
    const lines = async (path: string): Promise<string[]> => (await desk.inside('box', `cat ${path}`)).split('\n');
    const ports = async (): Promise<string[]> => (await desk.inside('box', 'ip addr')).match(/\beth\d+(?=@)/g) ?? [];
    expect((await lines('/etc/resolv.conf')).slice(4)).toEqual([
      'nameserver 192.168.99.1',
      'search corp',
      '',
      "# Based on host file: '/etc/resolv.conf' (legacy)",
      '# Overrides: [search]',
    ]);
    for (const name of ['one', 'two']) await desk.typed(`docker network connect ${name} box`);
    expect(await ports()).toEqual(['eth0', 'eth1', 'eth2']);
    await desk.typed('docker network disconnect one box');
    expect(await ports()).toEqual(['eth0', 'eth2']);
    await desk.typed('docker network connect one box');
    expect((await ports()).sort()).toEqual(['eth0', 'eth1', 'eth2']);
    const named = (await lines('/etc/hosts')).slice(6).map((line) => line.split('\t')[0]);
    expect(named[0]).toBe('192.0.2.9');
    expect(named).toHaveLength(5);
    expect(named[4]).toBe(named[2]);
    expect((await lines('/etc/resolv.conf')).slice(4)).toEqual([
      'nameserver 127.0.0.11',
      'search corp',
      'options ndots:0',
      '',
      "# Based on host file: '/etc/resolv.conf' (internal resolver)",
      '# ExtServers: [host(192.168.99.1)]',
      '# Overrides: [search]',
      '# Option ndots from: internal',
    ]);
  });
});
