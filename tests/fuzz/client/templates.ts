import * as fc from 'fast-check';
import { Failure } from '../../../src/emulator/docker/failure.ts';
import { Template } from '../../../src/emulator/docker/template/index.ts';
import { node, service } from '../../unit/emulator/docker/objects.ts';
import { unusualText, internalError } from './mutations.ts';

const functions =
  'and or not len index slice print printf println html js urlquery call eq ne lt le gt ge json split join title lower upper pad truncate table nope';

const token = fc.oneof(
  fc.constantFrom(...functions.split(' ')),
  fc.constantFrom(
    ...[
      '.',
      '$',
      '$x',
      '$x := 1',
      '$x = .',
      '.ID',
      '.Name',
      '.Spec',
      '.Spec.Name',
      '.Spec.Labels',
      '.Spec.TaskTemplate',
    ],
    ...[
      '.Spec.Mode.Replicated.Replicas',
      '.UpdateStatus.State',
      '.CreatedAt',
      '.Endpoint.Ports',
      '.Nope',
      '.Spec.Nope.X',
    ],
    ...[
      '1',
      '-1',
      '2.5',
      '0x1f',
      '"a"',
      '"a,b"',
      '`raw`',
      "'c'",
      '"%s %d %v %q"',
      'true',
      'false',
      'nil',
      '(',
      ')',
      '|',
      ',',
    ],
    ...[
      ':=',
      '=',
      '(len .)',
      '(index .Spec.Labels "a")',
      '(split "a,b" ",")',
      '.Spec.Labels.a',
      '(.Spec)',
      '(.Spec).Name',
    ],
  ),
);

const action = fc
  .tuple(
    fc.constantFrom(
      '',
      '',
      '',
      '',
      'if ',
      'range ',
      'with ',
      'range $i, $e := ',
      'else',
      'else if ',
      'end',
      'end',
      'break',
      'continue',
      'define "t"',
      'template "t" ',
      'block "b" ',
      '/* c */',
      '- ',
      'if ',
    ),
    fc.array(token, { maxLength: 5 }),
    fc.constantFrom('', '', '', ' -'),
  )
  .map(([keyword, words, trim]) => `{{${keyword}${words.join(' ')}${trim}}}`);

const piece = fc.oneof(
  { weight: 6, arbitrary: action },
  {
    weight: 2,
    arbitrary: fc.constantFrom('{{end}}', '{{if .ID}}', '{{range .Endpoint.Ports}}', '{{else}}', ' ', '\\n', 'x'),
  },
  { weight: 1, arbitrary: unusualText },
);

/** Templates of random pieces, each of which is valid on its own. */
export interface Templates {
  readonly operations: readonly { readonly source: string; readonly data: number }[];
}

export const templates: fc.Arbitrary<Templates> = fc.record({
  operations: fc.array(
    fc.record({ source: fc.array(piece, { minLength: 1, maxLength: 6 }).map((all) => all.join('')), data: fc.nat(4) }),
    { minLength: 1, maxLength: 100, size: 'max' },
  ),
});

const data: readonly (() => unknown)[] = [
  () => service({ Endpoint: { Spec: {}, Ports: [{ TargetPort: 80 }] } }),
  () => node(),
  () => ({ ID: 'x', Name: 'y', Label: (name: string) => name, Self: true }),
  () => [],
  () => null,
];
const how = [{ struct: 'swarm.Service' }, { json: true }, { type: '*x.rowContext', plain: {} }, { header: true }, {}];

/** Checks that every template returns text, or fails with an error message of Go. */
export function checkTemplates({ operations }: Templates): void {
  for (const { source, data: which } of operations)
    for (const one of which === 0 ? how.slice(0, 2) : [how[which] ?? {}])
      try {
        Template.parse(source).execute(data[which]?.(), one);
      } catch (error) {
        if (!(error instanceof Failure)) throw new Error(`${source}: ${String(error)}`, { cause: error });
        if (internalError.test(error.message.replaceAll(source, '')))
          throw new Error(`${source}: ${error.message}`, { cause: error });
      }
}
