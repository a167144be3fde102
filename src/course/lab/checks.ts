import { z } from 'zod';
import { isPlain } from '../../lab/script/guards.ts';
import { isCall } from '../../lessons/checks/call.ts';
import { allOf, callOf, readNamedCheck, type CheckCall } from '../../lessons/checks/index.ts';
import type { QuestionData } from '../../lessons/formats/data.ts';
import type { Text } from '../../i18n/text.ts';
import { explain, withPeriod, type Code, type Flaw } from '../../validation/mistake.ts';
import type { Path, YamlFile } from '../files/yaml-file.ts';
import { suggest } from '../../text/nearest.ts';
import { drillCall, drillSchema } from './drills.ts';
import { identifier } from './fields.ts';

/** The author's own words for a check. */
export interface CheckWords {
  readonly label: Text;
  readonly unmet: Text | undefined;
}

/** What the text of a step or challenge adds to its checks. A method returns undefined if no tag has the ID. */
export interface CheckTexts {
  words(id: string): CheckWords | undefined;
  question(id: string): QuestionData | undefined;
}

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

/** The kinds of check that only lessons have. The others are in `src/lessons/checks`. */
export const checkSchemas = {
  question: z.strictObject({ question: z.string().describe('The learner has answered the <Question> with this ID.') }),
  custom: z.strictObject({
    custom: z.string().describe('A check that lab.ts exports in "checks".'),
    id,
    taughtIn,
    after,
    since,
    quiet,
  }),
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
  readonly #hasLogic: boolean;
  readonly #edition: string | undefined;

  constructor(file: YamlFile, hosts: readonly string[], hasLogic: boolean, edition?: string) {
    this.#edition = edition;
    this.#file = file;
    this.#hosts = hosts;
    this.#hasLogic = hasLogic;
  }

  /** A check without words of its own, as one call for each of its conditions. */
  read(path: Path, value: unknown): CheckCall[] {
    if (!isPlain(value) || !('custom' in value))
      return readNamedCheck(value, {
        hosts: this.#hosts,
        report: (at, flaw) => this.#file.report([...path, ...at], sentenceOf(at.at(-1), flaw)),
      });
    if (!this.#hasLogic) this.#file.report(path, 'A custom check needs a lab.ts that exports it in "checks".');
    const entry = this.#file.readAt(path, value, checkSchemas.custom);
    return entry ? [callOf('custom', entry.custom)] : [];
  }

  /** The checks of a step or challenge, with the ID of each that has one. */
  readGoal(
    path: Path,
    values: readonly unknown[],
    texts: CheckTexts,
    promises: Promises = () => undefined,
  ): { id?: string; call: CheckCall }[] {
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
        if (call.kind === 'ask') return { ...rest, call: taught };
        const shown = isQuiet ? callOf('quiet', taught) : taught;
        return { ...rest, call: version ? callOf('addedIn', shown, version) : shown };
      });
    });
  }

  #goalEntry(at: Path, value: unknown, texts: CheckTexts): { id?: string; call: CheckCall }[] {
    if (isPlain(value) && 'question' in value) return [this.#question(at, value, texts) ?? []].flat();
    if (!isPlain(value) || !('id' in value || 'drill' in value)) return this.read(at, value).map((call) => ({ call }));
    const { id: given, ...check } = value;
    const name = String(given);
    const call = 'drill' in value ? this.#drill(at, value) : allOf(this.read(at, check));
    const words = texts.words(name);
    if (!words && 'id' in value)
      this.#file.report([...at, 'id'], `Add <Check id="${name}">…</Check> to the text, or remove this id.`);
    return call && words ? [{ id: name, call: withWords(call, words) }] : [];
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

  #question(path: Path, value: unknown, texts: CheckTexts): { id: string; call: CheckCall } | undefined {
    const name = this.#file.readAt(path, value, checkSchemas.question)?.question;
    if (name === undefined) return undefined;
    const question = texts.question(name);
    if (!question) return this.#file.report(path, `Add <Question id="${name}">…</Question> to the text of this step.`);
    return { id: name, call: callOf('ask', name, question) };
  }
}

/** The arguments at an index of all calls of a kind within a call. */
const idsIn = (call: unknown, kind: string, index: number): string[] =>
  !isCall(call)
    ? []
    : call.kind === kind
      ? [String(call.args[index])]
      : call.args.flatMap((arg) => idsIn(arg, kind, index));

/** These have a subject of their own, as do the codes of `checks`. */
const statements: readonly Code[] = ['others.unknownCheck', 'others.similarCheck', 'others.unknownHost'];

/** A mistake in YAML has a line instead of a path, so its sentence has to name the value that it's about. */
function sentenceOf(key: string | number | undefined, flaw: Flaw): string {
  const sentence = withPeriod(explain(flaw));
  if (flaw.code.startsWith('checks.') || statements.includes(flaw.code))
    return sentence.replace(/^./, (first) => first.toUpperCase());
  return `${key === undefined ? 'This' : typeof key === 'number' ? `Item ${key + 1}` : `"${key}"`} ${sentence}`;
}

/** The page puts the label of `seen` and `never` into its own sentences. Any other label is shown as it is. */
function withWords(call: CheckCall, { label, unmet }: CheckWords): CheckCall {
  if ((call.kind === 'seen' || call.kind === 'never') && !unmet) return callOf(call.kind, ...call.args, label);
  return callOf('worded', call, label, ...(unmet ? [unmet] : []));
}
