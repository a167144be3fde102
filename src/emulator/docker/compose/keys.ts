import { asFlags, settingsIn, type KeyTable, type Setting } from '../compose-file/settings.ts';
import { creating } from '../container/usage.ts';
import { withoutEffect } from '../flags/declare.ts';
import type { ComposeProject, Service } from './model/types.ts';

/* The keys of a service that `docker compose` treats like flags of `docker create`, and those that it has to warn of. */

export const flagKeys = asFlags(creating, {
  annotations: 'annotation',
  cgroup: 'cgroupns',
  cgroup_parent: 'cgroup-parent',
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

const ignored = (keys: string, prefix = ''): KeyTable =>
  Object.fromEntries(keys.split(/\s+/).map((key) => [prefix + key, withoutEffect('')]));

/** `develop` is not among them: it is only for `watch`, which is refused. */
const ignoredKeys: KeyTable = {
  attach: withoutEffect('', /^true$/),
  pull_policy: withoutEffect('', /^missing$/),
  ...ignored(`blkio_config cpu_count cpu_percent credential_spec deploy.resources.reservations.devices external_links
    gpus models post_start pre_start pre_stop use_api_socket`),
};

export const buildKeys: KeyTable = ignored(
  `additional_contexts cache_from cache_to dockerfile_inline entitlements extra_hosts isolation labels network
  no_cache_filter platforms privileged provenance pull sbom secrets shm_size ssh tags ulimits`,
  'build.',
);

const attachmentKeys: KeyTable = {
  ...asFlags(creating, { ipv6_address: 'ip6' }),
  ...ignored('driver_opts gw_priority interface_name link_local_ips mac_address'),
};
const mountKeys: KeyTable = {
  'bind.propagation': withoutEffect('', /^rprivate$/),
  ...ignored('bind.recursive image tmpfs.mode volume.labels volume.nocopy volume.subpath'),
};
const networkKeys: KeyTable = { enable_ipv4: withoutEffect('', /^true$/), ...ignored('enable_ipv6 ipam.options') };
const poolKeys = ignored('aux_addresses');

/** The settings of a service that may fall short. */
export function serviceSettings(name: string, spec: Service): Setting[] {
  const { networks = {}, volumes = [] } = spec;
  const path = `services.${name}`;
  return [
    ...settingsIn(path, spec, { ...flagKeys, ...ignoredKeys }),
    ...Object.entries(networks).flatMap(([key, each]) => settingsIn(`${path}.networks.${key}`, each, attachmentKeys)),
    ...volumes.flatMap((each, i) => settingsIn(`${path}.volumes.${i}`, each, mountKeys)),
  ];
}

/** The same for those keys of a network that stacks lack. */
export function networkOnlySettings({ networks }: ComposeProject, key: string): Setting[] {
  const network = networks[key];
  return [
    ...settingsIn(`networks.${key}`, network, networkKeys),
    ...(network?.ipam?.config ?? []).flatMap((pool, i) =>
      settingsIn(`networks.${key}.ipam.config.${i}`, pool, poolKeys),
    ),
  ];
}
