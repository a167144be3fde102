import type { HostConfig, Mount, Ulimit } from '../../api/index.ts';
import { Failure } from '../failure.ts';
import { accessFile } from '../local-files.ts';
import type { Flags } from '../flags/flags.ts';
import type { Attachment } from '../flags/references.ts';
import { pairs } from '../flags/text.ts';
import { absolute } from '../service/options/files.ts';
import type { Call } from '../command.ts';
import { clientTraits } from '../versions.ts';

/** The values of flags that share a namespace; models moby api/types/container hostconfig. */
const modes: Readonly<Record<string, readonly [valid: RegExp, name: string]>> = {
  pid: [/^(?:host|container:.+)?$/, 'PID'],
  uts: [/^(?:host)?$/, 'UTS'],
  userns: [/^(?:host)?$/, 'USER'],
  cgroupns: [/^(?:host|private)?$/, 'CGROUP'],
};

/** The part of a container's configuration that depends on its host. The client sends every field, set or not. */
export function hostConfigOf(
  call: Call,
  binds: readonly string[],
  bindings: NonNullable<HostConfig['PortBindings']>,
): HostConfig {
  const { flags } = call;
  const swappiness = flags.number('memory-swappiness', -1);
  if (swappiness !== -1 && (swappiness < 0 || swappiness > 100))
    throw new Failure(`invalid value: ${swappiness}. Valid memory swappiness range is 0-100`);
  const devices = flags.all('device').map(deviceOf);
  for (const [flag, [valid, name]] of Object.entries(modes))
    if (!valid.test(flags.text(flag))) throw new Failure(`--${flag}: invalid ${name} mode`);
  const restart = restartOf(flags.text('restart', 'no'));
  if (flags.text('log-driver') === 'none' && flags.has('log-opt'))
    throw new Failure('invalid logging opts for driver none');
  const security = flags.all('security-opt');
  for (const each of security) checkSecurity(call, each);
  if (flags.all('storage-opt').some((each) => !each.includes('='))) throw new Failure('invalid storage option');
  if (flags.is('rm') && !['', 'no'].includes(restart.Name))
    throw new Failure('conflicting options: cannot specify both --restart and --rm');
  const tmpfs = flags.all('tmpfs').map((each) => [each.split(':')[0] as string, each.split(':').slice(1).join(':')]);
  const orNull = (name: string): string[] | null => (flags.has(name) ? flags.all(name) : null);
  const mounts = absolute(call, flags.all<Mount>('mount'));
  return {
    Binds: binds.length > 0 ? [...binds] : null,
    ContainerIDFile: flags.text('cidfile'),
    LogConfig: { Type: flags.text('log-driver'), Config: pairs(flags.all('log-opt')) },
    NetworkMode: flags.all<Attachment>('network')[0]?.Target ?? 'default',
    PortBindings: bindings,
    RestartPolicy: restart,
    AutoRemove: flags.is('rm'),
    VolumeDriver: flags.text('volume-driver'),
    VolumesFrom: orNull('volumes-from'),
    CapAdd: capabilities(flags, 'cap-add'),
    CapDrop: capabilities(flags, 'cap-drop'),
    CgroupnsMode: flags.text('cgroupns'),
    Dns: clientTraits(call.self).sendsNullDns ? orNull('dns') : flags.all('dns'),
    DnsOptions: flags.all('dns-option'),
    DnsSearch: flags.all('dns-search'),
    ExtraHosts: orNull('add-host'),
    GroupAdd: orNull('group-add'),
    IpcMode: flags.text('ipc'),
    Links: orNull('link'),
    OomScoreAdj: flags.number('oom-score-adj'),
    PidMode: flags.text('pid'),
    Privileged: flags.is('privileged'),
    PublishAllPorts: flags.is('publish-all'),
    ReadonlyRootfs: flags.is('read-only'),
    SecurityOpt: security.length > 0 ? security : null,
    ...(flags.has('storage-opt') ? { StorageOpt: pairs(flags.all('storage-opt')) } : {}),
    ...(tmpfs.length > 0 ? { Tmpfs: Object.fromEntries(tmpfs) as Record<string, string> } : {}),
    UTSMode: flags.text('uts'),
    UsernsMode: flags.text('userns'),
    ShmSize: flags.number('shm-size'),
    ...(flags.has('sysctl') ? { Sysctls: pairs(flags.all('sysctl')) } : {}),
    Runtime: flags.text('runtime'),
    Isolation: flags.text('isolation'),
    ...resources(flags),
    Devices: devices,
    ...(mounts.length > 0 ? { Mounts: mounts } : {}),
    ...(flags.has('annotation') ? { Annotations: pairs(flags.all('annotation')) } : {}),
    ...(flags.has('init') ? { Init: flags.is('init') } : {}),
  };
}

/** Resource limits. */
const resources = (flags: Flags): HostConfig => ({
  CpuShares: flags.number('cpu-shares'),
  Memory: flags.number('memory'),
  NanoCpus: flags.number('cpus'),
  CgroupParent: flags.text('cgroup-parent'),
  BlkioWeight: flags.number('blkio-weight'),
  BlkioWeightDevice: flags.all('blkio-weight-device'),
  BlkioDeviceReadBps: flags.all('device-read-bps'),
  BlkioDeviceWriteBps: flags.all('device-write-bps'),
  BlkioDeviceReadIOps: flags.all('device-read-iops'),
  BlkioDeviceWriteIOps: flags.all('device-write-iops'),
  CpuPeriod: flags.number('cpu-period'),
  CpuQuota: flags.number('cpu-quota'),
  CpuRealtimePeriod: flags.number('cpu-rt-period'),
  CpuRealtimeRuntime: flags.number('cpu-rt-runtime'),
  CpusetCpus: flags.text('cpuset-cpus'),
  CpusetMems: flags.text('cpuset-mems'),
  ...(flags.has('gpus') ? { DeviceRequests: flags.all('gpus') } : {}),
  DeviceCgroupRules: flags.has('device-cgroup-rule') ? flags.all('device-cgroup-rule') : null,
  MemoryReservation: flags.number('memory-reservation'),
  MemorySwap: flags.number('memory-swap'),
  MemorySwappiness: flags.number('memory-swappiness', -1),
  OomKillDisable: flags.is('oom-kill-disable'),
  PidsLimit: flags.number('pids-limit'),
  Ulimits: flags.all<Ulimit>('ulimit'),
});

/**
 * Capabilities with their full names (`net_admin` becomes `CAP_NET_ADMIN`), without duplicates, sorted; models moby
 * client normalizeCapabilities.
 */
function capabilities(flags: Flags, flag: string): string[] | null {
  const names = flags.all(flag).map((given) => {
    const name = given.toUpperCase();
    return name === 'ALL' || name.startsWith('CAP_') ? name : `CAP_${name}`;
  });
  return names.length > 0 ? [...new Set(names)].sort() : null;
}

const isAccess = (text: string): boolean => /^(?!.*(.).*\1)[rwm]+$/.test(text);

/** `/dev/sda[:/dev/xvda][:rwm]`; models docker/cli container/opts parseDevice. */
function deviceOf(text: string): { PathOnHost: string; PathInContainer: string; CgroupPermissions: string } {
  const parts = text.split(':');
  const [host = '', second = '', third] = parts;
  if (parts.length > 3 || host === '') throw new Failure(`bad format for path: ${text}`);
  if (third !== undefined && !isAccess(third)) throw new Failure(`bad mode specified: ${third}`);
  const inside = second === '' || (third === undefined && isAccess(second)) ? host : second;
  if (!inside.startsWith('/')) throw new Failure(`${inside} is not an absolute path`);
  return {
    PathOnHost: host,
    PathInContainer: inside,
    CgroupPermissions: third ?? (isAccess(second) ? second : 'rwm'),
  };
}

function checkSecurity({ self }: Call, text: string): void {
  const [, key, value] = /^([^=:]*)[=:]?(.*)$/s.exec(text) ?? [];
  if (key !== 'no-new-privileges' && !value) throw new Failure(`Invalid --security-opt: ${JSON.stringify(text)}`);
  if (key !== 'seccomp' || value === 'builtin' || value === 'unconfined' || !value) return;
  const explain = (problem: string): string => `opening seccomp profile (${value}) failed: ${problem}`;
  accessFile('read', value, () => self.space.files.readFile(self.resolve(value)), explain);
  throw new Failure('seccomp profiles are not emulated by Swarmbox');
}

/** `no`, `always`, `unless-stopped`, `on-failure[:max-retries]`; the engine checks the name. */
export function restartOf(text: string): { Name: string; MaximumRetryCount: number } {
  const [, name = '', count = ''] = /^([^:]*):?(.*)$/s.exec(text) ?? [];
  if (text.startsWith(':')) throw new Failure('invalid restart policy format: no policy provided before colon');
  if (count !== '' && !/^[+-]?\d+$/.test(count))
    throw new Failure('invalid restart policy format: maximum retry count must be an integer');
  return { Name: name, MaximumRetryCount: Number(count) };
}
