import { z } from 'zod';
import { isPlain } from '../../lab/script/guards.ts';
import { isCall, isQuestion } from '../../lessons/checks/call.ts';
import { callOf, type CheckCall } from '../../lessons/checks/index.ts';
import {
  questionSchema,
  readCheck,
  readGoalEntry,
  withOwnWords,
  withWords,
  type CheckTexts,
  type GoalEntry,
} from '../../lessons/notation/checks.ts';
import type { Path, YamlFile } from '../files/yaml-file.ts';
import { suggest } from '../../text/nearest.ts';
import { drillCall, drillSchema } from './drills.ts';
import { identifier } from './fields.ts';

/** The check that `LESSON/CHECK` names, if that is in an earlier step or lesson. */
export type Promises = (reference: string) => CheckCall | undefined;

const id = z.string().optional().describe('Gives the check the words of the <Check> with this ID.');

const taughtIn = z
  .array(identifier)
  .min(1)
  .optional()
  .describe('The lessons that a step with drills points to while this check fails.');

const after = z
  .string()
  .optional()
  .describe("The ID of one of the step's drills. The check is judged in that drill's copy of the lab, at its end.");

const since = z
  .int()
  .min(2)
  .max(99)
  .optional()
  .describe("For a check that you add to a published step: 2, and 3 the next time. Earlier work isn't graded by it.");

const quiet = z
  .boolean()
  .optional()
  .describe("Leaves the check out of the goal's list until it fails while all the listed ones hold.");

/** The fields that go next to a subject in a step's goal. */
export const goalFields = { id, taughtIn, after, since, quiet };

/** The entries of a goal that have no subject. */
export const checkSchemas = {
  question: questionSchema,
  keeps: z.strictObject({
    keeps: z
      .string()
      .regex(/^[a-z\d-]+\/[a-z\d-]+$/, 'must be LESSON/CHECK, such as shop-releases/good.')
      .describe(
        'A check of an earlier step or lesson that still has to hold, as `LESSON/CHECK`. It keeps its ID and words.',
      ),
    since,
  }),
  drill: z.strictObject({
    drill: drillSchema.describe('A test of the design, in a copy of the lab.'),
    id: id.unwrap().describe('The <Check> that says what it tests.'),
    taughtIn,
    since,
  }),
};

/** Reads the checks of one YAML file. */
export class CheckReader {
  readonly #file: YamlFile;
  readonly #hosts: readonly string[];
  readonly #edition: string | undefined;

  constructor(file: YamlFile, hosts: readonly string[], edition?: string) {
    this.#edition = edition;
    this.#file = file;
    this.#hosts = hosts;
  }

  /** A check without words of its own, as one call for each of its conditions. */
  read(path: Path, value: unknown): CheckCall[] {
    return readCheck({ source: this.#file, hosts: this.#hosts }, path, value);
  }

  /** The checks of a step or challenge, with the ID of each that has one. */
  readGoal(
    path: Path,
    values: readonly unknown[],
    texts: CheckTexts,
    promises: Promises = () => undefined,
  ): GoalEntry[] {
    const drills = values.flatMap((value) => {
      if (!isPlain(value)) return [];
      return 'drill' in value ? String(value['id']) : idsIn(promises(String(value['keeps'])), 'survives', 0);
    });
    return values.flatMap((value, i) => {
      const at = [...path, i];
      if (!isPlain(value)) return this.#goalEntry(at, value, texts);
      if ('keeps' in value) return this.#kept(at, value, texts, promises, drills);
      const { taughtIn: givenLessons, after: givenDrill, since: givenVersion, quiet: givenQuiet, ...check } = value;
      const lessons = this.#file.readAt([...at, 'taughtIn'], givenLessons, taughtIn);
      const drill = this.#file.readAt([...at, 'after'], givenDrill, after);
      const version = this.#file.readAt([...at, 'since'], givenVersion, since);
      const isQuiet = this.#file.readAt([...at, 'quiet'], givenQuiet, quiet);
      if (drill !== undefined && ['drill', 'question', 'run', 'file'].some((key) => key in check))
        this.#file.report([...at, 'after'], '"after" only goes with checks on the state of the cluster.');
      else if (drill !== undefined && !drills.includes(drill))
        this.#file.report([...at, 'after'], `This step has no drill "${drill}". ${suggest(drill, drills)}`);
      return this.#goalEntry(at, check, texts).map(({ call, ...rest }) => {
        const judged = drill === undefined ? call : callOf('afterDrill', call, drill);
        const taught = lessons ? callOf('taughtIn', judged, lessons) : judged;
        // A question is always shown, and no grader asks for its answer.
        if (isQuestion(call)) return { ...rest, call: taught };
        const shown = isQuiet ? callOf('quiet', taught) : taught;
        return { ...rest, call: version ? callOf('addedIn', shown, version) : shown };
      });
    });
  }

  #goalEntry(at: Path, value: unknown, texts: CheckTexts): GoalEntry[] {
    const reportMissing = (path: Path, kind: keyof CheckTexts, name: string): void =>
      this.#file.report(
        path,
        kind === 'words'
          ? `Add <Check id="${name}">…</Check> to the text, or remove this id.`
          : `Add <Question id="${name}">…</Question> to the text of this step.`,
      );
    const scope = { source: this.#file, hosts: this.#hosts, texts, reportMissing };
    if (!isPlain(value) || !('drill' in value)) return readGoalEntry(scope, at, value);
    const call = this.#drill(at, value);
    return 'id' in value ? withOwnWords(scope, at, String(value['id']), call) : [];
  }

  #kept(
    path: Path,
    value: unknown,
    texts: CheckTexts,
    promises: Promises,
    drills: readonly string[],
  ): { id: string; call: CheckCall }[] {
    const entry = this.#file.readAt(path, value, checkSchemas.keeps);
    if (!entry) return [];
    const [lesson = '', name = ''] = entry.keeps.split('/');
    const [promised, words] = [promises(entry.keeps), texts.words(name)];
    const missing = idsIn(promised, 'afterDrill', 1).find((drill) => !drills.includes(drill));
    if (!promised)
      this.#file.report([...path, 'keeps'], `"${lesson}" has no check with the id "${name}" before this step.`);
    else if (missing)
      this.#file.report([...path, 'keeps'], `"${name}" is judged after a drill, so also keep "${lesson}/${missing}".`);
    if (!promised) return [];
    const call = callOf('promisedIn', words ? withWords(promised, words) : promised, lesson);
    return [{ id: name, call: entry.since ? callOf('addedIn', call, entry.since) : call }];
  }

  #drill(path: Path, value: unknown): CheckCall | undefined {
    const entry = this.#file.readAt(path, value, checkSchemas.drill);
    const context = { file: this.#file, hosts: this.#hosts, edition: this.#edition };
    return entry && drillCall(entry.id, [...path, 'drill'], entry.drill, context);
  }
}

/** The arguments at an index of all calls of a kind within a call. */
const idsIn = (call: unknown, kind: string, index: number): string[] =>
  !isCall(call)
    ? []
    : call.kind === kind
      ? [String(call.args[index])]
      : call.args.flatMap((arg) => idsIn(arg, kind, index));
