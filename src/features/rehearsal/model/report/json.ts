import type { FieldChange, Fix, Rehearsal } from '../types.ts';

/** Reports have a row for each changed label or variable, but the JSON has one entry for each field. */
function merged(rows: readonly FieldChange[]): object[] {
  return [...new Set(rows.map(({ field }) => field))].map((name) => {
    const same = rows.filter(({ field }) => field === name);
    const side = (key: 'from' | 'to') => same.flatMap((row) => row[key] ?? []).join(', ') || undefined;
    return { ...same.at(-1), from: side('from'), to: side('to') };
  });
}

/** The report as one line of JSON. The edited files of fixes are the user's own text, so they are hidden with the values. */
export function jsonOf(rehearsal: Rehearsal): string {
  const withoutFiles = <T extends { readonly fix?: Fix }>(owner: T): object =>
    owner.fix && rehearsal.valuesHidden ? { ...owner, fix: { ...owner.fix, files: undefined } } : owner;
  const changes = rehearsal.changes.map((change) => ({ ...change, fields: merged(change.fields) }));
  return `${JSON.stringify({ ...withoutFiles(rehearsal), changes, findings: rehearsal.findings.map(withoutFiles) })}\n`;
}
