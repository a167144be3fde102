import * as fc from 'fast-check';

/** Text that often breaks programs: empty, very long, with special characters, numbers at the limits … */
export const unusualText: fc.Arbitrary<string> = fc.oneof(
  fc.constantFrom(
    ...[
      '',
      ' ',
      '-',
      '--',
      '---',
      '-1',
      '0',
      '1e9',
      '1.5',
      '99999999999999999999',
      'true',
      'null',
      '~',
      '=',
      'a=',
      '=b',
    ],
    ...['a=b', 'a=b=c', 'a,b', ',', '"', "'", '"a', '\n', '\t', '{{', '}}', '{{.ID}}', '{{json .}}', '{{nope}}', '%s'],
    ...[
      '/',
      '..',
      '../..',
      '/etc/passwd',
      '.',
      '*',
      '?',
      '[',
      '\\',
      '$',
      '${A}',
      '$(x)',
      '한글',
      '🐳',
      'é',
      'A B',
      '\0',
    ],
    ...[
      'constructor',
      '__proto__',
      'toString',
      'hasOwnProperty',
      'x'.repeat(300),
      '1h',
      '5s',
      '64M',
      '80:80',
      '::1',
      '@',
      '#',
    ],
  ),
  { weight: 1, arbitrary: fc.string({ maxLength: 8, unit: 'binary' }) },
);

/** Matches messages that come from a bug in the emulator, not from Docker. */
export const internalError =
  /internal error|\[object |\bundefined\b(?! (variable|secret|config|volume|network))|\bNaN\b|TypeError|RangeError|is not a function|is not iterable|cannot read propert/i;

type Json = null | boolean | number | string | readonly Json[] | { readonly [key: string]: Json };
export type { Json };

export const json: fc.Arbitrary<Json> = fc.letrec<{ value: Json }>((tie) => ({
  value: fc.oneof(
    { depthSize: 'small', withCrossShrink: true },
    fc.constant(null),
    fc.boolean(),
    fc.constantFrom(0, 1, -1, 1.5, 80, 1e12, 2 ** 53, -(2 ** 63)),
    unusualText,
    fc.array(tie('value'), { maxLength: 3 }),
    fc.dictionary(unusualText, tie('value'), { maxKeys: 3 }),
  ),
})).value;

/** A random change of a JSON value. `at` is the number of the property or item, counted from the outside. */
export interface Change {
  readonly at: number;
  readonly how: 'replace' | 'remove' | 'add';
  readonly key: string;
  readonly value: Json;
}

export const changes = (keys: readonly string[]): fc.Arbitrary<readonly Change[]> =>
  fc.array(
    fc.record({
      at: fc.nat(200),
      how: fc.constantFrom('replace', 'remove', 'add'),
      key: fc.oneof(fc.constantFrom(...keys), unusualText),
      value: json,
    }),
    { minLength: 1, maxLength: 4 },
  );

interface Property {
  readonly within: Record<string, Json> | Json[];
  readonly key: string | number;
}

/** All properties and array items within a value, outermost first. */
function propertiesOf(value: unknown, found: Property[] = []): Property[] {
  if (typeof value !== 'object' || value === null) return found;
  const within = value as Property['within'];
  for (const key of Object.keys(within)) {
    found.push({ within, key: Array.isArray(within) ? Number(key) : key });
    propertiesOf((within as Record<string, Json>)[key], found);
  }
  return found;
}

/** A copy of the value with all changes. */
export function applyChanges(original: Json, list: readonly Change[]): Json {
  const copy = structuredClone<Json>(original);
  for (const { at, how, key, value } of list) {
    const places = propertiesOf(copy);
    const place = places[at % Math.max(1, places.length)];
    if (!place) break;
    const { within, key: old } = place;
    if (Array.isArray(within)) {
      if (how === 'remove') within.splice(Number(old), 1);
      else if (how === 'add') within.push(value);
      else within[Number(old)] = value;
    } else if (how === 'remove') Reflect.deleteProperty(within, old);
    else
      Object.defineProperty(within, how === 'add' ? key : old, {
        value,
        enumerable: true,
        writable: true,
        configurable: true,
      });
  }
  return copy;
}
