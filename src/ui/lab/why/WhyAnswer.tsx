import type { JSX } from 'preact';
import { useLayoutEffect, useMemo, useRef, useState } from 'preact/hooks';
import type { Chain, WhyQuestion } from '../../../lab/why/types.ts';
import { describe } from '../../../why/describe.ts';
import type { Explanation } from '../../../why/types.ts';
import { CommandBlock } from '../../lesson/text/CommandBlock.tsx';
import { whyWords } from '../../words/sections.ts';
import { useLab } from '../context.tsx';
import { EventChain, ReplayBar } from './EventChain.tsx';
import { Counterfactuals } from './Counterfactuals.tsx';
import { lessonLink } from './lesson-links.ts';
import { Sentence } from './Sentence.tsx';
import { StaleNotice } from './StaleNotice.tsx';
import { useIllustration } from './use-illustration.ts';
import { useWalk } from './use-walk.ts';
import { siteRoot } from '../environment.ts';

/** A list of only such events would just repeat the answer. */
const mereOutcomes =
  /^(unknown\.|engine\.refused|program\.(exited|complained|running|interrupted|succeeded)|net\.bad-address)/;

/** The content of the Why? panel. */
export default function WhyAnswer(): JSX.Element | null {
  const { why, locale } = useLab();
  const w = whyWords[locale];
  if (!why.inquiry.value) return null;
  const { id, question, answer } = why.inquiry.value;
  if (typeof answer === 'object') return <Explained key={`${id} ${locale}`} chain={answer} question={question} />;
  return (
    <div class="why-body">
      <p role="status">{answer === 'pending' ? w.working : w.failed}</p>
      {answer === 'failed' && (
        <button type="button" class="btn" onClick={() => void why.ask(question)}>
          {w.askAgain}
        </button>
      )}
    </div>
  );
}

function Explained({ chain, question }: { chain: Chain; question: WhyQuestion }): JSX.Element {
  const { locale, lesson: runner, advice } = useLab();
  const w = whyWords[locale];
  const explanation = useMemo(() => describe(chain, locale), [chain, locale]);
  const { events, table, commands, lesson } = explanation;
  const walk = useWalk(events);
  useIllustration(chain);
  const link = lesson && lesson !== runner?.lesson.id && lessonLink(lesson, siteRoot());
  const hasEvents = !events.every(({ kind }) => mereOutcomes.test(kind));
  // A mistake in the command line itself is no decision of the cluster, but the terminal's tip may know it.
  const [tip] = useState(() => (question.about === 'command' ? advice.tip.peek()?.[locale] : undefined));
  const isOver = question.about !== 'traffic' && /^(request\.|command\.(failed|interrupted))/.test(chain.question.kind);
  const body = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => {
    // A screen reader then reads the question and the answer. A learner who is typing again isn't interrupted.
    if (document.activeElement?.matches('.why-panel')) body.current!.focus({ preventScroll: true });
  }, []);
  return (
    <>
      {/* oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- It scrolls, so the keyboard must reach it. */}
      <div class="why-body" ref={body} role="group" aria-labelledby="why-question why-answer" tabIndex={0}>
        <h2 id="why-question">
          <Sentence text={explanation.question} />
        </h2>
        <p id="why-answer">
          <Sentence text={hasEvents ? explanation.answer : (tip ?? explanation.answer)} />
        </p>
        {hasEvents && (
          <>
            <h3>{w.events}</h3>
            <EventChain {...{ events, walk }} />
          </>
        )}
        {chain.claim && <Counterfactuals chain={chain} claim={chain.claim} />}
        {table && <DecisionTable {...table} />}
        {commands.length > 0 && <Commands commands={commands} />}
        {link && (
          <p class="why-lesson">
            {w.lesson}{' '}
            <a href={link.href} target="_blank" rel="noopener noreferrer">
              {link.title ?? w.openLesson}
              <span class="vh"> {w.newTab}</span>
            </a>
          </p>
        )}
      </div>
      {!isOver && <StaleNotice question={question} service={chain.question.facts['service']} />}
      {hasEvents && <ReplayBar {...{ events, walk }} />}
    </>
  );
}

function DecisionTable({ title, columns, rows }: NonNullable<Explanation['table']>): JSX.Element {
  const w = whyWords[useLab().locale];
  return (
    <>
      <h3 id="why-table">{title}</h3>
      <table class="data-table" aria-labelledby="why-table">
        <thead>
          <tr>
            {columns.map((column) => (
              <th key={column} scope="col">
                {column}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {rows.map(({ cells, verdict }, row) => (
            <tr key={row} data-verdict={verdict}>
              {columns.map((column, i) => (
                <td key={column}>
                  <Sentence text={cells[i] ?? ''} />
                  {i === 0 && verdict === 'chosen' && <b> {w.chosen}</b>}
                </td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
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
    lab.endVisit();
    if (getComputedStyle(button.closest('.why-panel')!).position === 'fixed') why.close();
    if (!(await lab.arrived())) return;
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
