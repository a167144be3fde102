import type { Value } from '../../text/yaml/value.ts';

/*
 * A loaded Compose file: in long form, without empty values, with keys in the order of `docker stack config`. Durations
 * are Go's texts (`1m30s`), sizes decimal bytes; models docker/cli compose/types.
 */

export type Texts = Record<string, string>;

export interface FileReference {
  source?: string;
  target?: string;
  uid?: string;
  gid?: string;
  mode?: number;
}

export interface ServicePort {
  mode?: string;
  target?: number;
  published?: number;
  protocol?: string;
}

export interface ServiceVolume {
  type?: string;
  source?: string;
  target?: string;
  read_only?: boolean;
  consistency?: string;
  bind?: { propagation?: string };
  volume?: { nocopy?: boolean; subpath?: string };
  image?: { subpath?: string };
  tmpfs?: { size?: number };
  cluster?: object;
}

export interface ServiceNetwork {
  aliases?: string[];
  driver_opts?: Texts;
  ipv4_address?: string;
}

export interface UpdatePolicy {
  parallelism?: number;
  delay?: string;
  failure_action?: string;
  monitor?: string;
  max_failure_ratio?: number;
  order?: string;
}

export interface Deploy {
  mode?: string;
  replicas?: number;
  labels?: Texts;
  update_config?: UpdatePolicy;
  rollback_config?: UpdatePolicy;
  resources?: {
    limits?: { cpus?: string; memory?: string; pids?: number };
    reservations?: {
      cpus?: string;
      memory?: string;
      generic_resources?: { discrete_resource_spec?: { kind: string; value: number } }[];
    };
  };
  restart_policy?: { condition?: string; delay?: string; max_attempts?: number; window?: string };
  placement?: { constraints?: string[]; preferences?: { spread?: string }[]; max_replicas_per_node?: number };
  endpoint_mode?: string;
}

export interface Health {
  test?: string[];
  timeout?: string;
  interval?: string;
  retries?: number;
  start_period?: string;
  start_interval?: string;
  disable?: boolean;
}

/** The fields of a service that a swarm uses. Ignored fields are kept under their own keys for `stack config`. */
export interface ComposeService {
  cap_add?: string[];
  cap_drop?: string[];
  command?: string[];
  configs?: FileReference[];
  credential_spec?: { config?: string; file?: string; registry?: string };
  deploy?: Deploy;
  dns?: string[];
  dns_search?: string[];
  entrypoint?: string[];
  /** null means that the client's environment has no value. */
  environment?: Record<string, string | null>;
  env_file?: string[];
  extra_hosts?: string[];
  hostname?: string;
  healthcheck?: Health;
  image?: string;
  init?: boolean;
  isolation?: string;
  labels?: Texts;
  logging?: { driver?: string; options?: Texts };
  networks?: Record<string, ServiceNetwork | null>;
  ports?: ServicePort[];
  read_only?: boolean;
  restart?: string;
  secrets?: FileReference[];
  stdin_open?: boolean;
  stop_grace_period?: string;
  stop_signal?: string;
  sysctls?: Texts;
  tty?: boolean;
  ulimits?: Record<string, number | { soft: number; hard: number }>;
  oom_score_adj?: number;
  user?: string;
  volumes?: ServiceVolume[];
  working_dir?: string;
}

export interface ComposeNetwork {
  name?: string;
  driver?: string;
  driver_opts?: Texts;
  ipam?: { driver?: string; config?: { subnet?: string }[] };
  external?: boolean;
  internal?: boolean;
  attachable?: boolean;
  labels?: Texts;
}

export interface ComposeVolume {
  name?: string;
  driver?: string;
  driver_opts?: Texts;
  external?: boolean;
  labels?: Texts;
}

/** A secret or a config. */
export interface ComposeFile {
  name?: string;
  file?: string;
  external?: boolean;
  labels?: Texts;
  driver?: string;
  driver_opts?: Texts;
  template_driver?: string;
}

export type Section<T> = Record<string, T>;

export interface Compose {
  version: string;
  services: Section<ComposeService>;
  networks: Section<ComposeNetwork>;
  volumes: Section<ComposeVolume>;
  secrets: Section<ComposeFile>;
  configs: Section<ComposeFile>;
  /** The extension fields of the file (`x-…`). */
  extras: Record<string, Value>;
}
