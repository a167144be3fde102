import type { JSX } from 'preact';
import { useMemo } from 'preact/hooks';
import { illustrationOf } from '../../../lab/why/illustration.ts';
import type { Chain } from '../../../lab/why/types.ts';
import { describe } from '../../../why/describe.ts';
import { CommandBlock } from '../../lesson/text/CommandBlock.tsx';
import { whyWords } from '../../words/sections/why.ts';
import { AnswerBody, NoAnswer } from './AnswerBody.tsx';
import type { ReplayWhy } from './replay-why.ts';

/** The answer to a question about a moment of a replay. Its events' times move the player. */
export function ReplayAnswer({ why }: { why: ReplayWhy }): JSX.Element | null {
  if (!why.inquiry.value) return null;
  const { id, question, at, answer } = why.inquiry.value;
  if (typeof answer === 'object') return <Explained key={id} why={why} chain={answer} />;
  return <NoAnswer state={answer} share={why.progress.share.value} askAgain={() => void why.ask(question, at)} />;
}

function Explained({ why, chain }: { why: ReplayWhy; chain: Chain }): JSX.Element {
  const { locale, run } = why.player;
  const explanation = useMemo(() => describe(chain, locale), [chain, locale]);
  const { events, commands } = explanation;
  const goTo = (i: number): void => why.showEvent(i, events[i]!.at, illustrationOf(chain, chain.events[i]));
  const times = { start: run.from, origin: run.from, shown: why.shownEvent?.index, goTo };
  return (
    <AnswerBody {...{ chain, explanation, times }} test={(claim) => why.test(claim)}>
      {commands.length > 0 && <h3>{whyWords[locale].commands}</h3>}
      {commands.map((command, i) => (
        <CommandBlock key={i} {...command} locale={locale} hasButtons={false} />
      ))}
    </AnswerBody>
  );
}
