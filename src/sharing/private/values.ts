import { isPasswordName } from './harmless.ts';
import { isName, isNamingFlag, settingName } from './names.ts';
import { swarmKey, type PublicWords } from './public-words.ts';

/* Finds the values in a command, a file or a form that aren't plainly harmless, line by line. */

export interface Line {
  readonly text: string;
  /** Whether it's in a block of YAML, under a key such as `password: |`. */
  readonly isPassword: boolean;
}

export function linesIn(texts: readonly string[]): Line[] {
  let keyIndent = Infinity;
  return texts.map((text) => {
    const indent = text.search(/\S/);
    if (indent > keyIndent || indent < 0) return { text, isPassword: indent >= 0 };
    const [, lead = '', name = ''] = /^([ -]*)([\w.][\w.-]*): +[|>][+-]?\s*$/.exec(text) ?? [];
    keyIndent = isPasswordName(name) ? lead.length : Infinity;
    return { text, isPassword: false };
  });
}

export interface Span {
  readonly start: number;
  readonly end: number;
}

/** Templates and variables take their values from elsewhere. */
const noValue =
  /\{\{[^{}]{0,200}\}\}|\$\{\w+(?::?\?[^}]{0,200})?|\$[A-Z][A-Z_]*\d?(?!\w)|(?<![\w-])left-out(?:-\d+)?|password-left-out/g;
/** A long option, a few short ones, or the letter of one that its value follows at once. */
const option =
  /(?<=^|[\s"'[,(])(?:(?:--|[–—])[a-z][a-z-]*\d?(?![^\s="',\]])|-[a-zA-Z]{1,5}(?![^\s="',;\])])|-[a-zA-Z])/g;

const quotedOrBare = String.raw`\\?(?:"(?<double>(?:[^"\\]|\\[^"])*)|'(?<single>[^']*)|(?<bare>[^\s"']+))`;
/** `NAME=value`, `name: value`, `"name":"value"`, `name = value`, `${NAME:-value}` and `--name value`. */
const setting = new RegExp(
  String.raw`(?<![\w.-])(?<name>[\w.-]{1,80})(?:\\?["'])?(?:=| += +|: +|:-|:(?=\\?")|(?<=--[\w-]{1,40}["']?),? +(?!-))(?=${quotedOrBare})`,
  'dg',
);
/** In characters. The search for names is quadratic, so the rest of a line only goes by its words. */
const longestSettings = 10_000;
const loginInAddress = /(?<=:\/\/[^\s/:@]{0,200}:)[^\s/]+(?=@)/g;

const blank = ({ length }: string): string => '\0'.repeat(length);

/** The values that a name such as `PASSWORD` makes private, although their words may be harmless elsewhere. */
function passwordsIn(line: string, literal: string, words: PublicWords): Span[] {
  const named = [...line.slice(0, longestSettings).matchAll(setting)].flatMap(
    ({ groups, indices, index }): Span | [] => {
      const [name, { double, single, bare }] = [groups!['name']!, indices!.groups!];
      if (!isPasswordName(name) || isNamingFlag(name)) return [];
      const [start, end] = (double ?? single ?? bare)!;
      // A command's output, or a map, a list, a block or a comment in YAML.
      if (/^(?:\$+\(|`|[[{|>#](?:\s|$|[+-]\s*$|\w+:))/.test(line.slice(start))) return [];
      if (!bare) return { start, end };
      const [lead, rest] = [line.slice(0, index), line.slice(end)];
      // In a settings file, the value has the rest of its line. In a shell, a command may follow.
      const next = line[end - 1] === ';' ? undefined : /^ +(\p{L}[^\s=]*)(?!\S)/u.exec(rest)?.[1];
      const goesOn =
        /^[\s-]*(?:export +)?$/.test(lead) && next !== undefined && (line[start - 1] !== '=' || !words.has(next));
      if (goesOn) return { start, end: line.trimEnd().length };
      return { start, end: end - Number(lead.includes('{') && /[,}]/.test(line[end - 1]!)) };
    },
  );
  const logins = [...line.matchAll(loginInAddress)].map(({ 0: text, index }) => ({
    start: index,
    end: index + text.length,
  }));
  return [...named, ...logins].filter(({ start, end }) => {
    const value = literal.slice(start, end).replace(/^\$?\0[\0\s\\;,)\]}]*$/, '');
    return !words.isHarmless(value, 'password');
  });
}

/** Where the value is in a run of characters without spaces: after its option or name, and within its quotes. */
function valueIn(run: string, start: number): Span {
  const [lead] =
    /^(?:["'`([{,]|--?[a-zA-Z][a-zA-Z-]*=|-[a-zA-Z](?=[^=]*$))*(?:[a-zA-Z_][\w.-]*(?:=(?=[^=])|":))?["'`]*/.exec(run)!;
  const value = run.slice(lead.length).replace(/(?<!["'`)\]},;\\])["'`)\]},;\\]+$/, '');
  const isOpen = /\$\{[^}]*$/.test(value) && run[lead.length + value.length] === '}';
  return { start: start + lead.length, end: start + lead.length + value.length + Number(isOpen) };
}

/** Joins the spans that overlap, or have only spaces between them. */
function joined(line: string, spans: readonly Span[]): Span[] {
  const all: Span[] = [];
  for (const { start, end } of spans.toSorted((a, b) => a.start - b.start)) {
    const last = all.at(-1);
    if (last && line.slice(last.end, start).trim() === '')
      all[all.length - 1] = { start: last.start, end: Math.max(last.end, end) };
    else all.push({ start, end });
  }
  return all;
}

/**
 * @param isExcused lets a run of characters pass that isn't harmless as it stands, unless it's a password by its name
 * @returns them in order, without overlaps
 */
export function valuesIn(
  { text: line, isPassword }: Line,
  words: PublicWords,
  isExcused?: (run: string, index: number) => boolean,
): Span[] {
  if (isPassword && !words.isHarmless(line.trim(), 'password'))
    return [{ start: line.search(/\S/), end: line.trimEnd().length }];
  const literal = line
    .replace(swarmKey, (key) => (words.isLabsKey(key) ? blank(key) : key))
    .replace(noValue, blank)
    .replace(/\$(\w+)/g, (whole, name: string) => (words.isName(name) ? blank(whole) : whole));
  const rest = literal.replace(settingName, (name) => (isName(name) ? blank(name) : name)).replace(option, blank);
  const own = [...line.matchAll(/\S+/g)].flatMap(({ 0: run, index }) =>
    words.isHarmless(rest.slice(index, index + run.length)) || isExcused?.(run, index) ? [] : valueIn(run, index),
  );
  return joined(line, [...passwordsIn(line, literal, words), ...own]).filter(({ start, end }) => end > start);
}

/**
 * In a sentence, such as an error or a comment, plain words are no values. Neither are paths, and the keys that Docker
 * joins with dots.
 */
export const isProse = (run: string): boolean =>
  /^["'`([]*(?:\p{L}[\p{Ll}\p{Lo}'’-]*|[A-Z_]+|\d{1,3}|[\w.-]*[./][\w./[\]-]*[a-z\]])["'`)\].,:;!?]*$/u.test(run);
