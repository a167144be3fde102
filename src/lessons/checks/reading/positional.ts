import { constraintFault } from '../../../lab/rules/constraints.ts';
import type { ServiceModeName } from '../../../lab/index.ts';
import { oneOf } from '../../../lab/script/schema.ts';
import { nearest } from '../../../text/nearest.ts';
import type { Comparison, Predicate } from '../predicate.ts';
import type { Question } from '../../model/question.ts';
import type { Text } from '../../../i18n/text.ts';
import { quoted, Reader } from '../../formats/exercise/reader.ts';
import * as aliases from '../aliases.ts';
import { callOf, type CheckCall } from '../call.ts';

/* The first notation for checks, which keeps working: a name and its arguments, such as `["conv", "web", 6]`. */

const modes: readonly ServiceModeName[] = ['replicated', 'global', 'replicated-job', 'global-job'];
const comparisons: readonly Comparison[] = ['=', '!=', '<', '<=', '>', '>='];
const endStates = ['complete', 'failed', 'rejected', 'shutdown'] as const;
const mountKinds = ['secret', 'config', 'volume', 'bind'] as const;

/** The types of the arguments of checks. A list is a choice; `?` marks an optional argument. */
export const kinds = {
  name: 'text',
  host: 'host',
  text: 'text',
  n: 'number',
  seconds: 'number',
  port: 'number',
  value: 'value',
  check: 'check',
  what: 'what',
  constraint: 'constraint',
  question: 'question',
  op: comparisons,
  mode: modes,
  state: endStates,
  kind: mountKinds,
  role: ['manager', 'worker'],
  column: ['STATUS', 'AVAILABILITY'],
  how: ['ingress', 'host'],
  where: ['label', 'env'],
  stored: ['secret', 'config'],
  token: ['workerToken', 'managerToken', 'taskHistory', 'autolock'],
  setting: ['taskHistory', 'autolock'],
  field: aliases.specFields,
} as const satisfies Record<string, string | readonly string[]>;

/** Each check with the types of its arguments, in order. */
export const signatures: Readonly<Record<string, string>> = {
  svc: 'name',
  noSvc: 'name',
  mode: 'name mode',
  conv: 'name n?',
  img: 'name text',
  upd: 'name text',
  pub: 'name text how?',
  closed: 'name',
  spec: 'name field op value',
  has: 'name where text text',
  redeployed: 'name',
  unaltered: 'name',
  running: 'name op n',
  empty: 'name',
  quiet: 'name',
  hist: 'name state n',
  died: 'name state n',
  pending: 'name',
  delayed: 'name',
  slots: 'name text op n',
  bodies: 'name host op n',
  ctr: 'host name',
  attached: 'name',
  on: 'name host op n',
  each: 'name n',
  even: 'name',
  pinned: 'name',
  moved: 'name',
  only: 'name constraint',
  evicted: 'name',
  job: 'name n',
  atOnce: 'name op n',
  rerun: 'name op n',
  healthy: 'name n',
  fellIll: 'name n',
  probes: 'name text?',
  cured: 'name host',
  role: 'host role',
  node: 'host column text',
  label: 'host text text',
  ready: 'n',
  rows: 'host n',
  renewed: 'host',
  idle: 'host',
  off: 'host',
  halted: 'host',
  managers: 'n op?',
  confirmed: 'check',
  leader: '',
  noLeader: '',
  otherLeader: 'host',
  locked: 'host',
  swarm: '',
  cluster: 'setting op n',
  changed: 'token',
  net: 'name text text?',
  joined: 'name name',
  vip: 'name name',
  together: 'name name',
  apart: 'name name',
  http: 'host port n',
  httpAny: 'port n',
  viewed: 'port',
  by: 'name n',
  lost: 'name',
  released: 'name seconds? name?',
  underLoad: 'name name?',
  differ: 'name',
  turnedAway: 'name',
  detour: 'name',
  knows: 'name name n?',
  sole: 'name',
  received: 'name name text',
  serves: 'name text',
  outlasts: 'name n',
  behind: 'name name n? text?',
  viaVip: 'name name',
  redirects: 'name',
  tellsCaller: 'name name',
  measured: 'name name',
  rang: 'name text',
  room: 'host',
  limited: 'name',
  vol: 'host name',
  inUse: 'host name',
  volumes: 'name op n',
  stored: 'name text text',
  file: 'name text text',
  mounted: 'name kind text text',
  bound: 'host text text',
  without: 'name stored text',
  secret: 'name',
  noSecret: 'name',
  config: 'name text?',
  noPasswordInEnv: 'name',
  up: 'name n',
  votes: 'name n',
  outlived: 'name',
  opens: 'name text',
  seen: 'check what?',
  never: 'check what?',
  kept: 'name host?',
  lasting: 'check seconds',
  stable: 'name seconds',
  both: 'check check',
  ask: 'question',
};

/** Reads a check such as `["conv", "web", 6]`; undefined if it has a mistake. */
export function readPositional(
  value: readonly unknown[],
  hosts: readonly string[],
  report: (path: readonly (string | number)[], message: string) => void,
): CheckCall | undefined {
  const reader = new Reader();
  const call = readCall(reader, '', value, hosts);
  for (const { place, what } of reader.found) {
    const steps = place.split(/[.[\]]/).filter(Boolean);
    report(
      steps.map((step) => (/^\d+$/.test(step) ? Number(step) : step)),
      what,
    );
  }
  return call;
}

function readCall(
  reader: Reader,
  place: string,
  value: unknown,
  hosts: readonly string[],
  depth = 0,
): CheckCall | undefined {
  const [name, ...given] = Array.isArray(value) ? (value as unknown[]) : [value];
  if (!Array.isArray(value) || typeof name !== 'string')
    return reader.mistake(place, 'must be a list that begins with the name of a check: ["conv", "web", 6]');
  const wanted = Object.hasOwn(signatures, name) ? signatures[name] : undefined;
  if (wanted === undefined) {
    const meant = nearest(name, Object.keys(signatures), { loose: true });
    return reader.mistake(place, `there is no check ${quoted(name)}${meant ? `; there is ${meant}` : ''}`);
  }
  const names = wanted.split(' ').filter(Boolean);
  const least = names.filter((each) => !each.endsWith('?')).length;
  if (given.length < least || given.length > names.length || depth > 2)
    return reader.mistake(place, `must be ${JSON.stringify([name, ...names]).replaceAll('"', '')}`);
  const before = reader.mistakes.length;
  const values = given.map((each, i) => {
    const kind = names[i]!.replace('?', '') as keyof typeof kinds;
    return readValue(reader, `${place}[${i + 1}]`, each, kind, hosts, depth);
  });
  if (name === 'spec') values[3] = asStored(String(values[1]), values[3]);
  if (reader.mistakes.length > before) return undefined;
  if (name === 'ask') return callOf(name, (values[0] as Question).question.en, ...values);
  if (names.includes('check')) return callOf(name, ...values);
  const alias = (aliases as Record<string, unknown>)[name] as Predicate | ((...args: unknown[]) => Predicate);
  return (typeof alias === 'function' ? alias(...values) : alias).call;
}

function readValue(
  reader: Reader,
  place: string,
  value: unknown,
  name: keyof typeof kinds,
  hosts: readonly string[],
  depth: number,
): unknown {
  const kind = kinds[name];
  if (typeof kind === 'object') return reader.read(place, value, oneOf<unknown>(...kind));
  switch (kind) {
    case 'host':
      return hosts.includes(value as string)
        ? value
        : reader.mistake(place, `there is no host ${quoted(value)}: ${hosts.join(', ')}`);
    case 'number':
      return reader.whole(place, value, 0, 100_000);
    case 'value':
      return typeof value === 'number' ? value : reader.string(place, value);
    case 'constraint': {
      const constraint = reader.string(place, value);
      const fault = constraintFault(constraint);
      return fault === undefined ? constraint : reader.mistake(place, `is no constraint: ${fault}`);
    }
    case 'check':
      return readCall(reader, place, value, hosts, depth + 1);
    case 'what':
      return reader.text(place, value);
    case 'question':
      return readQuestion(reader, place, value);
    case 'text':
      return reader.string(place, value);
  }
}

function readQuestion(reader: Reader, place: string, value: unknown): Question {
  const { question, options, answer, reason } = reader.object(place, value, [
    'question',
    'options',
    'answer',
    'reason',
  ]);
  const names = Object.keys((options as object | undefined) ?? {});
  const labels = reader.object(`${place}.options`, options, names);
  const right = reader.string(`${place}.answer`, answer);
  if (names.length < 2) reader.mistake(`${place}.options`, 'must have two options or more');
  if (!names.includes(right)) reader.mistake(`${place}.answer`, `must be one of the options: ${names.join(', ')}`);
  return {
    question: reader.text(`${place}.question`, question),
    options: Object.fromEntries(
      names.map((id) => [id, reader.text(`${place}.options.${id}`, labels[id])] as [string, Text]),
    ),
    answer: right,
    reason: reader.text(`${place}.reason`, reason),
  };
}

const units: Readonly<Record<string, number>> = {
  ms: 1e6,
  s: 1e9,
  m: 60e9,
  h: 3600e9,
  K: 2 ** 10,
  M: 2 ** 20,
  G: 2 ** 30,
};

/** Converts a value to the form of the Engine API: in an exercise, `10s` and `64M` are written as in Docker's flags. */
function asStored(field: string, value: unknown): unknown {
  const [, number, unit = ''] = /^(\d+)(ms|s|m|h|K|M|G)$/.exec(String(value)) ?? [];
  return /\.(?:delay|memory)$/.test(field) && number !== undefined ? Number(number) * units[unit]! : value;
}
