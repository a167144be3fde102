// @module-tag slow
import { expect, it } from 'vitest';
import { createLab, headerOf, runCommand, topologyOf } from '../../../../src/lab/index.ts';
import { withoutSettingWarnings } from '../../../../src/lab/rules/limits.ts';

/*
 * The engine's answers to common commands about containers, volumes and local networks. The texts are those of moby and
 * docker/cli 28.2.2.
 */

const host = 'node1';

/** Runs lines on a new host; returns the output of the last one. */
async function last(...lines: readonly string[]): Promise<string> {
  const lab = createLab(headerOf({ hosts: [{ name: host, address: '192.168.99.101' }], swarm: [host] }, 'answers'));
  let output = '';
  for (const line of lines) {
    const { stdout, stderr, exit } = await runCommand(lab, host, line);
    output = `${stdout}${withoutSettingWarnings(stderr).replace(/\n\nRun 'docker run --help' for more information\n$/, '\n')}${exit}`;
  }
  return output;
}

const refused = (text: string, exit = 125): string => `docker: Error response from daemon: ${text}\n${exit}`;

it.each<readonly [string, string]>([
  [
    'docker run --rm -v data:/ busybox true',
    refused(
      `invalid volume specification: 'data:/': invalid mount config for type "volume": invalid specification: destination can't be '/'`,
    ),
  ],
  ['docker run --rm -v data: alpine true', 'docker: invalid spec: data:: empty section between colons\n125'],
  ['docker run --rm -v data:/x:rO alpine true', refused('invalid mode: rO')],
  ['docker run --rm -v data:/x:ro,rw alpine true', refused('invalid mode: ro,rw')],
  ['docker run --rm -v /data:ro alpine true', refused("invalid volume specification: '/data:ro'")],
  [
    'docker run --rm -v /data:/x:nocopy alpine true',
    refused(
      `invalid volume specification: '/data:/x:nocopy': invalid mount config for type "bind": field VolumeOptions must not be specified`,
    ),
  ],
  ['docker run --rm -v conf:/etc/nginx:nocopy nginx:alpine ls /etc/nginx', '0'],
  ['docker run --rm -v fresh:/root ubuntu:14.04 ls -A /root', '.bashrc\n.profile\n0'],
  ['docker run --rm --entrypoint "" alpine echo hi', 'hi\n0'],
  [
    'docker run --rm -w rel alpine pwd',
    refused("the working directory 'rel' is invalid, it needs to be an absolute path"),
  ],
  ['docker run --rm --add-host x:host-gateway alpine grep 172.17.0.1 /etc/hosts', '172.17.0.1\tx\n0'],
  ['docker run --rm --hostname foo.bar alpine tail -1 /etc/hosts', '172.17.0.2\tfoo.bar foo\n0'],
  ['docker run --rm --network host --add-host x:1.2.3.4 alpine tail -1 /etc/hosts', '1.2.3.4\tx\n0'],
  ['docker run --log-driver foo alpine', refused('error looking up logging plugin foo: plugin "foo" not found')],
  ['docker run --link nope alpine', refused('could not get container for nope: No such container: nope')],
  ['docker run --health-interval=-1s nginx', 'docker: --health-interval cannot be negative\n125'],
  [
    'docker run --security-opt seccomp=x.json alpine',
    'docker: opening seccomp profile (x.json) failed: open x.json: no such file or directory\n125',
  ],
  [
    'echo {} > x.json; docker run --security-opt seccomp=x.json alpine',
    'docker: seccomp profiles are not emulated by Swarmbox\n125',
  ],
  ['docker volume create -o colour=red v1', 'Error response from daemon: create v1: invalid option: "colour"\n1'],
  [
    'docker volume create -o type=nfs v1',
    'Error response from daemon: create v1: missing required option: "device"\n1',
  ],
  [
    'docker run -d --name web nginx:alpine > x; docker kill -s 99 web',
    'Error response from daemon: cannot kill container: web: the linux daemon does not support signal 99\n1',
  ],
  ['docker run -d --name web nginx:alpine > x; docker kill -s RTMIN+3 web', 'web\n0'],
  [
    'docker ps -f status=stopped',
    "Error response from daemon: invalid filter 'status=stopped': invalid value for state (stopped): must be one of created, running, paused, restarting, removing, exited, dead\n1",
  ],
  ['docker network ls -f "name=^ho.t$" --format "{{.Name}}"', 'host\n0'],
  [
    'docker network create --subnet 192.168.99.0/24 lan > x; ping -c 1 192.168.99.101 | grep -o "1 received"',
    '1 received\n0',
  ],
  ['docker run --rm -u nobody alpine touch /etc/x', 'touch: /etc/x: Permission denied\n1'],
  [
    'docker run -d --name web nginx:alpine > x; docker port web foo',
    'Error: invalid port (foo): strconv.ParseUint: parsing "foo": invalid syntax\n1',
  ],
  ['docker run --env-file /tmp alpine', 'docker: read /tmp: is a directory\n125'],
  ['docker stack deploy -c /tmp st', 'read /tmp: is a directory\n1'],
  ["dpkg -l '+x'", 'dpkg-query: no packages found matching +x\n1'],
])('%s', async (line, answer) => {
  expect(await last(line)).toBe(answer);
});

it('a container uses the network of another one', async () => {
  expect(
    await last(
      'docker run -d --name r1 nginx:alpine',
      'docker run --rm --network container:r1 alpine sh -c "wget -qO- localhost | grep -c Welcome; hostname"; docker ps -q',
    ),
  ).toMatch(/^2\n([0-9a-f]{12})\n\1\n0$/);
  expect(await last('docker run --network container:r1 -p 80:80 alpine')).toBe(
    refused('conflicting options: port publishing and the container type network mode'),
  );
  expect(await last('docker create --name r1 nginx:alpine', 'docker run --network container:r1 alpine')).toContain(
    'failed to set up container networking: cannot join network namespace of a non running container: container r1 is created',
  );
});

it('a process that holds more than its memory is killed', { tags: 'slow' }, async () => {
  expect(
    await last(
      'docker run --name big -m 20m alpine tail /dev/zero',
      'docker inspect -f "{{.State.OOMKilled}} {{.State.ExitCode}}" big; docker events --since 10s --until 0s -f event=oom --format "{{.Action}}"',
    ),
  ).toBe('true 137\noom\n0');
  expect(await last('yes | head -c 20000000 | wc -lc')).toBe('10000000 20000000\n0');
});

it('ports: the next free one of a range, one for each address, and a new one after a restart', async () => {
  const run = 'docker run -d nginx:alpine'.replace('nginx', '-p 8000-8002:80 nginx');
  expect(await last(run, run, 'docker ps --format "{{.Ports}}"')).toMatch(/8001->80.*\n.*8000->80/);
  expect(
    await last(
      'docker run -d -p 127.0.0.1:7000:80 nginx:alpine',
      'docker run -d -p 192.168.99.101:7000:80 nginx:alpine',
    ),
  ).toMatch(/^\w+\n0$/);
  expect(await last('docker run -d --name web -P nginx:alpine', 'docker restart web; docker port web 80')).toBe(
    'web\n0.0.0.0:32769\n[::]:32769\n0',
  );
  expect(await last('docker run -d -p 7000:80 nginx:alpine', 'docker run -d -p 7000:80 nginx:alpine')).toMatch(
    /failed to set up container networking: driver failed .* failed: port is already allocated/,
  );
});

it('addresses: reserved ones are left out, and none is given twice', async () => {
  const create = 'docker network create --subnet 10.9.0.0/16 --ip-range 10.9.5.0/24 --aux-address a=10.9.5.0 n';
  expect(await last(create, 'docker run --rm --network n alpine hostname -i')).toBe('10.9.5.1\n0');
  const run = 'docker run -d --network n --ip 10.9.5.9 nginx:alpine';
  expect(await last(create, run, run)).toContain('failed to set up container networking: Address already in use');
  expect(
    await last('docker network create --subnet 192.168.99.0/24 lan', 'ping -c 1 192.168.99.101 | grep -c "1 received"'),
  ).toBe('1\n0');
});

it('several containers are stopped at once', async () => {
  const run = ['aa', 'bb', 'cc'].map((name) => `docker run -d --name ${name} alpine sleep 1d`);
  expect(await last(...run, 'date +%s > t; docker stop aa nope bb cc; echo $(($(date +%s) - $(cat t)))')).toMatch(
    /^aa\nbb\ncc\n1[01]\nError response from daemon: No such container: nope\n0$/,
  );
});

it('gives up after as many restarts as the policy allows, however long each run took', async () => {
  expect(
    await last(
      'docker run -d --name job --restart on-failure:2 alpine sh -c "sleep 11; exit 1"',
      'sleep 60; docker inspect -f "{{.RestartCount}} {{.State.Status}}" job',
    ),
  ).toBe('2 exited\n0');
});

it('removing the last tag of a repository removes its digest', async () => {
  const lab = createLab(headerOf(topologyOf({ nodes: 1, managers: 1, swarm: false }), 'untag'));
  const { stdout } = await runCommand(
    lab,
    'swarm-manager',
    'docker pull -q redis:6 > /dev/null; docker tag redis:6 mine/hello; docker rmi redis:6',
  );
  expect(stdout).toMatch(/^Untagged: redis:6\nUntagged: redis@sha256:[0-9a-f]{64}\n$/);
});

it('emits events for volumes, copied files and labels', async () => {
  const lab = createLab(headerOf(topologyOf({ nodes: 1, managers: 1, swarm: false }), 'events'));
  const typed = async (line: string): Promise<string> => (await runCommand(lab, 'swarm-manager', line)).stdout;
  await typed('docker run -d --name web -v data:/data nginx:alpine; docker top web; docker stop web');
  await typed('docker cp web:/etc/hostname .; docker cp hostname web:/tmp; docker export -o web.tar web');
  await typed('docker commit web copy; docker rm web; docker volume prune -af');
  const format = "--format '{{.Type}} {{.Action}}'";
  const shown = (await typed(`docker events --since 1m --until 0s ${format}`)).trimEnd().split('\n');
  expect(shown.filter((line) => !/kill|stop|attach/.test(line))).toEqual([
    'volume create',
    'container create',
    'network connect',
    'volume mount',
    'container start',
    'container top',
    'network disconnect',
    'volume unmount',
    'container die',
    ...['volume mount', 'container archive-path', 'volume unmount'],
    ...['volume mount', 'volume unmount', 'volume mount', 'container extract-to-dir', 'volume unmount'],
    'container export',
    ...['image create', 'image tag', 'container commit', 'container destroy'],
    ...['volume destroy', 'volume prune'],
  ]);
  const mounted = "docker events --since 1m --until 0s -f event=mount --format '{{json .Actor.Attributes}}' | head -1";
  expect(JSON.parse(await typed(mounted))).toMatchObject({
    destination: '/data',
    driver: 'local',
    propagation: '',
    'read/write': 'true',
  });
  expect(await typed('docker events --since 1m --until 0s -f event=create -f type=image')).toContain(
    'maintainer=NGINX',
  );
});

it.each([
  ['aux', /^USER {16}PID .*COMMAND\nroot {16}\d+ .*nginx: master process nginx/],
  ['-o pid,comm', /^PID {17}COMMAND\n\d+ +nginx\n/],
  ['-eo comm', /^Error response from daemon: Couldn't find PID field in ps output\n1$/],
])('docker top web %s', async (options, expected) => {
  expect(await last('docker run -d --name web nginx:alpine', `docker top web ${options}`)).toMatch(expected);
});

it('prune keeps what has an excluded label, and counts what it frees', async () => {
  expect(
    await last(
      'docker run --name one --label keep alpine true; docker run --name two alpine sh -c "echo 1234567 > /f"',
      'docker container prune -f --filter label!=keep | tail -1; docker ps -a --format "{{.Names}}"',
    ),
  ).toBe('Total reclaimed space: 8B\none\n0');
});

it('ignores a failed health check that began in the start period', async () => {
  const check = "--health-cmd 'sleep 4; false' --health-interval 1s --health-start-period 3s --health-retries 1";
  const status = 'docker inspect -f {{.State.Health.Status}} slow';
  const run = `docker run -d --name slow ${check} alpine sleep 1d > x`;
  expect(await last(`${run}; sleep 6; ${status}; sleep 6; ${status}`)).toBe('starting\nunhealthy\n0');
});

it.each<readonly [string, string]>([
  ['docker exec -u nosuch web ls', 'unable to find user nosuch: no matching entries in passwd file\r\n126'],
  [
    'docker exec -d -u nosuch web ls',
    'Error response from daemon: unable to find user nosuch: no matching entries in passwd file\n1',
  ],
  ['docker cp x web:/nope/x', 'Error response from daemon: Could not find the file /nope in container web\n1'],
  ['docker cp x web:/etc/hosts/x', 'Error response from daemon: extraction point is not a directory\n1'],
  ['docker commit web UP', 'invalid reference format: repository name (library/UP) must be lowercase\n1'],
  [
    'docker rmi demo/web:2.0-crash | cut -d: -f1; docker rmi hello-world 2>&1 | cut -d"(" -f1',
    'Untagged\nUntagged\nDeleted\nDeleted\nError response from daemon: conflict: unable to remove repository reference "hello-world" \n0',
  ],
  ['docker rmi -f hello-world > x; docker ps -ql --no-trunc -f ancestor=hello-world', '0'],
  [
    'docker pull example.com/x:1',
    'Error response from daemon: unsupported manifest media type and no default available: text/html\n1',
  ],
  ['docker pull localhost:80/x:1 2>&1 | head -1 | tr -d "\\r"', 'Error response from daemon: unknown: <html>\n0'],
])('%s, with containers', async (line, output) => {
  expect(await last('docker run -d --name web -p 80:80 nginx; docker run hello-world > x; sleep 1', line)).toBe(output);
});

it('an image without a name stays as long as a container runs from it', async () => {
  const images =
    "docker images -f dangling=true | wc -l; docker ps -a --format '{{.Image}}' | grep -cE '^[0-9a-f]{12}$'";
  const run = 'docker run -d --name app demo/web:1.0; docker rmi -f demo/web:1.0';
  expect(await last(run, images)).toBe('2\n1\n0');
  expect(await last(run, `docker kill app; docker rmi -f $(docker images -qf dangling=true) > x; ${images}`)).toBe(
    'app\n1\n1\n0',
  );
});

it('docker top with options needs the ps of the host', async () => {
  expect(await last('docker run -d --name web nginx:alpine', 'rm /usr/bin/ps', 'docker top web aux')).toBe(
    'Error response from daemon: ps: exec: "ps": executable file not found in $PATH\n1',
  );
});
