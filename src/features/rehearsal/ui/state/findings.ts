import type { Finding, Rehearsal } from '../../model/index.ts';
import { selectionOf, type Group } from '../../model/report/selection.ts';

/* A rehearsal's findings as the page shows them: in groups, with numbers, and as marks in the editor. */

export interface ListedFinding {
  readonly finding: Finding;
  /** Its position in `Rehearsal.findings`, by which the page refers to it. */
  readonly index: number;
  /** The number on its pin. Only what the change causes has one, and similar findings share it. */
  readonly number?: number;
}

/** The entries of each section. An entry has the findings of one cause. */
type FindingGroups = Record<keyof ReturnType<typeof selectionOf>, ListedFinding[][]>;

export function groupsOf(rehearsal: Rehearsal): FindingGroups {
  const { shown, more, existing, general, accepted } = selectionOf(rehearsal);
  const numbered = [...shown, ...more];
  const listed = (group: Group): ListedFinding[] =>
    group.map((finding) => ({
      finding,
      index: rehearsal.findings.indexOf(finding),
      ...(numbered.includes(group) && { number: numbered.indexOf(group) + 1 }),
    }));
  return {
    shown: shown.map(listed),
    more: more.map(listed),
    existing: existing.map(listed),
    general: general.map(listed),
    accepted: accepted.map(listed),
  };
}

/** The finding that a kind of trial, such as `node`, has for a service. */
export const findingOfTrial = (groups: FindingGroups, service: string, trial: string): ListedFinding | undefined =>
  Object.values(groups)
    .flat(2)
    .find(({ finding }) => finding.service === service && finding.moment?.trial.split(' ')[0] === trial);

/** A text without the command's options for which the page has a field or tab. */
export const forPage = (text: string): string => text.replace(/ ?\(--(env-file|swarm|name|hosts)\)/g, '');

/** A finding's first sentence, which serves as its heading, and the rest. */
export function splitHeadline(text: string): { headline: string; rest: string } {
  const end = /(?<=\.)\s/.exec(text)?.index ?? text.length;
  return { headline: text.slice(0, end).replace(/\.$/, ''), rest: forPage(text.slice(end)).trim() };
}

/** The added and removed lines of a unified diff, without their common indentation. */
export function changedLines(patch: string): { sign: '+' | '-'; text: string }[] {
  const lines = patch.split(/\r?\n/);
  const changed = lines.slice(lines.findIndex((line) => line.startsWith('@@'))).filter((line) => /^[+-]/.test(line));
  const indent = Math.min(...changed.map((line) => line.slice(1).search(/\S/)).filter((width) => width >= 0));
  return changed.map((line) => ({ sign: line.startsWith('+') ? '+' : '-', text: line.slice(1 + indent) }));
}

/** What the editor shows beside a line. */
export interface LineMark {
  readonly line: number;
  readonly isChanged: boolean;
  /** The findings at this line, the most severe first. */
  readonly findings: readonly ListedFinding[];
}

export function marksOf(rehearsal: Rehearsal): LineMark[] {
  const { shown, more, existing } = groupsOf(rehearsal);
  const listed = [...shown, ...more, ...existing].flat();
  const changed = rehearsal.changes.flatMap(({ fields }) => fields.flatMap(({ place }) => place?.line ?? []));
  const lines = new Set([...changed, ...listed.flatMap(({ finding }) => finding.place?.line ?? [])]);
  return [...lines]
    .sort((a, b) => a - b)
    .map((line) => ({
      line,
      isChanged: changed.includes(line),
      findings: listed.filter(({ finding }) => finding.place?.line === line),
    }));
}
