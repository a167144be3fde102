import { textOf, type Value } from '../../../text/yaml/value.ts';
import { toBoolean, toInteger } from '../../compose-file/interpolate.ts';
import { Failure, messageOf } from '../../failure.ts';
import { bytes, duration as nanoseconds, float } from '../../flags/numbers.ts';
import { goDuration } from '../../format/units.ts';
import { commandWords } from './command-words.ts';
import { derived, entriesOf, fieldsOf, hasEntries, InvalidValue, mapFields, textAt, type Part } from './parts.ts';
import { hostPath } from './paths.ts';
import {
  dictOf,
  expanded,
  list,
  map,
  parsed,
  quotedList,
  refined,
  replaced,
  scalar,
  scalarText,
  text,
  textWith,
  type Shape,
} from './shapes.ts';
import { listAsMap, longHosts, stringAsList } from './short-forms.ts';

/* The shapes of simple values. Those whose names begin with `optional` are printed even if they are zero. */

/** Keys that have the same shape. */
export const all = (keys: string, shape: Shape): Record<string, Shape> =>
  Object.fromEntries(keys.split(' ').map((key) => [key, shape]));

/** The first of these fields that an entry has identifies it in a list. */
export const firstOf =
  (...keys: readonly string[]) =>
  (entry: Value): string =>
    textOf(keys.map((key) => dictOf(entry)[key]).find((value) => value !== undefined) ?? '');

/** The error for a value that the schema allows, but that makes no sense. */
function undecodable({ path }: Part, why: string): Failure {
  const place = path.map((step, i) => (i === 1 || typeof step === 'number' ? `[${step}]` : `.${step}`)).join('');
  return new Failure(`decoding failed due to the following error(s):\n\n'${place.slice(1)}' ${why}`);
}

const decoded =
  <T>(decode: (text: string) => T) =>
  (written: string, part: Part): T => {
    try {
      return decode(written);
    } catch (error) {
      throw undecodable(part, messageOf(error));
    }
  };

function boolean(written: string, { source }: Part): boolean {
  const value = toBoolean(written);
  if (written.toLowerCase() !== String(value))
    source.warn(`${JSON.stringify(written)} for boolean is not supported by YAML 1.2, please use \`${value}\``);
  return value;
}

export const flag: Shape = parsed('boolean or string', boolean, [false]);
export const optionalFlag: Shape = parsed('boolean or string', boolean);
export const count: Shape = parsed('integer or string', toInteger, [0]);
export const optionalCount: Shape = parsed('integer or string', toInteger);
export const fraction: Shape = parsed('number or string', float, [0]);
export const textOrNumber: Shape = parsed('string or number', String, ['']);

export function oneOf(words: string): Shape {
  const allowed = words.split(' ');
  return textWith((word, part) => {
    if (allowed.includes(word)) return word;
    throw new InvalidValue(part, `value must be ${allowed.length > 1 ? 'one of ' : ''}${quotedList(allowed)}`);
  });
}

export const matching = (pattern: RegExp): Shape =>
  textWith((word, part) => {
    if (pattern.test(word)) return word;
    throw new InvalidValue(part, `'${word}' does not match pattern '${pattern.source}'`);
  });

/** A path on the host, which becomes absolute. */
export const path: Shape = textWith((written, { source }) => hostPath(source, written));

/** Unlike Go, Compose knows days and weeks. */
const inHours = (written: string): string =>
  written.replace(
    /([\d.]+)([dw])/g,
    (_, number: string, unit: string) => `${Number(number) * (unit === 'd' ? 24 : 168)}h`,
  );
const durationText = decoded((written) => goDuration(nanoseconds(inHours(written))));
export const duration: Shape = parsed('string', durationText, ['0s']);
export const optionalDuration: Shape = parsed('string', durationText);

/** A number of bytes, which is printed as a string. */
export const size: Shape = parsed(
  'number or string',
  decoded((written) => (written === '-1' ? written : String(bytes(written)))),
  ['0'],
);

export const texts: Shape = list(text);
export const uniqueTexts: Shape = list(textOrNumber, textOf);
export const oneOrMore = (shape: Shape): Shape => expanded(shape, stringAsList);

/** A command as a list of words. An empty one is printed, since it overrides the image's. */
export const command: Shape = {
  ...replaced(texts),
  read(part) {
    if (typeof part.content === 'string') return derived(part, decoded(commandWords)(part.content, part));
    return part.content === null ? part : texts.read(part);
  },
  show: (value) => value ?? undefined,
  absentInJson: null,
};

const splitPair = listAsMap((line) => {
  const [name = '', value = null] = line.split(/=(.*)/s);
  return [name, value];
});

/** `{a: b}` or `[a=b]`. */
export function pairs(value: Shape): Shape {
  const shape = map(value);
  return {
    ...shape,
    read: (part) => ({ ...shape.read(splitPair(part)), isKeptAsList: hasEntries(part) }),
    merge: (base, over) => ({ ...shape.merge(base, over), isKeptAsList: true }),
  };
}

const textOr = (missing: Value): Shape =>
  scalar((part) => (part.content === null ? missing : scalarText(part, 'boolean, null, number or string')));

export const labels: Shape = pairs(textOr(''));
export const variables: Shape = pairs(textOr(null));

/** A name without a value gets that of the project's variable, if there is one. */
export const environment: Shape = refined(variables, (part) => {
  const spaced = [...fieldsOf(part).keys()].find((name) => /\s$/.test(name));
  if (spaced !== undefined) throw undecodable(part, `environment variable ${spaced} is declared with a trailing space`);
  return mapFields(part, (each, name) => ({
    ...each,
    content: each.content ?? each.source.variables.get(name) ?? null,
  }));
});

const hostLines = expanded(uniqueTexts, longHosts);
const sorted = (part: Part): Part => ({
  ...part,
  content: entriesOf(part).toSorted((a, b) => (textAt(a) < textAt(b) ? -1 : 1)),
});

/** `extra_hosts`, as sorted lines of `host=address`. */
export const hosts: Shape = {
  ...refined(hostLines, (part) => {
    const content = entriesOf(part).map((line) => {
      if (!/[=:]/.test(textAt(line))) throw undecodable(part, `invalid additional host, missing IP: ${textAt(line)}`);
      return derived(line, textAt(line).replace(/^([^=:]*)[=:]\[?(.*?)\]?$/, '$1=$2'));
    });
    return sorted({ ...part, content });
  }),
  merge: (base, over) => sorted(hostLines.merge(base, over)),
};
