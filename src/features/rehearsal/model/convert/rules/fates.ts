import type {
  Attachment,
  Build,
  ComposeProject,
  Deploy,
  Network,
  Service,
} from '../../../../../lab/rules/compose-project.ts';

/**
 * What becomes of a key.
 *
 * - `kept`: a stack has it, with the same meaning.
 * - `rewritten`: a rule says it in a stack's terms.
 * - `dropped`: it means nothing on a swarm, and the list says so.
 * - `decision`: it matters, but Swarm can't do it.
 */
export type Fate = 'kept' | 'rewritten' | 'dropped' | 'decision';

/** The types make sure that no key of the Compose specification is missing. */
type Fates<T> = Readonly<Record<Exclude<keyof T, `x-${string}`>, Fate>>;

const all = <const K extends string>(fate: Fate, ...keys: K[]): Record<K, Fate> =>
  Object.fromEntries(keys.map((key) => [key, fate])) as Record<K, Fate>;

export const fates = {
  project: {
    ...all('rewritten', 'name', 'services', 'networks', 'volumes', 'secrets', 'configs'),
    ...all('decision', 'models', 'jobs'),
  } satisfies Fates<ComposeProject>,
  service: {
    ...all('kept', 'hostname', 'user', 'working_dir', 'init', 'read_only', 'stdin_open', 'tty', 'stop_signal'),
    ...all('kept', 'stop_grace_period', 'cap_add', 'cap_drop', 'dns', 'dns_search', 'sysctls', 'ulimits', 'logging'),
    ...all('kept', 'oom_score_adj', 'isolation', 'credential_spec'),
    ...all('rewritten', 'image', 'build', 'platform', 'command', 'entrypoint', 'environment', 'env_file', 'labels'),
    ...all('rewritten', 'label_file', 'healthcheck', 'restart', 'depends_on', 'deploy', 'scale', 'ports', 'networks'),
    ...all('rewritten', 'network_mode', 'container_name', 'links', 'extra_hosts', 'volumes', 'volumes_from', 'tmpfs'),
    ...all('rewritten', 'shm_size', 'secrets', 'configs', 'mem_limit', 'mem_reservation', 'cpus', 'pids_limit'),
    ...all('dropped', 'profiles', 'attach', 'develop', 'pull_policy', 'expose'),
    ...all('decision', 'privileged', 'devices', 'device_cgroup_rules', 'gpus', 'runtime', 'security_opt', 'group_add'),
    ...all('decision', 'pid', 'ipc', 'uts', 'userns_mode', 'cgroup', 'cgroup_parent', 'mac_address', 'domainname'),
    ...all('decision', 'dns_opt', 'external_links', 'annotations', 'storage_opt', 'blkio_config', 'use_api_socket'),
    ...all('decision', 'cpuset', 'cpu_count', 'cpu_percent', 'cpu_shares', 'cpu_period', 'cpu_quota', 'cpu_rt_period'),
    ...all('decision', 'cpu_rt_runtime', 'memswap_limit', 'mem_swappiness', 'oom_kill_disable', 'models', 'provider'),
    ...all('decision', 'pre_start', 'post_start', 'pre_stop', 'umask'),
  } satisfies Fates<Service>,
  deploy: {
    ...all('kept', 'mode', 'replicas', 'endpoint_mode', 'labels', 'update_config', 'rollback_config', 'placement'),
    ...all('rewritten', 'resources', 'restart_policy'),
  } satisfies Fates<Deploy>,
  build: {
    ...all('rewritten', 'context', 'dockerfile', 'dockerfile_inline', 'target', 'args', 'labels', 'ssh', 'secrets'),
    ...all(
      'rewritten',
      'additional_contexts',
      'cache_from',
      'cache_to',
      'no_cache',
      'no_cache_filter',
      'pull',
      'network',
    ),
    ...all('rewritten', 'extra_hosts', 'shm_size', 'ulimits', 'platforms', 'entitlements', 'privileged', 'provenance'),
    ...all('rewritten', 'sbom', 'isolation'),
    ...all('dropped', 'tags'),
  } satisfies Fates<Build>,
  attachment: {
    ...all('kept', 'driver_opts'),
    ...all('rewritten', 'aliases'),
    ...all('dropped', 'priority', 'gw_priority'),
    ...all('decision', 'ipv4_address', 'ipv6_address', 'mac_address', 'link_local_ips', 'interface_name'),
    ...all('decision', 'use_service_name_alias'),
  } satisfies Fates<Attachment>,
  network: {
    ...all('kept', 'internal', 'attachable', 'labels'),
    ...all('rewritten', 'name', 'external', 'driver', 'driver_opts', 'ipam'),
    ...all('dropped', 'enable_ipv4', 'enable_ipv6'),
  } satisfies Fates<Network>,
};

/** The keys of a map that have one fate. Extensions only serve as anchors, or other tools. */
export const keysWith = (
  fate: Fate,
  table: Readonly<Record<string, Fate>>,
  fields: object | null | undefined,
): string[] =>
  Object.keys(fields ?? {}).filter((key) => (table[key] ?? (key.startsWith('x-') ? 'dropped' : 'decision')) === fate);
