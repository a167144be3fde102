import type { Value } from '../../../text/yaml/value.ts';

/*
 * A Compose project in long form, as `docker compose config` prints it, but with single dollar signs. Empty lists and
 * maps are left out, and so are `false`, 0 and '' where they are the default. Durations are Go's texts (`1m30s`), sizes
 * decimal bytes in a string, and paths on the host absolute.
 */

/** Optional keys of one type. */
type Keys<K extends string, T> = { readonly [key in K]?: T };
type Named<T> = Readonly<Record<string, T>>;
type Texts = readonly string[];
/** Null for a name that has no value, neither in the file nor among the project's variables. */
type Environment = Named<string | null>;
type Ulimits = Named<number | { readonly soft: number; readonly hard: number }>;

interface Extensible {
  readonly [extension: `x-${string}`]: Value;
}

export interface Port extends Keys<'name' | 'host_ip' | 'app_protocol', string> {
  readonly mode: string;
  readonly target?: number;
  /** A port or a range; absent if the engine chooses. */
  readonly published?: string;
  readonly protocol: string;
}

export interface Mount extends Keys<'source' | 'target' | 'consistency', string> {
  readonly type: 'bind' | 'volume' | 'tmpfs' | 'cluster' | 'npipe' | 'image';
  readonly read_only?: boolean;
  readonly bind?: Keys<'selinux' | 'propagation' | 'recursive', string> & Keys<'create_host_path', boolean>;
  readonly volume?: { readonly labels?: Named<string>; readonly nocopy?: boolean; readonly subpath?: string };
  readonly tmpfs?: { readonly size?: string; readonly mode?: number };
  readonly image?: { readonly subpath?: string };
}

/** A service's use of a secret or config. `mode` is octal, such as `0440`. */
export type FileReference = Keys<'source' | 'target' | 'uid' | 'gid' | 'mode', string>;

export interface EnvFile {
  readonly path: string;
  readonly required?: boolean;
  readonly format?: string;
}

export interface Dependency {
  readonly condition: 'service_started' | 'service_healthy' | 'service_completed_successfully';
  readonly restart?: boolean;
  readonly required: boolean;
}

export type Attachment = Keys<'interface_name' | 'ipv4_address' | 'ipv6_address' | 'mac_address', string> &
  Keys<'aliases' | 'link_local_ips', Texts> &
  Keys<'priority' | 'gw_priority', number> &
  Keys<'use_service_name_alias', false> &
  Keys<'driver_opts', Named<string>>;

export interface Build
  extends
    Keys<
      'dockerfile' | 'dockerfile_inline' | 'provenance' | 'sbom' | 'isolation' | 'network' | 'target' | 'shm_size',
      string
    >,
    Keys<'entitlements' | 'cache_from' | 'cache_to' | 'no_cache_filter' | 'extra_hosts' | 'tags' | 'platforms', Texts>,
    Keys<'args' | 'ssh' | 'labels' | 'additional_contexts', Named<string>>,
    Keys<'no_cache' | 'pull' | 'privileged', boolean> {
  /** A folder or a repository. `dockerfile` is relative to it. */
  readonly context: string;
  readonly secrets?: readonly FileReference[];
  readonly ulimits?: Ulimits;
}

interface DeviceRequest extends Keys<'capabilities' | 'device_ids', Texts> {
  readonly driver?: string;
  /** -1 for all. */
  readonly count?: number;
  readonly options?: Named<string>;
}

interface Resources extends Keys<'cpus' | 'pids', number> {
  readonly memory?: string;
  readonly devices?: readonly DeviceRequest[];
  readonly generic_resources?: readonly Keys<'discrete_resource_spec', Keys<'kind', string> & Keys<'value', number>>[];
}

type UpdatePolicy = Keys<'delay' | 'failure_action' | 'monitor' | 'order', string> &
  Keys<'parallelism' | 'max_failure_ratio', number>;

export interface Deploy
  extends Keys<'mode' | 'endpoint_mode', string>, Keys<'update_config' | 'rollback_config', UpdatePolicy> {
  readonly replicas?: number;
  readonly labels?: Named<string>;
  readonly resources?: Keys<'limits' | 'reservations', Resources>;
  readonly restart_policy?: Keys<'condition' | 'delay' | 'window', string> & Keys<'max_attempts', number>;
  readonly placement?: {
    readonly constraints?: Texts;
    readonly preferences?: readonly Keys<'spread', string>[];
    readonly max_replicas_per_node?: number;
  };
}

export interface Healthcheck extends Keys<'timeout' | 'interval' | 'start_period' | 'start_interval', string> {
  readonly test?: Texts;
  readonly retries?: number;
  readonly disable?: boolean;
}

/** Only a hook of `pre_start` has `image` and `per_replica`. */
interface Hook extends Keys<'image' | 'user' | 'working_dir', string>, Keys<'privileged' | 'per_replica', boolean> {
  readonly command?: Texts;
  readonly environment?: Environment;
}

interface Trigger extends Keys<'include' | 'ignore', Texts> {
  readonly path: string;
  readonly action: 'rebuild' | 'sync' | 'restart' | 'sync+restart' | 'sync+exec';
  readonly target?: string;
  readonly exec?: Hook;
  readonly initial_sync?: boolean;
}

interface BlockIo extends Keys<
  `device_${'read' | 'write'}_${'bps' | 'iops'}`,
  readonly Keys<'path' | 'rate', string>[]
> {
  readonly weight?: number;
  readonly weight_device?: readonly (Keys<'path', string> & Keys<'weight', number>)[];
}

export interface Service
  extends
    Extensible,
    Keys<
      'image' | 'container_name' | 'hostname' | 'domainname' | 'user' | 'working_dir' | 'platform' | 'runtime',
      string
    >,
    Keys<
      'restart' | 'pull_policy' | 'stop_grace_period' | 'stop_signal' | 'mac_address' | 'cpuset' | 'isolation',
      string
    >,
    Keys<'network_mode' | 'ipc' | 'pid' | 'uts' | 'userns_mode' | 'cgroup' | 'cgroup_parent' | 'umask', string>,
    Keys<'mem_limit' | 'mem_reservation' | 'memswap_limit' | 'mem_swappiness' | 'shm_size', string>,
    Keys<'scale' | 'cpus' | 'cpu_count' | 'cpu_percent' | 'cpu_shares' | 'oom_score_adj' | 'pids_limit', number>,
    Keys<'cpu_period' | 'cpu_quota' | 'cpu_rt_period' | 'cpu_rt_runtime', number>,
    Keys<
      'attach' | 'init' | 'oom_kill_disable' | 'privileged' | 'read_only' | 'stdin_open' | 'tty' | 'use_api_socket',
      boolean
    >,
    Keys<'profiles' | 'cap_add' | 'cap_drop' | 'device_cgroup_rules' | 'group_add' | 'security_opt' | 'tmpfs', Texts>,
    Keys<
      'dns' | 'dns_opt' | 'dns_search' | 'expose' | 'links' | 'external_links' | 'volumes_from' | 'label_file',
      Texts
    >,
    Keys<'annotations' | 'labels' | 'storage_opt' | 'sysctls', Named<string>>,
    Keys<'secrets' | 'configs', readonly FileReference[]>,
    Keys<'pre_start' | 'post_start' | 'pre_stop', readonly Hook[]> {
  readonly build?: Build;
  /** An empty list overrides the image's. */
  readonly command?: Texts;
  readonly entrypoint?: Texts;
  /** With the variables of `env_file`. */
  readonly environment?: Environment;
  readonly env_file?: readonly EnvFile[];
  /** With the services of `links`, `volumes_from` and `service:NAME`. */
  readonly depends_on?: Named<Dependency>;
  readonly deploy?: Deploy;
  /** Lines of `host=address`. */
  readonly extra_hosts?: Texts;
  readonly healthcheck?: Healthcheck;
  readonly logging?: { readonly driver?: string; readonly options?: Named<string> };
  readonly networks?: Named<Attachment | null>;
  readonly ports?: readonly Port[];
  readonly ulimits?: Ulimits;
  readonly volumes?: readonly Mount[];
  readonly blkio_config?: BlockIo;
  readonly credential_spec?: Keys<'config' | 'file' | 'registry', string>;
  readonly develop?: { readonly watch?: readonly Trigger[] };
  readonly devices?: readonly Keys<'source' | 'target' | 'permissions', string>[];
  readonly gpus?: readonly DeviceRequest[];
  readonly models?: Named<Keys<'endpoint_var' | 'model_var', string> | null>;
  readonly provider?: { readonly type: string; readonly options?: Named<Texts> };
}

export interface Volume extends Extensible, Keys<'driver_opts' | 'labels', Named<string>> {
  /** The engine's name for it. */
  readonly name: string;
  readonly driver?: string;
  readonly external?: boolean;
}

type AddressPool = Keys<'subnet' | 'gateway' | 'ip_range', string> & Keys<'aux_addresses', Named<string>>;

export interface Network extends Volume, Keys<'internal' | 'attachable' | 'enable_ipv4' | 'enable_ipv6', boolean> {
  readonly ipam?: {
    readonly driver?: string;
    readonly config?: readonly AddressPool[];
    readonly options?: Named<string>;
  };
}

/** A secret or a config. `environment` is the name of a variable. */
export interface FileResource extends Volume, Keys<'file' | 'environment' | 'content' | 'template_driver', string> {}

interface Model {
  readonly name?: string;
  readonly model: string;
  readonly context_size?: number;
  readonly runtime_flags?: Texts;
}

export interface ComposeProject extends Extensible {
  readonly name: string;
  readonly services: Named<Service>;
  readonly jobs?: Named<unknown>;
  /** Always has `default`. */
  readonly networks: Named<Network>;
  readonly volumes: Named<Volume>;
  readonly secrets: Named<FileResource>;
  readonly configs: Named<FileResource>;
  readonly models: Named<Model>;
}
