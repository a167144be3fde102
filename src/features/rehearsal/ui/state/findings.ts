import type { Finding, Rehearsal } from '../../model/index.ts';
import { patternOf } from '../../model/report/selection.ts';

/* A rehearsal's findings as the page shows them: in groups, with numbers, and as marks in the editor. */

export interface ListedFinding {
  readonly finding: Finding;
  /** Its position in `Rehearsal.findings`, by which the page refers to it. */
  readonly index: number;
  /** The number on its pin. Only what the change causes has one, and similar findings share it. */
  readonly number?: number;
}

export interface FindingGroups {
  readonly caused: readonly ListedFinding[];
  readonly risks: readonly ListedFinding[];
  readonly accepted: readonly ListedFinding[];
}

/** Puts findings together that differ only in their service, so that one cause is listed once. */
export function bySimilarity(listed: readonly ListedFinding[]): ListedFinding[][] {
  const groups = new Map<string, ListedFinding[]>();
  for (const each of listed)
    groups.set(patternOf(each.finding), [...(groups.get(patternOf(each.finding)) ?? []), each]);
  return [...groups.values()];
}

/** For a refused deployment, only the errors: everything else is about a stack that doesn't run. */
export function groupsOf({ findings, refusal }: Rehearsal): FindingGroups {
  const listed = findings
    .map((finding, index) => ({ finding, index }))
    .filter(({ finding }) => refusal === undefined || finding.severity === 'error');
  const open = listed.filter(({ finding }) => finding.accepted === undefined);
  const caused = bySimilarity(open.filter(({ finding }) => finding.severity !== 'risk'));
  return {
    caused: caused.flatMap((similar, i) => similar.map((each) => ({ ...each, number: i + 1 }))),
    risks: open.filter(({ finding }) => finding.severity === 'risk'),
    accepted: listed.filter(({ finding }) => finding.accepted !== undefined),
  };
}

/** The finding that a kind of trial, such as `node`, has for a service. */
export const findingOfTrial = (groups: FindingGroups, service: string, trial: string): ListedFinding | undefined =>
  [...groups.caused, ...groups.risks, ...groups.accepted].find(
    ({ finding }) => finding.service === service && finding.moment?.trial.split(' ')[0] === trial,
  );

/** A finding's first sentence, which serves as its heading, and the rest. */
export function splitHeadline(text: string): { headline: string; rest: string } {
  const end = /(?<=\.)\s/.exec(text)?.index ?? text.length;
  return { headline: text.slice(0, end).replace(/\.$/, ''), rest: text.slice(end).trim() };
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
  const { caused, risks } = groupsOf(rehearsal);
  const listed = [...caused, ...risks];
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
