import { beforeAll, describe, expect, it } from 'vitest';
import { createLab, headerOf, runCommand, type Lab } from '../../../../src/lab/index.ts';
import { parseLimit } from '../../../../src/emulator/host/process/limits.ts';
import { Chance } from '../../../../src/emulator/sim/index.ts';

/* Tests what the kernel shows and refuses a container: its parameters, the size of a tmpfs, a read-only root. */

let lab: Lab;

beforeAll(() => {
  lab = createLab(headerOf({ hosts: [{ name: 'node1', address: '192.168.99.101' }] }, 'kernel'));
});

const typed = async (line: string): Promise<string> => (await runCommand(lab, 'node1', `{ ${line}; } 2>&1`)).stdout;
const inside = (options: string, script: string): Promise<string> =>
  typed(`docker run --rm ${options} alpine sh -c '${script}'`);

describe('kernel parameters', () => {
  it('have defaults, which --sysctl changes for one container', async () => {
    const show = 'cat /proc/sys/net/ipv4/tcp_keepalive_time; sysctl net.ipv4.ip_local_port_range';
    const options = '--sysctl net.ipv4.tcp_keepalive_time=600 --sysctl "net.ipv4.ip_local_port_range=1024 65000"';
    expect(await inside(options, show)).toBe('600\nnet.ipv4.ip_local_port_range = 1024\t65000\n');
    expect(await inside('', show)).toBe('7200\nnet.ipv4.ip_local_port_range = 32768\t60999\n');
    expect(await inside('', 'sysctl -a | grep -c keepalive')).toBe('3\n');
  });

  it('are read-only unless the container is privileged', async () => {
    const change =
      'sysctl -w net.core.somaxconn=5; echo 6 > /proc/sys/net/core/somaxconn; sysctl -n net.core.somaxconn';
    expect(await inside('--cap-add NET_ADMIN', change)).toMatch(
      /^sysctl: error setting key 'net.core.somaxconn': Read-only file system\n.*Read-only file system\n4096\n$/,
    );
    expect(await inside('--privileged', change)).toBe('net.core.somaxconn = 5\n6\n');
    expect(await inside('--privileged', 'sysctl -w net.core.somaxconn=x net.nope=1')).toBe(
      "sysctl: write error: Invalid argument\nsysctl: error: 'net.nope' is an unknown key\n",
    );
    expect(await typed('sysctl -n net.core.somaxconn')).toBe('4096\n');
  });

  it('are shared with the host where no namespace separates them', async () => {
    await typed('sysctl -w vm.max_map_count=262144 net.ipv4.tcp_fin_timeout=7');
    const show = 'sysctl -n vm.max_map_count net.ipv4.tcp_fin_timeout';
    expect(await inside('', show)).toBe('262144\n60\n');
    expect(await inside('--network host', show)).toBe('262144\n7\n');
  });

  it('are set from /etc/sysctl.d by --system and at boot', async () => {
    await typed("echo 'vm.swappiness = 1' > /etc/sysctl.d/swap.conf; sysctl -w vm.overcommit_memory=1");
    const show = 'sysctl -n vm.swappiness vm.overcommit_memory';
    expect(await typed(`sysctl -q --system; ${show}`)).toBe('1\n1\n');
    for (const on of [false, true]) lab.input({ type: 'power', host: 'node1', on });
    expect(await typed(`sleep 10; ${show}`)).toBe('1\n0\n');
  });

  it.each([
    ['net.nope=1', 'open /proc/sys/net/nope: no such file or directory', 127],
    ['net.core.netdev_max_backlog=5', 'open /proc/sys/net/core/netdev_max_backlog: no such file or directory', 127],
    ['net.netfilter.nf_conntrack_max=9', 'open /proc/sys/net/netfilter/nf_conntrack_max: permission denied', 126],
    ['net.core.somaxconn=abc', 'write /proc/sys/net/core/somaxconn: invalid argument', 125],
    ['net.ipv4.conf.eth0.forwarding=1', 'must be supplied using driver option', 125],
  ])('keep a container with %s from starting', async (setting, message, exit) => {
    const result = await runCommand(lab, 'node1', `docker run --rm --sysctl ${setting} alpine true`);
    expect(result).toMatchObject({ stderr: expect.stringContaining(message), exit });
  });
});

describe('a tmpfs', () => {
  it.each([
    ['--mount type=tmpfs,dst=/t,tmpfs-size=10000', '/t'],
    ['--tmpfs /t:size=12k', '/t'],
    ['--shm-size 12k', '/dev/shm'],
  ])('of %s holds three pages', async (options, path) => {
    const script = `cd ${path}; head -c 20000 /dev/zero > a; wc -c < a; echo hi > b; cp /etc/passwd c; rm a; echo ok > b; cat b`;
    expect(await inside(options, `exec 2>&1; ${script}`)).toMatch(
      /^head: .*\n12288\n.*No space left on device\ncp: .*No space left on device\nok\n$/,
    );
  });
});

describe('a read-only root file system', () => {
  const run = (options: string): Promise<string> =>
    typed(
      `c=$(docker run -qd --read-only ${options}); sleep 7; docker logs $c; docker inspect -f {{.State.Status}} $c`,
    );

  it.each([
    ['nginx', 'mkdir() "/var/cache/nginx/client_temp" failed (30: Read-only file system)'],
    ['--tmpfs /var/cache/nginx nginx', 'open() "/run/nginx.pid" failed (30: Read-only file system)'],
    ['httpd', 'could not create /usr/local/apache2/logs/httpd.pid'],
    ['-e POSTGRES_PASSWORD=x postgres', 'could not create lock file "/var/run/postgresql/.s.PGSQL.5432.lock"'],
    ['-e MYSQL_ROOT_PASSWORD=x mysql:5.7', "Can't create/write to file '/tmp/"],
    ['-e MYSQL_ROOT_PASSWORD=x --tmpfs /tmp mysql:5.7', 'Could not create unix socket lock file'],
  ])('stops %s', async (options, message) => {
    const output = await run(options);
    expect(output).toContain(message);
    expect(output).toMatch(/\nexited\n$/);
  });

  it.each([
    '--tmpfs /var/cache/nginx --tmpfs /var/run nginx',
    '--tmpfs /usr/local/apache2/logs httpd',
    '-e POSTGRES_PASSWORD=x --tmpfs /run/postgresql postgres',
    '-e MYSQL_ROOT_PASSWORD=x --tmpfs /tmp --tmpfs /run mysql:5.7',
  ])('is no obstacle with %s', async (options) => {
    expect(await run(options)).toMatch(/\nrunning\n$/);
  });

  it('is no obstacle to an nginx that is configured to write elsewhere', async () => {
    const paths = ['client_body', 'proxy', 'fastcgi', 'uwsgi', 'scgi'].map((kind) => `${kind}_temp_path /tmp/${kind};`);
    await typed(`echo 'pid /tmp/pid; events {} http { ${paths.join(' ')} }' > nginx.conf`);
    const output = await run('--tmpfs /tmp -v /root/nginx.conf:/etc/nginx/nginx.conf nginx');
    expect(output).toContain('can not modify /etc/nginx/conf.d/default.conf (read-only file system?)');
    expect(output).toMatch(/\nrunning\n$/);
  });
});

it('refuses chown without CAP_CHOWN', async () => {
  const script = 'touch /x; chown root /x; chown nobody /x';
  expect(await inside('--cap-drop CHOWN', script)).toBe('chown: /x: Operation not permitted\n');
  expect(await inside('', script)).toBe('');
});

describe('/proc', () => {
  it('has a folder for a process only while it lives', async () => {
    expect(await inside('', 'sleep 1 & cat /proc/$!/comm; wait; test -e /proc/$! || echo gone')).toBe('sleep\ngone\n');
  });

  it("names a process's redirections", async () => {
    expect(await inside('', 'readlink /proc/self/fd/0 < /etc/passwd')).toBe('/etc/passwd\n');
  });

  it.each(['du -a /proc', 'find /proc', 'ls -lR /proc', 'grep -r Max /proc/1'])(
    'can be walked by %s',
    async (command) => {
      expect(await typed(`${command} > /dev/null; echo $?`)).toBe('0\n');
    },
  );
});

describe('limits', () => {
  it("are read from a unit's settings", () => {
    const chance = new Chance('limits');
    for (let i = 0; i < 100; i++) {
      const n = Number.parseInt(chance.hex('limit', '', 5), 16);
      expect([`${n}`, `${n}K:infinity`, `${n}x`, `${n}:`].map(parseLimit)).toEqual([
        [n, n],
        [n * 1024, -1],
        undefined,
        undefined,
      ]);
    }
  });

  it("come from dockerd's flag, unless the container has its own", async () => {
    await typed(
      "sed -i 's/-H fd/--default-ulimit nproc=70:80 &/' /lib/systemd/system/docker.service; systemctl daemon-reload; systemctl restart docker",
    );
    expect(await inside('', 'ulimit -u; ulimit -n')).toBe('70\n1048576\n');
    expect(await inside('--ulimit nproc=60', 'ulimit -u')).toBe(
      "WARNING: --ulimit is shown in the container, but Swarmbox doesn't enforce it\n60\n",
    );
  });
});

it("gives the swarm's files their sizes", async () => {
  await typed('docker swarm init');
  const each = (command: string): Promise<string> =>
    typed(`for f in $(find /var/lib/docker/swarm -type f); do ${command} $f; done`);
  const sizes = await each('stat -c %s');
  expect(sizes).toMatch(/^([1-9]\d*\n){7}$/);
  expect(await each('wc -c <')).toBe(sizes);
});
