import { expect, test } from 'vitest';
import { parseRfc3339 } from '../../../../src/emulator/sim/index.ts';
import answers from './recorded-answers.json' with { type: 'json' };
import cases from './recorded-client.json' with { type: 'json' };
import { FakeEngine, status } from './fake-engine.ts';

/*
 * Runs our client with the same command lines, time and engine answers (recorded-answers.json) with which the real
 * client 28.2.2 printed recorded-client.json. The answers are those of Engine 28.5.2.
 */
const asked = parseRfc3339('2026-12-26T04:00:18Z') as number;

interface ListedObject {
  ID?: string;
  Id?: string;
  Name?: string;
  Spec?: { Name?: string; Labels?: Record<string, string> };
  Description?: { Hostname: string };
  Labels?: Record<string, string> | null;
  ServiceID?: string;
  NodeID?: string;
}
const lists = answers as unknown as Record<string, ListedObject[]>;
const fixed: Record<string, unknown> = {
  '/info': answers.info,
  '/version': answers.version,
  '/swarm': answers.swarm,
  '/containers/json': answers.containers,
  '/images/json': answers.images,
  '/volumes': answers.volumes,
  '/containers/web/json': answers.container,
};
const idOf = (thing: ListedObject): string => thing.ID ?? thing.Id ?? '';
const nameOf = (thing: ListedObject): string => thing.Spec?.Name ?? thing.Name ?? thing.Description?.Hostname ?? '';
const filters: Record<string, (thing: ListedObject, value: string) => boolean> = {
  name: (thing, value) => nameOf(thing).startsWith(value),
  id: (thing, value) => idOf(thing).startsWith(value),
  service: (thing, value) => thing.ServiceID === value,
  node: (thing, value) => thing.NodeID === value,
  label: (thing, value) => Object.hasOwn(thing.Spec?.Labels ?? thing.Labels ?? {}, value.split('=')[0] as string),
};

function answer(target: string): unknown {
  const url = new URL(target, 'http://engine');
  const path = url.pathname.replace('/v1.50', '');
  if (Object.hasOwn(fixed, path)) return fixed[path];
  const [, kind = '', name] = /^\/(services|tasks|nodes|networks|secrets|configs)(?:\/(.+))?$/.exec(path) ?? [];
  const list = lists[kind];
  if (!list) return status(404, 'page not found');
  if (name === undefined) {
    const wanted = Object.entries(JSON.parse(url.searchParams.get('filters') ?? '{}') as Record<string, object>);
    return list.filter((thing) =>
      wanted.every(([key, values]) => Object.keys(values).some((value) => filters[key]?.(thing, value) ?? true)),
    );
  }
  const text = decodeURIComponent(name);
  return (
    list.find((thing) => idOf(thing) === text || nameOf(thing) === text) ??
    list.find((thing) => idOf(thing).startsWith(text)) ??
    status(404, `${kind.slice(0, -1)} ${text} not found`)
  );
}

test.each(cases.map((each) => [each.argv.join(' '), each] as const))(
  '%s',
  async (_, { argv, stdout, stderr, exit }) => {
    const fake = new FakeEngine();
    fake.clock.advance(asked);
    fake.answerAll(({ target }) => answer(target));
    expect(await fake.run(argv)).toEqual({ stdout, stderr, exit });
  },
);
