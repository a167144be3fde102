import type { JSX } from 'preact';
import { Icon } from '../controls/icons.tsx';
import { lazy } from '../controls/lazy.tsx';
import { richText } from '../controls/RichText.tsx';
import { useLab } from '../lab/context.tsx';
import { tallyOf } from '../lab/map/visitors/DrillStrip.tsx';
import { projectWords } from '../words/sections.ts';
import type { Requirement } from './requirements.ts';

const FailureCause = lazy(() => import('./FailureCause.tsx'));

/** The page of a lesson that a check points to, if the course has it. */
export type LinkTo = (lesson: string) => { readonly title: string; readonly href: string } | undefined;

const icons = { met: 'check', open: 'circle', failed: 'cross' } as const;

interface Props {
  row: Requirement;
  linkTo: LinkTo;
  /** Whether Why? is asked about its failure. */
  isExplained: boolean;
  onWatch: () => void;
}

/** One check of a test, with its result and where to go from there. */
export function RequirementRow({ row, linkTo, isExplained, onWatch }: Props): JSX.Element {
  const { words, state, reason, output, taughtIn, promisedIn, inquiry, run } = row;
  const { locale, t } = useLab();
  const w = projectWords[locale];
  const links = taughtIn.flatMap((id) => linkTo(id) ?? []);
  const origin = state === 'failed' && promisedIn !== undefined ? linkTo(promisedIn) : undefined;
  return (
    <li class={state === 'met' ? 'ok' : 'no'} data-state={state}>
      <Icon name={icons[state]} size={14} />
      <span>
        <span class="vh">{{ met: t.checkMet, open: t.toDo, failed: w.failed }[state]} </span>
        {richText(words)}
        {reason && <small class="reason">{richText(reason)}</small>}
        {output && <samp>{output}</samp>}
        {isExplained && inquiry && <FailureCause inquiry={inquiry} t={t} />}
        {run && (
          <small>
            {tallyOf(run.report, t).map(({ text }) => `${text} · `)}
            <button
              type="button"
              class="link"
              aria-label={`${w.watch}: ${words.replaceAll('`', '')}`}
              onClick={onWatch}
            >
              {w.watch}
            </button>
          </small>
        )}
        {origin && (
          <small class="taught-in">
            {w.promisedIn} <a href={origin.href}>{origin.title}</a>
          </small>
        )}
        {links.length > 0 && (
          <small class="taught-in">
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
