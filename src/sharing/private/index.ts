import type { Script, ScriptMoment } from '../../lab/index.ts';
import { swarmKeysOf } from '../../lab/rules/swarm-keys.ts';
import { commandToSave } from '../../shell/file-command.ts';
import { namesInTwin, passagesIn, stringsIn, type Passage, type Place } from './passages.ts';
import { PublicWords } from './public-words.ts';
import { isProse, linesIn, valuesIn } from './values.ts';

/* Finds what people have brought in themselves, in anything that is made for someone else. */

export { dataPassage, filePassage, prosePassage } from './passages.ts';

export interface OwnValue extends Place {
  readonly value: string;
  /** The nearest part of its line, on either side. */
  readonly before: string;
  readonly after: string;
  /** In a lab, the number of script lines before it. Undefined if it's there from the start. */
  readonly lineCount: number | undefined;
}

/** What the Save button of a lesson types around a file. */
const saving = commandToSave({ path: 'file', content: '' });

const longestContext = 40;
/** How many wrong keys people type before they notice. */
const longestSlip = 3;

/** Whether a run of characters is harmless without its last few letters, which were then erased. */
const endsInSlip = (words: PublicWords) => (run: string) =>
  [/(?<=..)\D$/, /(?<=...)[a-z]{2}$/, /(?<=....)[a-z]{3}$/].some((slip) => words.isHarmless(run.replace(slip, '')));

function valuesOf({ place, text, scriptLines = [], form }: Passage, words: PublicWords, seen: Set<string>): OwnValue[] {
  const isExcused = form && (form === 'draft' ? endsInSlip(words) : isProse);
  const rows = text.split('\n').flatMap((row, i) => row.split('\r').map((line) => ({ line, i })));
  return linesIn(rows.map(({ line }) => line)).flatMap((each, n) => {
    const { line, i } = rows[n]!;
    // Each time a file is saved, it repeats most of its lines.
    if (place.source === 'file' && !each.isPassword && seen.size === seen.add(line).size) return [];
    return valuesIn(each, words, isExcused).map(({ start, end }) => ({
      ...place,
      value: line.slice(start, end),
      before: (start > longestContext ? '…' : '') + line.slice(Math.max(0, start - longestContext), start).trimStart(),
      after: line.slice(end, end + longestContext) + (line.length > end + longestContext ? '…' : ''),
      lineCount: scriptLines[i] ?? scriptLines[0],
    }));
  });
}

/** Several lists as one, which has each value once, where it comes first. */
export function joinValues(lists: readonly (readonly OwnValue[])[]): OwnValue[] {
  const seen = new Set<string>();
  return lists.flat().filter(({ value }) => !seen.has(value) && seen.add(value));
}

/**
 * The values in some texts that aren't plainly harmless, in the order in which they got there.
 * @param supplied data of any shape with the texts that came with the page, such as its lesson
 * @param names those of hosts and other things that the texts don't introduce themselves
 */
export function ownValues(passages: readonly Passage[], supplied?: unknown, names: readonly string[] = []): OwnValue[] {
  const paths = passages.flatMap(({ place }) => place.path ?? []);
  const texts = passages.map(({ text }) => text);
  const words = new PublicWords(texts, stringsIn(supplied), [...names, ...paths]);
  const seen = new Set<string>();
  const search = (isDraft: boolean): OwnValue[] =>
    passages.flatMap((each) => ((each.form === 'draft') === isDraft ? valuesOf(each, words, seen) : []));
  const entered = search(false);
  const byLine = new Map<number | undefined, string[]>();
  for (const { lineCount, value } of entered) if (!byLine.get(lineCount)?.push(value)) byLine.set(lineCount, [value]);
  // A value that was corrected while it was typed is listed once, in its final form.
  const wasCorrected = ({ value, lineCount }: OwnValue): boolean => {
    const begun = value.slice(0, Math.max(longestSlip, value.length - longestSlip));
    return byLine.get(lineCount)?.some((other) => other.startsWith(begun)) ?? false;
  };
  const all = [...entered, ...search(true).filter((draft) => !wasCorrected(draft))];
  return joinValues([all.sort((a, b) => (a.lineCount ?? -1) - (b.lineCount ?? -1))]);
}

/**
 * What a page has put into a lab: the commands that it ran, and the files that were there before the first step.
 * @param isInherited whether those files may be the learner's own, from an earlier project
 */
function setUpOf({ lines }: Script, isInherited: boolean): unknown[] {
  const first = lines.findIndex(({ input }) => input.type === 'mark' || input.type === 'terminal.input');
  const isLesson = lines[first]?.input.type === 'mark' && !isInherited;
  return lines.map(({ input }, i) => (input.type === 'exec' ? input.command : isLesson && i < first && input));
}

/**
 * The values that people have brought into a lab.
 * @param beside what is shared together with the lab
 */
export function ownValuesInLab(script: Script, lesson?: object, beside: readonly Passage[] = []): OwnValue[] {
  const { own, twin, topology, seed } = script.header;
  const setUp = setUpOf(script, lesson === undefined || 'project' in lesson);
  const added = script.lines.flatMap(({ input }) => (input.type === 'host.add' ? input.host : []));
  const names = [...stringsIn(topology), ...added, ...(twin ? namesInTwin(twin) : [])];
  const keys = swarmKeysOf(seed, [...topology.hosts.map(({ name }) => name), ...added]);
  return ownValues([...passagesIn(script), ...beside], [lesson, setUp, own, keys, saving], names);
}

/** The lab as it was before the first of these values; undefined if one of them is there from the start. */
export function labBefore({ header, lines }: Script, values: readonly OwnValue[]): ScriptMoment | undefined {
  const count = values.reduce((least, { lineCount }) => Math.min(least, lineCount ?? -1), Infinity);
  const first = lines[count];
  return first && { script: { header, lines: lines.slice(0, count) }, until: first.at };
}
