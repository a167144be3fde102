import { describe, expect, test } from 'vitest';
import { Chance } from '../../../src/emulator/sim/index.ts';
import { TwinError, twinOf, type TwinFault } from '../../../src/twin/index.ts';

const node = (fields: object = {}) => ({
  ID: 'n1',
  Spec: { Labels: { owner: 'ops' }, Role: 'manager', Availability: 'active' },
  Description: { Hostname: 'a', Resources: { NanoCPUs: 2e9, MemoryBytes: 4e9 }, Engine: { EngineVersion: '28.2.2' } },
  Status: { State: 'ready', Addr: '10.1.1.1' },
  ManagerStatus: { Leader: true, Reachability: 'reachable', Addr: '10.1.1.1:2377' },
  ...fields,
});

const service = (container: object, fields: object = {}) => ({
  ID: 's1',
  Spec: {
    Name: 'shop_web',
    Labels: {},
    TaskTemplate: { ContainerSpec: { Image: 'nginx:1.25', ...container }, ...fields },
    Mode: { Replicated: { Replicas: 1 } },
  },
});

const text = (...lists: readonly object[]): string =>
  lists.map((objects) => JSON.stringify(objects, undefined, 4)).join('\n');

const faultOf = (output: string): TwinFault | undefined => {
  try {
    twinOf(output);
    return undefined;
  } catch (error) {
    if (error instanceof TwinError) return error.fault;
    throw error;
  }
};

describe('the output of a terminal', () => {
  const plain = text([node()], [service({ Env: ['A=1'] })]);

  test.each([
    ['Windows line ends', plain.replaceAll('\n', '\r\n')],
    ['a byte-order mark', `\uFEFF${plain}`],
    [
      'a prompt, errors and the next prompt',
      `root@a:~# docker node inspect\n${plain}\ndocker: requires 1 argument\nroot@a:~# `,
    ],
    ['lines that the terminal broke within texts', plain.replace('"shop_web"', '"shop_\nweb"')],
    ['curly quotes', plain.replaceAll('"', '”')],
    ['the same output twice', `${plain}\n${plain}`],
    ['one line', JSON.stringify([node(), service({})])],
  ])('is read with %s', (_, output) => {
    const { header } = twinOf(output);
    expect(header.topology.hosts).toMatchObject([{ name: 'a', cpus: 2, memory: 4e9, engine: '28.2.2' }]);
    expect(header.twin?.objects.services.map(({ Spec }) => Spec.Name)).toEqual(['shop_web']);
  });

  test.each<[TwinFault, string]>([
    ['empty', ''],
    ['empty', 'Error response from daemon: This node is not a swarm manager.'],
    ['empty', text([service({})])],
    ['cut', plain.slice(0, -200)],
    ['off', text([node({ Spec: { Role: 'worker', Availability: 'active' }, ManagerStatus: undefined })])],
    ['big', text(Array.from({ length: 101 }, (_, i) => node({ ID: `n${i}`, Description: { Hostname: `h${i}` } })))],
  ])('that is %s is refused', (fault, output) => {
    expect(faultOf(output)).toBe(fault);
  });

  test('with 200,000 other objects is refused', () => {
    expect(faultOf(`[${'{"a":1},'.repeat(200_000)}{}]`)).toBe('empty');
  });

  test('never fails otherwise, whatever is missing or changed in it', () => {
    const chance = new Chance('twin');
    for (let i = 0; i < 300; i++) {
      const from = chance.integer('from', '', plain.length);
      const piece = plain.slice(from, from + chance.integer('length', '', 60));
      const to = chance.integer('to', '', plain.length);
      faultOf(plain.slice(0, to) + piece + plain.slice(to + chance.integer('cut', '', 30)));
    }
  });
});

describe('what nobody else may see', () => {
  const secrets = ['hunter2', 'tr0ub4dor', 'c0rrect-h0rse', '$apr1$x$yz', 'eyJhbGci'];
  const output = text(
    [node({ Spec: { Role: 'manager', Availability: 'active', Labels: { 'api-token': 'eyJhbGci' } } })],
    [
      service(
        {
          Env: [
            'DB_PASSWORD=hunter2',
            'CACHE=shop_cache:6379',
            'DB=db',
            'DEBUG=true',
            'EMPTY=',
            'URL=http://a:hunter2@db/',
          ],
          Args: ['--password', 'tr0ub4dor', '--token=c0rrect-h0rse', '--port=80'],
          Command: ['sh', '-c', 'export DB_PASSWORD="hunter2"; run amqp://me:hunter2@queue'],
          Healthcheck: { Test: ['CMD-SHELL', 'redis-cli --password=hunter2 ping'] },
          Labels: { 'traefik.http.middlewares.a.basicauth.users': 'admin:$$apr1$x$yz', 'traefik.enable': 'true' },
          Mounts: [
            {
              Type: 'volume',
              Source: 'data',
              Target: '/data',
              VolumeOptions: { DriverConfig: { Name: 'cifs', Options: { o: 'password=hunter2' } } },
            },
          ],
        },
        { LogDriver: { Name: 'splunk', Options: { 'splunk-token': 'c0rrect-h0rse' } } },
      ),
      {
        ...service({}),
        ID: 's2',
        Spec: { ...service({}).Spec, Name: 'shop_cache' },
        PreviousSpec: service({ Env: ['KEY=hunter2'] }).Spec,
      },
      { ...service({}), ID: 's3', Spec: { ...service({}).Spec, Name: 'shop_db' } },
    ],
    [{ ID: 'c1', Spec: { Name: 'conf', Labels: {}, Data: btoa('password hunter2') } }],
  );

  test('is replaced while the text is read', () => {
    const { header, replaced, plugins } = twinOf(output);
    const kept =
      JSON.stringify(header) + (header.twin?.objects.configs ?? []).map(({ Spec }) => atob(Spec.Data ?? '')).join();
    for (const secret of secrets) expect(kept).not.toContain(secret);
    expect(replaced).toMatchObject({ variables: 6, configs: 1 });
    expect(plugins).toEqual(['cifs']);
  });

  test('does not include switches', () => {
    const { Env, Args, Labels } = twinOf(output).header.twin!.objects.services[0]!.Spec.TaskTemplate.ContainerSpec!;
    expect(Env).toEqual(expect.arrayContaining(['DEBUG=true', 'DB=left-out']));
    expect(Args).toBeUndefined();
    expect(Labels).toMatchObject({ 'traefik.enable': 'true' });
  });

  test('stays in configs if one chooses so', () => {
    const { header } = twinOf(output, { keepConfigs: true });
    expect(atob(header.twin!.objects.configs[0]!.Spec.Data!)).toBe('password hunter2');
  });
});
