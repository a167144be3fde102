import { expect, it } from 'vitest';
import type { RehearsalInput } from '../../../../src/features/rehearsal/model/index.ts';
import { checkLimits, checkTasks, limits } from '../../../../src/features/rehearsal/model/limits.ts';
import { dataOf } from '../../../../src/features/rehearsal/model/parse.ts';
import { headerOf, topologyOf, type LabHeader } from '../../../../src/lab/index.ts';
import { stackOf } from './stacks.ts';

const lines = (count: number, line: (i: number) => string): string =>
  Array.from({ length: count }, (_, i) => `${line(i)}\n`).join('');
const chain = (count: number, value: (alias: string) => string): string =>
  `x-0: &a0 {}\n${lines(count, (i) => `x-${i + 1}: &a${i + 1} ${value(`*a${i}`)}`)}`;

it.each([
  ['brackets', `a: 1\nb: ${'['.repeat(50_000)}`, /^shop.yml:2: .* 200 levels/],
  ['dashes', `a:\n${'- '.repeat(50_000)}x`, /^shop.yml:2: .* 200 levels/],
  ['indentation', lines(300, (i) => `${' '.repeat(i)}a:`), /^shop.yml:201: .* 200 levels/],
  ['nesting after an error', `a: @\nb: ${'['.repeat(50_000)}`, /^shop.yml:2: .* 200 levels/],
  ['nesting in a second document', `a: 1\n---\n${'- '.repeat(50_000)}x`, /^shop.yml:3: .* 200 levels/],
  ['nesting through aliases', chain(9, (a) => '['.repeat(150) + a + ']'.repeat(150)), /^shop.yml:3: .* 200 levels/],
  ['aliases of aliases', chain(30, (a) => `[${a}, ${a}, ${a}]`), /^shop.yml:\d+: .* aliases/],
  ['merges of merges', chain(30, (a) => `{<<: [${a}, ${a}, ${a}]}`), /^shop.yml:\d+: .* aliases/],
  ['aliases of a long text', `a: &a ${'x'.repeat(50_000)}\nb: [${'*a,'.repeat(200)}]`, /^shop.yml:2: .* aliases/],
])('refuses too much of %s', (_, text, message) => {
  expect(() => checkLimits({ stack: stackOf(text) })).toThrow(message);
  expect(() => checkLimits({ stack: stackOf(''), before: stackOf(text) })).toThrow(message);
});

it('reads hundreds of uses of an anchor', () => {
  const text = `x-app: &app {image: nginx}\nservices:\n${lines(400, (i) => `  s${i}: {<<: *app}`)}`;
  checkLimits({ stack: stackOf(text) });
  expect(dataOf(text).services?.['s399']).toEqual({ image: 'nginx' });
});

const empty = headerOf(topologyOf({ nodes: 9, managers: 1, swarm: true }), 'limits');
const web = (deploy: string, name = 'web') => stackOf(`services:\n  ${name}:\n    deploy: {${deploy}}\n`);
const many = (count: number, service: string) => stackOf(`services:\n${lines(count, (i) => `  s${i}: ${service}`)}`);
const counting =
  (input: Omit<RehearsalInput, 'name'>, header = empty) =>
  () =>
    checkTasks({ name: 'shop', ...input }, { N: '7000' }, header);
const full = web(`replicas: ${limits.tasks}`);

it.each([
  [{ stack: web('replicas: 100000') }, 'shop.yml:3: The swarm would have 100000 tasks'],
  [{ stack: web('replicas: "${N}"') }, '7000 tasks'],
  [{ stack: web('mode: replicated-job, replicas: "${M:-8000}"') }, '8000 tasks'],
  [{ stack: web(''), before: web('replicas: 9000') }, '9000 tasks'],
  [{ stack: web('', 'other'), before: full }, `${limits.tasks + 1} tasks`],
  [{ stack: many(300, '{deploy: {mode: global}}') }, '2700 tasks'],
  [{ stack: many(600, '{}') }, '600 services'],
])('refuses a swarm that is too large: %#', (input, message) => {
  expect(counting(input)).toThrow(message);
});

it('counts a service once, however many files and versions have it', () => {
  const files = [...web('replicas: 9000').files, ...full.files];
  expect(counting({ stack: { files }, before: full })).not.toThrow();
});

it('counts the services of an imported swarm', () => {
  const services = [{ Spec: { Name: 'shop_web', Mode: { Replicated: { Replicas: limits.tasks } } } }];
  const header = { ...empty, twin: { objects: { services } } } as unknown as LabHeader;
  expect(counting({ stack: full }, header)).not.toThrow();
  expect(counting({ stack: web('', 'other') }, header)).toThrow(`${limits.tasks + 1} tasks`);
});

it('refuses a long range of TCP ports, each of which would get requests', () => {
  const publishing = (protocol: string) => counting({ stack: many(1, `{ports: ["1000-9000:1000-9000/${protocol}"]}`) });
  expect(publishing('tcp')).toThrow(/^shop.yml:2: .* 8001 TCP ports/);
  expect(publishing('udp')).not.toThrow();
});
