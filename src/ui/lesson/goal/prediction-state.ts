import { isByLearner, markedStep } from '../../../client/script.ts';
import { rightAnswer } from '../../../lessons/model/answers.ts';
import { hostAmong } from '../../../lessons/model/places.ts';
import type { LabPage } from '../../lab/lab-page.ts';
import type { FinishedCommand } from '../../lab/terminal/transcript.ts';
import { dockerCommandsIn } from '../../../shell/invocations.ts';
import { longestShown } from './unrun-command.ts';
import * as css from './goal.module.css';
import * as lessonTextCss from '../text/lesson-text.module.css';

/** How far the learner has got with a prediction. */
export interface PredictionState {
  readonly picked?: string | undefined;
  /** Whether the command that settles it has run, or the step is over. */
  readonly isTested: boolean;
  /** The correct option, once it may be shown. */
  readonly answer?: string | undefined;
}

/**
 * The answer appears as soon as the step's goal is met. Learners who haven't picked an option by then can still do so
 * until the command below the prediction has run.
 */
export function predictionState(page: LabPage | undefined, step: string, id: string): PredictionState {
  const runner = page?.lesson;
  if (!runner) return { isTested: false };
  const picked = runner.progress.current.predictions[`${step}/${id}`];
  const results = runner.resultsOf(step);
  const hasRun = results !== undefined && commandHasRun(page, `${step}/${id}`);
  const isOver = runner.progress.isSolved(step) && !(results?.met && picked === undefined && !hasRun);
  const question = runner.lesson.steps.find((each) => each.id === step)?.predictions?.[id];
  const view = page.lab.run?.view;
  return {
    picked,
    isTested: hasRun || isOver,
    answer: isOver && question && view ? rightAnswer(question, view) : undefined,
  };
}

/** Whether a prediction is on the page, and the learner has neither made it nor gone ahead without it. */
export function awaitsPrediction(page: LabPage, step: string, id: string): boolean {
  const { picked, isTested } = predictionState(page, step, id);
  if (picked !== undefined || isTested || !boxOf(`${step}/${id}`)) return false;
  // The solutions of earlier steps may switch hosts off too.
  if (page.lab.phase.is === 'preparing') return true;
  // Some predictions are settled with a host's button rather than a command.
  const { lines } = page.lab;
  const began = lines.findLastIndex(({ input }) => markedStep(input, 'step') !== undefined);
  return !lines.slice(began + 1).some((line) => isByLearner(line) && ['power', 'link'].includes(line.input.type));
}

/** Whether a prediction is on the page, and nothing has settled it yet, whether or not the learner has made it. */
export const isUnsettled = (page: LabPage, step: string, id: string): boolean =>
  !predictionState(page, step, id).isTested && boxOf(`${step}/${id}`) !== null;

const boxOf = (prediction: string): Element | null =>
  document.querySelector(`[data-prediction="${CSS.escape(prediction)}"]`);

/**
 * Whether the first command below a prediction has run since the step began, or there is none. There are several ways
 * to a result, so a command of the same kind counts too.
 */
function commandHasRun({ transcript }: LabPage, prediction: string): boolean {
  // Read first, so that components follow the transcript even before their elements exist.
  const { commandsOfStep } = transcript;
  const box = boxOf(prediction);
  if (!box) return false;
  const commands = box
    .closest(`.${lessonTextCss.step}`)!
    .querySelectorAll<HTMLElement>(`[data-run]:not(.${css.goal} *, .${lessonTextCss.afterwards} *)`);
  const command = [...commands].find((each) => box.compareDocumentPosition(each) & Node.DOCUMENT_POSITION_FOLLOWING);
  const { run, host } = command?.dataset ?? {};
  if (run === undefined || host === undefined) return true;
  return commandsOfStep.some((ran) => ranAt(ran, host) && purposeOf(ran.command) === purposeOf(run));
}

/** Whether a command was entered on the host that a place stood for at the time. If it stood for none, any will do. */
export const ranAt = ({ host, places }: FinishedCommand, place: string): boolean =>
  (hostAmong(place, places) ?? host) === host;

/** Looser than the kind of a command: all commands of a group that change something are alike. */
const purposeOf = (line: string): string =>
  dockerCommandsIn(line.slice(0, longestShown))[0]?.name.replace(/ (?!(?:ls|ps|inspect|logs)$).*/, '') ??
  'another program';
