import { z } from 'zod';
import { imageFields } from '../../lab/script/image-schemas.ts';
import { diagramNames } from '../../lab/details/names.ts';
import { controlNames } from '../../lessons/model/controls.ts';
import { clusterFields } from '../../lessons/notation/hosts.ts';
import { required } from '../../validation/schemas.ts';
import { featureNames } from '../features.ts';
import { drillEvents } from './drills.ts';
import { experimentSchema } from './experiment-schema.ts';
import { actions, check, command, focusSchema, identifier } from './fields.ts';
import { text } from './text-entry.ts';

/*
 * The shape of `course.yaml`, `lab.yaml` and `tests.yaml`. The JSON Schemas for editors and the tables in
 * docs/reference/lessons.md are generated from it, so the descriptions are what authors read.
 */

const checks = z.array(check).min(1).max(30);

const pattern = z.string().refine(isPattern, 'must be a regular expression. Put a \\ before any (, [ or + to match.');

function isPattern(source: string): boolean {
  try {
    return Boolean(new RegExp(source));
  } catch {
    return false;
  }
}

/** What `course.yaml` can set for all labs, and each `lab.yaml` for its own. */
export const cluster = z.object({ ...clusterFields, ...imageFields() });
export type ClusterEntry = z.infer<typeof cluster>;

const lab = {
  number: z
    .int()
    .min(1)
    .max(63)
    .optional()
    .describe(
      'Identifies it in hand-in codes. It defaults to its position in the course, so set it before you publish, and never change or reuse it.',
    ),
  ...cluster.shape,
  setup: actions('Performed once, before the learner starts.').default([]),
};

const at = z
  .enum(['start', 'end'])
  .optional()
  .describe('Whether it runs as the step begins, or after its solution (the default).');

const output = z.strictObject({
  ...command,
  at,
  keep: pattern.optional().describe('Show only the lines that match this regular expression.'),
  mark: pattern.optional().describe('Highlight the lines that match this regular expression.'),
  columns: z.array(z.string()).optional().describe('For a table, the columns to show.'),
});

export const fault = z.strictObject({
  setup: actions("Performed after the step's own `setup`."),
  solution: actions("Repairs this fault. It mustn't repair the others."),
  found: z.string().min(1).optional().describe("Takes the place of the step's `found`."),
});

const step = z.strictObject({
  was: identifier.optional().describe('The ID of a removed step whose links should lead here.'),
  own: z.boolean().optional().describe('The learner works out the commands, so the text shows none.'),
  review: z
    .boolean()
    .optional()
    .describe("Whether it can be the lesson's [practice task](#practice-tasks). By default, an `own` step can."),
  variants: z
    .array(z.record(z.string().min(1), z.union([z.string().min(1), z.number()], 'must be a word or a number.')))
    .min(1)
    .max(5)
    .optional()
    .describe(
      'Other names and numbers for its [practice task](#practice-tasks), such as `{ shop: forum, 8000: 9000 }`.',
    ),
  faults: z
    .record(identifier, fault)
    .refine((all) => Object.keys(all).length >= 2 && Object.keys(all).length <= 6, 'must have 2 to 6 faults.')
    .optional()
    .describe('[What may be wrong](#faults-that-vary), by ID. Each learner gets one.'),
  unaided: z.boolean().optional().describe('Turns off hints, Why?, and the advice after a failed command.'),
  diagram: z
    .enum(diagramNames)
    .optional()
    .describe('The [diagram](diagrams.md) that it shows. By default, one that fits what the lab is doing.'),
  focus: focusSchema.describe('What its diagram is [about](diagrams.md#choosing-its-focus), by name.'),
  diagnosis: z
    .boolean()
    .optional()
    .describe(
      "`true` if the learner has to find a cause, which the diagram [hides](diagrams.md#what-a-diagram-holds-back) until they've solved the step or asked why. Without it, that happens while a `<Question>` is open, and `false` turns that off.",
    ),
  found: z
    .string()
    .min(1)
    .optional()
    .describe(
      'With `diagnosis`: once a command has printed this text, the diagram shows the cause, before its repair.',
    ),
  introduces: z
    .array(z.enum(controlNames))
    .optional()
    .describe('The controls that appear with this step. Those that no step introduces are always shown.'),
  setup: actions('Performed before the step begins.').optional(),
  checks: z
    .array(check)
    .max(30)
    .optional()
    .describe('The step is solved at the first moment when all of these hold. Without any, it has no goal.'),
  conditions: z
    .record(identifier, z.union([z.array(check).max(30), check]))
    .optional()
    .describe("What its [captions](#captions) wait for, by ID: a check or a list of checks. They aren't goals."),
  solution: actions(
    "Solves the step. By default, the commands in the step's text, except those in hints and <Afterwards>.",
  ).optional(),
  outputs: z.record(z.string(), output).optional().describe('What `<Output of="NAME" />` shows, recorded from a lab.'),
});
export type StepEntry = z.infer<typeof step>;

export const removedStep = z.strictObject({
  title: text.describe("The title that it had, for teachers' boards and the timeline."),
  checks: checks.optional().describe('The checks that it had, without questions. They grade hand-in files.'),
  replacedBy: identifier.describe('The current step at which embeds, plans and saved progress continue.'),
  movedTo: z
    .string()
    .regex(/^[a-z\d-]+#[a-z\d-]+$/, 'must name a lesson and a step, such as nodes#drain.')
    .optional()
    .describe('Where its subject is taught now, as `LESSON#STEP`. Links lead there, or else to `replacedBy`.'),
});

export const lessonLab = z.strictObject({
  ...lab,
  minutes: z
    .int()
    .min(1)
    .max(600)
    .optional()
    .describe('How long the lesson takes. By default, three minutes per step.'),
  capstone: z.boolean().optional().describe('Marks the final, longer lesson of a course.'),
  primer: z
    .boolean()
    .optional()
    .describe(
      'Makes it lesson 0: an optional one, which comes first and leaves the numbers of the others as they are.',
    ),
  project: z
    .strictObject({
      folder: z
        .string()
        .regex(/^(\/[\w.-]+){2,}$/, 'must be a folder such as /root/shop.')
        .optional()
        .describe("The folder on the first host that holds the learner's own files."),
      continues: identifier.optional().describe('The earlier project whose files the learner starts with.'),
    })
    .optional()
    .describe('Makes it a [project](#projects). Write `{}` if it has no files.'),
  beforeDrills: drillEvents
    .optional()
    .describe("What happens at the start of each of its [drills](#drills), such as deploying the learner's file."),
  highlights: z.array(z.string()).optional().describe('A few commands to show in the list of lessons.'),
  steps: z
    .record(z.string(), step)
    .optional()
    .describe('The steps that need any of the fields below, by their IDs. The text sets their order.'),
  experiments: z.record(identifier, experimentSchema).optional().describe('Its [experiments](experiments.md), by ID.'),
  revisions: z
    .array(z.array(identifier).min(1))
    .max(30)
    .optional()
    .describe(
      "The lesson's earlier lists of step IDs, oldest first. Add one whenever you add, remove or reorder steps.",
    ),
  removed: z.record(z.string(), removedStep).optional().describe('The steps that only earlier revisions have, by ID.'),
});
export type LessonEntry = z.infer<typeof lessonLab>;

export const challengeLab = z.strictObject({
  ...lab,
  after: identifier.describe('The lesson that teaches what it takes to solve it.'),
  stars: z.literal([1, 2, 3]).describe('How hard it is.'),
  diagram: z.enum(diagramNames).optional().describe('The [diagram](diagrams.md) that it shows once it is solved.'),
  focus: focusSchema.describe('What that diagram is [about](diagrams.md#choosing-its-focus), by name.'),
  diagnosisStep: z
    .int()
    .min(1)
    .max(7)
    .optional()
    .describe(
      'If the course has a troubleshooting guide, the step of it that reveals the cause. The first hint then names it.',
    ),
  checks: checks.describe('What a healthy swarm looks like.'),
  solutions: z
    .record(z.string(), actions('One way to repair the swarm.'))
    .describe('The ways to repair it, by the ID of each <Solution>. The first is also the last hint.'),
});

const claim = {
  ...command,
  stdout: z.string().optional().describe('Text that its standard output contains.'),
  stderr: z.string().optional().describe('Text that its standard error contains.'),
  exit: z.int().optional().describe('Its exit status, 0 by default.'),
};

const nearMiss = z.strictObject({
  actions: actions('A plausible attempt.'),
  unmet: z
    .unknown()
    .meta({ anyOf: [{ type: 'string' }, { $ref: 'common.json#/definitions/check' }] })
    .describe('The check that must never hold, or its id.'),
  message: z
    .strictObject({ en: z.string(), ko: z.string().optional() })
    .optional()
    .describe('What that check must then say, as `{ en: … }`. Backticks are ignored, and so is a `ko` beside it.'),
  diagnosis: z.string().optional().describe('The tip that must explain the failed command.'),
});
export type NearMissEntry = z.infer<typeof nearMiss>;

const nearMisses = z.array(nearMiss).optional().describe('Attempts that must not solve it.');
const claims = z.array(z.strictObject(claim));

export const lessonTests = z.record(
  z.string(),
  z.strictObject({
    alternatives: z
      .array(actions('Another solution.'))
      .optional()
      .describe('Other solutions, each of which must solve the step too.'),
    nearMisses,
    expects: z
      .array(z.strictObject({ ...claim, at }))
      .optional()
      .describe('What the text claims about commands.'),
  }),
);

export const challengeTests = z.strictObject({
  symptoms: claims.optional().describe('Commands that show the symptom.'),
  healthy: claims.optional().describe('Commands that show a healthy swarm after any solution.'),
  nearMisses,
});

/** What goes before the ID of one of our lessons in another course's list. */
export const builtInPrefix = 'swarmbox/';

const listedLesson = z
  .string()
  .regex(/^(swarmbox\/)?[a-z\d]+(-[a-z\d]+)*$/, 'may only have lowercase letters, digits and hyphens.');

export const courseFile = z.strictObject({
  title: text.describe('The name of the course.'),
  description: text.optional().describe('A sentence or two for the front page and for search engines.'),
  logo: z.string().optional().describe('A picture beside this file, for the top bar and the browser tab.'),
  id: identifier
    .optional()
    .describe(
      "The name under which browsers store learners' work, so never change it once the course is published. By default, the name of the course's folder.",
    ),
  features: z
    .array(z.enum(featureNames))
    .optional()
    .describe('What the site offers besides the lessons: see [Features](lessons.md#features).'),
  parts: z
    .array(
      z.strictObject({
        title: text.describe('The name of the part.'),
        outcome: text
          .optional()
          .describe('One sentence on what learners can now do, shown when they finish the part and the course.'),
        optional: z
          .boolean()
          .optional()
          .describe("The course is finished without it, and later lessons can't rely on what it teaches."),
        lessons: z
          .array(listedLesson)
          .min(1)
          .describe("The lessons' folders. `swarmbox/ID` includes one of Swarmbox's own lessons."),
      }),
    )
    .min(1)
    .describe('The parts of the course, in order.'),
  core: z
    .array(listedLesson)
    .min(1)
    .optional()
    .describe('The lessons of the [core route](lessons.md#the-core-route), in the order of the course.'),
  hosts: required(
    clusterFields.hosts,
    'The hosts of every lab, written [as in a lesson](#labyaml). By default, `swarm-manager`, `swarm-worker1` and `swarm-worker2`.',
  ),
  swarm: required(clusterFields.swarm, 'The hosts that already form a swarm: all by default, `[]` for none.'),
  engine: required(
    clusterFields.engine,
    "The version of Docker in every lab and in the playground: 29, as a new installation has it, or 28, the default. Learners' saved labs keep theirs.",
  ),
  files: z
    .boolean()
    .optional()
    .describe('Puts the [files](#files) in the `files/` folder beside this file on the hosts of every lab.'),
  ...imageFields(),
});
