import { beforeAll, expect, it } from 'vitest';
import { createLab, headerOf, runCommand, type Lab } from '../../../../src/lab/index.ts';
import { withoutSettingWarnings } from '../../../../src/lab/rules/limits.ts';

/*
 * The engine's errors for mistakes in `docker run`, as in moby 28.2.2 (runconfig, daemon/daemon_unix.go,
 * daemon/create.go) and runc 1.2.5.
 */

let lab: Lab;

/** The error of a line, without the client's prefix and hint, followed by the exit status. */
async function answer(line: string): Promise<string> {
  const { stdout, stderr, exit } = await runCommand(lab, 'host', line);
  const text = withoutSettingWarnings(stderr)
    .replace(/^docker: Error response from daemon: /, '')
    .replace(/\n\nRun 'docker run[^]*$/, '');
  return `${stdout}${text.replace(/[0-9a-f]{64}/g, '<id>')} [${String(exit)}]`;
}

beforeAll(async () => {
  lab = createLab(headerOf({ hosts: [{ name: 'host', address: '192.168.99.101' }] }, 'refusals'));
  await answer('docker run -d --name other alpine sleep 1d; docker network create own; mkdir folder; touch file');
  await answer('docker network create --subnet 10.9.0.0/24 --ip-range 10.9.0.128/25 lan');
});

const init =
  'failed to create task for container: failed to create shim task: OCI runtime create failed: runc create failed: unable to start container process: error during container init: ';
const kinds =
  ': unknown: Are you trying to mount a directory onto a file (or vice-versa)? Check if the specified host path exists and is the expected type';
const settings = (network: string): string => `invalid config for network ${network}: invalid endpoint settings:\n`;
const noUserSubnet =
  'user specified IP address is supported only when connecting to networks with user configured subnets';

it.each<readonly [string, string]>([
  // Options that services do not have.
  ['--gpus all alpine true', 'could not select device driver "" with capabilities: [[gpu]] [125]'],
  [
    '--gpus device=0,driver=nvidia,capabilities=utility alpine true',
    'could not select device driver "nvidia" with capabilities: [[utility gpu]] [125]',
  ],
  [
    '--device /dev/nope alpine true',
    'error gathering device information while adding custom device "/dev/nope": no such file or directory [127]',
  ],
  ['--cpuset-cpus 1-2 alpine true', 'Requested CPUs are not available - requested 1-2, available: 0-1 [125]'],
  ['--cpuset-cpus a alpine true', 'Invalid value a for cpuset cpus: invalid format: a [125]'],
  ['--cpuset-mems 1 alpine true', 'Requested memory nodes are not available - requested 1, available: 0 [125]'],
  ['--cpu-shares -1 alpine true', 'invalid CPU shares (-1): value must be a positive integer [125]'],
  ['--cpu-rt-runtime 1 alpine true', 'kernel does not support CPU real-time scheduler [125]'],
  ['--ipc odd alpine true', 'invalid IPC mode: odd [125]'],
  ['--pid container:nope alpine true', 'No such container: nope [125]'],
  ['--runtime odd alpine true', 'unknown or invalid runtime name: odd [125]'],
  ['--isolation odd alpine true', "invalid isolation (odd): linux only supports 'default' [125]"],
  [
    '--cgroup-parent x alpine true',
    'cgroup-parent for systemd cgroup should be a valid slice named as "xxx.slice" [125]',
  ],
  ['--security-opt odd=x alpine true', 'invalid --security-opt 2: "odd=x" [125]'],
  [
    '--storage-opt size=1g alpine true',
    "--storage-opt is supported only for overlay over xfs with 'pquota' mount option [125]",
  ],
  ['--health-interval 1us alpine true', 'Interval in Healthcheck cannot be less than 1ms [125]'],
  ['--uts host --hostname x alpine true', 'conflicting options: hostname and the UTS mode [125]'],
  [
    '--network host --link other alpine true',
    "conflicting options: host type networking can't be used with links. This would result in undefined behavior [125]",
  ],
  [
    '--network host --sysctl net.core.somaxconn=1 alpine true',
    'failed to create task for container: failed to create shim task: OCI runtime create failed: runc create failed: sysctl "net.core.somaxconn" not allowed in host network namespace: unknown [125]',
  ],
  // Users.
  ['--user : alpine id -u', '0\n [0]'],
  ['--user 99999999999 alpine true', 'uids and gids must be in range 0-2147483647 [125]'],
  // Commands and folders.
  ['alpine /etc', `${init}exec: "/etc": is a directory: unknown: permission denied [126]`],
  ['-w /etc/passwd alpine true', 'Cannot mkdir: /etc/passwd is not a directory [125]'],
  // Mounts.
  [
    '-v ./folder:/etc/passwd alpine true',
    `${init}error mounting "/root/folder" to rootfs at "/etc/passwd": mount src=/root/folder, dst=/etc/passwd, dstFd=/proc/thread-self/fd/14, flags=MS_BIND|MS_REC: not a directory${kinds} [125]`,
  ],
  [
    '-v ./file:/etc alpine true',
    `${init}error mounting "/root/file" to rootfs at "/etc": mount src=/root/file, dst=/etc, dstFd=/proc/thread-self/fd/14, flags=MS_BIND|MS_REC: not a directory${kinds} [125]`,
  ],
  ['-v ./file:/new/file alpine ls -d /new/file', '/new/file\n [0]'],
  ['-v data:/etc/passwd alpine true', 'source /var/lib/docker/overlay2/<id>/merged/etc/passwd is not directory [125]'],
  ['-v data alpine ls -d /data', '/data\n [0]'],
  ['--volumes-from nope alpine true', 'No such container: nope [125]'],
  ['--volumes-from other:odd alpine true', 'invalid mode: odd [125]'],
  [
    '--mount type=bind,src=/,dst=/x,bind-propagation=odd alpine true',
    'invalid mount config for type "bind": invalid propagation mode: odd [125]',
  ],
  [
    '--mount type=volume,dst=/x,ro alpine true',
    'invalid mount config for type "volume": must not set ReadOnly mode when using anonymous volumes [125]',
  ],
  [
    '--mount type=volume,src=data,dst=/x,volume-subpath=../y alpine true',
    'invalid mount config for type "volume": subpath must be a relative path within the volume [125]',
  ],
  [
    '--mount type=volume,src=data,dst=/x,volume-subpath=y alpine true',
    'cannot access path /var/lib/docker/volumes/data/_data/y: lstat /var/lib/docker/volumes/data/_data/y: no such file or directory [127]',
  ],
  [
    '--mount type=image,src=nginx,dst=/x alpine ls /x/etc/nginx/nginx.conf',
    '/x/etc/nginx/nginx.conf\nWARNING: Image mount is an experimental feature\n [0]',
  ],
  // Addresses.
  [
    '--ip 172.17.0.9 alpine true',
    `${settings('bridge')}user specified IP address is supported on user defined networks only [125]`,
  ],
  ['--network own --ip 10.1.1.1 alpine true', `${settings('own')}${noUserSubnet} [125]`],
  [
    '--network lan --ip 10.1.1.1 alpine true',
    `${settings('lan')}no configured subnet or ip-range contain the IP address 10.1.1.1 [125]`,
  ],
  ['--network lan --ip 10.9.0.9 alpine hostname -i', '10.9.0.9\n [0]'],
  ['--network own --ip6 odd alpine true', `${settings('own')}* invalid IPv6 address: odd\n* ${noUserSubnet} [125]`],
])('docker run %s', async (line, expected) => {
  expect(await answer(`docker run --rm ${line}`)).toBe(expected);
});

it('publishes ports only on addresses of the host', async () => {
  expect(await answer('docker run --rm -p 8.8.8.8:80:80 alpine true')).toMatch(
    /: failed to bind host port for 8\.8\.8\.8:80:172\.17\.0\.\d:80\/tcp: cannot assign requested address \[125\]$/,
  );
  expect(await answer('docker run --rm -p 172.17.0.1:80:80 alpine true')).toBe(' [0]');
});

it.each([
  ['connect host other', 'cannot connect container to host network - container must be created in host network mode'],
  [
    'connect none other',
    'container cannot be connected to multiple networks with one of the networks in private (none) mode',
  ],
  ['connect --ip 10.1.1.1 own other', `invalid endpoint settings:\n${noUserSubnet}`],
])('docker network %s', async (line, expected) => {
  expect(await answer(`docker network ${line}`)).toBe(`Error response from daemon: ${expected}\n [1]`);
});

it.each([
  ['/etc', 'exec: "/etc": is a directory'],
  ['-w /etc/passwd', 'chdir to cwd ("/etc/passwd") set in config.json failed: not a directory'],
])('docker exec %s', async (what, expected) => {
  const line = what.startsWith('-') ? `docker exec ${what} other true` : `docker exec other ${what}`;
  expect(await answer(line)).toContain(`unable to start container process: ${expected}: unknown`);
});
