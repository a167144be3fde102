import { opensEditor } from '../../blocks/commands.ts';
import { dockerError, isMistake, judgeCommand, malformed, type Ending, type Outcome } from '../../blocks/outcome.ts';
import { serviceProblems } from '../../blocks/service-problems.ts';
import { enterCommand, unattended } from '../../blocks/terminal/enter-command.ts';
import { Shells } from '../../blocks/terminal/shells.ts';
import { Typist } from '../../blocks/terminal/typist.ts';
import { wait, type RunnerLab, type Waiting } from '../../blocks/terminal/waiting.ts';
import { errorLine } from '../../lessons/formats/exercise/prove.ts';
import { asCommand, fillLine, firstHost } from '../../lessons/model/actions.ts';
import { withoutDrills } from '../../lessons/model/drills.ts';
import { hostAt } from '../../lessons/model/places.ts';
import type { Lesson, ShellCommand, ShownBlock, Step } from '../../lessons/model/schema.ts';
import type { StepLabs } from '../../lessons/run/checkpoints.ts';
import type { LabWork, LocalLab } from '../../lessons/run/local-lab.ts';
import { unsettled } from '../../lab/view/settling.ts';
import { solve } from '../../lessons/run/walkthrough.ts';
import { second } from '../../lab/time.ts';

/* Presses the Run buttons of a step's text, and looks for the files that it names. */

export interface Finding {
  readonly block: ShownBlock;
  readonly message: string;
  /** Whether it fails the proof. Otherwise it's a warning. */
  readonly isMistake: boolean;
}

type Button = Extract<ShownBlock, { command: unknown }>;

/** For each block, how it has failed; undefined if it hasn't. */
type Outcomes = readonly (Ending | undefined)[];

const timeout = 300 * second;
/** A reader takes a moment between two commands, and waits for the swarm to finish. */
const [pause, settlingTime] = [second, 30 * second];

/** A learner at the terminals of a lab. */
class Reader {
  readonly #lesson: Lesson;
  readonly #local: LocalLab;
  readonly #lab: RunnerLab;
  readonly #shells = new Shells();
  readonly #typists = new Map<string, Typist>();

  constructor(lesson: Lesson, local: LocalLab) {
    const { lab } = local;
    this.#lesson = lesson;
    this.#local = local;
    this.#lab = { send: (input) => lab.input(input), view: () => lab.view(), now: () => lab.now };
    lab.output.subscribe((message) => this.#shells.receive(message));
  }

  /**
   * Undefined if the command's host is switched off.
   * @param watchesServices whether to see if its services come up
   */
  *press(command: ShellCommand, watchesServices = false): LabWork<Ending | undefined> {
    const work = this.#type(command, watchesServices);
    for (let next = work.next(); ; next = work.next()) {
      if (next.done) return next.value;
      yield* this.#local.advance(second / 2);
    }
  }

  /** Lets time pass, as for a reader who tries a command again. */
  *linger(): LabWork<void> {
    yield* this.#local.advance(settlingTime);
  }

  *#type({ host: place, line, prelude = '' }: ShellCommand, watchesServices: boolean): Waiting<Ending | undefined> {
    const lab = this.#lab;
    const host = (place && hostAt(place, lab.view())) ?? firstHost(this.#lesson);
    if (!lab.view().hosts[host]!.powered) return undefined;
    const known = this.#typists.get(host);
    const typist = known ?? new Typist(lab, host, this.#shells.of(host));
    this.#typists.set(host, typist);
    typist.open();
    yield* wait(lab, settlingTime, () => typist.hasAnswered);
    const enter = (text: string): Waiting<Ending> => enterCommand(text, typist, unattended(text, typist, lab, timeout));
    for (const earlier of known || prelude === '' ? [] : ['cd', ...prelude.split('\n')]) yield* enter(earlier);
    const before = lab.view();
    const ending = yield* enter(fillLine(line, before));
    yield* wait(lab, pause);
    yield* wait(lab, settlingTime, () => !unsettled(lab.view()));
    return watchesServices && ending.exit === 0
      ? { ...ending, warning: yield* serviceProblems(line, before, lab) }
      : ending;
  }
}

const outcomeFor = (button: Button, ending: Ending): Outcome => judgeCommand(ending, button.command.line, button);

const mayWorkLater = (button: Button, ending: Ending): boolean =>
  ['failed', 'not emulated'].includes(outcomeFor(button, ending)) && !button.fails && !malformed.test(ending.output);

/** The sentence that follows a task's error; empty if the error speaks for itself. */
export const adviceOnTask = (error: string): string =>
  /No such image: [\w-]+[.:][\w.:-]+\/|no basic auth credentials/.test(error)
    ? ' A private image needs `docker login` and --with-registry-auth.'
    : '';

/** In a pipeline, other output may follow Docker's error. */
const errorIn = (output: string): string =>
  output.split('\n').find((line) => dockerError.test(line)) ?? errorLine(output);

/** Whether one of a step's outputs or tests runs a command. Its failure is then shown or expected there. */
const isTested = (line: string, lesson: Lesson, { outputs = {}, expects = [] }: Step): boolean =>
  [...Object.values(outputs), ...expects].some(({ run }) => asCommand(lesson, run)!.line.split('; ').includes(line));

function judge(block: ShownBlock, ending: Ending, lesson: Lesson, step: Step): Finding | undefined {
  if ('lacksRun' in block || 'caption' in block) return undefined;
  if ('path' in block) {
    const problem = `${firstHost(lesson)} has no file "${block.path}" before or after this step.`;
    return { block, message: `${problem} Put it in files/, or correct its name.`, isMistake: true };
  }
  const { exit, output } = ending;
  const [outcome, error] = [outcomeFor(block, ending), errorIn(output)];
  const subject = `\`${block.command.line.split('\n')[0]}\``;
  const found = (what: string, isCertain: boolean): Finding => ({
    block,
    message: `${subject} ${what}`,
    isMistake: isCertain,
  });
  if (outcome === 'incomplete') return found('ends in the middle of a quotation or a compound command.', true);
  if (block.fails || isTested(block.command.line, lesson, step)) return undefined;
  if (outcome === 'not emulated') return found(`won't work in the lab: ${errorLine(output)}`, false);
  if (!isMistake(outcome))
    return ending.warning === undefined
      ? undefined
      : found(`succeeds, but ${ending.warning}${adviceOnTask(ending.warning)}`, false);
  if (malformed.test(output)) return found(`fails: ${error}`, true);
  // Courses in MDX from before `fails` existed have commands that fail on purpose, so there the checks decide.
  const isMarkdown = block.file.endsWith('.md');
  const isDecided = block.part === 'aside' || (step.checks.length > 0 && !isMarkdown);
  const failure = exit ? `exits with ${exit}` : 'fails';
  const what = outcome === 'hung' ? "doesn't end." : `${failure}${error && ': '}${error}`;
  const advice = isMarkdown
    ? "put <!-- swarmbox fails --> before its block. <!-- swarmbox skip --> takes away a block's buttons"
    : 'add "fails" after "run" in its block';
  return found(`${what}\n  If that's intended, ${advice}.`, !isDecided);
}

/** Tries the blocks of a step. The lesson's solutions must be known to work. */
export function* tryBlocks(lesson: Lesson, step: Step, labs: StepLabs): LabWork<Finding[]> {
  const findings: Finding[] = [];
  /** Translations usually have the same blocks, which then need no second run. */
  const outcomes = new Map<string, Outcomes>();
  for (const blocks of step.blocks ?? []) {
    const key = JSON.stringify(blocks.map((block) => ({ ...block, file: '', line: 0 })));
    if (!outcomes.has(key)) outcomes.set(key, yield* outcomesOf(lesson, step, blocks, labs));
    findings.push(
      ...outcomes.get(key)!.flatMap((ending, i) => (ending && judge(blocks[i]!, ending, lesson, step)) ?? []),
    );
  }
  return findings;
}

function* outcomesOf(lesson: Lesson, step: Step, blocks: readonly ShownBlock[], labs: StepLabs): LabWork<Outcomes> {
  const failures = new Map<ShownBlock, Ending>();
  let missing = blocks.filter((block) => 'path' in block);
  const buttonsIn = (part: ShownBlock['part']): Button[] =>
    blocks.filter(
      (block): block is Button => 'command' in block && block.part === part && !opensEditor(block.command.line),
    );

  const lookForFiles = ({ lab }: LocalLab): void => {
    missing = missing.filter(
      ({ path }) => lab.file(firstHost(lesson), path.replace(/^(?!\/)/, '/root/')) === undefined,
    );
  };
  function* pressAll(lab: LocalLab, buttons: readonly Button[]): LabWork<void> {
    const reader = new Reader(lesson, lab);
    lookForFiles(lab);
    for (const button of buttons) {
      let ending = yield* reader.press(button.command, step.checks.length === 0);
      if (ending && mayWorkLater(button, ending)) {
        yield* reader.linger();
        const retried = yield* reader.press(button.command);
        if (retried && outcomeFor(button, retried) === 'passed') ending = retried;
      }
      if (ending && !ending.warning && outcomeFor(button, ending) === 'passed') failures.delete(button);
      else if (ending && !failures.has(button)) failures.set(button, ending);
    }
    lookForFiles(lab);
  }

  for (const buttons of [buttonsIn('aside'), buttonsIn('body')])
    if (buttons.length > 0 || missing.length > 0) yield* pressAll(yield* labs.at(withoutDrills(step)), buttons);
  // A command may be meant for the time after something that the learner does on the map or in the editor.
  const early =
    step.checks.length > 0
      ? [...buttonsIn('aside'), ...buttonsIn('body')].filter((each) => failures.has(each) && !each.fails)
      : [];
  const late = [...buttonsIn('afterwards'), ...early];
  if (late.length > 0 || missing.length > 0) {
    const lab = yield* labs.at(withoutDrills(step));
    yield* lab.run(solve(lesson, step, lab.view));
    yield* pressAll(lab, late);
  }

  for (const block of missing) failures.set(block, { output: '' });
  return blocks.map((block) => failures.get(block));
}
