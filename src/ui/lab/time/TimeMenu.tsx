import type { ComponentChildren, JSX, TargetedKeyboardEvent } from 'preact';
import { Icon } from '../../controls/icons.tsx';
import { lazy } from '../../controls/lazy.tsx';
import { fill, type Messages } from '../../words/index.ts';
import { useLab } from '../context.tsx';
import { LabMenu, labMenuId } from '../LabMenu.tsx';
import * as segmentedCss from '../../controls/segmented.module.css';
import * as terminalCss from '../terminal/terminal.module.css';
import * as css from './time.module.css';

const EarlierLabs = lazy(() => import('./EarlierLabs.tsx'));
const speeds = [1, 10, 100, 1000];

/** The time bar's rarely needed controls: speed, step, the page's own buttons, reset and earlier labs. */
export function TimeMenu(props: { t: Messages; onReset: () => void; children: ComponentChildren }): JSX.Element {
  const { t, onReset, children } = props;
  const { lab } = useLab();
  return (
    <LabMenu t={t}>
      <SpeedChoice t={t} />
      <button type="button" class="btn quiet" data-control="speed" data-stays-open onClick={() => lab.step()}>
        <Icon name="step" />
        {t.step}
      </button>
      {children}
      <button type="button" class="btn quiet" title={t.resetLab} onClick={onReset}>
        <Icon name="reset" />
        {t.reset}
      </button>
      <EarlierLabsSlot t={t} />
    </LabMenu>
  );
}

/** The part of a lab's menu that lists the earlier labs, if there are any. */
export function EarlierLabsSlot({ t }: { t: Messages }): JSX.Element | null {
  return useLab().timeline.earlierLabs.length > 0 ? <EarlierLabs t={t} /> : null;
}

/** Shows a speed other than the normal one beside the clock, and opens the menu. */
export function SpeedButton({ t }: { t: Messages }): JSX.Element | null {
  const { speed } = useLab().lab.time;
  if (speed === 1) return null;
  const label = fill(t.speedNow, { n: speed });
  return (
    <button type="button" class={`btn s ${css.speed}`} popovertarget={labMenuId} aria-label={label} title={label}>
      {speed}×
    </button>
  );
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
    <div class={terminalCss.menuRow} data-control={time.speed === 1 ? 'speed' : undefined}>
      <span class="grow">{t.speed}</span>
      <div class={segmentedCss.seg} role="radiogroup" aria-label={t.speed} onKeyDown={onKeyDown}>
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
    </div>
  );
}
