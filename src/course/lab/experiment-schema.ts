import { z } from 'zod';
import { diagramNames } from '../../lab/details/names.ts';
import { experimentLimits } from '../../lessons/experiments/types.ts';
import { required } from '../../validation/schemas.ts';
import { duration } from '../../lessons/notation/duration.ts';
import { actions, check, command, focusSchema, identifier } from './fields.ts';

/* An entry of `experiments` in `lab.yaml`. Fields that can have placeholders are only read once those are filled in. */

const name = z.union([z.string().min(1), z.number(), z.boolean()]);

const options = z.union(
  [z.array(name), z.record(z.string(), z.unknown())],
  'must list its options, or say what each of them stands for.',
);

export const resultSchemas = {
  requests: z.strictObject({ requests: z.literal('failed').describe("The number of the visitors' failed requests.") }),
  until: z.strictObject({
    until: check.describe('The seconds from the first event until a check becomes true and stays true.'),
  }),
  holds: z.strictObject({ holds: check.describe('Whether a check holds at the end.') }),
  run: z.strictObject({
    ...command,
    run: command.run.describe('The last line that a command prints, when it runs at the end.'),
  }),
};

export const waitSchema = z.strictObject({ wait: required(duration, 'Lets time pass before the next event.') });

/** For editors. The reader picks the alternative itself, which gives better messages than a union would. */
const jsonSchemaOf = (schema: z.ZodType) => ({
  ...z.toJSONSchema(schema, { target: 'draft-7', io: 'input' }),
  $schema: undefined,
});

export const experimentSchema = z.strictObject({
  choices: z
    .record(identifier, options)
    .default({})
    .describe(
      `Up to ${experimentLimits.choices} choices, by ID. \`{ID}\` stands for the chosen option in the other fields.`,
    ),
  hosts: z
    .unknown()
    .meta({
      anyOf: [{ type: 'array', items: { anyOf: [{ type: 'string' }, { type: 'object' }] } }, { type: 'string' }],
    })
    .optional()
    .describe("Its hosts, written as for a lesson. By default, the lesson's."),
  swarm: z
    .unknown()
    .meta({ anyOf: [{ type: 'array', items: { type: 'string' } }, { type: 'string' }] })
    .optional()
    .describe('The hosts that already form a swarm. By default, all.'),
  setup: actions("Performed in a new lab, without the lesson's own set-up. Readers don't watch it.").default([]),
  events: z
    .array(z.unknown().meta({ anyOf: [{ $ref: 'common.json#/definitions/action' }, jsonSchemaOf(waitSchema)] }))
    .min(1)
    .max(20)
    .describe('What happens, in order. A pause is written as `wait: 10s`.'),
  length: z.prefault(duration, '60s').describe('From the first event to the end, up to `10m`.'),
  diagram: z.enum(diagramNames).default('history').describe('The [diagram](diagrams.md) that it shows.'),
  focus: focusSchema.describe('What that diagram is [about](diagrams.md#choosing-its-focus), by name.'),
  results: z
    .record(identifier, z.unknown().meta({ anyOf: Object.values(resultSchemas).map(jsonSchemaOf) }))
    .default({})
    .describe(`Up to ${experimentLimits.results} results, by ID.`),
  expects: z
    .array(z.object({ when: z.record(z.string(), z.union([name, z.array(name)])).default({}) }).catchall(name))
    .default([])
    .describe('What the text claims about the results.'),
});
export type ExperimentEntry = z.infer<typeof experimentSchema>;
