import { textLength } from '../../sim/index.ts';
import { decodeUtf8, encodeUtf8 } from '../../sim/utf8.ts';
import { kindOf } from '../../template/comparison.ts';
import { builtins, text, type Fn, type Functions } from '../../template/functions.ts';
import { bare, Pointer, Struct, target, textOf, Typed, typeOf } from '../../template/values.ts';
import { messageOf } from '../failure.ts';
import { compactJson } from '../format/json.ts';

const spaces = (count: unknown): string => {
  if (Number(bare(count)) < 0) throw new Error('strings: negative Repeat count');
  return ' '.repeat(textLength(Number(bare(count))));
};

/** Converts each letter on its own. Letters whose capital form has two letters, such as `ß`, stay as they are. */
const upper = (value: string): string =>
  value.replace(/\p{L}/gu, (letter) => ([...letter.toUpperCase()].length === 1 ? letter.toUpperCase() : letter));

/** Functions that docker adds (docker/cli templates). */
export const functions: Functions = {
  json: {
    takes: ['any'],
    // Rows have their own JSON encoder, which escapes `<>&`.
    call: (value) => {
      const row = target(value);
      return compactJson(bare(value) ?? null, row instanceof Struct && row.methods);
    },
  },
  split: { takes: ['string', 'string'], call: (value, separator) => text(value).split(text(separator)) },
  join: {
    takes: ['[]string', 'string'],
    call: (list, separator) => ((bare(list) ?? []) as unknown[]).map(text).join(text(separator)),
  },
  title: {
    takes: ['string'],
    call: (value) => text(value).replace(/(?<![\p{L}\p{N}_])\p{L}/gu, (letter) => upper(letter)),
  },
  lower: { takes: ['string'], call: (value) => text(value).toLowerCase() },
  upper: { takes: ['string'], call: (value) => upper(text(value)) },
  pad: {
    takes: ['string', 'int', 'int'],
    call: (value, before, after) => {
      const body = text(value);
      return body === '' ? '' : spaces(before) + body + spaces(after);
    },
  },
  truncate: {
    takes: ['string', 'int'],
    call: (value, count) => {
      const [length, body] = [Number(bare(count)), text(value)];
      if (length < 0) throw new Error(`runtime error: slice bounds out of range [:${length}]`);
      return decodeUtf8(encodeUtf8(body).slice(0, length));
    },
  },
};

/** `join` in client 29. It sorts the values of a map. */
const joinAnything: Fn = {
  takes: ['any', 'string'],
  call: (list, separator) => {
    if (list === undefined || list === null) return '';
    if (typeof list !== 'object' || [Pointer, Struct, Typed].some((kind) => list instanceof kind))
      throw new Error(`expected slice, got ${typeOf(list)}`);
    const texts = Object.values(list).map((each) => textOf(each));
    return (Array.isArray(list) ? texts : texts.sort()).join(text(separator));
  },
};

/** A comparison whose error names the types that don't go together, as in Go 1.26. */
const namingTypes = (fn: Fn): Fn => ({
  ...fn,
  call: (first, ...others) => {
    try {
      return fn.call(first, ...others);
    } catch (error) {
      if (!messageOf(error).startsWith('incompatible types')) throw error;
      const other = others.find((each) => kindOf(each) !== kindOf(first));
      throw new Error(`${messageOf(error)}: ${typeOf(first)} and ${typeOf(other)}`, { cause: error });
    }
  },
});

/** The functions of client 29. */
export const newFunctions: Functions = {
  ...functions,
  ...Object.fromEntries(['eq', 'ne', 'lt', 'le', 'gt', 'ge'].map((name) => [name, namingTypes(builtins[name] as Fn)])),
  join: joinAnything,
};

/** In a table's headers, all of them but `pad` return their argument. */
export const headerFunctions: Functions = Object.fromEntries(
  Object.entries(functions).map(([name, fn]) => [
    name,
    name === 'pad' ? fn : { takes: fn.takes.map((type) => (type === 'int' ? type : 'string')), call: (first) => first },
  ]),
);
