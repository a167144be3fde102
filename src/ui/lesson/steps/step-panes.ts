import { effect, untracked } from '@preact/signals';
import type { LessonRunner } from '../../../client/lesson-runner.ts';
import { hostAt } from '../../../lessons/model/places.ts';
import type { LabPage } from '../../lab/lab-page.ts';
import { blanksAround, choosesHost } from '../text/fill-blanks.ts';
import * as goalCss from '../goal/goal.module.css';
import * as lessonTextCss from '../text/lesson-text.module.css';
import * as proseCss from '../text/prose.module.css';

/** Opens each step on the terminal of its first command, and brings the cluster back in front of the editor. */
export function startStepPanes(page: LabPage, runner: LessonRunner): void {
  const { lab, terminals, transcript } = page;
  const atFirst = firstHostOf(page, runner.shownStep);
  if (atFirst !== undefined) terminals.suggest(atFirst);
  let before = runner.shownStep;
  effect(() => {
    const step = runner.shownStep;
    if (step === before) return;
    before = step;
    untracked(() => {
      leaveEditor(page);
      // Going back in time also changes the step, and then shows the terminal that was in use.
      if (lab.phase.is === 'past' || lab.phase.is === 'replaying') return;
      const host = firstHostOf(page, step);
      if (host !== undefined) terminals.show(host);
      terminals.forgetChoice();
      // It may have been scrolled back to the last step's output.
      terminals.screenOf(terminals.active)?.follow();
    });
  });
  suggestOncePrepared(page, runner);
  transcript.onCommand(({ command, output, isReplayed }) => {
    // Once the file has been handed to the swarm, the cluster is what to look at.
    const hasCreated = /\b(config|secret) create\b/.test(command) && /^[\da-z]{25}$/m.test(output);
    if (!isReplayed && (hasCreated || /^(Creating|Updating) service /m.test(output))) leaveEditor(page);
  });
}

/** A step's set-up may add its first host, power it on, or start the task that decides which host it is. */
function suggestOncePrepared(page: LabPage, runner: LessonRunner): void {
  const { lab, terminals } = page;
  let [wasPreparing, hasTyped] = [false, false];
  effect(() => {
    if (lab.phase.is === 'preparing') {
      wasPreparing = true;
      hasTyped ||= terminals.queuedKeys(terminals.active) !== '';
      return;
    }
    const isDue = wasPreparing && !hasTyped && lab.phase.is === 'live';
    wasPreparing = hasTyped = false;
    untracked(() => {
      const host = isDue ? firstHostOf(page, runner.shownStep) : undefined;
      if (host !== undefined) terminals.suggest(host);
    });
  });
}

/** The host of the first command in a step's text, unless it is powered off, not known yet, or the learner's to choose. */
function firstHostOf({ lab }: LabPage, step: string): string | undefined {
  const command = document
    .querySelector(`.${lessonTextCss.step}[data-step="${CSS.escape(step)}"]`)
    ?.querySelector<HTMLElement>(
      `[data-run]:not(.${lessonTextCss.introduction} *, .${proseCss.callout} *, .${goalCss.goal} *, .${lessonTextCss.afterwards} *)`,
    );
  const blanks = blanksAround(command);
  const place = blanks && choosesHost(blanks) ? undefined : command?.dataset['host'];
  const view = lab.run?.view;
  if (place === undefined || !view) return place;
  const host = hostAt(place, view);
  return host !== undefined && view.hosts[host]?.powered ? host : undefined;
}

function leaveEditor({ layout, editor }: LabPage): void {
  if (layout.upperView.value === 'editor' && !editor.edits) layout.upperView.value = 'map';
}
