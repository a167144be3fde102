import { describe, expect, it } from 'vitest';
import type { Service, Task, TaskState } from '../../../../src/emulator/api/index.ts';
import { containerPorts } from '../../../../src/emulator/docker/container/list.ts';
import { ellipsis } from '../../../../src/emulator/docker/format/text.ts';
import { publishedPorts } from '../../../../src/emulator/docker/service/list.ts';
import { scoreboard } from '../../../../src/emulator/docker/service/scoreboard.ts';
import { Template } from '../../../../src/emulator/docker/template/index.ts';
import { vectorsOf } from '../../vectors/vectors.ts';
import { node, service, serviceId, task } from './objects.ts';
import { FakeEngine } from './fake-engine.ts';

const lines = (text: string): string[] => text.trimEnd().split('\n');
const record = (value: unknown): Record<string, unknown> => value as Record<string, unknown>;
const named = (name: string, id = name): Record<string, unknown> =>
  service({ ID: id, Spec: { ...record(service()['Spec']), Name: name } });
const inStack = (stack: string): Record<string, unknown> =>
  service({
    Spec: { ...record(service()['Spec']), Name: `${stack}_a`, Labels: { 'com.docker.stack.namespace': stack } },
  });

/** The first words of a table's lines, without the header. */
const firstWords = (table: string, column = 0): (string | undefined)[] =>
  lines(table)
    .slice(1)
    .map((line) => line.split(/ {2,}/)[column]);

describe('text that is cut to a width', () => {
  it.each(vectorsOf('ellipsis'))('$name', ({ given, expect: wanted }) => {
    expect(ellipsis(given['text'] as string, given['width'] as number)).toBe(wanted['text']);
  });
});

describe('template functions', () => {
  it.each(vectorsOf('template-func').filter(({ when }) => when === 'render'))('$name', ({ given, expect: wanted }) => {
    const data = 'value' in given ? given['value'] : given;
    expect(Template.parse(given['template'] as string).execute(data, {})).toBe(wanted['text']);
  });

  it('do not change a table’s headers', async () => {
    const [vector] = vectorsOf('template-func').filter(({ when }) => when === 'header');
    const fake = new FakeEngine({ 'GET /services': [service()] });
    const { stdout } = await fake.run(['docker', 'service', 'ls', '--format', String(vector?.given['template'])]);
    expect(lines(stdout)).toEqual(['NAME', 'WEB']);
  });
});

it('docker images --tree shows the names of an image, the shortest beside its size', async () => {
  const image = { Id: 'sha256:0123456789abcdef', RepoDigests: [], Created: 1, Size: 187_800_000 };
  const named = { ...image, RepoTags: ['nginx:1.25', 'nginx:stable-perl'] };
  const fake = new FakeEngine({ 'GET /images/json': [named, { ...image, RepoTags: [] }] });
  const { stdout } = await fake.run(['docker', 'images', '--tree']);
  expect(lines(stdout).slice(4)).toEqual([
    'nginx:stable-perl',
    'nginx:1.25          0123456789ab        188MB             0B',
  ]);
});

describe('docker ps: PORTS', () => {
  it.each(vectorsOf('ps-ports'))('$name', ({ given, expect: wanted }) => {
    const ports = given['ports'] as { ip: string; private: number; public: number; type: string }[];
    const list = ports.map((port) => ({
      IP: port.ip,
      PrivatePort: port.private,
      PublicPort: port.public,
      Type: port.type,
    }));
    expect(containerPorts(list)).toBe(wanted['text']);
  });
});

describe('a table of tasks', () => {
  const two = [task(1, 'running', { ID: 'taskID1' }), task(2, 'running', { ID: 'taskID2' })];
  const ps = async (tasks: unknown, flags: readonly string[], services = [service()]) => {
    const fake = new FakeEngine({
      'GET /services': services,
      'GET /tasks': tasks,
      'GET /nodes/xzj120nm9aiymp66l5u2hi4vj': node(),
      ...Object.fromEntries(services.map((each) => [`GET /services/${String(each['ID'])}`, each])),
    });
    return fake.run(['docker', 'service', 'ps', ...services.map((each) => String(each['ID'])), ...flags]);
  };
  const vector = (name: string) => {
    const found = vectorsOf('task-table').find((each) => each.name === name);
    if (!found) throw new Error(`no vector ${name}`);
    return found;
  };

  it.each(vectorsOf('task-table').filter(({ expect: { error } }) => error))(
    '$name',
    async ({ given, expect: wanted }) => {
      const { stderr } = await ps(two, ['--format', String(given['format'])]);
      expect(stderr).toBe(`${String(wanted['error'])}\n`);
    },
  );

  it.each(['quiet', 'raw quiet'])('%s', async (name) => {
    const { given, expect: wanted } = vector(name);
    const { stdout } = await ps(two, ['-q', '--format', String(given['format'])]);
    expect(lines(stdout)).toEqual(wanted['lines']);
  });

  it('older tasks of a slot are indented', async () => {
    const web = named('service-name-foo', serviceId);
    const old = task(1, 'shutdown', { ID: 'old', CreatedAt: '2026-11-22T10:00:00Z' });
    const { stdout } = await ps([old, task(1, 'running')], [], [web]);
    const names = lines(stdout)
      .slice(1)
      .map((line) => line.slice(15).split(/ {3,}/)[0]);
    expect(names).toEqual(vector('history indentation').expect['names']);
  });

  it('names are in natural order', async () => {
    const { given, expect: wanted } = vector('natural sort');
    const services = (given['services'] as string[]).map((name) => named(name));
    const tasks = services.map(({ ID }) => task(1, 'running', { ID, ServiceID: ID }));
    const { stdout } = await ps(tasks, ['--format', '{{.Name}}'], services);
    expect(lines(stdout)).toEqual(wanted['names']);
  });

  it('a global service’s task is named after its node', async () => {
    const { given, expect: wanted } = vector('global task name without resolution');
    const tasks = [task(0, 'running', { ServiceID: given['service'], NodeID: given['node'] })];
    const services = [named('x', String(given['service']))];
    const { stdout } = await ps(tasks, ['--no-resolve', '--format', '{{.Name}}'], services);
    expect(lines(stdout)).toEqual([wanted['name']]);
  });

  it('the state has its age', async () => {
    const Status = { Timestamp: '2026-11-22T09:00:00Z', State: 'failed' };
    const { stdout } = await ps([task(1, 'failed', { Status })], ['--format', '{{.CurrentState}}']);
    expect(lines(stdout)).toEqual([vector('age and state text').expect['text']]);
  });

  it.each(vectorsOf('node-ps'))('$name', async ({ expect: wanted }) => {
    const Ports = [{ Protocol: 'tcp', TargetPort: 80, PublishedPort: 80, PublishMode: 'host' }];
    const Status = { Timestamp: '2026-11-22T10:59:53Z', State: 'running', PortStatus: { Ports } };
    const fake = new FakeEngine({
      'GET /nodes/xzj120nm9aiymp66l5u2hi4vj': node(),
      'GET /tasks': [task(1, 'running', { Status })],
      [`GET /services/${serviceId}`]: service(),
    });
    const argv = ['docker', 'node', 'ps', 'xzj120nm9aiymp66l5u2hi4vj', '--format', '{{.Ports}}'];
    expect((await fake.run(argv)).stdout).toBe(`${String(wanted['ports'])}\n`);
  });
});

describe('docker node ls', () => {
  const host = (ID: string, Hostname: string, over: object = {}): Record<string, unknown> =>
    node({ ID, Description: { ...record(node()['Description']), Hostname, ...over } });
  const vector = (name: string) => vectorsOf('node-ls').find((each) => each.name === name);

  it('is in natural order and marks the node that answers', async () => {
    const nodes = (vector('natural order and self mark')!.given['hostnames'] as string[]).map((text, i) =>
      host(`nodeID${i + 1}`, text.replace(/\(.*/, '')),
    );
    const fake = new FakeEngine({ 'GET /nodes': nodes, 'GET /info': { Swarm: { NodeID: 'nodeID1' } } });
    const { stdout } = await fake.run(['docker', 'node', 'ls']);
    expect(firstWords(stdout)).toEqual(vector('natural order and self mark')?.expect['firstColumn']);
  });

  it('shows the state of a node’s certificate', async () => {
    const { given = {}, expect: wanted = {} } = vector('TLS status') ?? {};
    const nodes = (given['trustRoots'] as string[]).map((TrustRoot, i) =>
      host(`nodeID${i + 1}`, `node-${i}`, { TLSInfo: { TrustRoot } }),
    );
    const Cluster = { TLSInfo: { TrustRoot: given['cluster'] } };
    const fake = new FakeEngine({ 'GET /nodes': nodes, 'GET /info': { Swarm: { NodeID: 'x', Cluster } } });
    const { stdout } = await fake.run(['docker', 'node', 'ls', '--format', '{{.TLSStatus}}']);
    expect(lines(stdout)).toEqual(wanted['values']);
  });

  it('has a raw form', async () => {
    const fake = new FakeEngine({ 'GET /nodes': [node()], 'GET /info': { Swarm: { NodeID: 'x' } } });
    const { stdout } = await fake.run(['docker', 'node', 'ls', '--format', 'raw']);
    expect(lines(stdout).map((line) => line.split(':')[0])).toEqual(vector('raw')?.expect['keys']);
  });
});

describe('docker node update', () => {
  it.each(vectorsOf('node-update'))('$name', async ({ given, expect: wanted }) => {
    const fake = new FakeEngine({ 'GET /nodes/n1': node() });
    const argv = given['args'] === 2 ? ['n1', 'n2'] : ['--label-rm', String(given['label-rm']), 'n1'];
    const { stderr, exit } = await fake.run(['docker', 'node', 'update', ...argv]);
    expect(stderr).toContain(wanted['error']);
    expect(exit).toBe(1);
  });
});

describe('docker service ls', () => {
  it.each(vectorsOf('service-ls').filter(({ expect: { order } }) => order))(
    '$name',
    async ({ given, expect: wanted }) => {
      const fake = new FakeEngine({ 'GET /services': (given['names'] as string[]).map((name) => named(name)) });
      const { stdout } = await fake.run(['docker', 'service', 'ls', '--format', '{{.Name}}']);
      expect(lines(stdout)).toEqual(wanted['order']);
    },
  );

  it.each(vectorsOf('service-ls').filter(({ expect: { row } }) => row))('$name', async ({ given, expect: wanted }) => {
    const [published, target] = String(given['ports']).split('->').map(Number);
    const Ports = [{ Protocol: 'tcp', TargetPort: target, PublishedPort: published, PublishMode: 'ingress' }];
    const one = service({
      ID: given['id'],
      Spec: { Name: 'bar', TaskTemplate: {}, Mode: { Replicated: {} } },
      Endpoint: { Spec: { Mode: 'vip', Ports }, Ports },
      ServiceStatus: { RunningTasks: given['running'], DesiredTasks: given['desired'] },
    });
    const fake = new FakeEngine({ 'GET /services': [one] });
    const { stdout } = await fake.run(['docker', 'service', 'ls', '--format', '{{json .}}']);
    expect(JSON.parse(stdout)).toEqual(wanted['row']);
  });

  it.each(vectorsOf('service-ports'))('$name', ({ expect: wanted }) => {
    const port = (Protocol: string, PublishedPort: number, TargetPort: number) =>
      ({ Protocol, PublishedPort, TargetPort, PublishMode: 'ingress' }) as const;
    const same = (protocol: string, from: number, to: number) =>
      Array.from({ length: to - from + 1 }, (_, i) => port(protocol, from + i, from + i));
    const ports = [
      port('tcp', 81, 80),
      port('tcp', 80, 80),
      ...same('tcp', 90, 95),
      ...same('udp', 90, 96),
      port('tcp', 60, 60),
      port('tcp', 61, 61),
      port('tcp', 62, 61),
      port('sctp', 97, 97),
      port('sctp', 98, 98),
    ];
    expect(publishedPorts(ports)).toBe(wanted['text']);
  });

  it.each(vectorsOf('service-create'))('create: $name', async ({ given, expect: wanted }) => {
    const networks = (given['flags'] as string[]).map((text) => /^(.*)\((.*)\)$/.exec(text)?.slice(1) ?? []);
    const fake = new FakeEngine({
      'POST /services/create': { ID: serviceId },
      ...Object.fromEntries(
        networks.map(([name = '', Id]) => [
          `GET /networks/${name}`,
          { Id, Name: name, Scope: 'swarm', Driver: 'overlay' },
        ]),
      ),
    });
    const argv = networks.flatMap(([name = '']) => ['--network', name]);
    await fake.run(['docker', 'service', 'create', '-d', '--no-resolve-image', ...argv, 'nginx']);
    const spec = record(record(fake.requests.at(-1)?.body)['TaskTemplate']);
    expect((spec['Networks'] as { Target: string }[]).map(({ Target }) => Target)).toEqual(wanted['targets']);
  });
});

describe('docker stack', () => {
  it.each(vectorsOf('stack-ls'))('ls: $name', async ({ given, expect: wanted }) => {
    const fake = new FakeEngine({ 'GET /services': (given['stacks'] as string[]).map(inStack) });
    const { stdout } = await fake.run(['docker', 'stack', 'ls', '--format', '{{.Name}}']);
    expect(lines(stdout)).toEqual(wanted['order']);
  });

  it.each(vectorsOf('stack-ps'))('ps: $name', async ({ given, expect: wanted }) => {
    const { stderr } = await new FakeEngine({}).run(['docker', 'stack', 'ps', String(given['arg'])]);
    expect(stderr).toBe(`${String(wanted['error'])}\n`);
  });
});

describe('progress of a replicated service', () => {
  const of = (state: TaskState, over: Record<string, unknown> = {}): Task =>
    task(1, state, { NodeID: 'n', ...over }) as unknown as Task;
  const cases: Record<string, readonly Task[]> = {
    'no tasks yet': [],
    'new task': [of('new')],
    'error replaces bar': [of('new', { Status: { State: 'new', Err: 'something is wrong' } })],
    running: [of('running')],
    'old tasks with desired > running are ignored': [of('running', { DesiredState: 'shutdown' })],
    'start-first: newest task drives the line': [
      of('running', { ID: '1', CreatedAt: '2026-11-22T10:00:00Z' }),
      of('preparing', { ID: '2', CreatedAt: '2026-11-22T11:00:00Z' }),
    ],
    'more than 20 replicas': [of('running')],
  };

  it.each(vectorsOf('progress'))('$name', ({ name, given, expect: wanted }) => {
    const replicas = Number(given['replicas'] ?? 1);
    const one = service({}, replicas) as unknown as Service;
    const tasks = cases[name];
    expect(tasks, 'a vector without its tasks').toBeDefined();
    const track = scoreboard(one);
    if (name !== 'no tasks yet') track(one, [], new Set(['n']), false);
    const { steps, done } = track(one, tasks ?? [], new Set(['n']), false);
    const shown = steps.map(({ id, action, current, total }) => {
      const far = current === undefined ? '' : ` (${current} of ${total ?? 0})`;
      return { id, text: `${action}${far}` };
    });
    const slots = shown.filter(({ id }) => id.includes('/'));
    const overall = shown.filter(({ id }) => id === 'overall progress').at(-1)?.text;
    if ('lines' in wanted) expect(shown.map(({ id, text }) => `${id}: ${text.trim()}`)).toEqual(wanted['lines']);
    if ('slotLine' in wanted) expect(slots.map(({ text }) => text)).toEqual([wanted['slotLine']]);
    if ('slotLines' in wanted) expect(slots).toHaveLength(Number(wanted['slotLines']));
    if ('overall' in wanted) expect(overall).toBe(String(wanted['overall']).replace(/^n /, '1 '));
    if ('done' in wanted) expect(done).toBe(wanted['done']);
  });
});
