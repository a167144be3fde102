import * as fc from 'fast-check';
import { parseYaml } from '../../../src/emulator/text/yaml/decode.ts';
import { printYaml } from '../../../src/emulator/text/yaml/print.ts';
import { YamlError } from '../../../src/emulator/text/yaml/source.ts';
import { isDict } from '../../../src/emulator/text/yaml/value.ts';

/** Any text, with many that YAML could read as another type. */
const text = fc.oneof(
  fc.string({ unit: 'binary', maxLength: 12 }),
  fc.constantFrom(
    ...'yes|~|null|0x1F|1e3|1:30|- a|a: b|a #b|{a}|[|"|\'|*a|&a|!a|%|---|?|a\n  b\n|a \nb|한글| a|a '.split('|'),
  ),
);
const scalar = fc.oneof(
  text,
  fc.integer(),
  fc.integer({ min: -8e5, max: 8e5 }).map((n) => n / 8),
  fc.boolean(),
  fc.constant(null),
);
const { value } = fc.letrec<{ value: unknown }>((tie) => ({
  value: fc.oneof(
    { depthSize: 'small', withCrossShrink: true },
    scalar,
    fc.array(tie('value'), { maxLength: 4 }),
    fc.dictionary(text, tie('value'), { maxKeys: 4 }),
  ),
}));

const piece = fc.oneof(
  fc.constantFrom(
    ...[
      'a',
      'b: ',
      'c:',
      ': ',
      '- ',
      '? ',
      '\n',
      '\n  ',
      '\n    ',
      ' ',
      '\t',
      '[',
      ']',
      '{',
      '}',
      ', ',
      '"',
      "'",
      '\\',
    ],
    ...[
      '|',
      '>-\n',
      '|+2\n',
      '&a ',
      '*a',
      '<<: ',
      '!!str ',
      '!b',
      '#',
      ' # ',
      '---\n',
      '\n...\n',
      '%YAML 1.1',
      '1',
      '@',
    ],
  ),
  fc.string({ unit: 'binary', maxLength: 3 }),
);

/** Values to write and read again, and random texts, most of which are invalid. */
export interface YamlTexts {
  readonly operations: readonly (readonly [written: Record<string, unknown>, pieces: readonly string[]])[];
}

export const yamlTexts: fc.Arbitrary<YamlTexts> = fc.record({
  operations: fc.array(fc.tuple(fc.dictionary(text, value), fc.array(piece, { maxLength: 40, size: 'max' })), {
    minLength: 1,
    maxLength: 20,
    size: 'max',
  }),
});

/** Exceptions: the client prints a leading line break so that it is lost, and the text `<<` so that it merges maps. */
const isLostInPrint = /"\\n|"<<"/;

function checkPrinted(written: object, from: string): void {
  const before = JSON.stringify(written);
  if (isLostInPrint.test(before)) return;
  const printed = printYaml(written);
  const after = JSON.stringify(parseYaml(printed));
  if (after !== before) throw new Error(`${from}\n${before} is printed as\n${printed}\nand read as ${after}`);
}

/** Checks that printed values are read back unchanged, and that any text is read or refused. */
export function checkYaml({ operations }: YamlTexts): void {
  for (const [written, pieces] of operations) {
    checkPrinted(written, '');
    const file = pieces.join('');
    try {
      const read = parseYaml(file);
      if (isDict(read)) checkPrinted(read, file);
    } catch (error) {
      if (!(error instanceof YamlError)) throw error;
    }
  }
}
