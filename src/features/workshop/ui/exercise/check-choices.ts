import { allOf } from '../../../../lessons/checks/call.ts';
import * as library from '../../../../lessons/checks/definitions/index.ts';
import { makeCheck } from '../../../../lessons/checks/make.ts';
import { kinds, signatures } from '../../../../lessons/checks/reading/positional.ts';
import { readNamedCheck } from '../../../../lessons/checks/reading/read.ts';
import { condition } from '../../../../ui/words/conditions.ts';
import type { Locale } from '../../../../ui/words/index.ts';

/* The checks that the form offers, in words that are made from usual values, and the fields for their values. */

/** A value of a check: its type, as the table of checks names it, and the words to choose from. */
export interface CheckValue {
  readonly kind: keyof typeof kinds;
  readonly optional: boolean;
  readonly choices: readonly string[] | undefined;
  readonly isNumber: boolean;
}

export function valuesOf(name: string): CheckValue[] {
  return (Object.hasOwn(signatures, name) ? signatures[name]! : '')
    .split(' ')
    .filter(Boolean)
    .map((each) => {
      const kind = each.replace('?', '') as keyof typeof kinds;
      const type = kinds[kind];
      return {
        kind,
        optional: each.endsWith('?'),
        choices: typeof type === 'string' ? undefined : type,
        isNumber: type === 'number',
      };
    });
}

/** The first check of each group, in the order of the table. */
const groups = {
  services: 'svc',
  tasks: 'running',
  placement: 'on',
  jobs: 'job',
  nodes: 'role',
  networks: 'net',
  files: 'vol',
  others: 'up',
} as const;
export type CheckGroup = keyof typeof groups;

/** Values where the usual ones make no sense. */
const samples: Readonly<Record<string, readonly unknown[]>> = {
  img: ['web', 'nginx:1.27'],
  upd: ['web', 'completed'],
  pub: ['web', '80:80'],
  spec: ['web', 'update.parallelism', '=', 2],
  has: ['web', 'label', 'team', 'shop'],
  slots: ['web', 'nginx:1.27', '=', 2],
  only: ['web', 'node.role==manager'],
  probes: ['web'],
  node: ['swarm-worker1', 'AVAILABILITY', 'drain'],
  label: ['swarm-worker1', 'disk', 'ssd'],
  net: ['backend', 'overlay'],
  joined: ['web', 'backend'],
  vip: ['web', 'backend'],
  together: ['web', 'db'],
  apart: ['web', 'db'],
  knows: ['web', 'db'],
  received: ['web', 'db', 'hello'],
  behind: ['proxy', 'web'],
  tellsCaller: ['web', 'proxy'],
  serves: ['web', 'hello'],
  vol: ['swarm-worker1', 'data'],
  inUse: ['swarm-worker1', 'data'],
  volumes: ['data', '>=', 2],
  stored: ['data', 'index.html', 'hello'],
  file: ['web', '/etc/motd', 'hello'],
  mounted: ['web', 'secret', 'password', '/run/secrets/password'],
  bound: ['swarm-worker1', '/srv/site', '/usr/share/nginx/html'],
  without: ['web', 'secret', 'password'],
  secret: ['password'],
  noSecret: ['password'],
  config: ['settings'],
  up: ['shop', 2],
  opens: ['web', 'swordfish'],
};

const usual: Partial<Record<keyof typeof kinds, unknown>> = {
  name: 'web',
  host: 'swarm-worker1',
  text: 'text',
  n: 2,
  seconds: 10,
  port: 80,
  value: 2,
  constraint: 'node.role==manager',
  op: '>=',
};

/** A check with usual values, to begin with. */
export function sampleOf(name: string, hosts: readonly string[]): unknown[] {
  const values =
    samples[name] ??
    valuesOf(name)
      .filter(({ optional, kind }) => !optional || kind === 'n')
      .map(({ kind, choices }) => usual[kind] ?? choices?.[0] ?? '');
  const known = values.map((value) => (value === 'swarm-worker1' && !hosts.includes(value) ? hosts[0] : value));
  return [name, ...known];
}

/** Checks with others in them are written as JSON, and questions have a form of their own. */
const isOffered = (name: string): boolean =>
  valuesOf(name).every(({ kind }) => kind !== 'check' && kind !== 'question');

export interface CheckChoice {
  readonly name: string;
  readonly words: string;
}

/** A check in words; undefined where it has a mistake. */
export function checkInWords(check: unknown, hosts: readonly string[], locale: Locale): string | undefined {
  const call = allOf(readNamedCheck(check, { hosts, report: () => undefined }));
  return call && condition(makeCheck(call, library), locale).replaceAll('`', '');
}

export function checkChoices(locale: Locale): Readonly<Record<CheckGroup, readonly CheckChoice[]>> {
  const hosts = ['swarm-manager', 'swarm-worker1'];
  const found = Object.fromEntries(Object.keys(groups).map((group) => [group, [] as CheckChoice[]]));
  let group = '';
  for (const name of Object.keys(signatures)) {
    group = Object.entries(groups).find(([, first]) => first === name)?.[0] ?? group;
    if (isOffered(name))
      found[group]!.push({ name, words: checkInWords(sampleOf(name, hosts), hosts, locale) ?? name });
  }
  return found as Record<CheckGroup, CheckChoice[]>;
}
