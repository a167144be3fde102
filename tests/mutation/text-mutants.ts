import { effectOf, onlyReads } from '../../src/shell/command-effect.ts';
import { parseDocker } from '../../src/shell/docker.ts';
import { simpleCommands, statementsIn, valuesOf } from '../../src/shell/simple-commands.ts';
import { endOf, tokenize, type Token } from '../../src/shell/tokens.ts';

/* The slips that someone could make in one command line, or in one file. */

export interface TextMutant {
  /** What differs from the original, such as `without -p 80:80`. */
  readonly change: string;
  readonly text: string;
}

/** Options that only change what a command prints, or how long it waits. */
const cosmetic = /^(-[ditq]+|--(detach|quiet|format|no-trunc|pretty))(=|$)/;

/** A value with one of its numbers raised. Of an address, that's only the last one. */
const withOtherNumber = (value: string): string[] =>
  [...value.matchAll(/\d+(?![\d.]*\.\d)/g)].map(
    ({ 0: digits, index }) => `${value.slice(0, index)}${Number(digits) + 1}${value.slice(index + digits.length)}`,
  );

/** A value with one mistake. In a list such as `source=a,target=b`, each item is left out and changed in turn. */
function otherValues(value: string): string[] {
  const items = value.split(',');
  if (items.length > 1)
    return items.flatMap((item, i) =>
      [items.toSpliced(i, 1), ...otherValues(item).map((other) => items.with(i, other))].map(String),
    );
  const numbers = withOtherNumber(value);
  return numbers.length > 0 ? numbers : [value.replace(/(?=['"]?$)/, 'x')];
}

const spliced = (line: string, first: Token, last: Token, text: string): string =>
  line.slice(0, first.start) + text + line.slice(endOf(last));

const replacing = (line: string, word: Token, others: readonly string[]): TextMutant[] =>
  others.map((other) => ({ change: `${other} instead of ${word.text}`, text: spliced(line, word, word, other) }));

/** @param words those after `docker` */
function dockerMutants(line: string, words: readonly Token[]): TextMutant[] {
  const { name, flags, operands, process, words: rest } = parseDocker(valuesOf(words));
  const own = words.slice(words.length - rest.length, words.length - process.length);
  const mutants = own.flatMap((word, i): TextMutant[] => {
    if (cosmetic.test(word.value) || own[i - 1]?.value === '--format') return [];
    if (!word.value.startsWith('-')) {
      const isImage = /^(run|service create)$/.test(name) && word === own.at(-1) && operands.length > 0;
      if (!isImage) return replacing(line, word, otherValues(word.text));
      return replacing(line, word, [word.value === 'nginx' ? 'redis' : 'nginx', ...withOtherNumber(word.text)]);
    }
    const hasValue = flags.some(([flag, value]) => flag === word.value && value === own[i + 1]?.value);
    const last = hasValue ? own[i + 1]! : word;
    return [
      { change: `without ${line.slice(word.start, endOf(last))}`, text: spliced(line, word, last, '') },
      ...(word.value.includes('=') ? replacing(line, word, otherValues(word.text)) : []),
    ];
  });
  if (process.length === 0) return mutants;
  const [first, last] = [words.at(-process.length)!, words.at(-1)!];
  return [...mutants, { change: `without ${process.join(' ')}`, text: spliced(line, first, last, '') }];
}

function wordMutants(line: string, words: readonly Token[]): TextMutant[] {
  const docker = valuesOf(words).indexOf('docker');
  if (docker >= 0) return onlyReads(line) ? [] : dockerMutants(line, words.slice(docker + 1));
  const printsText = /^(echo|printf)$/.test(words[0]?.value ?? '');
  return words
    .slice(1)
    .filter(({ value }) => !value.startsWith('-'))
    .flatMap((word) => replacing(line, word, printsText ? otherValues(word.text) : withOtherNumber(word.text)));
}

/** A command line without one of its statements or options, or with one wrong value. */
export function lineMutants(line: string): TextMutant[] {
  const statements = statementsIn(line);
  const isList = statements.length > 1 && !/\b(do|then)\b|<</.test(line);
  return [
    ...(isList ? statements : [])
      .filter((statement) => effectOf(statement) === 'changed')
      .map((statement) => ({ change: `without ${statement}`, text: line.replace(statement, 'true') })),
    ...simpleCommands(tokenize(line)).flatMap(({ words }) => wordMutants(line, words)),
  ];
}

const indentOf = (line: string): number => line.search(/\S/);

/**
 * A file without one of its new lines and whatever is indented below that, or with a wrong value in one.
 * @param before what the file contained when the step began
 */
export function fileMutants(content: string, before = ''): TextMutant[] {
  const lines = content.split('\n');
  const old = before.split('\n');
  return lines.flatMap((line, i): TextMutant[] => {
    const isOld = old.includes(line);
    if (isOld) old.splice(old.indexOf(line), 1);
    if (isOld || /^\s*(#|$)/.test(line)) return [];
    const below = lines.slice(i + 1).findIndex((each) => indentOf(each) <= indentOf(line));
    const [, key = '', value = ''] = /^(\s*(?:- )?(?:[\w.-]+:(?: |$))?)(.*?)(?: +#.*)?$/.exec(line)!;
    return [
      { change: `without line ${i + 1}, ${line.trim()}`, text: lines.toSpliced(i, 1 + Math.max(below, 0)).join('\n') },
      ...(value ? withOtherNumber(value) : []).map((other) => ({
        change: `${(key + other).trim()} instead of ${value}`,
        text: lines.with(i, key + other).join('\n'),
      })),
    ];
  });
}
