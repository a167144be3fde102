import type { CommandResult } from './local-lab.ts';
import type { OutputSource } from '../model/schema.ts';
import { selectColumns } from '../model/table.ts';

/** A line of an output in the lesson text. IDs are dimmed, important lines are marked. */
export interface ShownLine {
  readonly marked: boolean;
  readonly parts: readonly { readonly text: string; readonly dim: boolean }[];
}

export const textOfLine = ({ parts }: ShownLine): string => parts.map(({ text }) => text).join('');

/** Which parts of an output are shown: see `OutputSource`. */
interface Selection {
  readonly keep?: Pick<RegExp, 'test'> | undefined;
  readonly mark?: Pick<RegExp, 'test'> | undefined;
  readonly columns?: readonly string[] | undefined;
}

/** The most lines that are shown: more would distract from the text. */
const maxLines = 8;
const ellipsis: ShownLine = { marked: false, parts: [{ text: '…', dim: true }] };
/** Join tokens and unlock keys. Those of the recording wouldn't work in the learner's lab, so they are cut short. */
const secretPattern = /(SWM(?:TKN|KEY)-1-)[\w+/-]+/g;
/** Swarm IDs (whole or shortened), container IDs, digests, tokens, and the `…` for hidden columns. */
const idPattern =
  /(SWM(?:TKN|KEY)-1-…|sha256:[0-9a-f]{64}|\b(?=[a-z]*\d)[0-9a-z]{25}\b|\b(?=[a-z]*\d)[0-9a-z]{5}…| …$|^(?=[a-z]*\d)[0-9a-z]{12}(?=\s|$))/;

/** Formats a command's output for the lesson text. Consecutive hidden lines become one `…`. */
export function formatOutput(
  { stdout, stderr }: Pick<CommandResult, 'stdout' | 'stderr'>,
  { keep, mark, columns }: OutputSource | Selection,
): readonly ShownLine[] {
  const lines = (stdout + stderr).replace(secretPattern, '$1…').trimEnd().split('\n');
  const kept = lines.map((line) => keep?.test(line) ?? true);
  const keptLines = lines.filter((_, i) => kept[i]);
  const narrowed = selectColumns(keptLines, columns)[Symbol.iterator]();
  const shown = lines.flatMap((line, i) => {
    if (kept[i]) return [{ marked: mark?.test(line) ?? false, parts: dimIds((narrowed.next().value ?? '').trimEnd()) }];
    return i === 0 || kept[i - 1] ? [ellipsis] : [];
  });
  return shown.length <= maxLines ? shown : [...shown.slice(0, maxLines - 1), ellipsis];
}

function dimIds(line: string): ShownLine['parts'] {
  return line
    .split(new RegExp(idPattern, 'g'))
    .map((text, i) => ({ text, dim: i % 2 === 1 }))
    .filter(({ text }) => text !== '');
}
