import { shownLine } from '../../../lessons/model/actions.ts';
import { fill } from '../../../i18n/text.ts';
import { lookUp, type Locale } from '../../words/index.ts';
import { recallWords } from '../../words/sections/recall.ts';
import { tokenize } from '../../../shell/tokens.ts';
import type { Usage } from './taught-commands.ts';

/* Asks for a command in sentences: what it does, and the values that the learner needs for it. */

/** A value of a command, with the placeholder that it fills in the usage. */
interface Value {
  readonly placeholder: string | undefined;
  readonly text: string;
}

/** The words of a line, with their quotes. `--flag=value` are two. */
const wordsOf = (line: string): string[] =>
  [...tokenize(line)].flatMap(({ text }) => /^(--[\w-]+)=([^]+)/.exec(text)?.slice(1) ?? text);

/** Pairs each word that a line adds to its usage with the word of the usage that it replaces, if there is one. */
function valuesOf(line: string, usage: string): Value[] {
  const [words, known] = [wordsOf(line), wordsOf(usage)];
  const open = [...known.keys()].filter((i) => /[A-Z]/.test(known[i]!) && !known[i]!.startsWith('-'));
  const take = (fits: (before: string) => boolean): string | undefined => {
    const at = open.findIndex((i) => fits(known[i - 1] ?? ''));
    return at < 0 ? undefined : known[open.splice(at, 1)[0]!];
  };
  const values = words.flatMap((text, i) =>
    text.startsWith('-') || known.includes(text)
      ? []
      : { text, placeholder: take((before) => before.startsWith('-') && before === words[i - 1]) },
  );
  return values.flatMap(({ text, placeholder }) => {
    const name = placeholder ?? take(() => true);
    // These two are separate things, whereas `KEY=VALUE` and `PORT:TARGET` are read as one.
    const scaled = name === 'SERVICE=N' && /^(.+)=(\d+)$/.exec(text);
    if (!scaled) return { text, placeholder: name };
    return [
      { text: scaled[1]!, placeholder: 'SERVICE' },
      { text: scaled[2]!, placeholder: 'N' },
    ];
  });
}

/** Whether a request has a place for each value, and a value for each place. */
const fits = (request: string, names: readonly string[]): boolean =>
  [...new Set(request.match(/(?<=\{)[\w=]+/g))].sort().join() === names.toSorted().join();

/** The request for a line, with code between backticks. Tokens are left out, because learners look them up. */
export function recallPrompt(line: string, { usage, means, asks }: Usage, locale: Locale): string {
  const w = recallWords[locale];
  const values = valuesOf(line, usage).filter(({ text }) => !/^\{[\w-]+-token\}$/.test(text));
  if (values.length === 0) return means[locale];
  const names = values.map(({ placeholder = '' }) => placeholder.replace(/:\d+$/, ''));
  const shown = values.map(({ text }) => `\`${shownLine(text)}\``);
  const request = asks?.[locale];
  if (request !== undefined && fits(request, names)) {
    // A template's slot is a single word, which `KEY=VALUE` isn't.
    const slots = Object.fromEntries(names.map((name, i) => [name.replace('=', '_'), shown[i]!]));
    return fill(request.replace(/(\{\w+)=/g, '$1_'), slots, locale);
  }
  const nouns = names.map((name) => lookUp(w.placeholders, name));
  const items = shown.map((value, i) =>
    nouns.includes(undefined) ? value : fill(w.valueAs, { value, noun: nouns[i]! }, locale),
  );
  const list = [items.slice(0, -1).join(', '), items.at(-1)].filter(Boolean).join(w.beforeLast);
  return fill(w.withValues, { does: means[locale].replace(/[.。।]$/, ''), values: list }, locale);
}
