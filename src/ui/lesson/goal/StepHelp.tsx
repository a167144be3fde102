import type { ComponentChildren, JSX } from 'preact';
import { hintLevels } from '../../../lessons/model/hints.ts';
import { Icon } from '../../controls/icons.tsx';
import { MoreMenu } from '../../controls/MoreMenu.tsx';
import { useLesson } from '../../lab/context.tsx';
import type { Messages } from '../../words/index.ts';
import * as css from './dock.module.css';

interface Props {
  step: string;
  t: Messages;
  /** Whether the hints are in the menu too, to leave room for another button. */
  isCompact?: boolean;
  /** A step without checks has neither hints nor a solution. */
  hasGoal?: boolean;
  /** More entries for the menu. */
  children?: ComponentChildren;
}

/** A button that opens a step's hints one by one and then its solution, and a menu with what is rarely needed. */
export function StepHelp({ step, t, isCompact = false, hasGoal = true, children }: Props): JSX.Element {
  const runner = useLesson();
  const own = runner?.lesson.steps[runner.indexOf(step)];
  const level = runner?.progress.hintLevel(step) ?? 0;
  // A question may need no command: then there is nothing to show in blanks or as the solution.
  const isSolvable = hasGoal && own?.solution.length !== 0;
  const hints = !hasGoal || own?.unaided ? 0 : isSolvable ? hintLevels - 1 : 1;
  const isWhyNext =
    runner?.lesson.kind === 'challenge' && hints > 0 && level === hints && !runner.progress.isWhyOpen(step);
  const hasHint = level < hints || isWhyNext;
  const hasSolution = isSolvable && level < hintLevels;
  const open = (next: number): void => runner?.progress.openHint(runner.shownStep, next);
  const openNext = (): void => (isWhyNext ? runner.progress.openWhy(step) : open(hasHint ? level + 1 : hintLevels));
  const label = !hasHint ? t.solution : level === 0 ? t.hint : t.nextHint;
  const hasButton = !isCompact && (hasHint || (hasSolution && hints > 0));
  return (
    <>
      {hasButton && (
        <button
          type="button"
          class={`btn ${css.hint}`}
          // A double click must not give away more than was asked for.
          onClick={({ detail }) => detail < 2 && openNext()}
        >
          {label}
        </button>
      )}
      <MoreMenu id="step-menu" label={t.stepMenu}>
        {children}
        {isCompact && hasHint && (
          <button type="button" class="btn quiet" onClick={openNext}>
            <Icon name="bulb" size={14} />
            {label}
          </button>
        )}
        {hasSolution && (hasHint || !hasButton) && (
          <button type="button" class="btn quiet" onClick={() => open(hintLevels)}>
            <Icon name="eye" size={14} />
            {t.solution}
          </button>
        )}
        <button type="button" class="btn quiet" onClick={() => runner?.restartStep()}>
          <Icon name="reset" size={14} />
          {t.resetStep}
        </button>
      </MoreMenu>
    </>
  );
}
