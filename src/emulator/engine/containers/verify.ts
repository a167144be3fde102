import { ApiError, type ContainerCreate, type EndpointSettings, type HostConfig } from '../../api/index.ts';
import { contains, parseIp } from '../../swarm/allocator/subnet.ts';
import type { Daemon } from '../daemon.ts';
import { conflicts } from '../networks/attach.ts';
import { predefined, type NodeNetwork } from '../networks/network.ts';
import { isShared } from '../networks/shared.ts';
import { checkShared } from '../networks/shared-settings.ts';
import { limitProblems } from './config.ts';
import type { Container } from './container.ts';

export { readMounts } from './binds.ts';

/*
 * Checks of settings that exist for `docker run` but not for services: shared namespaces, devices, processors by
 * number. Each list is in the engine's order, because the engine reports only the first problem.
 */

/**
 * Checks a container's settings against its host (models moby daemon/container validateHostConfig and
 * daemon/daemon_unix verifyPlatformContainerSettings, on cgroup v2). Throws ApiError 400.
 *
 * @param cpus the number of the host's processors
 * @param isUpdate whether the settings change an existing container, so that `given` may leave out the memory limit
 * @returns warnings for the client
 */
export function verifyHostConfig(given: HostConfig = {}, cpus: number, isUpdate = false): string[] {
  const wrong = [...hostProblems(given, cpus, isUpdate)][0];
  if (wrong !== undefined) throw new ApiError(400, wrong);
  return [
    ...(given.Mounts?.some(({ Type }) => Type === 'image') ? ['Image mount is an experimental feature'] : []),
    ...(given['MemorySwappiness'] !== undefined && Number(given['MemorySwappiness']) >= 0
      ? [
          'Your kernel does not support memory swappiness capabilities or the cgroup is not mounted. Memory swappiness discarded.',
        ]
      : []),
    ...(given['OomKillDisable'] === true
      ? ['Your kernel does not support OomKillDisable. OomKillDisable discarded.']
      : []),
    ...(given.NetworkMode === 'host' && Object.keys(given.PortBindings ?? {}).length > 0
      ? ['Published ports are discarded when using host network mode']
      : []),
  ];
}

function* hostProblems(given: HostConfig, cpus: number, isUpdate: boolean): Generator<string> {
  const { Name: policy = '', MaximumRetryCount: retries = 0 } = given.RestartPolicy ?? {};
  if (given.AutoRemove && !['', 'no'].includes(policy)) yield `can't create 'AutoRemove' container with restart policy`;
  if (!['', 'no', 'always', 'on-failure', 'unless-stopped'].includes(policy))
    yield `invalid restart policy: unknown policy '${policy}'; use one of 'no', 'always', 'on-failure', or 'unless-stopped'`;
  if (!['', 'on-failure'].includes(policy) && retries !== 0)
    yield `invalid restart policy: maximum retry count can only be used with 'on-failure'${retries < 0 ? ' and cannot be negative' : ''}`;
  if (policy === 'on-failure' && retries < 0) yield 'invalid restart policy: maximum retry count cannot be negative';
  yield* limitProblems(given, cpus);

  const [memory, swap] = [number(given.Memory), number(given['MemorySwap'])];
  if (memory > 0 && swap > 0 && swap < memory)
    yield 'Minimum memoryswap limit should be larger than memory limit, see usage';
  if (memory === 0 && swap > 0 && !isUpdate)
    yield 'You should always set the Memory limit when using Memoryswap limit, see usage';
  const [nano, period, quota] = [number(given.NanoCpus), number(given['CpuPeriod']), number(given['CpuQuota'])];
  if (nano > 0 && period > 0) yield 'Conflicting options: Nano CPUs and CPU Period cannot both be set';
  if (nano > 0 && quota > 0) yield 'Conflicting options: Nano CPUs and CPU Quota cannot both be set';
  if (period !== 0 && (period < 1000 || period > 1_000_000))
    yield 'CPU cfs period can not be less than 1ms (i.e. 1000) or larger than 1s (i.e. 1000000)';
  if (quota > 0 && quota < 1000) yield 'CPU cfs quota can not be less than 1ms (i.e. 1000)';

  const weight = number(given['BlkioWeight']);
  if (weight > 0 && (weight < 10 || weight > 1000)) yield 'Range of blkio weight is from 10 to 1000';
  if (number(given['ShmSize']) < 0) yield 'SHM size can not be less than 0';
  const score = number(given['OomScoreAdj']);
  if (Math.abs(score) > 1000) yield `Invalid value ${String(score)}, range for oom score adj is [-1000, 1000]`;
}

const text = (value: unknown): string => (typeof value === 'string' ? value : '');
const number = (value: unknown): number => Number(value ?? 0);

/**
 * Checks a request before the engine looks for the image (models moby runconfig and daemon/container.go). Throws
 * ApiError 400.
 */
export function verifyRequest(daemon: Daemon, body: ContainerCreate): void {
  checkShared(body);
  const [problem] = [...requestProblems(body, daemon.host.cpus)];
  if (problem !== undefined) throw new ApiError(400, problem);
}

function* requestProblems({ HostConfig: given = {}, ...config }: ContainerCreate, cpus: number): Generator<string> {
  if (given.UTSMode === 'host' && config.Hostname) yield 'conflicting options: hostname and the UTS mode';
  if (given.NetworkMode === 'host' && given.Links?.length)
    yield "conflicting options: host type networking can't be used with links. This would result in undefined behavior";
  const { Isolation: isolation = '', CgroupParent: parent = '' } = given;
  if (!['', 'default'].includes(isolation.toLowerCase()))
    yield `invalid isolation (${isolation}): linux only supports 'default'`;
  if (number(given['CpuRealtimePeriod']) !== 0 || number(given['CpuRealtimeRuntime']) !== 0)
    yield 'kernel does not support CPU real-time scheduler';
  const shares = number(given['CpuShares']);
  if (shares < 0) yield `invalid CPU shares (${String(shares)}): value must be a positive integer`;

  const { Healthcheck: health = {} } = config;
  for (const name of ['Interval', 'Timeout', 'Retries', 'StartPeriod', 'StartInterval'] as const) {
    const value = health?.[name] ?? 0;
    if (name === 'Retries' ? value < 0 : value !== 0 && value < 1e6)
      yield `${name} in Healthcheck cannot be ${name === 'Retries' ? 'negative' : 'less than 1ms'}`;
  }
  for (const [port, bindings] of Object.entries(given.PortBindings ?? {}))
    for (const wrong of [port.split('/')[0] ?? '', ...(bindings ?? []).map(({ HostPort }) => HostPort)])
      if (!/^(\d+(-\d+)?)?$/.test(wrong)) yield `invalid port specification: ${JSON.stringify(wrong)}`;

  for (const name of Object.keys(given.Sysctls ?? {}))
    if (/^net\.[^.]+\.[^.]+\.eth[^.]*\../.test(name))
      yield `interface specific sysctl setting "${name}" must be supplied using driver option 'com.docker.network.endpoint.sysctls'`;

  yield* setProblems('cpus', 'CPUs', text(given['CpusetCpus']), cpus);
  yield* setProblems('mems', 'memory nodes', text(given['CpusetMems']), 1);
  if (!/^(|none|private|shareable|host|container:.*)$/.test(text(given['IpcMode'])))
    yield `invalid IPC mode: ${text(given['IpcMode'])}`;
  if (parent !== '' && !/.\.slice$/.test(parent))
    yield 'cgroup-parent for systemd cgroup should be a valid slice named as "xxx.slice"';
  const runtime = text(given['Runtime']);
  if (!['', 'runc', 'io.containerd.runc.v2'].includes(runtime)) yield `unknown or invalid runtime name: ${runtime}`;
}

/** `--cpuset-cpus 0-2,4` and `--cpuset-mems`: numbers from 0. */
function* setProblems(kind: string, what: string, asked: string, count: number): Generator<string> {
  if (asked === '') return;
  const ranges = asked.split(',').map((range) => range.split(/-(.*)/, 2));
  if (ranges.some(([low = '', high = low]) => !/^\d+$/.test(low) || !/^\d+$/.test(high) || Number(high) < Number(low)))
    yield `Invalid value ${asked} for cpuset ${kind}: invalid format: ${asked}`;
  const last = String(count - 1);
  if (ranges.some(([low = '', high = low]) => Number(high) >= count))
    yield `Requested ${what} are not available - requested ${asked}, available: ${last === '0' ? '0' : `0-${last}`}`;
}

/** Checks that the containers to link to exist. Throws 400. */
function checkLinks(daemon: Daemon, links: readonly string[] | null | undefined): void {
  for (const link of links ?? []) {
    const [name = ''] = link.split(':');
    try {
      daemon.containers.needed(name);
    } catch (error) {
      throw error instanceof ApiError
        ? new ApiError(400, `could not get container for ${name}: ${error.message}`)
        : error;
    }
  }
}

/** Checks settings that refer to other containers or to the host's disk, after the image was found. Throws ApiError. */
export function verifyShared(daemon: Daemon, { IpcMode, PidMode, SecurityOpt, StorageOpt, Links }: HostConfig): void {
  checkLinks(daemon, Links);
  for (const mode of [text(IpcMode), text(PidMode)]) {
    const [, name] = /^container:(.+)$/.exec(mode) ?? [];
    if (name !== undefined) daemon.containers.needed(name);
  }
  for (const option of (SecurityOpt as string[] | null | undefined) ?? []) {
    const [, name = '', value] = /^([^=:]*)[=:]?(.*)$/s.exec(option) ?? [];
    const flag =
      ['no-new-privileges', 'writable-cgroups'].includes(name) && /^(|[01tf]|true|false)$/i.test(value ?? '');
    if (!flag && !['label', 'apparmor', 'seccomp', 'disable'].includes(name))
      throw new ApiError(500, `invalid --security-opt 2: ${JSON.stringify(option)}`);
  }
  if (Object.keys((StorageOpt as object | null | undefined) ?? {}).length > 0)
    throw new ApiError(500, "--storage-opt is supported only for overlay over xfs with 'pquota' mount option");
}

/** Matches the devices of a virtual machine without special hardware. */
const devices = /^\/dev\/(sda\d?|fuse|net\/tun|kmsg|loop\d|rtc0?|null|zero|full|u?random|tty\d*|console|mem|port)$/;

/** Checks the devices that a container starts with. Throws ApiError. */
export function verifyDevices({ Devices, DeviceRequests }: HostConfig): void {
  for (const { PathOnHost } of (Devices as { PathOnHost: string }[] | null | undefined) ?? [])
    if (!devices.test(PathOnHost))
      throw new ApiError(
        500,
        `error gathering device information while adding custom device ${JSON.stringify(PathOnHost)}: no such file or directory`,
      );
  const [request] = (DeviceRequests as { Driver: string; Capabilities: string[][] }[] | null | undefined) ?? [];
  if (request)
    throw new ApiError(
      400,
      `could not select device driver ${JSON.stringify(request.Driver)} with capabilities: [${request.Capabilities.map((all) => `[${all.join(' ')}]`).join(' ')}]`,
    );
}

const isIPv6 = (text: string): boolean => /^[\da-f:]+(:[\d.]+)?$/i.test(text) && text.includes(':');

/** The problems of an endpoint's settings as the engine lists them (moby daemon validateEndpointSettings); '' for none. */
function endpointProblems(network: NodeNetwork | undefined, name: string, config: Partial<EndpointSettings>): string {
  const { IPv4Address = '', IPv6Address = '' } = config.IPAMConfig ?? {};
  const found: string[] = [];
  if (predefined.includes(name) || name.startsWith('container:')) {
    if (IPv4Address + IPv6Address !== '')
      found.push('user specified IP address is supported on user defined networks only');
    if (config.Aliases?.length)
      found.push('network-scoped alias is supported only for containers in user defined networks');
  }
  const ip = parseIp(IPv4Address);
  if (IPv4Address !== '' && ip === undefined) found.push(`invalid IPv4 address: ${IPv4Address}`);
  if (IPv6Address !== '' && !isIPv6(IPv6Address)) found.push(`invalid IPv6 address: ${IPv6Address}`);
  const subnets = network?.spec.IPAM?.Config ?? [];
  const isStatic = (v6: boolean): boolean =>
    subnets.some(({ Subnet = '' }) => Subnet !== '' && Subnet.includes(':') === v6) ||
    (!v6 && (network?.scope === 'swarm' || network?.name === 'bridge'));
  for (const address of network ? [IPv4Address, IPv6Address] : []) {
    const v6 = address === IPv6Address;
    if (address === '' || (!v6 && ip !== undefined && network?.subnet && isStatic(v6) && contains(network.subnet, ip)))
      continue;
    if (!isStatic(v6))
      found.push(
        'user specified IP address is supported only when connecting to networks with user configured subnets',
      );
    else if (!v6) found.push(`no configured subnet or ip-range contain the IP address ${address}`);
  }
  if (found.length === 0) return '';
  return `invalid endpoint settings:\n${found.length === 1 ? found.join('') : `* ${found.join('\n* ')}`}`;
}

/** Checks the networks of a new container. Throws ApiError 400. */
export function verifyEndpoints(daemon: Daemon, { NetworkingConfig }: ContainerCreate): void {
  const found = Object.entries(NetworkingConfig?.EndpointsConfig ?? {}).flatMap(([key, config]) => {
    const name = key === 'default' ? 'bridge' : key;
    const problem = endpointProblems(daemon.networks.find(name), name, config);
    return problem === '' ? [] : `invalid config for network ${name}: ${problem}`;
  });
  if (found.length > 0)
    throw new ApiError(
      400,
      found.length === 1 ? found.join('') : found.map((each) => `* ${each.replaceAll('\n', '\n\t')}`).join('\n'),
    );
}

/** Checks whether a container can join one more network (moby daemon updateNetworkSettings). Throws ApiError 400. */
export function verifyConnect(
  container: Container,
  network: NodeNetwork | undefined,
  name: string,
  config: Partial<EndpointSettings>,
): void {
  const used = [...container.endpoints.keys()];
  const problem = isShared(container)
    ? conflicts.shared
    : endpointProblems(network, name, config) ||
      (name === 'host' && !used.includes('host')
        ? conflicts.host
        : used.includes('host')
          ? conflicts.shared
          : [name, ...used].includes('none') && used.length > 0
            ? 'container cannot be connected to multiple networks with one of the networks in private (none) mode'
            : '');
  if (problem !== '') throw new ApiError(400, problem);
}
