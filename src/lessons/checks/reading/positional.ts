import * as z from 'zod/mini';
import type { ServiceModeName } from '../../../lab/index.ts';
import { nearest } from '../../../text/nearest.ts';
import { phrase, quoted, type Flaw } from '../../../validation/mistake.ts';
import {
  chosen,
  dictionary,
  mapped,
  report,
  string,
  whole,
  without,
  type Schema,
} from '../../../validation/schemas.ts';
import type { Comparison, Predicate } from '../predicate.ts';
import type { Question } from '../../model/question.ts';
import * as aliases from '../aliases.ts';
import { callOf, type CheckCall } from '../call.ts';
import { constraintFlaw, hostFlaw, readerText } from './shared.ts';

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

const maxDepth = 2;

/** A check such as `["conv", "web", 6]`. */
export const positionalCheck = (hosts: readonly string[], depth = 0): Schema<CheckCall> =>
  chosen((value) => {
    const flaw = flawOfForm(value, depth);
    if (flaw) return z.transform((_, payload) => report(payload, flaw));
    const [name, ...given] = value as [string, ...unknown[]];
    const types = parametersOf(name).map((each) => each.replace('?', '') as keyof typeof kinds);
    const schemas = given.map((_, i) => argument(types[i]!, hosts, depth));
    return mapped(z.tuple([z.string(), ...schemas]), ([, ...values]) => toCall(name, values));
  });

const parametersOf = (name: string): string[] => signatures[name]!.split(' ').filter(Boolean);

/** What is wrong with a check's name, or with the number of its arguments. */
function flawOfForm(value: unknown, depth: number): Flaw | undefined {
  const [name, ...given] = Array.isArray(value) ? (value as unknown[]) : [];
  if (typeof name !== 'string') return phrase('others.notACheck', { example: '["conv", "web", 6]' });
  if (!Object.hasOwn(signatures, name)) {
    const meant = nearest(name, Object.keys(signatures), { loose: true });
    return phrase(meant ? 'others.similarCheck' : 'others.unknownCheck', { name: quoted(name), names: meant ?? '' });
  }
  if (depth > maxDepth) return phrase('checks.tooDeep', { max: maxDepth });
  const parameters = parametersOf(name);
  const least = parameters.filter((each) => !each.endsWith('?')).length;
  if (given.length >= least && given.length <= parameters.length) return undefined;
  return phrase('others.checkForm', { example: `[${[name, ...parameters].join(', ')}]` });
}

function toCall(name: string, values: unknown[]): CheckCall {
  if (name === 'spec') values[3] = asStored(String(values[1]), values[3]);
  if (name === 'ask') return callOf(name, (values[0] as Question).question.en, ...values);
  if (parametersOf(name).includes('check')) return callOf(name, ...values);
  const alias = (aliases as Record<string, unknown>)[name] as Predicate | ((...args: unknown[]) => Predicate);
  return (typeof alias === 'function' ? alias(...values) : alias).call!;
}

function argument(name: keyof typeof kinds, hosts: readonly string[], depth: number): Schema {
  const kind = kinds[name];
  if (typeof kind === 'object') return z.literal(kind);
  switch (kind) {
    case 'host':
      return z.string().check(without((given: string) => hostFlaw(given, hosts)));
    case 'number':
      return whole(0, 100_000);
    case 'value':
      return chosen<unknown>((value) => (typeof value === 'number' ? z.unknown() : string()));
    case 'constraint':
      return string().check(without(constraintFlaw));
    case 'check':
      return positionalCheck(hosts, depth + 1);
    case 'what':
      return readerText;
    case 'question':
      return question;
    case 'text':
      return string();
  }
}

const question: Schema<Question> = z
  .strictObject({
    question: readerText,
    options: dictionary(z.string(), readerText),
    answer: string(),
    reason: readerText,
  })
  .check((payload) => {
    const names = Object.keys(payload.value.options);
    if (names.length < 2) report(payload, { code: 'others.fewOptions', path: ['options'] });
    if (!names.includes(payload.value.answer))
      report(payload, { ...phrase('others.notAnOption', { names: names.join(', ') }), path: ['answer'] });
  });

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
