import { fill, lookUp, type Locale } from './index.ts';
import { mistakeWords, type MistakeWords } from './sections.ts';

/*
 * Translates the mistakes that the schema of exercises finds. The schema itself reports them in English, as do the
 * commands that read exercises.
 */

/** The schema's messages, each with the key of its string. A pattern's groups fill the string's placeholders. */
type Patterns<Key extends string> = readonly (readonly [RegExp, Key])[];

/** What a value must be, after `must be` and before `, not …`. */
const wanted: Patterns<keyof MistakeWords['wanted']> = [
  [/^a whole number from (?<min>\S+) to (?<max>\S+)$/, 'wholeNumber'],
  [/^a number from (?<min>\S+) to (?<max>\S+)$/, 'number'],
  [/^a number of seconds from (?<min>\S+) to (?<max>\S+)$/, 'seconds'],
  [/^a status from (?<min>\S+) to (?<max>\S+)$/, 'status'],
  [/^(?<min>\S+) to (?<max>\S+) in all$/, 'hosts'],
  [/^one of (?<values>.*)$/, 'oneOf'],
  [/^a text, (?<example>.*)$/, 'text'],
  [/^a text like (?<example>.*)$/, 'textLike'],
  [/^a list, (?<example>.*)$/, 'list'],
  [/^an object, (?<example>.*)$/, 'object'],
  [/^a port, or a list of them$/, 'ports'],
  [/^a list of tags$/, 'tags'],
  [/^1, the version of this format$/, 'version'],
];

const others: Patterns<keyof MistakeWords['others']> = [
  [/^(?:is )?longer than (?<n>\d+) characters$/, 'tooLong'],
  [/^(?:is )?longer than (?<size>\d+ KB)$/, 'tooLarge'],
  [/^has (?<n>\d+) entries, at most (?<max>\d+) are possible$/, 'tooMany'],
  [/^has no field (?<name>".*?"): there are (?<names>.*)$/, 'unknownField'],
  [/^must be a list that begins with the name of a check: (?<example>.*)$/, 'notACheck'],
  [/^there is no check (?<name>".*?"); there is (?<names>.*)$/, 'similarCheck'],
  [/^there is no check (?<name>".*")$/, 'unknownCheck'],
  [/^must be (?<example>\[.*\])$/, 'checkForm'],
  [/^there is no host (?<name>".*?"): (?<names>.*)$/, 'unknownHost'],
  [/^workers need a manager$/, 'noManager'],
  [/^is no constraint: (?<reason>.*)$/, 'notAConstraint'],
  [/^must have two options or more$/, 'fewOptions'],
  [/^must be one of the options: (?<names>.*)$/, 'notAnOption'],
  [/^(?<name>".*") occurs twice$/, 'duplicate'],
  [/^(?<name>".*") must have small letters, digits and hyphens only$/, 'badId'],
  [/^is missing: readers can ask for it, and (?<command>.*) tries it$/, 'noSolution'],
  [/^is no fault that the lab knows: (?<names>.*)$/, 'unknownFault'],
  [/^must be a path from the root, such as (?<example>.*)$/, 'relativePath'],
  [/^must begin with \/, or be \* for all others$/, 'badRoute'],
  [/^must be a lowercase image name, with or without a tag$/, 'badImageName'],
  [/^the text ends too early$/, 'cutOff'],
  [/^(?<character>.) is no quotation mark of JSON: use "$/, 'badQuote'],
  [/^JSON has no comments$/, 'comment'],
  [/^a comma before (?<character>.)$/, 'trailingComma'],
  [/^a text must end in the line in which it begins: write (?<example>.*) for a new line$/, 'lineBreak'],
  [/^unexpected (?<text>.*)$/, 'unexpected'],
];

function translated<Key extends string>(
  text: string,
  patterns: Patterns<Key>,
  strings: Readonly<Record<Key, string>>,
): string | undefined {
  for (const [pattern, key] of patterns) {
    const found = pattern.exec(text);
    if (found) return fill(strings[key], found.groups ?? {});
  }
  return undefined;
}

function problemInWords(problem: string, w: MistakeWords): string | undefined {
  const [, should = '', given = ''] = /^must be (.*), not (.*)$/s.exec(problem) ?? [];
  const must = translated(should, wanted, w.wanted);
  if (must === undefined) return translated(problem, others, w.others);
  return fill(given === 'missing' ? w.noValue : w.wrongValue, { wanted: must, given: lookUp(w.given, given) ?? given });
}

function placeInWords(place: string, w: MistakeWords): string {
  const position = /^line (?<line>\d+), column (?<column>\d+)$/.exec(place)?.groups;
  if (position) return fill(w.line, position);
  return place === 'exercise' ? w.exercise : place;
}

/** A mistake of `readExercise`, such as `hosts: must be …`, in the words of a language. A field's path stays as it is. */
export function mistakeInWords(mistake: string, locale: Locale): string {
  const w = mistakeWords[locale];
  // A place may have names in quotation marks, which may contain colons.
  const [, place = '', problem = ''] = /^((?:[^":]|"(?:[^"\\]|\\.)*")*): (.*)$/s.exec(mistake) ?? [];
  const said = problemInWords(problem, w);
  return said === undefined ? mistake : `${placeInWords(place, w)}: ${said}`;
}
