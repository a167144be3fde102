import type { JSX } from 'preact';
import { useEffect, useRef } from 'preact/hooks';
import type { WhyQuestion } from '../../../lab/why/types.ts';
import { fill } from '../../words/index.ts';
import { useOptionalStage } from '../context.tsx';
import type { Subject } from './subjects.ts';
import * as css from './why.module.css';

/** Finds a question's button again after the map has been redrawn. */
export const keyOf = (question: WhyQuestion): string => Object.values(question).join(' ');

interface Props extends Subject {
  /** Whether it appears because the learner has shown interest in its subject. */
  isExpected?: boolean;
  /** Replaces the usual description for screen readers. */
  label?: string;
}

/** Asks why something is as it is. It's absent where the lab doesn't answer. */
export function WhyButton({ question, name = '', isExpected = false, label }: Props): JSX.Element | null {
  const stage = useOptionalStage();
  const why = stage?.why;
  const button = useRef<HTMLButtonElement>(null);
  useEffect(() => {
    // The course may still be hiding the button.
    if (isExpected && button.current?.offsetParent) why?.prepare?.();
  }, [isExpected, why]);
  if (!stage || !why) return null;
  const w = stage.t.why;
  const { about } = question;
  const purpose = label ?? fill(w[about === 'name' ? 'node' : about === 'traffic' ? 'visit' : about], { name });
  const prepare = (): void => why.prepare?.();
  return (
    <button
      type="button"
      class={css.askWhy}
      ref={button}
      data-control="why"
      data-why={keyOf(question)}
      aria-label={`${w.label} ${purpose}`}
      onPointerEnter={prepare}
      onFocus={prepare}
      onClick={() => void why.ask(question)}
    >
      {w.label}
    </button>
  );
}
