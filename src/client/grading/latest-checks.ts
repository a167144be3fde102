import { second } from '../../emulator/sim/index.ts';
import { latestRequest } from '../../lab/drill/requests.ts';
import type { LabPort, ScriptLine } from '../../lab/index.ts';
import { mayChangeResults } from '../../lab/script/effective-input.ts';
import { hasDrills } from '../../lessons/model/drills.ts';
import { gradedStep } from '../../lessons/model/revisions.ts';
import type { Lesson } from '../../lessons/model/schema.ts';
import type { SharedLab } from '../../sharing/index.ts';
import { markedStep, stepsIn } from '../script.ts';
import { checkScript } from './check-script.ts';
import type { JudgedStep } from './step-judge.ts';

export interface LatestChecks extends JudgedStep {
  /** Whether these are the results of a project's test. */
  readonly isTest: boolean;
  /** Whether the lab is at a step with a test, and hasn't been tested in its present state. */
  readonly needsTest: boolean;
  /** The ID of the lab's last step, which may come after the one that was tested. */
  readonly reached: string;
  /** As in `CheckedScript`. */
  readonly diverged: boolean;
}

const isStep = ({ input }: ScriptLine): boolean => markedStep(input, 'step') !== undefined;
const isGoal = ({ input }: ScriptLine): boolean => markedStep(input, 'goal') !== undefined;

/** The index of the line at which the results of the learner's latest test stop applying; undefined without a test. */
function endOfTest(lines: readonly ScriptLine[]): number | undefined {
  const request = latestRequest(lines);
  if (request < 0) return undefined;
  const after = (matches: (line: ScriptLine) => boolean): number => {
    const index = lines.findIndex((line, i) => i > request && matches(line));
    return index < 0 ? lines.length : index;
  };
  const [begin, end] = [lines.slice(0, request).findLastIndex(isStep), after(isStep)];
  const goal = lines.findIndex((line, i) => i > begin && i < end && isGoal(line));
  // To skip a step, the page runs the author's solution and its test.
  if (end < lines.length && goal < 0) return undefined;
  // A check without a drill can still be met after the test, and then complete the goal.
  return goal > request ? goal : after((line) => isStep(line) || mayChangeResults(line.input));
}

/** A lab up to a line. It loses its goals, since a step with one is probed there rather than at the end. */
function upTo({ script: { header, lines }, until }: SharedLab, end: number): SharedLab {
  const kept = lines
    .slice(0, end)
    .map((line): ScriptLine => (isGoal(line) ? { ...line, input: { type: 'mark', name: 'retested' } } : line));
  return { script: { header, lines: kept }, until: lines[end]?.at ?? until };
}

/** The lab as if its learner had run the test at the very end. */
export function withTest({ script: { header, lines }, until }: SharedLab): SharedLab {
  const request: ScriptLine = { at: until, seq: (lines.at(-1)?.seq ?? -1) + 1, input: { type: 'drill.request' } };
  return { script: { header, lines: [...lines, request] }, until: until + second };
}

/**
 * Replays a lab for the results of its latest test or, without one, of the checks of the step that it has reached.
 *
 * @param port of a lab that has no other user
 * @returns undefined if the lab isn't at a step of the lesson
 * @throws Error if the emulator fails
 */
export async function latestChecks(lesson: Lesson, lab: SharedLab, port: LabPort): Promise<LatestChecks | undefined> {
  const end = endOfTest(lab.script.lines);
  const judged = end === undefined ? lab : upTo(lab, end);
  const [step, reached] = [judged, lab].map(({ script }) => gradedStep(lesson, stepsIn(script.lines).at(-1)));
  if (!step) return undefined;
  // The drills of the other steps would take minutes.
  const only = {
    ...lesson,
    steps: lesson.steps.filter((each) => each === step),
    removed: lesson.removed?.filter((each) => each === step) ?? [],
  };
  const { last, diverged } = await checkScript(only, judged, port);
  const latest = lab.script.lines.findLast((line) => isStep(line) || mayChangeResults(line.input));
  return (
    last && {
      ...last,
      isTest: end !== undefined && hasDrills(last.step),
      needsTest:
        hasDrills(reached ?? step) && (!latest || latest !== lab.script.lines[latestRequest(lab.script.lines)]),
      reached: (reached ?? step).id,
      diverged,
    }
  );
}
