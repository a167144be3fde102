import { useEffect, useRef, useState } from 'preact/hooks';
import type { ComponentChildren, JSX } from 'preact';
import { isByLearner, markedStep } from '../../../client/script.ts';
import type { ScriptLine } from '../../../lab/index.ts';
import { Icon } from '../../controls/icons.tsx';
import { lazy } from '../../controls/lazy.tsx';
import type { Messages } from '../../words/index.ts';
import { useLab } from '../context.tsx';
import { elapsed } from './elapsed.ts';
import { timeUsedBy, type ShownTime } from './step-time.ts';
import { SpeedButton, TimeMenu } from './TimeMenu.tsx';
import { UndoButton } from './UndoButton.tsx';
import * as moreMenuCss from '../../controls/more-menu.module.css';
import * as smallToolbarCss from './small-toolbar.module.css';
import * as css from './time.module.css';

const Timeline = lazy(() => import('./Timeline.tsx'));

interface Props {
  t: Messages;
  /** What Reset does. By default it starts the lab over. */
  onReset?: (() => void) | undefined;
  /** For a lab that is there to be watched. */
  neverRests?: boolean;
  /** Further buttons for the menu, before Reset. */
  children?: ComponentChildren;
}

/**
 * Pause, fast-forward, the clock, the timeline, undo, and a menu with the rest. While the focus is in the bar, Space
 * pauses and `.` runs one event.
 */
export function TimeBar({ t, onReset, neverRests = false, children }: Props): JSX.Element {
  const { lab, timeline, fastForward, layout, challenge } = useLab();
  const { time } = lab;
  // The sign of a rest is in the terminal, so that has to be in sight of whoever watches the cluster.
  const isWatched = layout.expanded.value === 'map' && layout.upperView.value !== 'editor';
  // A challenge's result is the time on this clock.
  const mayRest = !neverRests && !challenge && !isWatched;
  useEffect(() => {
    time.keepRunning('page', !mayRest);
    return () => time.keepRunning('page', true);
  }, [time, mayRest]);
  const stopped = time.isPaused || (lab.isReady && lab.isStopped);
  const onKeyDown = (event: KeyboardEvent): void => {
    if (event.target instanceof Element && event.target.closest(`.${moreMenuCss.moreMenu}, [popovertarget], dialog`))
      return;
    if (event.key === '.') lab.step();
    else if (event.key === ' ') time.setPaused(!stopped);
    else return;
    event.preventDefault();
  };
  // Once the learner has made an input, Undo stays: after an undo the script is empty, and removing the button would
  // lose the focus.
  const used = useRef(false);
  used.current ||= timeline.earlierLabs.length > 0 || (lab.phase.is !== 'preparing' && hasOwnInput(lab.lines));
  const [shown, showTimeline] = useShownTime();
  const pauseLabel = stopped ? t.resume : t.pause;
  const skipLabel = time.isFastForwarding ? t.stopSkipping : t.settle;
  return (
    // Keys bubble up from the buttons inside; the bar itself takes no focus.
    // oxlint-disable-next-line jsx-a11y/no-noninteractive-element-interactions
    <div class={css.time} role="group" aria-label={t.time} data-shows={shown} onKeyDown={onKeyDown}>
      <button
        type="button"
        class={stopped ? `btn s ${css.pause} primary` : `btn s ${css.pause} quiet`}
        data-control={stopped ? undefined : 'speed'}
        aria-label={pauseLabel}
        title={pauseLabel}
        onClick={() => time.setPaused(!stopped)}
      >
        <Icon name={stopped ? 'play' : 'pause'} />
        <span>{pauseLabel}</span>
      </button>
      <button
        type="button"
        class={`btn s quiet ${css.fastForward}`}
        data-control="fast-forward"
        aria-label={skipLabel}
        aria-pressed={time.isFastForwarding}
        title={skipLabel}
        onClick={() => fastForward.toggle()}
      >
        <Icon name={time.isFastForwarding ? 'stop' : 'skip'} />
        <span>{t.settleShort}</span>
      </button>
      <span class={css.clock} data-control="speed">
        <Elapsed />
      </span>
      <SpeedButton t={t} />
      <div class={css.history}>{used.current && <Timeline t={t} />}</div>
      {used.current && <UndoButton t={t} />}
      <TimeMenu t={t} onReset={onReset ?? (() => lab.restart())}>
        <button
          type="button"
          class={`btn quiet ${smallToolbarCss.showTime}`}
          data-control={shown === 'timeline' ? undefined : 'timeline'}
          aria-pressed={shown === 'timeline'}
          onClick={() => showTimeline(shown !== 'timeline')}
        >
          <Icon name="clock" />
          {t.showTime}
        </button>
        {children}
      </TimeMenu>
      {layout.dialog.value}
    </div>
  );
}

/** The files that a lesson's set-up writes look like the learner's, but come before its first step. */
const hasOwnInput = (lines: readonly ScriptLine[]): boolean =>
  lines.slice(lines.findIndex(({ input }) => markedStep(input, 'step') !== undefined) + 1).some(isByLearner);

/** What a small window shows outside the menu, and a function that shows or hides the timeline whatever the step. */
function useShownTime(): [ShownTime, (isShown: boolean) => void] {
  const { lab, diagrams } = useLab();
  const [choice, choose] = useState<boolean>();
  // The timeline is the way back to the present. It stays afterwards, since a finger may still be on it.
  const isPast = lab.phase.is === 'past' && !lab.requests.isVisiting;
  useEffect(() => void (isPast && choose(true)), [isPast]);
  const used = timeUsedBy(diagrams.step);
  return [choice ? 'timeline' : choice === false && used === 'timeline' ? undefined : used, choose];
}

/** The lab's time. It is a component of its own because it is redrawn ten times a second. */
function Elapsed(): JSX.Element {
  const { lab, timeline } = useLab();
  const { phase } = lab;
  // Drawing the racing clock of a preparation would slow it down.
  const clock = phase.is === 'preparing' ? lab.clock.peek() : lab.clock.value;
  const now = phase.is === 'replaying' ? phase.until : (clock?.now ?? 0);
  // A small window leaves out the prefix, an hour of zero and the fraction.
  const [, start, middle, end] = /^(T\+(?:00:)?)?([^.]*)(.*)$/.exec(elapsed(Math.max(0, now - timeline.origin)))!;
  return (
    <>
      <span>{start}</span>
      {middle}
      <span>{end}</span>
    </>
  );
}
