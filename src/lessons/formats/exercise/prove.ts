import { second } from '../../../lab/time.ts';
import { goalOf } from '../../checks/definitions/combinations.ts';
import type { View } from '../../../lab/index.ts';
import { UnendedError, type CommandResult, type LabWork, type LocalLab } from '../../run/local-lab.ts';
import { localLabFor } from '../../run/outputs.ts';
import type { Action, Lesson } from '../../model/schema.ts';
import { say, type Text } from '../../../i18n/text.ts';
import { begin, perform, solve, solvePrepared } from '../../run/walkthrough.ts';
import { watchCaptions, type CaptionWatch } from '../../run/watch-captions.ts';
import { KnownNames, onlyQuestionLeft } from './idle-checks.ts';
import type { Exercise } from './index.ts';

/** The virtual time for which a step is left alone, to check that it does not solve itself. */
const idle = 60 * second;

/** The virtual time for which a caption may keep a learner waiting after the solution. */
const captionDelay = 15 * second;

type Provable = Pick<Exercise, 'lesson' | 'run' | 'checkPlaces'> & {
  /** The index of the first step to prove. Those before it are only solved. */
  readonly from?: number;
};

export interface Problem {
  /** The place in the JSON, such as `steps[0].solution[1]`. */
  readonly place: string;
  readonly what: Text;
  /** For a check that isn't met or a command that doesn't end, the last error of a service that lacks tasks. */
  readonly taskError?: string;
}

export const failed: Text = { ko: '종료 코드 {exit}: {line}', en: 'exit {exit}: {line}' };
export const solvedBefore: Text = {
  ko: '아무것도 하지 않아도 조건이 모두 맞아요',
  en: 'all hold before the reader has done anything',
};
const neverShown: Text = {
  ko: '해법을 실행하는 동안 이 캡션이 한 번도 나오지 않아요',
  en: 'this caption never shows during the solution',
};
const unsolved: Text = { ko: '해법을 실행해도 맞지 않아요: {why}', en: 'not met by the solution: {why}' };

const ignoredByApp: Text = {
  ko: '{image}에는 `webApp`이 있어서 `{field}` 필드가 적용되지 않아요. 둘 중 하나를 지우세요',
  en: '`{field}` has no effect on {image}, which has a `webApp`. Remove one of them',
};
const onePortOnly: Text = {
  ko: '{image}의 `webApp`은 포트를 하나만 열어요. `port`에 하나만 적으세요',
  en: 'the `webApp` of {image} listens on only one port, so give `port` a single number',
};

/** The fields of the author's images that a `webApp` leaves without effect. */
const ignoredFields = ({ own }: Lesson): Problem[] =>
  Object.entries(own?.images ?? {}).flatMap(([image, described]) => {
    if (!described.webApp) return [];
    const ignored = (['answers', 'log', 'exit'] as const).filter((field) => described[field] !== undefined);
    const sentences = ignored.map((field) => say(ignoredByApp, { image, field }));
    if ([described.port].flat().length > 1) sentences.push(say(onePortOnly, { image }));
    return sentences.map((what) => ({ place: 'images', what }));
  });

/** Works through an exercise as a reader would, and finds steps that fail, and checks that don't do their job. */
export function* prove(exercise: Provable): LabWork<Problem[]> {
  const problems = ignoredFields(exercise.lesson);
  const lab = localLabFor(exercise.lesson, exercise.lesson.id);
  try {
    yield* goThrough(exercise, lab, problems);
  } catch (error) {
    if (!(error instanceof UnendedError)) throw error;
    const taskError = taskErrorIn(lab.lab.view());
    problems.push({ place: placeOf(error.id, exercise.lesson), what: error.what, ...(taskError && { taskError }) });
  }
  return problems;
}

/** The line of a failed command's output that names the error: the last one before any advice on its usage. */
export function errorLine(output: string): string {
  const lines = output.split(/[\r\n]+/).filter((line) => line.trim() !== '');
  const advice = lines.findIndex((line) => /^usage:|^(?:\S+ )?(?:run|see|try) .*--help/i.test(line));
  return (advice < 0 ? lines.at(-1) : lines[Math.max(advice - 1, 0)])?.trim() ?? '';
}

/** The place in the JSON of an action by its ID, such as `six.setup.0` or `six.1`. */
function placeOf(id: string, { steps }: Lesson): string {
  const [, list = '', i = ''] = /^(.*)\.(\d+)$/.exec(id) ?? [];
  const step = steps.findIndex((each) => list === each.id || list === `${each.id}.setup`);
  if (step < 0) return `${list}[${i}]`;
  return `steps[${step}].${list.endsWith('.setup') ? 'setup' : 'solution'}[${i}]`;
}

function taskErrorIn({ swarm }: View): string | undefined {
  const short = Object.values(swarm?.services ?? {}).filter(({ running, desired }) => running < desired);
  const task = Object.values(swarm?.tasks ?? {}).findLast(
    ({ error, upToDate, serviceId }) => error !== '' && upToDate && short.some(({ id }) => id === serviceId),
  );
  return task && `${task.serviceName}: ${task.error}`;
}

/** Changes when a command has changed the swarm, rather than only looked at it. */
const specsIn = ({ swarm }: View): string =>
  JSON.stringify([
    Object.values(swarm?.services ?? {}).map(({ id, specVersion }) => [id, specVersion]),
    Object.values(swarm?.nodes ?? {}).map(({ role, availability }) => [role, availability]),
  ]);

function* unshownCaptions(lab: LocalLab, watch: CaptionWatch, place: string): LabWork<Problem[]> {
  if (watch.unshown().length > 0) yield* lab.advance(captionDelay, () => watch.unshown().length === 0);
  watch.stop();
  return watch.unshown().map((id) => ({ place: `${place}.captions.${id}`, what: neverShown }));
}

function* goThrough(
  { lesson, run, checkPlaces, from = 0 }: Provable,
  lab: LocalLab,
  problems: Problem[],
): LabWork<void> {
  /** Failing commands are mistakes of the author, which readers would not see. */
  const note = (place: string, actions: readonly Action[], results: readonly CommandResult[]): void => {
    const commands = actions.flatMap((action, i) => (typeof action === 'string' || 'line' in action ? [i] : []));
    for (const [n, { exit, stderr, stdout }] of results.entries())
      if (exit !== 0 && commands[n] !== undefined)
        problems.push({
          place: `${place}[${commands[n]}]`,
          what: say(failed, { exit, line: errorLine(stderr || stdout) }),
        });
  };
  const names = new KnownNames();
  lab.lab.output.subscribe(({ type }) => type === 'patch' && names.note(lab.view));
  const setup = lesson.setup ?? [];
  note('setup', setup, yield* lab.run(perform(lesson, setup, 'setup', lab.view)));
  note('run', run, yield* lab.run(perform(lesson, run, 'run', lab.view)));
  yield* lab.run(solvePrepared(lesson, lab.view));
  for (const [i, step] of lesson.steps.entries()) {
    const place = `steps[${i}]`;
    note(`${place}.setup`, step.setup ?? [], yield* lab.run(begin(lesson, step, lab.view)));
    if (i < from) {
      yield* lab.run(solve(lesson, step, lab.view));
      continue;
    }
    const captions = watchCaptions(lab.lab, step);
    if (step.checks.length === 0) {
      yield* lab.run(solve(lesson, step, lab.view));
      problems.push(...(yield* unshownCaptions(lab, captions, place)));
      continue;
    }
    if (!lab.tracker.standing.met) yield* lab.advance(idle, () => lab.tracker.standing.met);
    if (lab.tracker.standing.met) {
      problems.push({ place: `${place}.checks`, what: solvedBefore });
      continue;
    }
    const ofCluster = lab.tracker.standing.verdicts.filter((_, n) => !step.checks[n]!.question);
    const before = specsIn(lab.lab.view());
    const results = yield* lab.run(solve(lesson, step, lab.view));
    const { verdicts, met } = lab.tracker.standing;
    if (met) {
      if (ofCluster.length > 0 && ofCluster.every(({ met }) => met) && specsIn(lab.lab.view()) !== before)
        problems.push({ place: `${place}.checks`, what: onlyQuestionLeft });
      problems.push(...(yield* unshownCaptions(lab, captions, place)));
      continue;
    }
    // A solution may contain a command that is meant to fail, so failures count only if the step stays unsolved.
    note(`${place}.solution`, step.solution, results);
    const unmet = [...verdicts.entries()].filter(([, verdict]) => !verdict.met);
    // Questions are only answered once the other checks hold.
    const telling = unmet.filter(
      ([n, { message, waitsForOthers }]) => message && !waitsForOthers && !step.checks[n]!.question,
    );
    const taskError = taskErrorIn(lab.lab.view());
    for (const [n, { message = goalOf(step.checks[n]!) }] of telling.length > 0 ? telling : unmet) {
      const [at, what] = [checkPlaces?.[i]?.[n] ?? `${place}.checks[${n}]`, say(unsolved, { why: message })];
      // The fields of one check may all fail for the same reason.
      if (!problems.some((each) => each.place === at && each.what.en === what.en))
        problems.push({ place: at, what, ...(taskError && { taskError }) });
    }
  }
  // After a failure, an object may be missing for that reason.
  if (problems.length > 0) return;
  for (const [i, step] of lesson.steps.entries())
    for (const [n, check] of step.checks.entries())
      for (const what of names.misspelledIn(check, step)) {
        const place = checkPlaces?.[i]?.[n] ?? `steps[${i}].checks[${n}]`;
        if (!problems.some((each) => each.place === place && each.what.en === what.en)) problems.push({ place, what });
      }
}
