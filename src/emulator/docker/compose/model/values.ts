import { isDict, textOf, type Value } from '../../../text/yaml/value.ts';
import { toBoolean, toInteger } from '../../compose-file/interpolate.ts';
import { bytes, duration as nanoseconds, float } from '../../flags/numbers.ts';
import { shellWords } from '../../flags/text.ts';
import { goDuration } from '../../format/units.ts';
import { expanded, isList, list, listOf, map, parsed, scalar, text, type Shape } from './shapes.ts';

/* The shapes of simple values. Those whose names begin with `optional` are printed even if they are zero. */

export const flag: Shape = parsed('boolean or string', toBoolean, [false]);
export const optionalFlag: Shape = parsed('boolean or string', toBoolean);
export const count: Shape = parsed('integer or string', toInteger, [0]);
export const optionalCount: Shape = parsed('integer or string', toInteger);
export const fraction: Shape = parsed('number or string', float, [0]);
export const textOrNumber: Shape = parsed('string or number', String, ['']);

const durationText = (written: string): string => goDuration(nanoseconds(written));
export const duration: Shape = parsed('string', durationText, ['0s']);
export const optionalDuration: Shape = parsed('string', durationText);

/** A number of bytes, which is printed as a string. */
export const size: Shape = parsed(
  'number or string',
  (written) => (written === '-1' ? written : String(bytes(written))),
  ['0'],
);

export const texts: Shape = list(text);
export const uniqueTexts: Shape = list(textOrNumber, textOf);
export const oneOrMore = (shape: Shape): Shape =>
  expanded(shape, (value) => (typeof value === 'string' ? [value] : value));

/** A command as a list of words. An empty one is printed, since it overrides the image's. */
export const command: Shape = {
  ...scalar(
    (value, path) => (value === null ? null : typeof value === 'string' ? shellWords(value) : texts.read(value, path)),
    [null],
  ),
  absentInJson: null,
};

/** `{a: b}` or `[a=b]`. A name without a value gets `missing`. */
const pairs = (missing: Value): Shape =>
  expanded(map(scalar((value, path) => (value === null ? missing : textOrNumber.read(value, path)))), (value) => {
    if (!isList(value)) return value;
    const entries = value.map((line) => textOf(line).split(/=(.*)/s));
    return Object.fromEntries(entries.map(([name = '', set = null]) => [name, set]));
  });

export const labels: Shape = pairs('');
export const variables: Shape = pairs(null);

/** `extra_hosts`, which is printed as sorted lines of `host=address`. */
export const hosts: Shape = {
  ...expanded(uniqueTexts, (value) => {
    const lines = isDict(value)
      ? Object.entries(value).flatMap(([host, addresses]) =>
          [addresses].flat().map((each) => `${host}=${textOf(each)}`),
        )
      : value;
    return isList(lines) ? lines.map((line) => textOf(line).replace(/^([^=:]*)[=:]\[?(.*?)\]?$/, '$1=$2')) : lines;
  }),
  show: (value) => (listOf(value).length > 0 ? listOf(value).map(textOf).sort() : undefined),
};
