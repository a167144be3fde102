import type { JSX } from 'preact';
import { useLayoutEffect, useRef } from 'preact/hooks';
import type { WhyQuestion } from '../../../lab/why/types.ts';
import { followInPage } from '../../embedded/growing.ts';
import type { Messages } from '../../words/index.ts';
import { useLab } from '../context.tsx';
import { loadWhy } from '../lazy-panes.ts';
import { useWarmUp } from './use-warm-up.ts';
import { keyOf } from './WhyButton.tsx';
import { WhyPanel } from './WhyPanel.tsx';
import * as hostCss from '../map/host.module.css';
import * as terminalCss from '../terminal/terminal.module.css';
import './why-layout.module.css';

/** The place of the Why? panel, inside `.lab`. */
export function WhySlot({ t }: { t: Messages }): JSX.Element | null {
  const { why, lab } = useLab();
  const { id, question } = why.inquiry.value ?? {};
  const panel = useRef<HTMLDivElement>(null);
  const asked = useRef<WhyQuestion>();
  useLayoutEffect(() => void (why.loadPanel.value = loadWhy), [why]);
  useWarmUp();
  const shown = question && (why.shownEvent.value === undefined ? 'answer' : 'event');
  useLayoutEffect(() => {
    // The page's styles make room for the panel.
    const { dataset } = document.documentElement;
    if (shown) dataset['whyPanel'] = shown;
    return () => void delete dataset['whyPanel'];
  }, [shown]);
  useLayoutEffect(() => {
    const before = asked.current;
    asked.current = question;
    if (question) {
      // A sheet takes room from the map, which should go on showing the subject.
      document.activeElement?.closest(`.${hostCss.host}`)?.scrollIntoView({ block: 'nearest' });
      followInPage(panel.current!);
      return panel.current!.focus({ preventScroll: true });
    }
    if (!before || document.activeElement !== document.body) return;
    const focused = focusSubject(before);
    // The subject may not exist until the lab is back in the present.
    if (!lab.isReady)
      void lab.requests
        .arrived()
        .then(() =>
          requestAnimationFrame(
            () => (!focused?.isConnected || document.activeElement === focused) && focusSubject(before),
          ),
        );
  }, [id, question, lab]);
  if (!question) return null;
  return <WhyPanel t={t} panel={panel} onClose={() => why.close()} />;
}

/** Moves the focus to a question's button or, if that is gone, to the map or the terminal. */
function focusSubject(question: WhyQuestion): HTMLElement | undefined {
  const [map, terminal] = ['[data-target][tabindex="0"]', `.${terminalCss.screen}:not([hidden])`];
  const target = [
    `[data-why="${CSS.escape(keyOf(question))}"]`,
    question.about === 'command' ? terminal : map,
    '#map',
    terminal,
  ]
    .flatMap((selector) => [...document.querySelectorAll<HTMLElement>(selector)])
    .find((each) => each.checkVisibility({ visibilityProperty: true }));
  target?.focus();
  return target;
}
