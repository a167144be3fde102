import * as fc from 'fast-check';
import { Bench } from '../../unit/emulator/engine/bench.ts';
import { applyChanges, changes, unusualText, internalError, type Change, type Json } from './mutations.ts';
import { checkEngineWorks } from './engine-works.ts';

const service: Json = {
  Name: 'web',
  Labels: { a: 'b' },
  TaskTemplate: {
    ContainerSpec: {
      Image: 'web:1.0',
      Env: ['A=1'],
      Args: ['polite'],
      Labels: { a: 'b' },
      Mounts: [{ Type: 'volume', Source: 'vol', Target: '/v' }],
      Healthcheck: { Test: ['CMD', 'healthy'], Interval: 1e9, Retries: 2 },
      DNSConfig: { Nameservers: ['8.8.8.8'] },
      Hosts: ['10.0.0.9 db'],
      StopGracePeriod: 1e9,
    },
    Resources: { Limits: { MemoryBytes: 64e6, NanoCPUs: 5e8 }, Reservations: { MemoryBytes: 16e6 } },
    RestartPolicy: { Condition: 'any', Delay: 1e9, MaxAttempts: 3, Window: 1e9 },
    Placement: { Constraints: ['node.role==manager'], Preferences: [{ Spread: { SpreadDescriptor: 'node.id' } }] },
    Networks: [{ Target: 'net', Aliases: ['x'] }],
    ForceUpdate: 0,
  },
  Mode: { Replicated: { Replicas: 2 } },
  UpdateConfig: { Parallelism: 1, Delay: 1e9, FailureAction: 'pause', MaxFailureRatio: 0, Order: 'stop-first' },
  EndpointSpec: {
    Mode: 'vip',
    Ports: [{ Protocol: 'tcp', TargetPort: 80, PublishedPort: 8080, PublishMode: 'ingress' }],
  },
};

const container: Json = {
  Image: 'tool',
  Cmd: ['sleep', '100'],
  Env: ['A=1'],
  Labels: { a: 'b' },
  ExposedPorts: { '80/tcp': {} },
  WorkingDir: '/',
  User: 'root',
  HostConfig: {
    Binds: ['vol:/v'],
    PortBindings: { '80/tcp': [{ HostIp: '', HostPort: '8081' }] },
    RestartPolicy: { Name: 'on-failure', MaximumRetryCount: 2 },
    Memory: 64e6,
    NetworkMode: 'bridge',
    Mounts: [{ Type: 'tmpfs', Target: '/t' }],
  },
  NetworkingConfig: { EndpointsConfig: { bridge: { Aliases: ['x'] } } },
};

/** Valid requests. `{version}` stands for the version of the object in the path. */
const requests: readonly (readonly [method: string, target: string, body?: Json])[] = [
  ['POST', '/services/create', service],
  ['POST', '/services/first/update?version={version}', { ...(service as object), Name: 'first' }],
  ['POST', '/containers/create?name=c', container],
  ['POST', '/containers/box/exec', { Cmd: ['echo', 'hi'], Env: ['A=1'], AttachStdout: true }],
  ['POST', '/containers/box/update', { Memory: 64e6, RestartPolicy: { Name: 'always' } }],
  [
    'POST',
    '/networks/create',
    {
      Name: 'n',
      Driver: 'overlay',
      IPAM: { Config: [{ Subnet: '10.9.9.0/24' }] },
      Options: { a: 'b' },
      Labels: { a: 'b' },
    },
  ],
  [
    'POST',
    '/networks/net/connect',
    { Container: 'box', EndpointConfig: { Aliases: ['a'], IPAMConfig: { IPv4Address: '10.0.9.9' } } },
  ],
  ['POST', '/networks/net/disconnect', { Container: 'box', Force: true }],
  ['POST', '/volumes/create', { Name: 'v', Driver: 'local', DriverOpts: { type: 'tmpfs' }, Labels: { a: 'b' } }],
  ['POST', '/secrets/create', { Name: 's', Labels: { a: 'b' }, Data: 'eA==' }],
  ['POST', '/configs/create', { Name: 'c', Labels: { a: 'b' }, Data: 'eA==', Templating: { Name: 'golang' } }],
  ['POST', '/secrets/key/update?version={version}', { Name: 'key', Labels: { a: 'c' } }],
  ['POST', '/nodes/{node}/update?version={version}', { Role: 'manager', Availability: 'active', Labels: { a: 'b' } }],
  [
    'POST',
    '/swarm/update?version={version}',
    {
      Name: 'default',
      Orchestration: { TaskHistoryRetentionLimit: 5 },
      Dispatcher: { HeartbeatPeriod: 5e9 },
      CAConfig: { NodeCertExpiry: 7776e12 },
      EncryptionConfig: { AutoLockManagers: false },
    },
  ],
  [
    'POST',
    '/swarm/init',
    { ListenAddr: '0.0.0.0:2377', AdvertiseAddr: '10.9.0.1', DefaultAddrPool: ['10.0.0.0/8'], SubnetSize: 24 },
  ],
  ['POST', '/swarm/join', { ListenAddr: '0.0.0.0', RemoteAddrs: ['10.9.0.1:2377'], JoinToken: 'x' }],
  ['POST', '/swarm/unlock', { UnlockKey: 'x' }],
  ['GET', '/services?filters={"name":{"web":true}}'],
  ['GET', '/tasks?filters={"desired-state":{"running":true}}'],
  ['GET', '/nodes?filters={"role":["manager"]}'],
  ['GET', '/networks?filters={"driver":{"overlay":true}}'],
  ['GET', '/containers/json?all=1&size=0&limit=2&filters={"status":{"running":true}}'],
  ['GET', '/containers/box/logs?stdout=1&tail=5&since=0&timestamps=1'],
  ['GET', '/services/first/logs?stdout=1&tail=5'],
  ['POST', '/containers/box/resize?h=24&w=80'],
  ['POST', '/containers/box/restart?t=1'],
  ['DELETE', '/networks/net'],
];

const keys = 'Name Labels Image Mode Replicated Global Replicas Ports Target Source Type Config Driver Data Cmd'.split(
  ' ',
);

/** Requests with mistakes in their bodies and paths. */
export interface Requests {
  readonly operations: readonly {
    readonly which: number;
    readonly list: readonly Change[];
    readonly whole: Json | undefined;
    readonly path: readonly [at: number, put: string] | undefined;
  }[];
}

export const requestsWithMistakes: fc.Arbitrary<Requests> = fc.record({
  operations: fc.array(
    fc.record({
      which: fc.nat(requests.length - 1),
      list: changes(keys),
      whole: fc.option(fc.constantFrom<Json>(null, 1, 'x', [], true, {}), { nil: undefined, freq: 12 }),
      path: fc.option(fc.tuple(fc.nat(80), unusualText), { nil: undefined, freq: 5 }),
    }),
    { minLength: 1, maxLength: 60, size: 'max' },
  ),
});

/** Checks that every request gets a status and, if refused, an error of Docker, and that the engine still works. */
export async function checkRequests({ operations }: Requests): Promise<void> {
  const bench = await Bench.open(1);
  bench.formSwarm();
  bench.service('first', 1, { Image: 'web:1.0' });
  bench.start('box', 'tool');
  bench.ask('POST', '/secrets/create', { Name: 'key', Data: 'eA==' });
  bench.ask('POST', '/networks/create', { Name: 'net', Driver: 'overlay', Attachable: true });
  const [node] = bench.ask('GET', '/nodes').body as { ID: string }[];
  for (const { which, list, whole, path } of operations) {
    const [method, pattern, body] = requests[which] ?? ['GET', '/info'];
    const named = pattern.replace('{node}', node?.ID ?? '');
    const found = bench.ask('GET', named.split(/\/update|\?/)[0] ?? '');
    const version = String((found.body as { Version?: { Index: number } } | undefined)?.Version?.Index ?? 0);
    const right = named.replace('{version}', version);
    const [at, put] = path ?? [0, ''];
    const target = path
      ? `${right.slice(0, 1 + (at % right.length))}${encodeURIComponent(put.toWellFormed())}${right.slice(2 + (at % right.length))}`
      : right;
    const wrong = body === undefined ? undefined : (whole ?? applyChanges(body, list));
    // With an unlimited time to stop, the answer comes only after the container has stopped.
    if (/[?&]t=-/.test(target)) {
      bench.begin(method, target, wrong);
      continue;
    }
    const { status, body: answer } = bench.ask(method, target, wrong);
    const message: unknown = (answer as { message?: unknown } | undefined)?.message;
    const asked = `${method} ${target} ${JSON.stringify(wrong)}`;
    if (status >= 400 && (typeof message !== 'string' || message === ''))
      throw new Error(`${asked}: ${status} without a message`);
    if (status >= 400 && internalError.test(String(message)) && !internalError.test(asked))
      throw new Error(`${asked}: ${String(message)}`);
    bench.pass(3_000_000);
  }
  checkEngineWorks(bench);
}
