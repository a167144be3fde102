import type { Script, ScriptMoment } from '../../lab/index.ts';
import { Names } from './names.ts';
import { passagesIn, stringsIn, type Passage, type SecretPlace } from './passages.ts';
import { firstOfEachValue, signsIn, type SecretKind, type Sign } from './signs.ts';

/* The search for secrets in anything that is made for someone else: a link, a hand-in, embed code or a report. */

export { dataPassage, filePassage, type Passage } from './passages.ts';

export interface FoundSecret extends SecretPlace {
  readonly kind: SecretKind;
  /** The line that it's in, with dots in place of every secret. */
  readonly excerpt: string;
  /** In a lab, the number of script lines before it. Undefined if it's there from the start. */
  readonly lineCount: number | undefined;
  /** The secret itself, which tells it from others. Never show or store it. */
  readonly value: string;
}

const longestExcerpt = 100;
/** A shorter value may well be another word in other places. */
const distinctLength = 6;

/** The signs in each passage. The first round only learns which variables end up as secrets. */
function search(passages: readonly Passage[]): Sign[][] {
  const names = new Names(passages.map(({ text }) => text));
  const round = (): Sign[][] => passages.map(({ text, place }) => signsIn(text, names, place.path));
  round();
  return round();
}

/** The secrets that a lesson has itself, and the words that it prints as code, such as a key in its goal. */
function valuesIn(supplied: readonly string[]): Set<string> {
  const passages = supplied.map((text): Passage => ({ place: { source: 'other' }, text }));
  const signs = search(passages).flat();
  const code = supplied.flatMap((text) => [...text.matchAll(/`([^`\s]+)`/g)].map((match) => match[1]!));
  const lines = supplied.flatMap((text) => text.split('\n').map((line) => line.trim()));
  return new Set([...signs.map(({ value }) => value), ...code, ...lines]);
}

function lineCountAt({ text, scriptLines = [] }: Passage, index: number): number | undefined {
  // A file is saved as a whole, so its rows needn't be counted.
  const row = scriptLines.length > 1 ? text.slice(0, index + 1).split('\n').length - 1 : 0;
  return scriptLines[row] ?? scriptLines[0];
}

function excerptAt(text: string, index: number, values: readonly string[]): string {
  const from = text.lastIndexOf('\n', index) + 1;
  const line = text.slice(from).split('\n', 1)[0]!.trim();
  const masked = values.reduce((rest, value) => rest.replaceAll(value, '•••'), line);
  const start = Math.max(0, masked.indexOf('•••') - longestExcerpt + 20);
  return `${start > 0 ? '…' : ''}${masked.slice(start, start + longestExcerpt)}`;
}

/**
 * The secrets in some texts, in the order in which they got there. Each is listed once, where it appears first.
 * @param supplied data of any shape with the texts that came with the page, such as its lesson. Their secrets don't count.
 */
export function findSecrets(passages: readonly Passage[], supplied: unknown = []): FoundSecret[] {
  const signs = search(passages);
  if (signs.every((each) => each.length === 0)) return [];
  const texts = stringsIn(supplied);
  const known = valuesIn(texts);
  const entered = passages.flatMap(({ isDraft }, i) => (isDraft ? [] : signs[i]!.map(({ value }) => value)));
  // What was erased is often just a slip at the end of another value.
  const isSlip = (value: string): boolean =>
    [...known, ...entered].some((other) => other.startsWith(value.slice(0, -2)));
  const own = passages.flatMap((passage, i) =>
    signs[i]!.filter(({ value }) => !known.has(value) && !(passage.isDraft && isSlip(value))).map(
      (sign) => [passage, sign] as const,
    ),
  );
  const distinct = new Map(own.map(([, sign]) => [sign.value, sign]));
  // A value may have been typed before it was used as a secret.
  const elsewhere = [...distinct.values()]
    .filter(({ value }) => value.length >= distinctLength && !texts.some((text) => text.includes(value)))
    .flatMap((sign) => passages.map((each) => [each, { ...sign, index: each.text.indexOf(sign.value) }] as const))
    .filter(([, { index }]) => index >= 0);
  const values = [...distinct.keys()].filter((value) => value !== '').sort((a, b) => b.length - a.length);
  const places = [...own, ...elsewhere]
    .map(([passage, sign]) => ({ passage, ...sign, lineCount: lineCountAt(passage, sign.index) }))
    .sort((a, b) => (a.lineCount ?? -1) - (b.lineCount ?? -1));
  return firstOfEachValue(places).map(({ passage: { place, text }, kind, value, index, lineCount }) => ({
    ...place,
    kind,
    value,
    excerpt: excerptAt(text, index, values),
    lineCount,
  }));
}

/**
 * The secrets in a lab. Those in the page's own set-up don't count either.
 * @param beside what is shared together with the lab
 */
export function secretsInLab(script: Script, supplied?: unknown, beside: readonly Passage[] = []): FoundSecret[] {
  const setUp = script.lines.flatMap(({ input }) => (input.type === 'exec' ? input.command : []));
  const logins = stringsIn(script.header.own);
  return findSecrets([...passagesIn(script), ...beside], [supplied, setUp, logins]);
}

/** The lab as it was before the first of these secrets; undefined if one of them is there from the start. */
export function labBefore({ header, lines }: Script, secrets: readonly FoundSecret[]): ScriptMoment | undefined {
  const count = Math.min(...secrets.map(({ lineCount }) => lineCount ?? -1));
  const first = lines[count];
  return first && { script: { header, lines: lines.slice(0, count) }, until: first.at };
}

/** The secrets of several labs as one list, which has each of them once. */
export const joinSecrets = (lists: readonly (readonly FoundSecret[])[]): FoundSecret[] =>
  firstOfEachValue(lists.flat());

/** A command with dots in place of its secrets. */
export const withoutSecrets = (text: string): string =>
  findSecrets([{ place: { source: 'other' }, text }]).reduce(
    (rest, { value }) => (value ? rest.replaceAll(value, '•••') : rest),
    text,
  );
