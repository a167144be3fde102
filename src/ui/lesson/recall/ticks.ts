import { effect } from '@preact/signals';
import { isSwarmWide } from '../../../shell/same-command.ts';
import type { LabPage } from '../../lab/lab-page.ts';
import { withWholeLine, type FinishedCommand } from '../../lab/terminal/transcript.ts';
import { fillsBlanks } from './fills-blanks.ts';
import { commandsOf, matcherOf } from './taught-commands.ts';
import * as css from './recall.module.css';

/** Docker's replies to a command that is mistyped or on the wrong host. Other errors may be what a step is about. */
const refusal = /^unknown (shorthand )?flag|^Usage: |not a swarm manager|No such container/m;

const noEngine = /^(Cannot connect to the Docker daemon|failed to connect to the docker API)/m;

/** Ctrl-C, with status 130, only stops the waiting. */
const hasFailed = ({ exit = 0 }: FinishedCommand): boolean => exit !== 0 && exit !== 130;

/**
 * Ticks the commands that the text leaves to the learner, once they have run them.
 * @returns a function that stops it
 */
export function tickAnswers({ lesson, transcript, announcer }: LabPage): () => void {
  return effect(() => {
    if (!lesson) return;
    const step = lesson.shownStep;
    const ran = transcript
      .commandsIn(step)
      .map(withWholeLine)
      .filter(({ output }) => !refusal.test(output));
    const tick = (box: Element | null, by: FinishedCommand | undefined): void => {
      const label = box?.querySelector<HTMLElement>(`.${css.recalled}`);
      if (!label) return;
      if (by && !by.isReplayed && label.hidden) announcer.say(label.textContent.trim());
      label.hidden = !by;
    };
    const asked: string[] = [];
    for (const button of document.querySelectorAll<HTMLElement>(
      `[data-step="${CSS.escape(step)}"] [data-template] [data-run]`,
    )) {
      const { run = '', host = '', fails } = button.dataset;
      const block = button.closest<HTMLElement>('[data-template]')!;
      const isAnyHost = host.startsWith('@') || isSwarmWide(run);
      const isOnHost = (each: FinishedCommand): boolean =>
        each.host === host || (isAnyHost && !noEngine.test(each.output));
      const answers = ran.filter(
        (each) =>
          isOnHost(each) &&
          (fails !== undefined || !hasFailed(each)) &&
          fillsBlanks(each.command, block.dataset['template']!),
      );
      // A command that is asked for twice has to be run twice.
      tick(block, answers[asked.filter((each) => each === host + run).length]);
      asked.push(host + run);
    }
    // The look back at the last lesson asks for commands with any values.
    for (const box of document.querySelectorAll<HTMLElement>(`.${css.lookBack}[open] [data-usage]`)) {
      const usage = box.dataset['usage']!;
      tick(
        box,
        ran.find(({ command }) => commandsOf(command).some(matcherOf({ usage }))),
      );
    }
  });
}
