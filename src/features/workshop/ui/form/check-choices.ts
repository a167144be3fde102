import { allOf } from '../../../../lessons/checks/call.ts';
import * as library from '../../../../lessons/checks/definitions/index.ts';
import { makeCheck } from '../../../../lessons/checks/make.ts';
import { readNamedCheck, subjectOf } from '../../../../lessons/checks/reading/read.ts';
import { modifiers, requiredBy, subjects, type Check } from '../../../../lessons/checks/reading/table.ts';
import type { ValueType } from '../../../../lessons/checks/reading/values.ts';
import type { SubjectName } from '../../../../lessons/checks/subjects.ts';
import { isPlain, type Plain } from '../../../../lab/script/guards.ts';
import { condition } from '../../../../ui/words/conditions.ts';
import type { Locale } from '../../../../ui/words/index.ts';

/* The form's view of the table of checks: which ones it offers, and the fields that each has. */

const usualNames: Readonly<Record<SubjectName, string | number | undefined>> = {
  service: 'web',
  tasks: 'web',
  stack: 'shop',
  node: undefined,
  host: undefined,
  swarm: undefined,
  container: 'probe',
  network: 'backend',
  volume: 'data',
  secret: 'password',
  config: 'site',
  file: '/root/compose.yaml',
  run: 'curl -s localhost',
  printed: 'Running',
  port: 80,
  requests: 'web',
  proxy: 'proxy',
  database: 'db',
};

const sampleValue = (type: ValueType<unknown>, hosts: readonly string[]): unknown =>
  type.sample ?? hosts[1] ?? hosts[0];

/**
 * A check with usual values, to begin with.
 * @param kind `SUBJECT.FIELD`, or only the subject
 * @param before a check whose subject keeps its name, if it's the same
 */
export function sampleOf(kind: string, hosts: readonly string[], before: Plain = {}): Plain {
  const [key, field] = kind.split('.') as [SubjectName, string?];
  const { type, fields, alone } = subjects[key]!;
  const names = field === undefined ? requiredBy(alone!) : [field, ...requiredBy(fields[field]!.check!)];
  const values = Object.fromEntries(names.map((name) => [name, sampleValue(fields[name]!.type, hosts)]));
  if (!type) return { [key]: values };
  return { [key]: subjectOf(before) === key ? before[key] : (usualNames[key] ?? sampleValue(type, hosts)), ...values };
}

/** A check in words; undefined if it has a mistake. */
export function checkInWords(check: unknown, hosts: readonly string[], locale: Locale): string | undefined {
  const call = allOf(readNamedCheck(check, { hosts, report: () => undefined }));
  return call && condition(makeCheck(call, library), locale).replaceAll('`', '');
}

const commonKinds = [
  ...['running', 'exists', 'image', 'publish', 'env', 'constraint', 'network'].map((field) => `service.${field}`),
  ...['node.availability', 'node.label', 'printed'],
];

/** The checks in words that are made from usual values: the common ones, and then each subject's others. */
export function checkChoices(locale: Locale): [subject: string | undefined, { kind: string; words: string }[]][] {
  const hosts = ['swarm-manager', 'swarm-worker1'];
  const choiceOf = (kind: string) => ({ kind, words: checkInWords(sampleOf(kind, hosts), hosts, locale)! });
  const common = commonKinds.map(choiceOf);
  const taken = new Set(common.map(({ words }) => words));
  const bySubject = Object.entries(subjects).map(
    ([key, { alone, fields }]): ReturnType<typeof checkChoices>[number] => {
      const checks = [alone, ...Object.values(fields).map(({ check }) => check)];
      const kinds = checks.flatMap((check) => check?.definition.kind ?? []);
      const choices = kinds.map(choiceOf);
      return [
        key,
        choices.filter(({ words }, i) => !taken.has(words) && choices.findIndex((each) => each.words === words) === i),
      ];
    },
  );
  return [[undefined, common], ...bySubject.filter(([, all]) => all.length > 0)];
}

export interface CheckField {
  /** From the check to its value. */
  readonly path: readonly string[];
  readonly type: ValueType<unknown>;
  readonly value: unknown;
  readonly isOptional: boolean;
}

/** A check's first kind, and its fields with the options that they take; undefined if it has no subject. */
export function fieldsOf(check: Plain): { kind: string; fields: CheckField[] } | undefined {
  const key = subjectOf(check);
  if (key === undefined) return undefined;
  const { type, fields, alone } = subjects[key]!;
  const given = type ? check : isPlain(check[key]) ? check[key] : {};
  const written = Object.keys(given).filter((name) => Object.hasOwn(fields, name));
  const conditions = written.flatMap((name) => fields[name]!.check ?? []);
  const checks: Check[] = conditions.length > 0 ? conditions : alone ? [alone] : [];
  const names = new Set([...written, ...checks.flatMap(({ options }) => Object.keys(options))]);
  const own = [...names].map((name) => ({
    path: type ? [name] : [key, name],
    type: fields[name]!.type,
    value: given[name],
    isOptional: !fields[name]!.check && !checks.some((each) => requiredBy(each).includes(name)),
  }));
  return {
    kind: checks[0]?.definition.kind ?? key,
    fields: [
      ...(type ? [{ path: [key], type, value: check[key], isOptional: false }] : []),
      ...own,
      { path: ['for'], type: modifiers.for.type, value: check['for'], isOptional: true },
    ],
  };
}
