import type { ComponentChildren, JSX } from 'preact';
import { useLayoutEffect, useRef } from 'preact/hooks';
import type { Chain } from '../../../lab/why/types.ts';
import type { Explanation } from '../../../why/types.ts';
import { whyWords } from '../../words/sections/why.ts';
import { useStage } from '../context.tsx';
import { Progress } from '../../controls/Progress.tsx';
import { siteRoot } from '../environment.ts';
import { Counterfactuals, type TestClaim } from './Counterfactuals.tsx';
import { EventChain, type ChainTimes } from './EventChain.tsx';
import { lessonLink } from './lesson-links.ts';
import { Sentence } from './Sentence.tsx';
import * as clusterTableCss from '../map/cluster-table.module.css';
import * as css from './why.module.css';

/** A list of only such events would just repeat the answer. */
const mereOutcomes =
  /^(unknown\.|engine\.refused|program\.(exited|complained|running|interrupted|succeeded)|net\.bad-address)/;

export const tellsEvents = ({ events }: Explanation): boolean => !events.every(({ kind }) => mereOutcomes.test(kind));

/** What the panel says while it has no answer. */
export function NoAnswer(props: {
  state: 'pending' | 'failed';
  share: number | undefined;
  askAgain: () => void;
}): JSX.Element {
  const { state, share, askAgain } = props;
  const { locale } = useStage();
  const w = whyWords[locale];
  return (
    <div class={css.whyBody}>
      <p role="status">{state === 'pending' ? w.working : w.failed}</p>
      {state === 'pending' && <Progress locale={locale} label={w.working} share={share} />}
      {state === 'failed' && (
        <button type="button" class="btn" onClick={askAgain}>
          {w.askAgain}
        </button>
      )}
    </div>
  );
}

interface Props {
  chain: Chain;
  explanation: Explanation;
  times: ChainTimes;
  test: TestClaim;
  /** Replaces an answer that has no events to tell. */
  tip?: string | undefined;
  /** The ID of the lesson that is open, which needs no link. */
  ownLesson?: string | undefined;
  /** The answer's commands. */
  children: ComponentChildren;
}

/** An answer to "Why?", about a lab or a replay. */
export function AnswerBody({ chain, explanation, times, test, tip, ownLesson, children }: Props): JSX.Element {
  const w = whyWords[useStage().locale];
  const { events, table, lesson } = explanation;
  const link = lesson && lesson !== ownLesson && lessonLink(lesson, siteRoot());
  const hasEvents = tellsEvents(explanation);
  const body = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => {
    // A screen reader then reads the question and the answer. A learner who is typing again isn't interrupted.
    if (document.activeElement?.matches(`.${css.whyPanel}`)) body.current!.focus({ preventScroll: true });
  }, []);
  return (
    // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- It scrolls, so the keyboard must reach it.
    <div class={css.whyBody} ref={body} role="group" aria-labelledby="why-question why-answer" tabIndex={0}>
      <h2 id="why-question">
        <Sentence text={explanation.question} />
      </h2>
      <p id="why-answer">
        <Sentence text={hasEvents ? explanation.answer : (tip ?? explanation.answer)} />
      </p>
      {hasEvents && (
        <>
          <h3>{w.events}</h3>
          <EventChain {...{ events, times }} />
        </>
      )}
      {chain.claim && <Counterfactuals chain={chain} claim={chain.claim} test={test} />}
      {table && <DecisionTable {...table} />}
      {children}
      {link && (
        <p class={css.whyLesson}>
          {w.lesson}{' '}
          <a href={link.href} target="_blank" rel="noopener noreferrer">
            {link.title ?? w.openLesson}
            <span class="vh"> {w.newTab}</span>
          </a>
        </p>
      )}
    </div>
  );
}

function DecisionTable({ title, columns, rows }: NonNullable<Explanation['table']>): JSX.Element {
  const w = whyWords[useStage().locale];
  return (
    <>
      <h3 id="why-table">{title}</h3>
      <table class={clusterTableCss.dataTable} aria-labelledby="why-table">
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
