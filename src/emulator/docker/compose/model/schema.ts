import { isDict, textOf, type Value } from '../../../text/yaml/value.ts';
import {
  dictOf,
  embedded,
  expanded,
  list,
  map,
  notEmulated,
  parsed,
  replaced,
  scalar,
  struct,
  text,
  type Shape,
} from './shapes.ts';
import { longDependencies, longMount, longPorts, namesAsKeys, stringAs, withoutExternalName } from './short-forms.ts';
import {
  command,
  count,
  duration,
  flag,
  fraction,
  hosts,
  labels,
  oneOrMore,
  optionalCount,
  optionalDuration,
  optionalFlag,
  size,
  textOrNumber,
  texts,
  uniqueTexts,
  variables,
} from './values.ts';

/* Every key of the Compose specification as of Compose 2.36, in the order in which `docker compose config` prints them. */

/** Keys that have the same shape. */
const all = (keys: string, shape: Shape): Record<string, Shape> =>
  Object.fromEntries(keys.split(' ').map((key) => [key, shape]));

/** The first of these fields that an entry has, or all of them, identify it in a list. */
const firstOf =
  (...keys: readonly string[]) =>
  (entry: Value): string =>
    textOf(keys.map((key) => dictOf(entry)[key]).find((value) => value !== undefined) ?? '');
const allOf =
  (...keys: readonly string[]) =>
  (entry: Value): string =>
    keys.map((key) => firstOf(key)(entry)).join(' ');

/** A file mode is an octal number, and printed as a string. */
const fileMode = scalar((value, path) => {
  const mode = typeof value === 'string' ? Number.parseInt(value, 8) : Number(optionalCount.read(value, path));
  return `0${mode.toString(8)}`;
});

const fileReference = expanded(struct({ ...all('source target uid gid', text), mode: fileMode }), stringAs('source'));
const fileReferences = (folder: string): Shape =>
  list(fileReference, (entry) => firstOf('target')(entry) || `${folder}/${firstOf('source')(entry)}`);

const limits = struct({ soft: count, hard: count });
const ulimits = map({
  ...replaced(limits),
  read: (value, path) => (isDict(value) ? limits : count).read(value, path),
});

const build = struct({
  ...all('context dockerfile dockerfile_inline', text),
  entitlements: texts,
  args: variables,
  ssh: notEmulated,
  labels,
  ...all('cache_from cache_to', texts),
  no_cache: flag,
  additional_contexts: notEmulated,
  pull: flag,
  extra_hosts: hosts,
  ...all('isolation network target', text),
  secrets: list(fileReference),
  shm_size: size,
  tags: uniqueTexts,
  ulimits,
  platforms: texts,
  privileged: flag,
});

const updatePolicy = struct({
  parallelism: optionalCount,
  delay: duration,
  failure_action: text,
  monitor: duration,
  max_failure_ratio: fraction,
  order: text,
});

const resources = struct({
  cpus: fraction,
  memory: size,
  pids: count,
  devices: notEmulated,
  generic_resources: list(struct({ discrete_resource_spec: struct({ kind: text, value: optionalCount }) })),
});

const deploy = struct({
  mode: text,
  replicas: optionalCount,
  labels,
  ...all('update_config rollback_config', updatePolicy),
  resources: embedded(all('limits reservations', resources)),
  restart_policy: struct({
    condition: text,
    delay: optionalDuration,
    max_attempts: optionalCount,
    window: optionalDuration,
  }),
  placement: embedded({
    constraints: texts,
    preferences: list(struct({ spread: text })),
    max_replicas_per_node: count,
  }),
  endpoint_mode: text,
});

const healthcheck = struct({
  test: expanded(replaced(texts), (test) => (typeof test === 'string' ? ['CMD-SHELL', test] : test)),
  ...all('timeout interval', optionalDuration),
  retries: optionalCount,
  ...all('start_period start_interval', optionalDuration),
  disable: flag,
});

const logOptions = struct({ driver: text, options: labels });
/** The options of another driver are not kept. */
const logging: Shape = {
  ...logOptions,
  merge(base, over) {
    const [before, after] = [dictOf(base)['driver'], dictOf(over)['driver']];
    return before && after && before !== after ? over : logOptions.merge(base, over);
  },
};

const attachment = struct({
  aliases: uniqueTexts,
  driver_opts: labels,
  gw_priority: count,
  ...all('interface_name ipv4_address ipv6_address', text),
  link_local_ips: uniqueTexts,
  mac_address: text,
  priority: count,
});

const port = struct({
  ...all('name mode host_ip', text),
  target: count,
  published: textOrNumber,
  ...all('protocol app_protocol', text),
});

const mount = struct({
  ...all('type source target', text),
  read_only: flag,
  consistency: text,
  bind: struct({ ...all('selinux propagation', text), create_host_path: flag, recursive: text }),
  volume: struct({ labels, nocopy: flag, subpath: text }),
  tmpfs: struct({ size, mode: count }),
  image: struct({ subpath: text }),
});

const envFile = expanded(struct({ path: text, required: optionalFlag, format: notEmulated }), stringAs('path'));

const service = struct({
  profiles: uniqueTexts,
  annotations: labels,
  attach: optionalFlag,
  build: expanded(build, stringAs('context')),
  ...all('cap_add cap_drop', uniqueTexts),
  ...all('cgroup_parent cgroup', text),
  cpu_count: count,
  cpu_percent: fraction,
  ...all('cpu_period cpu_quota cpu_rt_period cpu_rt_runtime', count),
  cpus: fraction,
  cpuset: text,
  cpu_shares: count,
  command,
  configs: fileReferences(''),
  container_name: text,
  credential_spec: struct(all('config file registry', text)),
  depends_on: expanded(map(struct({ condition: text, restart: flag, required: optionalFlag })), longDependencies),
  deploy,
  device_cgroup_rules: texts,
  ...all('dns dns_opt dns_search', oneOrMore(uniqueTexts)),
  domainname: text,
  entrypoint: command,
  environment: variables,
  env_file: oneOrMore(list(envFile, firstOf('path'))),
  expose: uniqueTexts,
  external_links: texts,
  extra_hosts: hosts,
  group_add: list(textOrNumber),
  hostname: text,
  healthcheck,
  image: text,
  init: optionalFlag,
  ...all('ipc isolation', text),
  labels,
  links: uniqueTexts,
  logging,
  ...all('mem_limit mem_reservation memswap_limit mem_swappiness', size),
  ...all('mac_address network_mode', text),
  networks: expanded(map(attachment), (names) => namesAsKeys(names, null)),
  oom_kill_disable: flag,
  oom_score_adj: count,
  pid: text,
  pids_limit: count,
  platform: text,
  ports: expanded(list(port, allOf('host_ip', 'published', 'target', 'protocol')), longPorts),
  privileged: flag,
  pull_policy: parsed('string', (policy) => (policy === 'if_not_present' ? 'missing' : policy)),
  read_only: flag,
  ...all('restart runtime', text),
  scale: optionalCount,
  secrets: fileReferences('/run/secrets'),
  security_opt: texts,
  shm_size: size,
  stdin_open: flag,
  stop_grace_period: optionalDuration,
  stop_signal: text,
  ...all('storage_opt sysctls', labels),
  tmpfs: oneOrMore(uniqueTexts),
  tty: flag,
  ulimits,
  ...all('user userns_mode uts', text),
  volumes: list(expanded(mount, longMount), firstOf('target')),
  volumes_from: texts,
  working_dir: text,
  ...all('blkio_config develop devices extends gpus label_file post_start pre_stop provider', notEmulated),
});

const addressPool = struct({ ...all('subnet gateway ip_range', text), aux_addresses: labels });

const network = struct({
  ...all('name driver', text),
  driver_opts: labels,
  ipam: embedded({ driver: text, config: list(addressPool, firstOf('subnet')), options: notEmulated }),
  ...all('external internal attachable', flag),
  labels,
  ...all('enable_ipv4 enable_ipv6', optionalFlag),
});

const volume = struct({ ...all('name driver', text), driver_opts: labels, external: flag, labels });

const file = struct({
  ...all('name file environment content', text),
  external: flag,
  labels,
  driver: text,
  driver_opts: labels,
  template_driver: text,
});

const section = (resource: Shape): Shape => map(expanded(resource, withoutExternalName));

export const composeFile: Shape = struct({
  version: { ...text, show: () => undefined },
  name: text,
  services: map(service),
  networks: section(network),
  volumes: section(volume),
  ...all('secrets configs', section(file)),
  include: notEmulated,
});
