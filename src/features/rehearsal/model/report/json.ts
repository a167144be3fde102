import type { Fix, Rehearsal } from '../types.ts';

/** The report as one line of JSON. The edited files of fixes are the user's own text, so they are hidden with the values. */
export function jsonOf(rehearsal: Rehearsal): string {
  const withoutFiles = <T extends { readonly fix?: Fix }>(owner: T): object =>
    owner.fix && rehearsal.valuesHidden ? { ...owner, fix: { ...owner.fix, files: undefined } } : owner;
  return `${JSON.stringify({ ...withoutFiles(rehearsal), findings: rehearsal.findings.map(withoutFiles) })}\n`;
}
