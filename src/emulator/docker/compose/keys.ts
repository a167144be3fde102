import { asFlags, settingsIn, type KeyTable, type Setting } from '../compose-file/settings.ts';
import type { ComposeService } from '../compose-file/types.ts';
import { creating } from '../container/usage.ts';
import { withoutEffect } from '../flags/declare.ts';

/* The keys of a service that `docker compose` treats like flags of `docker create`, and those that it has to warn of. */

export const flagKeys = asFlags(creating, {
  annotations: 'annotation',
  cgroup: 'cgroupns',
  cgroup_parent: 'cgroup-parent',
  cgroupns_mode: 'cgroupns',
  cpu_period: 'cpu-period',
  cpu_quota: 'cpu-quota',
  cpu_rt_period: 'cpu-rt-period',
  cpu_rt_runtime: 'cpu-rt-runtime',
  cpu_shares: 'cpu-shares',
  cpus: 'cpus',
  cpuset: 'cpuset-cpus',
  device_cgroup_rules: 'device-cgroup-rule',
  devices: 'device',
  dns_opt: 'dns-option',
  domainname: 'domainname',
  expose: 'expose',
  group_add: 'group-add',
  'healthcheck.start_interval': 'health-start-interval',
  ipc: 'ipc',
  isolation: 'isolation',
  'logging.driver': 'log-driver',
  'logging.options': 'log-opt',
  mac_address: 'mac-address',
  mem_limit: 'memory',
  mem_reservation: 'memory-reservation',
  mem_swappiness: 'memory-swappiness',
  memswap_limit: 'memory-swap',
  oom_kill_disable: 'oom-kill-disable',
  oom_score_adj: 'oom-score-adj',
  pid: 'pid',
  pids_limit: 'pids-limit',
  platform: 'platform',
  privileged: 'privileged',
  runtime: 'runtime',
  security_opt: 'security-opt',
  shm_size: 'shm-size',
  storage_opt: 'storage-opt',
  sysctls: 'sysctl',
  tmpfs: 'tmpfs',
  ulimits: 'ulimit',
  userns_mode: 'userns',
  uts: 'uts',
  'deploy.resources.limits.pids': 'pids-limit',
});

const ignored = withoutEffect('');

/** What Compose does itself rather than through the engine. `develop` is only for `watch`, which is refused. */
export const ignoredKeys: KeyTable = {
  attach: withoutEffect('', /^true$/),
  'deploy.restart_policy': ignored,
  external_links: ignored,
  links: ignored,
  pull_policy: withoutEffect('', /^(missing|if_not_present)$/),
};

export const buildKeys: KeyTable = {
  'build.cache_from': ignored,
  'build.extra_hosts': ignored,
  'build.labels': ignored,
  'build.network': ignored,
};

const attachmentKeys: KeyTable = { ...asFlags(creating, { ipv6_address: 'ip6' }), driver_opts: ignored };
const mountKeys: KeyTable = { 'bind.propagation': withoutEffect('', /^rprivate$/), 'volume.nocopy': ignored };

/** The settings of a service's networks and volumes that may fall short. */
export const nestedSettings = (path: string, { networks = {}, volumes = [] }: ComposeService): Setting[] => [
  ...Object.entries(networks).flatMap(([key, each]) => settingsIn(`${path}.networks.${key}`, each, attachmentKeys)),
  ...volumes.flatMap((each, i) => settingsIn(`${path}.volumes.${i}`, each, mountKeys)),
];
