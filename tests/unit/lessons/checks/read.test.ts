import { readFileSync } from 'node:fs';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { parse } from 'yaml';
import { checksDoc, checksDocPath } from '../../../../scripts/generate/checks-doc.ts';
import { checkSchema, makeCheck, readNamedCheck } from '../../../../src/lessons/checks/index.ts';
import * as library from '../../../../src/lessons/checks/definitions/index.ts';
import { combinators, modifiers, requiredBy, subjects, usersOf } from '../../../../src/lessons/checks/reading/table.ts';
import { condition } from '../../../../src/ui/words/conditions.ts';
import { explain } from '../../../../src/validation/mistake.ts';
import { view } from '../views.ts';

const hosts = ['swarm-manager', 'swarm-worker1'];

function read(value: unknown) {
  const mistakes: string[] = [];
  const calls = readNamedCheck(value, {
    hosts,
    report: (path, flaw) => mistakes.push(`${path.join('.')}: ${explain(flaw)}`),
  });
  return { calls, mistakes };
}

const callsOf = (yaml: string) => read(parse(yaml)).calls;
const predicateOf = (yaml: string) => makeCheck(callsOf(yaml)[0]!, library);

describe('a named check', () => {
  it.each([
    ['{ service: shop, image: nginx:1.27, running: 6 }', 'service.image(shop,nginx:1.27) service.running(shop,=,6)'],
    ['{ network: back, service: web }', 'service.network(web,back)'],
    ["{ service: web, running: '>=2' }", 'tasks.running(web,>=,2)'],
    ['{ service: web, update-delay: 1m30s }', 'service.update-delay(web,=,90000000000)'],
    ["{ service: web, limit-memory: '<= 1.5g' }", 'service.limit-memory(web,<=,1610612736)'],
    ["{ service: web, restart-condition: '!= any' }", 'service.restart-condition(web,!=,any)'],
    ['{ node: swarm-worker1, availability: Drain }', 'node.availability(swarm-worker1,drain)'],
    ['{ swarm: { ready: 3, leader: true }, for: 15s }', 'lasting(swarm.ready(3)&swarm.leader(true),15s)'],
    ['seen: [{ service: a }, { service: b }]', 'seen(service.exists(a,true)&service.exists(b,true))'],
  ])('%s', (yaml, names) => {
    expect(
      callsOf(yaml)
        .map((call) => makeCheck(call, library).name)
        .join(' '),
    ).toBe(names);
  });

  it.each([
    ['{ host: swarm-worker1, file: /a, contains: 200 }', 'file.contains', ['/a', '200', { host: 'swarm-worker1' }]],
    ['{ run: ls, prints: a }', 'run', ['ls', { prints: 'a', host: 'swarm-manager' }]],
    ['{ service: web, secret: key }', 'service.secret', ['web', 'key', { target: '/run/secrets/key' }]],
  ])('%s is data, with its defaults', (yaml, kind, args) => expect(callsOf(yaml)).toEqual([{ kind, args }]));

  it.each([
    ['{ service: web, runing: 3 }', 'runing: "service" has no field "runing". Did you mean "running"?'],
    ['{ service: web, updateDelay: 3s }', 'Did you mean "update-delay"?'],
    ['{ service: web, healthy: 3 }', 'It is a field of "tasks".'],
    ['{ servce: web }', 'Did you mean "service"?'],
    ['{ node: swarm-worker, idle: true }', 'Did you mean "swarm-worker1"?'],
    ['{ node: swarm-worker1 }', 'add a field that says what to check'],
    ['{ service: web, for: 15 }', 'for: must be a duration with its unit'],
    ['{ service: web, volume: data }', '"volume" also needs "target".'],
    ['{ service: web, target: /a }', '"target" only works together with "bind" or "config" or "secret" or "volume"'],
    ['{ tasks: web, failed: 0 }', 'use "never"'],
    ['{ config: a, contains: 1.10 }', 'put it in quotes'],
    ['{ swarm: true, managers: 3 }', 'the fields of "swarm" go inside it'],
    ['{ file: /a, contains: b, service: c, host: swarm-manager }', 'only one of them'],
    ['never: { run: ls }', 'never: "never" can\'t be used with this check'],
    ['all: [{ service: a }, [conv, web, x]]', 'all.1: checks are no longer written as lists'],
    ['&a { all: [*a, *a, *a, *a] }', 'nested at most'],
  ])('explains the mistake in %s', (yaml, message) => {
    const { calls, mistakes } = read(parse(yaml, { maxAliasCount: -1 }));
    expect(calls).toEqual([]);
    expect(mistakes[0]).toContain(message);
  });

  it('has words of its own inside seen, never, all and for', () => {
    const check = predicateOf('never: { all: [{ service: a }, { swarm: { managers: "< 3" } }], for: 5s }');
    expect(condition(check, 'en')).toBe(
      'At no point: `a` exists; The number of reachable managers is less than 3 (for 5 seconds)',
    );
  });
});

/** Values of every type. Each field accepts some of them. */
const samples: readonly unknown[] = [
  ...[true, false, 0, 2, 200, '> 1', '< 3', '<= 3', '!= 2', '1.5s', '>= 10s', '64M', 'web', 'nginx:1.27', '/a', 'a=b'],
  ...['80:80', 'node.role==manager', '28.2.2', '10.0.9.0/24', 'swarm-worker1', hosts, 'all', 'odd', 'none'],
];

/** Each field of the table with each value that it accepts, and with the options that it needs. */
function* validChecks(): Generator<[field: string, checks: unknown[]]> {
  for (const [key, subject] of Object.entries(subjects)) {
    const { type, fields } = subject;
    const accepted = (of: NonNullable<typeof type> | (typeof fields)[string]['type']): unknown[] =>
      [...(of.choices ?? samples), of.expected.values?.['first']].filter(
        (value) => of.schema(hosts).safeParse(value).success,
      );
    const first = (name: string): [string, unknown] => [name, accepted(fields[name]!.type)[0]];
    for (const [name, field] of Object.entries(fields)) {
      const [user] = usersOf(subject, name);
      const others = Object.fromEntries(
        [...(user ? [user] : []), ...(field.check ? requiredBy(field.check) : [])].map(first),
      );
      const mappings = accepted(field.type).map((value) => ({ ...others, [name]: value }));
      yield [`${key}.${name}`, mappings.map((own) => (type ? { [key]: accepted(type)[0], ...own } : { [key]: own }))];
    }
  }
}

it('gives every field a predicate that has words in both languages, and a message in an empty lab', () => {
  for (const [field, checks] of validChecks()) {
    expect(checks, field).not.toEqual([]);
    for (const check of checks) {
      const { calls, mistakes } = read(check);
      expect(mistakes, field).toEqual([]);
      const predicate = makeCheck(calls[0]!, library);
      const { message } = predicate.begin(view())({ now: view(), answers: new Map() });
      expect(condition(predicate, 'en'), field).not.toBe(`\`${predicate.name}\``);
      const texts = [condition(predicate, 'ko'), condition(predicate, 'en'), message?.ko, message?.en];
      expect(texts.join(' '), field).not.toMatch(/undefined|[{}]/);
    }
  }
});

it('either reports a mistake or returns JSON that makes predicates, whatever it is given', async () => {
  const fields = Object.values(subjects).flatMap((subject) => Object.keys(subject.fields));
  const keys = [...[subjects, combinators, modifiers].flatMap(Object.keys), ...fields, '__proto__', 'constructor'];
  const valid = fc.constantFrom(...[...validChecks()].flatMap(([, checks]) => checks));
  const value = fc.oneof(fc.constantFrom(...samples), fc.jsonValue({ maxDepth: 1 }), valid);
  const check = fc.oneof(
    value,
    fc
      .tuple(valid, fc.constantFrom(...keys), value)
      .map(([base, key, given]) => ({ ...(base as object), [key]: given })),
    fc.dictionary(fc.constantFrom(...Object.keys(combinators)), fc.array(value, { maxLength: 3 }), { maxKeys: 1 }),
    fc
      .tuple(fc.constantFrom('conv', 'spec', 'both', 'seen'), fc.array(value, { maxLength: 4 }))
      .map(([a, b]) => [a, ...b]),
  );
  const property = fc.property(check, (given) => {
    const { calls, mistakes } = read(given);
    expect(calls.length > 0).toBe(mistakes.length === 0);
    expect(JSON.parse(JSON.stringify(calls))).toStrictEqual(calls);
    for (const call of calls) expect(makeCheck(call, library).name).not.toBe('');
  });
  await fc.assert(property, { seed: 32, numRuns: 1000 });
});

describe('the reference', () => {
  it('is current: run `node scripts/generate/checks-doc.ts`', () => {
    expect(readFileSync(checksDocPath, 'utf8')).toBe(checksDoc());
  });

  it('has only examples that are valid', () => {
    const blocks = [...checksDoc().matchAll(/```yaml\n(?:checks:\n)?([^`]+)```/g)];
    for (const check of blocks.flatMap(([, yaml]) => parse(yaml!) as unknown[]))
      expect(read(check).mistakes).toEqual([]);
  });
});

it('describes every subject and combinator in the JSON Schema', () => {
  const branches = checkSchema({ id: { type: 'string' } })['anyOf'] as { title?: string; properties?: object }[];
  expect(branches.flatMap(({ title }) => title ?? [])).toEqual([subjects, combinators].flatMap(Object.keys));
  expect(branches[0]!.properties).toMatchObject({ id: { type: 'string' }, mode: { description: expect.any(String) } });
});
