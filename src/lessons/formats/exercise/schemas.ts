import * as z from 'zod/mini';
import { diagramNames } from '../../../lab/details/names.ts';
import { isPlain, type Plain } from '../../../lab/script/guards.ts';
import { imageFields } from '../../../lab/script/image-schemas.ts';
import { phrase, quoted, type Flaw, type Mistake, type Path } from '../../../validation/mistake.ts';
import {
  chosen,
  dictionary,
  expecting,
  list,
  report,
  string,
  validate,
  whole,
  without,
  type Schema,
} from '../../../validation/schemas.ts';
import { isQuestion } from '../../checks/call.ts';
import { readAction } from '../../notation/actions.ts';
import { readCaptions } from '../../notation/captions.ts';
import { readGoalEntry, type CheckTexts, type GoalEntry } from '../../notation/checks.ts';
import { clusterFields } from '../../notation/hosts.ts';
import type { Source } from '../../notation/source.ts';
import type { ActionData } from '../data.ts';
import { explainsLack, inlineText, unusedTexts } from './misplaced-texts.ts';
import { checkTextsOf, goalTextFields, readerText } from './texts.ts';

/* The shape of a JSON exercise. Its hosts, actions and checks are read like a lesson's. */

type Hosts = readonly string[];

/** Far more than any author needs. Larger exercises would block the page or tire the reader. */
export const limits = { characters: 256 * 1024, steps: 30, actions: 100, checks: 30 };

const optionalList = <T>(entry: Schema<T>, max: number): Schema<T[]> => z.prefault(list(entry, max), []);

export const sourceOf = (add: (mistake: Mistake) => void): Source => ({
  report: (path, flaw) => void add({ ...flaw, path }),
  readAt(path, value, schema) {
    const { data, mistakes } = validate(schema, value);
    for (const mistake of mistakes) add({ ...mistake, path: [...path, ...mistake.path] });
    return data;
  },
});

const readBy = <T>(read: (source: Source, value: unknown) => T): Schema<T> =>
  z.transform((value, payload) =>
    read(
      sourceOf((mistake) => report(payload, mistake)),
      value,
    ),
  );

const action = (hosts: Hosts): Schema<ActionData> =>
  readBy((source, value) => {
    const fileNamed = (path: Path) => source.report(path, phrase('actions.noFolder'));
    return readAction({ source, hosts, fileNamed }, [], value)!;
  });

/** One entry for each line that it adds to the goal. */
function check(hosts: Hosts, given: Plain): Schema<GoalEntry[]> {
  const [texts, { captions }] = [checkTextsOf(given), given];
  return readBy((source, value) => {
    const inline = inlineText(value);
    if (inline) return source.report(inline.path, inline) ?? [];
    const reportMissing = (path: Path, kind: keyof CheckTexts, id: string): void => {
      // A check may have its ID only for a caption's sake.
      if (kind === 'words' && isPlain(captions) && Object.hasOwn(captions, id)) return;
      const key = kind === 'words' ? kind : 'questions';
      if (!explainsLack(given, key, id, limits.checks))
        source.report(path, phrase('checks.noText', { key, name: quoted(id) }));
    };
    return readGoalEntry({ source, hosts, texts, reportMissing }, [], value);
  });
}

/** A rule about several fields, which is checked even if others have mistakes. It sees invalid values as they're written. */
const rule = <T>(apply: (payload: z.core.ParsePayload<T>) => void): z.core.$ZodCheck<T> =>
  z.superRefine<T>((_, payload) => apply(payload), { when: ({ value }) => isPlain(value) });

const entriesOf = <T>(value: readonly T[]): readonly T[] => (Array.isArray(value) ? (value as T[]) : []);

function step(hosts: Hosts, given: Plain) {
  const badId = (id: string) => !/^[a-z\d]+(?:-[a-z\d]+)*$/.test(id) && phrase('others.badId', { name: quoted(id) });
  const actions = optionalList(action(hosts), limits.actions);
  const fields = z.strictObject({
    id: z.optional(string(60).check(without(badId))),
    title: readerText,
    text: z.optional(readerText),
    goal: z.optional(readerText),
    setup: actions,
    checks: optionalList(check(hosts, given), limits.checks),
    ...goalTextFields(given),
    hint: z.optional(readerText),
    unaided: z.optional(z.boolean()),
    diagnosis: z.optional(z.boolean()),
    diagram: z.optional(z.enum(diagramNames)),
    focus: z.optional(chosen<string | string[]>((value) => (Array.isArray(value) ? z.array(z.string()) : z.string()))),
    conditions: z.optional(dictionary(z.string(), z.unknown())),
    captions: z.optional(dictionary(z.string(), readerText)),
    solution: actions,
    faults: z.optional(
      dictionary(
        string(60).check(without(badId)),
        z.strictObject({
          setup: actions,
          solution: list(action(hosts), limits.actions),
          hint: z.optional(readerText),
          why: readerText,
        }),
      ),
    ),
  });
  const checked = fields.check(
    rule<z.output<typeof fields>>((payload) => {
      report(payload, ...unusedTexts(given, limits.checks));
      const { checks, solution, faults } = payload.value;
      if (payload.issues.some(({ path }) => path?.length === 1 && ['checks', 'solution'].includes(path[0] as string)))
        return;
      if (
        solution.length === 0 &&
        !faults &&
        checks.some((lines) => entriesOf(lines).some(({ call }) => !isQuestion(call)))
      )
        report(payload, { ...phrase('others.noSolution', { command: '`swarmbox prove`' }), path: ['solution'] });
    }),
  );
  return z.pipe(
    checked,
    z.transform(({ conditions = {}, captions = {}, ...entry }: z.output<typeof fields>, payload) => {
      const source = sourceOf((mistake) => report(payload, mistake));
      const reportCaption = (id: string, flaw: Flaw): void => source.report(['captions', id], flaw);
      const scope = { source, hosts, goal: entry.checks.flat(), reportCaption };
      return { ...entry, captions: readCaptions(scope, ['conditions'], conditions, new Map(Object.entries(captions))) };
    }),
  );
}

export type StepEntry = z.output<ReturnType<typeof step>>;

export const stepId = (entry: Pick<StepEntry, 'id'> | null, i: number): string => entry?.id ?? `step-${i + 1}`;

export function exerciseSchema(hosts: Hosts, given: Plain) {
  const fields = z.strictObject({
    swarmbox: z.optional(expecting(z.literal(1), phrase('wanted.version'))),
    title: z.optional(readerText),
    lang: z.optional(string(35)),
    minutes: z.optional(whole(1, 600)),
    ...clusterFields,
    ...imageFields(),
    setup: optionalList(action(hosts), limits.actions),
    run: optionalList(string(), limits.actions),
    steps: optionalList(
      chosen((value) => step(hosts, isPlain(value) ? value : {})),
      limits.steps,
    ),
  });
  return fields.check(
    rule<z.output<typeof fields>>((payload) => {
      const ids = entriesOf(given['steps'] as StepEntry[])
        .slice(0, limits.steps)
        .map(stepId);
      for (const [i, id] of ids.entries())
        if (ids.indexOf(id) < i)
          report(payload, { ...phrase('others.duplicate', { name: quoted(id) }), path: ['steps', i, 'id'] });
    }),
  );
}
