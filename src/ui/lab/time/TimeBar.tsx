import { useRef } from 'preact/hooks';
import type { ComponentChildren, JSX, TargetedKeyboardEvent } from 'preact';
import { fill, type Messages } from '../../words/index.ts';
import { Icon } from '../../controls/icons.tsx';
import { elapsed } from './elapsed.ts';
import { isByLearner } from '../../../client/script.ts';
import { useLab } from '../context.tsx';
import { lazy } from '../../controls/lazy.tsx';

const Undo = lazy(() => import('./Undo.tsx'));
const speeds = [1, 10, 100, 1000];

interface Props {
  t: Messages;
  /** What Reset does. By default it starts the lab over. */
  onReset?: (() => void) | undefined;
  /** Further buttons, before Reset. */
  children?: ComponentChildren;
}

/** Pause, step, speed, clock, timeline, undo, reset. While the focus is in it, Space pauses and `.` runs one event. */
export function TimeBar({ t, onReset, children }: Props): JSX.Element {
  const { lab, timeline, fastForward } = useLab();
  const { time } = lab;
  const stopped = time.isPaused || (lab.isReady && lab.isStopped);
  const onKeyDown = (event: KeyboardEvent): void => {
    if (event.key === '.') lab.step();
    else if (event.key !== ' ' || event.target instanceof HTMLSelectElement) return;
    else time.setPaused(!stopped);
    event.preventDefault();
  };
  // Once the learner has made an input, Undo stays: after an undo the script is empty, and removing the button would
  // lose the focus.
  const used = useRef(false);
  used.current ||= timeline.earlierLabs.length > 0 || lab.lines.some(isByLearner);
  return (
    // Keys bubble up from the buttons inside; the bar itself takes no focus.
    // oxlint-disable-next-line jsx-a11y/no-noninteractive-element-interactions
    <div class="time" role="group" aria-label={t.time} onKeyDown={onKeyDown}>
      <button
        type="button"
        class="btn icon primary"
        data-control={stopped ? undefined : 'speed'}
        aria-label={stopped ? t.resume : t.pause}
        title={stopped ? t.resume : t.pause}
        onClick={() => time.setPaused(!stopped)}
      >
        <Icon name={stopped ? 'play' : 'pause'} />
      </button>
      <button
        type="button"
        class="btn icon hide-s"
        data-control="speed"
        aria-label={t.step}
        title={t.step}
        onClick={() => lab.step()}
      >
        <Icon name="step" />
      </button>
      <SpeedChoice t={t} />
      <select
        class="only-s"
        data-control="speed"
        aria-label={t.speed}
        value={time.speed}
        onChange={(event) => time.setSpeed(Number(event.currentTarget.value))}
      >
        {speeds.map((each) => (
          <option key={each} value={each}>
            {each}×
          </option>
        ))}
      </select>
      <button
        type="button"
        class="btn fast-forward"
        data-control="fast-forward"
        aria-label={time.isFastForwarding ? t.stopSkipping : t.settle}
        aria-pressed={time.isFastForwarding}
        title={time.isFastForwarding ? t.stopSkipping : t.settle}
        onClick={() => fastForward.toggle()}
      >
        <Icon name={time.isFastForwarding ? 'stop' : 'skip'} />
        <span>{t.settleShort}</span>
      </button>
      <span class="clock" data-control="speed">
        <Elapsed />
        <small>{time.isFastForwarding ? t.skipping : stopped ? t.paused : fill(t.speedNow, { n: time.speed })}</small>
      </span>
      {used.current ? <Undo t={t} /> : <span class="grow" />}
      {children}
      <button
        type="button"
        class="btn quiet s"
        aria-label={t.reset}
        title={t.resetLab}
        onClick={onReset ?? (() => lab.restart())}
      >
        <Icon name="reset" />
        <span class="hide-s">{t.reset}</span>
      </button>
    </div>
  );
}

/** The lab's time. It is a component of its own because it is redrawn ten times a second. */
function Elapsed(): JSX.Element {
  const { lab, timeline } = useLab();
  return <>{elapsed(Math.max(0, (lab.clock.value?.now ?? 0) - timeline.origin))}</>;
}

function SpeedChoice({ t }: { t: Messages }): JSX.Element {
  const { time } = useLab().lab;
  const onKeyDown = (event: TargetedKeyboardEvent<HTMLDivElement>): void => {
    const move = { ArrowRight: 1, ArrowUp: 1, ArrowLeft: -1, ArrowDown: -1 }[event.key];
    if (!move || event.altKey) return;
    event.preventDefault();
    const next = Math.min(speeds.length - 1, Math.max(0, speeds.indexOf(time.speed) + move));
    time.setSpeed(speeds[next]!);
    event.currentTarget.querySelectorAll<HTMLElement>('[role=radio]')[next]?.focus();
  };
  return (
    <div class="seg" data-control="speed" role="radiogroup" aria-label={t.speed} onKeyDown={onKeyDown}>
      {speeds.map((each) => (
        <button
          type="button"
          key={each}
          role="radio"
          aria-checked={time.speed === each}
          tabIndex={time.speed === each ? 0 : -1}
          onClick={() => time.setSpeed(each)}
        >
          {each}×
        </button>
      ))}
    </div>
  );
}
