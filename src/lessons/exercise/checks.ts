import { constraintFault } from '../../lab/constraints.ts';
import type { ServiceModeName } from '../../lab/index.ts';
import { oneOf } from '../../lab/schema.ts';
import * as predicates from '../predicates/index.ts';
import type { Comparison, Predicate } from '../predicates/index.ts';
import type { Question } from '../question.ts';
import type { Text } from '../text.ts';
import { quoted, type Reader } from './reader.ts';

/*
 * The checks that an exercise can use, such as `["conv", "web", 6]`, and their arguments. docs/embedding.md lists them.
 */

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
  field: predicates.specFields,
} as const satisfies Record<string, string | readonly string[]>;

type MakeCheck = (...values: never[]) => Predicate;
const fixed =
  (predicate: Predicate): MakeCheck =>
  () =>
    predicate;

/** Each check with the types of its arguments, in order. */
export const checks: Readonly<Record<string, readonly [make: MakeCheck, values: string]>> = {
  svc: [predicates.svc, 'name'],
  noSvc: [predicates.noSvc, 'name'],
  mode: [predicates.mode, 'name mode'],
  conv: [predicates.conv, 'name n?'],
  img: [predicates.img, 'name text'],
  upd: [predicates.upd, 'name text'],
  pub: [predicates.pub, 'name text how?'],
  closed: [predicates.closed, 'name'],
  spec: [predicates.spec, 'name field op value'],
  has: [predicates.has, 'name where text text'],
  redeployed: [predicates.redeployed, 'name'],
  unaltered: [predicates.unaltered, 'name'],
  running: [predicates.running, 'name op n'],
  empty: [predicates.empty, 'name'],
  quiet: [predicates.quiet, 'name'],
  hist: [predicates.hist, 'name state n'],
  died: [predicates.died, 'name state n'],
  pending: [predicates.pending, 'name'],
  delayed: [predicates.delayed, 'name'],
  slots: [predicates.slots, 'name text op n'],
  bodies: [predicates.bodies, 'name host op n'],
  ctr: [(host: string, name: string) => predicates.ctr(host, name), 'host name'],
  attached: [predicates.attached, 'name'],
  on: [predicates.on, 'name host op n'],
  each: [predicates.each, 'name n'],
  even: [predicates.even, 'name'],
  pinned: [predicates.pinned, 'name'],
  moved: [predicates.moved, 'name'],
  only: [predicates.only, 'name constraint'],
  evicted: [predicates.evicted, 'name'],
  job: [predicates.job, 'name n'],
  atOnce: [predicates.atOnce, 'name op n'],
  rerun: [predicates.rerun, 'name op n'],
  healthy: [predicates.healthy, 'name n'],
  fellIll: [predicates.fellIll, 'name n'],
  probes: [predicates.probes, 'name text?'],
  cured: [predicates.cured, 'name host'],
  role: [predicates.role, 'host role'],
  node: [predicates.node, 'host column text'],
  label: [predicates.label, 'host text text'],
  ready: [predicates.ready, 'n'],
  rows: [predicates.rows, 'host n'],
  renewed: [predicates.renewed, 'host'],
  idle: [predicates.idle, 'host'],
  off: [predicates.off, 'host'],
  halted: [predicates.halted, 'host'],
  managers: [predicates.managers, 'n op?'],
  confirmed: [predicates.confirmed, 'check'],
  leader: [fixed(predicates.leader), ''],
  noLeader: [fixed(predicates.noLeader), ''],
  otherLeader: [predicates.otherLeader, 'host'],
  locked: [predicates.locked, 'host'],
  swarm: [fixed(predicates.swarm), ''],
  cluster: [predicates.cluster, 'setting op n'],
  changed: [predicates.changed, 'token'],
  net: [predicates.net, 'name text text?'],
  joined: [predicates.joined, 'name name'],
  vip: [predicates.vip, 'name name'],
  together: [predicates.together, 'name name'],
  apart: [predicates.apart, 'name name'],
  http: [predicates.http, 'host port n'],
  httpAny: [predicates.httpAny, 'port n'],
  viewed: [predicates.viewed, 'port'],
  by: [predicates.by, 'name n'],
  lost: [predicates.lost, 'name'],
  released: [predicates.released, 'name seconds? name?'],
  underLoad: [predicates.underLoad, 'name name?'],
  differ: [predicates.differ, 'name'],
  turnedAway: [predicates.turnedAway, 'name'],
  detour: [predicates.detour, 'name'],
  knows: [predicates.knows, 'name name n?'],
  sole: [predicates.sole, 'name'],
  received: [predicates.received, 'name name text'],
  serves: [predicates.serves, 'name text'],
  outlasts: [predicates.outlasts, 'name n'],
  behind: [predicates.behind, 'name name n? text?'],
  viaVip: [predicates.viaVip, 'name name'],
  redirects: [predicates.redirects, 'name'],
  tellsCaller: [predicates.tellsCaller, 'name name'],
  measured: [predicates.measured, 'name name'],
  rang: [predicates.rang, 'name text'],
  room: [predicates.room, 'host'],
  limited: [predicates.limited, 'name'],
  vol: [predicates.vol, 'host name'],
  inUse: [predicates.inUse, 'host name'],
  volumes: [predicates.volumes, 'name op n'],
  stored: [predicates.stored, 'name text text'],
  file: [predicates.file, 'name text text'],
  mounted: [predicates.mounted, 'name kind text text'],
  bound: [predicates.bound, 'host text text'],
  without: [predicates.without, 'name stored text'],
  secret: [predicates.secret, 'name'],
  noSecret: [predicates.noSecret, 'name'],
  config: [predicates.config, 'name text?'],
  noPasswordInEnv: [predicates.noPasswordInEnv, 'name'],
  up: [predicates.up, 'name n'],
  votes: [predicates.votes, 'name n'],
  outlived: [predicates.outlived, 'name'],
  opens: [predicates.opens, 'name text'],
  seen: [predicates.seen, 'check what'],
  never: [predicates.never, 'check what'],
  kept: [predicates.kept, 'name host?'],
  lasting: [predicates.lasting, 'check seconds'],
  stable: [predicates.stable, 'name seconds'],
  both: [predicates.both, 'check check'],
  ask: [(question: Question) => predicates.ask(question.question.en, question), 'question'],
};

/** Reads a check such as `["conv", "web", 6]`; undefined where it has a mistake. */
export function readCheck(
  reader: Reader,
  place: string,
  value: unknown,
  hosts: readonly string[],
  depth = 0,
): Predicate | undefined {
  const [name, ...given] = Array.isArray(value) ? (value as unknown[]) : [value];
  if (!Array.isArray(value) || typeof name !== 'string')
    return reader.mistake(place, 'must be a list that begins with the name of a check: ["conv", "web", 6]');
  const known = Object.hasOwn(checks, name) ? checks[name] : undefined;
  if (!known) return reader.mistake(place, `there is no check ${quoted(name)}${nearest(name)}`);
  const [make, wanted] = known;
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
  return reader.mistakes.length > before ? undefined : make(...(values as never[]));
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
      return readCheck(reader, place, value, hosts, depth + 1);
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

/** Names that begin like a mistyped one, to show in the error. */
function nearest(name: string): string {
  const like = Object.keys(checks).filter((each) => each.toLowerCase().startsWith(name.slice(0, 2).toLowerCase()));
  return like.length > 0 ? `; there is ${like.join(', ')}` : '';
}
