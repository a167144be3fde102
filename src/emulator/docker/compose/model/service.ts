import { textOf, type Value } from '../../../text/yaml/value.ts';
import { build, deploy, deviceRequests, fileReferences, ulimits } from './build-and-deploy.ts';
import { changeField, derived, hasEntries, textAt, valueOf } from './parts.ts';
import { cleanPath } from './paths.ts';
import {
  dictOf,
  expanded,
  list,
  map,
  mustBe,
  newer,
  refined,
  replaced,
  struct,
  text,
  textWith,
  type Shape,
} from './shapes.ts';
import {
  longDependencies,
  longDevice,
  longGpus,
  longMount,
  longPorts,
  longTest,
  namesAsKeys,
  stringAs,
} from './short-forms.ts';
import {
  all,
  command,
  count,
  environment,
  firstOf,
  flag,
  fraction,
  hosts,
  labels,
  matching,
  oneOf,
  oneOrMore,
  optionalCount,
  optionalDuration,
  optionalFlag,
  path,
  size,
  textOrNumber,
  texts,
  uniqueTexts,
  variables,
} from './values.ts';

/* Every key of a service, in the order in which `docker compose config` prints them. */

const healthcheck = struct({
  test: expanded(replaced(texts), longTest),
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
    const [before, after] = [textAt(base, 'driver'), textAt(over, 'driver')];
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
  use_service_name_alias: newer({ ...optionalFlag, show: (value) => (value === false ? value : undefined) }),
});

const port = struct({
  ...all('name mode host_ip', text),
  target: count,
  published: textOrNumber,
  ...all('protocol app_protocol', text),
});

const portKey = (entry: Value): string => {
  const { host_ip: address, published = '', target = 0, protocol = '' } = dictOf(entry);
  return textOf([address || '0.0.0.0', published, target, protocol]);
};

const mountFields = struct(
  {
    type: oneOf('bind volume tmpfs cluster npipe image'),
    source: text,
    target: textWith((target) => target && cleanPath(target)),
    read_only: flag,
    consistency: text,
    bind: struct({ ...all('selinux propagation', text), create_host_path: flag, recursive: text }),
    volume: struct({ labels, nocopy: flag, subpath: text }),
    tmpfs: struct({ size, mode: count }),
    image: struct({ subpath: text }),
  },
  ['type'],
);

const mount = refined(expanded(mountFields, longMount), (part) => {
  // Of the two forms that fail, Compose reports the short one.
  if (part.problem !== undefined) mustBe('string', part);
  return textAt(part, 'type') === 'bind' ? changeField(part, 'source', path.read) : part;
});

const device = expanded(struct(all('source target permissions', text), ['source']), longDevice);

const gpus = expanded(deviceRequests(), (part) =>
  typeof part.content === 'string' ? longGpus(oneOf('all').read(part)) : part,
);

/** JSON has the keys of these entries in Go's spelling. */
function blockDevices(fields: Readonly<Record<string, Shape>>): Shape {
  const entry = struct({ path: text, ...fields });
  const capitalized = (value: Value | undefined): Value =>
    Object.fromEntries(
      Object.entries(dictOf(value)).map(([key, each]) => [key.charAt(0).toUpperCase() + key.slice(1), each]),
    );
  return list({
    ...entry,
    show: (value, format) => (format === 'json' ? capitalized(entry.show(value, format)) : entry.show(value, format)),
  });
}

const blockIo = struct({
  weight: count,
  weight_device: blockDevices({ weight: count }),
  ...all('device_read_bps device_read_iops device_write_bps device_write_iops', blockDevices({ rate: size })),
});

const hookFields = { user: text, privileged: flag, working_dir: text, environment: variables };
const hook = struct({ command, ...hookFields }, ['command']);

const trigger = struct(
  {
    path,
    action: oneOf('rebuild sync restart sync+restart sync+exec'),
    target: text,
    exec: { ...hook, absentInJson: { command: null } },
    ...all('include ignore', oneOrMore(texts)),
    initial_sync: flag,
  },
  ['path', 'action'],
);

const dependency = struct(
  {
    condition: oneOf('service_started service_healthy service_completed_successfully'),
    restart: flag,
    required: optionalFlag,
  },
  ['condition'],
);

const providerOption = expanded(list(textOrNumber), (part) =>
  hasEntries(part) ? part : derived(part, [valueOf(part)]),
);

const pullPolicy = refined(
  matching(/^(always|never|build|if_not_present|missing|refresh|daily|weekly|every_([0-9]+[wdhms])+)$/),
  (part) => (part.content === 'if_not_present' ? derived(part, 'missing') : part),
);

const envFile = expanded(struct({ path, required: optionalFlag, format: text }, ['path']), stringAs('path'));

export const service: Shape = struct({
  profiles: uniqueTexts,
  annotations: labels,
  attach: optionalFlag,
  build: expanded(build, stringAs('context')),
  develop: struct({ watch: list(trigger) }),
  blkio_config: blockIo,
  ...all('cap_add cap_drop', uniqueTexts),
  cgroup_parent: text,
  cgroup: oneOf('host private'),
  cpu_count: count,
  cpu_percent: fraction,
  ...all('cpu_period cpu_quota cpu_rt_period cpu_rt_runtime', count),
  cpus: fraction,
  cpuset: text,
  cpu_shares: count,
  command,
  configs: fileReferences(''),
  container_name: matching(/[a-zA-Z0-9][a-zA-Z0-9_.-]+/),
  credential_spec: struct(all('config file registry', text)),
  depends_on: expanded(map(dependency), longDependencies),
  deploy,
  device_cgroup_rules: texts,
  devices: list(device, firstOf('target', 'source')),
  ...all('dns dns_opt dns_search', oneOrMore(uniqueTexts)),
  domainname: text,
  entrypoint: command,
  provider: struct({ type: text, options: map(providerOption) }, ['type']),
  environment,
  env_file: oneOrMore(list(envFile, firstOf('path'))),
  expose: uniqueTexts,
  extends: expanded(struct(all('file service', text)), stringAs('service')),
  external_links: texts,
  extra_hosts: hosts,
  group_add: list(textOrNumber),
  gpus,
  hostname: text,
  healthcheck,
  image: text,
  init: optionalFlag,
  ...all('ipc isolation', text),
  labels,
  label_file: oneOrMore(list(path)),
  links: uniqueTexts,
  logging,
  ...all('mem_limit mem_reservation memswap_limit mem_swappiness', size),
  mac_address: text,
  models: expanded(map(struct(all('endpoint_var model_var', text))), namesAsKeys),
  network_mode: text,
  networks: expanded(map(attachment), namesAsKeys),
  oom_kill_disable: flag,
  oom_score_adj: count,
  pid: expanded(text, (part) => (part.content === null ? derived(part, '') : part)),
  pids_limit: count,
  platform: text,
  ports: expanded(list(port, portKey), longPorts),
  privileged: flag,
  pull_policy: pullPolicy,
  pull_refresh_after: { ...text, show: () => undefined },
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
  tmpfs: oneOrMore(list(text, (entry) => textOf(entry).replace(/:.*/, ''))),
  tty: flag,
  ulimits,
  umask: newer(expanded(textOrNumber, (part) => (part.content === null ? derived(part, '') : part))),
  use_api_socket: flag,
  ...all('user userns_mode uts', text),
  volumes: list(mount, firstOf('target')),
  volumes_from: texts,
  working_dir: text,
  pre_start: list(struct({ command, image: text, ...hookFields, per_replica: flag })),
  ...all('post_start pre_stop', list(hook)),
});
