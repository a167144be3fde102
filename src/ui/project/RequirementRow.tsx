import type { JSX } from 'preact';
import { Icon } from '../controls/icons.tsx';
import { lazy } from '../controls/lazy.tsx';
import { richText } from '../controls/RichText.tsx';
import { useLab } from '../lab/context.tsx';
import { tallyOf } from '../lab/map/visitors/DrillStrip.tsx';
import { fill } from '../words/index.ts';
import { projectWords } from '../words/sections/project.ts';
import type { Requirement } from './requirements.ts';
import type { Score } from './use-scores.ts';
import * as goalCss from '../lesson/goal/goal.module.css';
import * as css from './project.module.css';

const FailureCause = lazy(() => import('./FailureCause.tsx'));
const RefusalTip = lazy(() => import('./RefusalTip.tsx'));

/** The page of a lesson that a check points to, if the course has it. */
export type LinkTo = (lesson: string) => { readonly title: string; readonly href: string } | undefined;

const icons = { met: 'check', open: 'circle', failed: 'cross' } as const;

interface Props {
  row: Requirement;
  /** Its result in a test that has since been undone. */
  former: Requirement | undefined;
  score: Score | undefined;
  linkTo: LinkTo;
  /** Whether Why? is asked about its failure. */
  isExplained: boolean;
  onWatch: () => void;
}

/** One check of a test, with its result and where to go from there. */
export function RequirementRow({ row, former, score, linkTo, isExplained, onWatch }: Props): JSX.Element {
  const { words, state, output, taughtIn, promisedIn, inquiry, refusal, run } = row;
  const reason = (isExplained && inquiry?.symptom) || row.reason;
  const { locale, t } = useLab();
  const w = projectWords[locale];
  const links = taughtIn.flatMap((id) => linkTo(id) ?? []);
  const origin = state === 'failed' && promisedIn !== undefined ? linkTo(promisedIn) : undefined;
  return (
    <li class={state === 'met' ? goalCss.ok : goalCss.no} data-state={state}>
      <Icon name={icons[state]} size={14} />
      <span>
        <span class="vh">{{ met: t.checkMet, open: t.toDo, failed: w.failed }[state]} </span>
        {richText(words)}
        {reason && <small class={css.reason}>{richText(reason)}</small>}
        {state === 'open' && former?.state === 'failed' && former.reason && (
          <small>
            {w.lastTime} {richText(former.reason)}
          </small>
        )}
        {output && <samp>{output}</samp>}
        {refusal && <RefusalTip refusal={refusal} t={t} />}
        {isExplained && inquiry && <FailureCause inquiry={inquiry} t={t} />}
        {run && (
          <small>
            {tallyOf(run.report, t).map(({ text }) => `${text}\u00a0· `)}
            <button
              type="button"
              class={css.link}
              aria-label={`${w.watch}: ${words.replaceAll('`', '')}`}
              onClick={onWatch}
            >
              {w.watch}
            </button>
          </small>
        )}
        {score && (
          <small class={css.score}>
            {fill(w.score.own, { result: fill(w.score[score.of], { n: score.own }) })}{' '}
            {fill(score.own > score.ours ? w.score.ours : score.own < score.ours ? w.score.beaten : w.score.matched, {
              n: score.ours,
            })}
          </small>
        )}
        {origin && (
          <small class={css.taughtIn}>
            {w.promisedIn} <a href={origin.href}>{origin.title}</a>
          </small>
        )}
        {links.length > 0 && (
          <small class={css.taughtIn}>
            {w.taughtIn}{' '}
            {links.map(({ href, title }) => (
              <a key={href} href={href}>
                {title}
              </a>
            ))}
          </small>
        )}
      </span>
    </li>
  );
}
