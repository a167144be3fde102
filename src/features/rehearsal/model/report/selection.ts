import { kinds } from '../findings/kinds.ts';
import type { Finding, Rehearsal } from '../types.ts';

/* Decides which findings a report shows, in every format and on the page. */

const mostShown = 5;

/** Findings with one cause, which differ only in their service or line. */
export type Group = readonly [Finding, ...Finding[]];

/** What a finding says, apart from the name of its service. */
function patternOf({ kind, severity, service, what, accepted, fix }: Finding): string {
  const general = (text = ''): string[] => text.split(/([\w-]+)/).map((word) => (word === service ? '…' : word));
  return JSON.stringify([kind, severity, accepted, general(what.en), severity === 'risk' || general(fix?.summary.en)]);
}

export function grouped(findings: readonly Finding[], keyOf = patternOf): Group[] {
  const groups = new Map<string, Group>();
  for (const each of findings) groups.set(keyOf(each), [...(groups.get(keyOf(each)) ?? ([] as const)), each]);
  return [...groups.values()];
}

export const shortList = (names: readonly string[], most = 3): string =>
  names.length > most + 1 ? `${names.slice(0, most).join(', ')} (+${names.length - most})` : names.join(', ');

/** The first few services of some findings. */
export const servicesIn = (findings: readonly { readonly service?: string }[]): string =>
  shortList([...new Set(findings.flatMap(({ service }) => service ?? []))]);

/** `shown` and `more` are the errors and warnings. Warnings about a stack that Docker refuses can wait. */
export function selectionOf({ findings, refusal }: Pick<Rehearsal, 'findings' | 'refusal'>) {
  const open = findings.filter(({ accepted, isGeneral }) => accepted === undefined && !isGeneral);
  const caused = grouped(open.filter(({ severity }) => severity !== 'risk'));
  const isUrgent = ([{ severity, kind }]: Group): boolean =>
    refusal === undefined || severity === 'error' || kinds.get(kind)?.topic === 'refusal';
  const shown = caused.filter(isUrgent).slice(0, mostShown);
  return {
    shown,
    more: caused.filter((group) => !shown.includes(group)),
    existing: grouped(open.filter(({ severity }) => severity === 'risk')),
    general: grouped(findings.filter(({ accepted, isGeneral }) => accepted === undefined && isGeneral)),
    accepted: grouped(findings.filter(({ accepted }) => accepted !== undefined)),
  };
}
