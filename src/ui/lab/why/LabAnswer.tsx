import type { JSX } from 'preact';
import { useMemo, useState } from 'preact/hooks';
import type { Chain, WhyQuestion } from '../../../lab/why/types.ts';
import { describe } from '../../../why/describe.ts';
import type { Explanation } from '../../../why/types.ts';
import { CommandBlock } from '../../lesson/text/CommandBlock.tsx';
import { whyWords } from '../../words/sections/why.ts';
import { useLab } from '../context.tsx';
import { AnswerBody, NoAnswer, tellsEvents } from './AnswerBody.tsx';
import type { TestClaim } from './Counterfactuals.tsx';
import { ReplayBar } from './EventChain.tsx';
import { StaleNotice } from './StaleNotice.tsx';
import { useIllustration } from './use-illustration.ts';
import { useWalk } from './use-walk.ts';
import * as css from './why.module.css';

/** The answer to the question that a lab was asked. */
export function LabAnswer(): JSX.Element | null {
  const { why, locale } = useLab();
  if (!why.inquiry.value) return null;
  const { id, question, answer } = why.inquiry.value;
  if (typeof answer === 'object') return <Explained key={`${id} ${locale}`} chain={answer} question={question} />;
  return <NoAnswer state={answer} share={why.progress.share.value} askAgain={() => void why.ask(question)} />;
}

function Explained({ chain, question }: { chain: Chain; question: WhyQuestion }): JSX.Element {
  const { lab, why, timeline, capabilities, locale, lesson: runner, advice } = useLab();
  const explanation = useMemo(() => describe(chain, locale), [chain, locale]);
  const { events, commands } = explanation;
  const walk = useWalk(events);
  useIllustration(chain);
  // A mistake in the command line itself is no decision of the cluster, but the terminal's tip may know it.
  const [tip] = useState(() => (question.about === 'command' ? advice.tip.peek()?.[locale] : undefined));
  const isOver = question.about !== 'traffic' && /^(request\.|command\.(failed|interrupted))/.test(chain.question.kind);
  const goTo = capabilities.canControlTime ? walk.goTo : undefined;
  const times = { start: timeline.start, origin: timeline.origin, shown: why.shownEvent.value, goTo };
  const test: TestClaim = async (claim) => {
    lab.requests.endVisit();
    await lab.requests.arrived();
    return lab.why.counterfactuals(claim);
  };
  return (
    <>
      <AnswerBody {...{ chain, explanation, times, test, tip }} ownLesson={runner?.lesson.id}>
        {commands.length > 0 && <Commands commands={commands} />}
      </AnswerBody>
      {!isOver && <StaleNotice question={question} service={chain.question.facts['service']} />}
      {tellsEvents(explanation) && <ReplayBar {...{ events, walk }} />}
    </>
  );
}

function Commands({ commands }: Pick<Explanation, 'commands'>): JSX.Element {
  const { lab, why, layout, locale, commands: queue } = useLab();
  /** Unlike the page's other Run buttons, these return to the present first, and close a sheet that hides the terminal. */
  const run = async (event: MouseEvent): Promise<void> => {
    const button = (event.target as Element).closest<HTMLElement>('[data-run]');
    if (!button) return;
    event.stopPropagation();
    if (event.detail > 1) return;
    lab.requests.endVisit();
    if (getComputedStyle(button.closest(`.${css.whyPanel}`)!).position === 'fixed') why.close();
    if (!(await lab.requests.arrived())) return;
    queue.add({ host: button.dataset['host']!, line: button.dataset['run']! });
    layout.revealTerminal();
  };
  return (
    <div class="why-commands" onClickCapture={(event) => void run(event)}>
      <h3>{whyWords[locale].commands}</h3>
      {commands.map((command, i) => (
        <CommandBlock key={i} {...command} locale={locale} />
      ))}
    </div>
  );
}
