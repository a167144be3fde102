import * as fc from 'fast-check';
import { Template } from '../../../src/emulator/docker/template/index.ts';

/** A piece of a template with its output. */
interface Piece {
  readonly source: string;
  readonly prints: string;
}

/** Texts without blanks at their ends, which a trim marker would remove. */
const word = fc.constantFrom('a', 'B c', 'é한', 'x}y', '{x', '');
const quoted = (text: string): fc.Arbitrary<string> =>
  fc.constantFrom(JSON.stringify(text), `\`${text}\``, `(print ${JSON.stringify(text)})`, `(${JSON.stringify(text)})`);

const constant: fc.Arbitrary<Piece> = word.chain((text) =>
  fc.oneof(
    quoted(text).map((source) => ({ source: `{{${source}}}`, prints: text })),
    quoted(text).map((source) => ({ source: `{{ ${source} | upper }}`, prints: text.toUpperCase() })),
    quoted(text).map((source) => ({ source: `{{$x := ${source}}}{{$x}}`, prints: text })),
    fc.constant({ source: `{{/* ${text} */}}${text}`, prints: text }),
  ),
);

const number: fc.Arbitrary<Piece> = fc.tuple(fc.integer(), fc.boolean()).map(([n, hexadecimal]) => ({
  source: `{{${hexadecimal ? `${n < 0 ? '-' : ''}0x${Math.abs(n).toString(16)}` : n}}}`,
  prints: String(n),
}));

const { pieces } = fc.letrec<{ pieces: Piece; piece: Piece }>((tie) => ({
  pieces: fc.array(tie('piece'), { maxLength: 4 }).map((all) => ({
    source: all.map(({ source }) => source).join(''),
    prints: all.map(({ prints }) => prints).join(''),
  })),
  piece: fc.oneof(
    { maxDepth: 4, withCrossShrink: true },
    constant,
    number,
    fc.tuple(tie('pieces'), tie('pieces'), fc.boolean(), fc.boolean()).map(([yes, no, holds, chained]) => ({
      source: `{{if ${String(holds)}}}${yes.source}{{else${chained ? ' if true' : ''}}}${no.source}{{end}}`,
      prints: holds ? yes.prints : no.prints,
    })),
    fc.tuple(tie('pieces'), fc.nat(3), fc.boolean()).map(([body, rounds, stops]) => ({
      source: `{{range ${rounds}}}${body.source}${stops ? '{{break}}' : ''}{{else}}none{{end}}`,
      prints: rounds === 0 ? 'none' : body.prints.repeat(stops ? 1 : rounds),
    })),
    fc.tuple(tie('pieces'), word).map(([body, text]) => ({
      source: `{{with ${JSON.stringify(`${text}!`)}}}${body.source}{{.}}{{end}}`,
      prints: `${body.prints}${text}!`,
    })),
    tie('pieces').map(({ source, prints }) => ({
      source: `[ {{- "" -}} \n${source} {{- "" -}} ]`,
      prints: `[${prints}]`,
    })),
  ),
}));

/** Templates with known outputs. */
export interface Rendered {
  readonly operations: readonly Piece[];
}

export const rendered: fc.Arbitrary<Rendered> = fc.record({
  operations: fc.array(pieces, { minLength: 1, maxLength: 20, size: 'max' }),
});

/** Checks that every template prints the outputs of its pieces. */
export function checkRendered({ operations }: Rendered): void {
  for (const { source, prints } of operations) {
    const printed = Template.parse(source).execute({});
    if (printed !== prints)
      throw new Error(`${source}: printed ${JSON.stringify(printed)}, not ${JSON.stringify(prints)}`);
  }
}
