import { decodeUtf8, encodeUtf8 } from '../../sim/utf8.ts';
import { text, type Functions } from '../../template/functions.ts';
import { bare, Struct, target } from '../../template/values.ts';
import { compactJson } from '../format/json.ts';

const spaces = (count: unknown): string => {
  if (Number(bare(count)) < 0) throw new Error('strings: negative Repeat count');
  return ' '.repeat(Number(bare(count)));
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

/** In a table's headers, all of them but `pad` return their argument. */
export const headerFunctions: Functions = Object.fromEntries(
  Object.entries(functions).map(([name, fn]) => [
    name,
    name === 'pad' ? fn : { takes: fn.takes.map((type) => (type === 'int' ? type : 'string')), call: (first) => first },
  ]),
);
