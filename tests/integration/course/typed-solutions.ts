import { advanceTo, createLab, type Input } from '../../../src/lab/index.ts';
import { asInput } from '../../../src/lessons/model/actions.ts';
import { rightAnswerMarks } from '../../../src/lessons/model/answers.ts';
import { hasDrills, withoutDrills } from '../../../src/lessons/model/drills.ts';
import type { Lesson, Step } from '../../../src/lessons/model/schema.ts';
import { headerFor } from '../../../src/lessons/model/starts.ts';
import { LocalLab, type LabWork } from '../../../src/lessons/run/local-lab.ts';
import { begin, perform } from '../../../src/lessons/run/walkthrough.ts';
import type { SharedLab } from '../../../src/sharing/index.ts';

const second = 1_000_000;

/** Lets time pass before an input. */
export type Pause = (local: LocalLab, step: Step, next: Input) => LabWork<void>;

/** Solves a lesson in terminals. For each step, returns the lab that a learner's page stores once its goal is met. */
export async function typedSolutions(lesson: Lesson, pause?: Pause): Promise<Map<string, SharedLab>> {
  const solutions = new Map<string, SharedLab>();
  for (const lab of solve(lesson, solutions, pause)) await advanceTo(lab, lab.now);
  return solutions;
}

function* solve(lesson: Lesson, solutions: Map<string, SharedLab>, pause?: Pause): LabWork<void> {
  const local = new LocalLab(createLab(headerFor(lesson)));
  const { lab } = local;
  yield* local.run(perform(lesson, lesson.setup ?? [], 'setup', local.view));
  for (const step of lesson.steps) {
    // Drills leave nothing in the lab but their request, and a grader carries them out anyway.
    yield* local.run(begin(lesson, withoutDrills(step), local.view));
    let mayBeSolved = !hasDrills(step);
    const isSolved = (): boolean => {
      if (mayBeSolved && !solutions.has(step.id) && local.tracker.settled()) {
        const { header, lines } = lab.script();
        const answers = rightAnswerMarks(step.checks, local.view).map((input, i) => ({
          at: lab.now,
          seq: lines.length + i,
          input,
        }));
        solutions.set(step.id, { script: { header, lines: [...lines, ...answers] }, until: lab.now + second });
      }
      return solutions.has(step.id);
    };
    for (const [i, action] of step.solution.entries()) {
      isSolved();
      if (typeof action === 'object' && 'until' in action) yield* local.run(perform(lesson, [action], '', local.view));
      else {
        const input = asInput(lesson, action, local.view, `${step.id}.${i}`);
        if (pause) yield* pause(local, step, input);
        yield* type(local, input, isSolved);
      }
    }
    mayBeSolved = true;
    yield* local.advance(1800 * second, isSolved);
    if (!isSolved()) throw new Error(`Typing the solution doesn't solve ${lesson.id}/${step.id}`);
    for (const answer of rightAnswerMarks(step.checks, local.view)) lab.input(answer);
    lab.input({ type: 'mark', name: `goal ${step.id}` });
  }
}

/** Types a command in a new terminal, and waits until it ends. Any other input is sent as it is. */
function* type(local: LocalLab, input: Input, onChange: () => unknown): LabWork<void> {
  const { lab } = local;
  if (input.type !== 'exec') return void lab.input(input);
  const { id: terminal, host, command } = input;
  let running: number | undefined;
  let isDone = false;
  const stop = lab.output.subscribe((message) => {
    if (message.type === 'command') running ??= message.id;
    isDone ||= message.type === 'command.done' && message.id === running;
  });
  lab.input({ type: 'terminal.open', terminal, host, cols: 100, rows: 30 });
  lab.input({ type: 'terminal.input', terminal, data: `\x1b[200~{ ${command}\n}\x1b[201~\r` });
  yield* local.advance(1800 * second, () => {
    onChange();
    return isDone;
  });
  stop();
}
