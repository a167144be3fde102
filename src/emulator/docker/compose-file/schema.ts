/*
 * The Compose file format 3.0 to 3.13 as data, after docker/cli's config_schema_v3.*.json. `name@7` means that the key
 * `name` exists since version 3.7.
 */

import { allowedValues } from '../../api/index.ts';

export type Kind = 'string' | 'number' | 'integer' | 'boolean' | 'object' | 'array' | 'null';

/** A rule for a value. Absent fields are not checked. */
export interface Schema {
  readonly type?: readonly Kind[];
  readonly format?: 'ports' | 'duration';
  readonly enum?: readonly string[];
  /** For editors: the values that work, where the client's schema accepts any. */
  readonly choices?: readonly string[];
  readonly minimum?: number;
  readonly oneOf?: readonly Schema[];
  readonly items?: Schema;
  readonly unique?: true;
  /** The keys of a map; `name@minor` exists since that version. */
  readonly properties?: Readonly<Record<string, Schema>>;
  /** Rules for all keys that match a pattern. */
  readonly patterns?: readonly (readonly [RegExp, Schema])[];
  /** Whether keys other than `properties` and `patterns` are forbidden. */
  readonly closed?: boolean;
  readonly required?: readonly string[];
  /** The rule for older versions, in place of this one. */
  readonly before?: readonly [minor: number, schema: Schema];
}

const of = (...type: Kind[]): Schema => ({ type });
const string = of('string');
const number = of('number');
const integer = of('integer');
const boolean = of('boolean');
const duration: Schema = { type: ['string'], format: 'duration' };
const choice = (choices: readonly string[]): Schema => ({ type: ['string'], choices });
const list = (items: Schema): Schema => ({ type: ['array'], items });
const set = (items: Schema): Schema => ({ type: ['array'], items, unique: true });
const strings = list(string);
const stringSet = set(string);
const either = (...oneOf: Schema[]): Schema => ({ oneOf });
const map = (properties: Record<string, Schema>, more: Schema = {}): Schema => ({
  type: ['object'],
  properties,
  closed: true,
  ...more,
});
const open = (properties: Record<string, Schema>): Schema => map(properties, { closed: false });
const mapOf = (key: RegExp, value: Schema, closed = true): Schema => ({
  type: ['object'],
  patterns: [[key, value]],
  closed,
});

const extras: readonly (readonly [RegExp, Schema])[] = [[/^x-/, {}]];
const anything = /^.+$/;
const name = /^[a-zA-Z0-9._-]+$/;
const stringOrList = either(string, stringSet);
const command = either(string, strings);
const listOrDict = either(mapOf(/.+/, of('string', 'number', 'null')), stringSet);
const options = mapOf(anything, of('string', 'number'), false);
const external: Schema = { type: ['boolean', 'object'], properties: { name: string }, closed: true };
const openExternal: Schema = { ...external, closed: false };

const fileReference = list(
  either(string, open({ source: string, target: string, uid: string, gid: string, mode: number })),
);

const updateConfig = map({
  parallelism: integer,
  delay: duration,
  failure_action: choice(allowedValues.failureAction),
  monitor: duration,
  max_failure_ratio: number,
  'order@4': { type: ['string'], enum: ['start-first', 'stop-first'] },
});

const genericResources = list(map({ discrete_resource_spec: map({ kind: string, value: number }) }));

const deployment: Schema = {
  type: ['object', 'null'],
  closed: true,
  properties: {
    mode: choice(allowedValues.mode),
    'endpoint_mode@2': choice(allowedValues.endpointMode),
    replicas: integer,
    labels: listOrDict,
    'rollback_config@7': updateConfig,
    update_config: updateConfig,
    resources: map({
      limits: map({ cpus: string, memory: string, 'pids@9': integer }),
      reservations: map({ cpus: string, memory: string, 'generic_resources@5': genericResources }),
    }),
    restart_policy: map({
      condition: choice(allowedValues.restartCondition),
      delay: duration,
      max_attempts: integer,
      window: duration,
    }),
    placement: map({
      constraints: strings,
      'preferences@3': list(map({ spread: string })),
      'max_replicas_per_node@8': integer,
    }),
  },
};

const before4 = (schema: Schema): Schema => ({ ...schema, before: [4, string] });

const healthcheck = map({
  disable: boolean,
  interval: before4(duration),
  retries: number,
  test: command,
  timeout: before4(duration),
  'start_period@4': duration,
  'start_interval@12': duration,
});

const buildKeys = {
  context: string,
  dockerfile: string,
  args: listOrDict,
  'labels@3': listOrDict,
  'cache_from@2': stringSet,
  'network@4': string,
  'target@4': string,
  'shm_size@5': of('integer', 'string'),
  'extra_hosts@9': listOrDict,
};

const port: Schema = {
  ...either(
    { type: ['number'], format: 'ports' },
    { type: ['string'], format: 'ports' },
    map({
      mode: choice(allowedValues.publishMode),
      target: integer,
      published: integer,
      protocol: choice(allowedValues.protocol),
    }),
  ),
  before: [2, { type: ['string', 'number'], format: 'ports' }],
};

const mount: Schema = {
  ...either(
    string,
    map(
      {
        type: choice(allowedValues.mountType),
        source: string,
        target: string,
        read_only: boolean,
        consistency: string,
        bind: open({ propagation: choice(allowedValues.propagation) }),
        volume: open({ nocopy: boolean }),
        'tmpfs@6': open({ size: { type: ['integer'], minimum: 0 } }),
      },
      { required: ['type'] },
    ),
  ),
  before: [2, string],
};

const attachment = either(
  map({ aliases: stringSet, 'driver_opts@13': options, ipv4_address: string, ipv6_address: string }),
  of('null'),
);

const ulimit = either(integer, map({ hard: integer, soft: integer }, { required: ['soft', 'hard'] }));

const service: Schema = {
  type: ['object'],
  closed: true,
  patterns: extras,
  properties: {
    deploy: deployment,
    build: either(string, { ...open(buildKeys), before: [11, map(buildKeys)] }),
    cap_add: stringSet,
    cap_drop: stringSet,
    'cgroupns_mode@9': string,
    cgroup_parent: string,
    command,
    'configs@3': fileReference,
    container_name: string,
    'credential_spec@3': map({ 'config@8': string, file: string, registry: string }),
    depends_on: stringSet,
    devices: stringSet,
    dns: stringOrList,
    dns_search: stringOrList,
    domainname: string,
    entrypoint: command,
    env_file: stringOrList,
    environment: listOrDict,
    expose: set(of('string', 'number')),
    external_links: stringSet,
    extra_hosts: listOrDict,
    healthcheck,
    hostname: string,
    image: string,
    'init@7': boolean,
    ipc: string,
    'isolation@5': string,
    labels: listOrDict,
    links: stringSet,
    logging: map({ driver: string, options: mapOf(anything, of('string', 'number', 'null'), false) }),
    mac_address: string,
    network_mode: string,
    networks: either(stringSet, mapOf(name, attachment)),
    pid: of('string', 'null'),
    ports: set(port),
    privileged: boolean,
    read_only: boolean,
    restart: string,
    security_opt: stringSet,
    shm_size: of('number', 'string'),
    'secrets@1': fileReference,
    sysctls: listOrDict,
    stdin_open: boolean,
    stop_grace_period: duration,
    stop_signal: string,
    tmpfs: stringOrList,
    tty: boolean,
    ulimits: mapOf(/^[a-z]+$/, ulimit, false),
    'oom_score_adj@13': integer,
    user: string,
    userns_mode: string,
    volumes: list(mount),
    working_dir: string,
  },
};

const network: Schema = {
  type: ['object', 'null'],
  closed: true,
  patterns: extras,
  properties: {
    'name@5': string,
    driver: string,
    driver_opts: options,
    ipam: map({ driver: string, config: list(map({ subnet: string })) }),
    external,
    internal: boolean,
    'attachable@2': boolean,
    labels: listOrDict,
  },
};

const volume: Schema = {
  type: ['object', 'null'],
  closed: true,
  patterns: extras,
  properties: {
    'name@4': string,
    driver: string,
    driver_opts: options,
    external,
    labels: listOrDict,
    'x-cluster-spec@10': of('object'),
  },
};

const file = {
  'name@5': string,
  file: string,
  external: openExternal,
  labels: listOrDict,
  'template_driver@8': string,
};
const secret = map({ ...file, 'driver@8': string, 'driver_opts@8': options }, { patterns: extras });
const config = map(file, { patterns: extras });

/** A whole file. */
export const composeSchema: Schema = {
  type: ['object'],
  closed: true,
  patterns: extras,
  properties: {
    version: string,
    services: mapOf(name, service),
    networks: mapOf(name, network, false),
    volumes: mapOf(name, volume),
    'secrets@1': mapOf(name, secret),
    'configs@3': mapOf(name, config),
  },
};

/** The newest version, which also applies to a file with version `3` or none. */
export const newest = 13;
