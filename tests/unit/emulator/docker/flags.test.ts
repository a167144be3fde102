import { describe, expect, it } from 'vitest';
import { Flags } from '../../../../src/emulator/docker/flags/flags.ts';
import { declare } from '../../../../src/emulator/docker/flags/declare.ts';
import { mount } from '../../../../src/emulator/docker/flags/mounts.ts';
import { bytes, cpus } from '../../../../src/emulator/docker/flags/numbers.ts';
import { publish } from '../../../../src/emulator/docker/flags/ports.ts';
import { network, secret } from '../../../../src/emulator/docker/flags/references.ts';
import { typeOf } from '../../../../src/emulator/docker/flags/types.ts';
import { bytesSize } from '../../../../src/emulator/docker/format/units.ts';
import { healthOf } from '../../../../src/emulator/docker/service/options/health.ts';
import { vectorsOf, type Vector } from '../../vectors/vectors.ts';
import { service, serviceId } from './objects.ts';
import { FakeEngine } from './fake-engine.ts';

/** The result of a parser for a vector's value, with the vector's field names, or its error. */
function parsed<T>(
  parse: (text: string) => T,
  { given }: Vector,
  names: (value: T) => Record<string, unknown>,
): unknown {
  try {
    return names(parse(given['value'] as string));
  } catch (error) {
    return { error: (error as Error).message };
  }
}

describe('--mount', () => {
  it.each(vectorsOf('mount').filter(({ expect: { source } }) => source !== 'client working directory'))(
    '$name',
    (vector) => {
      const named = parsed(mount, vector, (value) => ({
        type: value.Type,
        source: value.Source,
        target: value.Target,
        readOnly: value.ReadOnly ?? false,
        sizeBytes: value.TmpfsOptions?.SizeBytes,
        mode: value.TmpfsOptions?.Mode,
      }));
      expect(named).toMatchObject(vector.expect);
    },
  );

  it('a source that starts with a dot is relative to the client’s directory', async () => {
    const fake = new FakeEngine({ [`POST /services/create`]: { ID: serviceId } });
    const argv = [
      'docker',
      'service',
      'create',
      '-d',
      '--no-resolve-image',
      '--mount',
      'type=bind,source=.,target=/x',
      'a',
    ];
    expect((await fake.run(argv)).stderr).toBe('');
    expect(fake.requests.at(-1)?.body).toMatchObject({
      TaskTemplate: { ContainerSpec: { Mounts: [{ Type: 'bind', Source: '/root', Target: '/x' }] } },
    });
  });
});

describe('--publish', () => {
  it.each([...vectorsOf('publish-short'), ...vectorsOf('publish-long')])('$name', (vector) => {
    const named = parsed(publish, vector, (ports) => ({
      ports: ports.map(({ TargetPort, PublishedPort, Protocol, PublishMode }) => ({
        target: TargetPort,
        published: PublishedPort ?? null,
        protocol: Protocol,
        mode: PublishMode,
      })),
    }));
    if ('error' in vector.expect)
      expect(named).toEqual({ error: expect.stringContaining(String(vector.expect['error'])) as unknown });
    else expect(named).toEqual(vector.expect);
  });
});

describe('--secret', () => {
  it.each(vectorsOf('secret-opt'))('$name', (vector) => {
    const named = parsed(secret, vector, ({ SecretName, File }) => ({
      source: SecretName,
      target: File?.Name,
      uid: File?.UID,
      gid: File?.GID,
      mode: File?.Mode,
    }));
    expect(named).toMatchObject(vector.expect);
  });
});

describe('--network', () => {
  it.each(vectorsOf('network-opt'))('$name', (vector) => {
    const named = parsed(network, vector, ({ Target, Aliases, DriverOpts }) => ({
      target: Target,
      aliases: Aliases,
      driverOpts: DriverOpts,
    }));
    expect(named).toMatchObject(vector.expect);
  });
});

it.each(vectorsOf('size').filter(({ when }) => when === 'parse memory'))(
  'bytes: $name',
  ({ given, expect: wanted }) => {
    expect(bytes(given['value'] as string)).toBe(wanted['bytes']);
  },
);
it.each(vectorsOf('size').filter(({ when }) => when === 'print memory'))(
  'bytes: $name',
  ({ given, expect: wanted }) => {
    expect(bytesSize(given['bytes'] as number)).toBe(wanted['text']);
  },
);
it.each(vectorsOf('cpu').filter(({ when }) => when === 'parse cpus'))('cpus: $name', ({ given, expect: wanted }) => {
  expect(cpus(given['value'] as string)).toBe(wanted['nano']);
});

it.each(vectorsOf('duration-opt'))('duration: $name', (vector) => {
  const [flag] = declare({ '--health-interval duration': '' });
  expect(parsed(typeOf(flag as NonNullable<typeof flag>), vector, (value) => ({ value }))).toEqual(vector.expect);
});

it.each(vectorsOf('ulimit'))('ulimit: $name', async ({ given, expect: wanted }) => {
  const spec = service()['Spec'] as { TaskTemplate: { ContainerSpec: object } };
  const [name, soft, hard] = String(given['have']).split(/[=:]/);
  Object.assign(spec.TaskTemplate.ContainerSpec, { Ulimits: [{ Name: name, Soft: Number(soft), Hard: Number(hard) }] });
  const fake = new FakeEngine({
    'GET /services/web': service({ Spec: spec }),
    [`POST /services/${serviceId}/update`]: {},
  });
  await fake.run(['docker', 'service', 'update', '-d', '--ulimit-add', String(given['set']), 'web']);
  const { Ulimits } = (fake.requests.at(-1)!.body as typeof spec).TaskTemplate.ContainerSpec as {
    Ulimits: { Name: string; Soft: number; Hard: number }[];
  };
  expect(`[${Ulimits.map(({ Name, Soft, Hard }) => `${Name}=${Soft}:${Hard}`).join(' ')}]`).toBe(wanted['text']);
});

describe('health', () => {
  it.each(vectorsOf('health'))('$name', ({ given, expect: wanted }) => {
    const flags = new Flags();
    if (given['cmd'] !== undefined) flags.add('health-cmd', given['cmd']);
    if (given['noHealthcheck'] === true) flags.add('no-healthcheck', true);
    const built = (): unknown => {
      try {
        return { test: healthOf(flags)?.Test };
      } catch (error) {
        return { error: (error as Error).message };
      }
    };
    expect(built()).toEqual(wanted);
  });
});
