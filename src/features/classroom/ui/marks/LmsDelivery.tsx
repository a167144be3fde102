import type { JSX } from 'preact';
import { fill, type Locale } from '../../../../ui/words/index.ts';
import type { Gradebook, LmsStatus } from '../../model/marks/assignments.ts';
import { classWords, ltiWords } from '../../words/index.ts';
import { DeleteButton } from '../board/settings/DeleteButton.tsx';
import { useRequest } from '../state/use-request.ts';
import * as formsCss from '../../../../ui/controls/forms.module.css';
import * as css from './lms-delivery.module.css';
import * as marksCss from './marks.module.css';

interface Props {
  readonly locale: Locale;
  readonly book: Gradebook;
  readonly lms: LmsStatus;
  /** Asks the server, and then reads the gradebook again. */
  readonly request: (route: string, body?: object) => Promise<void>;
}

/** Which marks haven't reached the LMS's gradebook, and why. */
export function LmsDelivery({ locale, book, lms: { name, waiting, ungraded }, request }: Props): JSX.Element {
  const w = ltiWords[locale].board;
  const { problem, run } = useRequest(locale);
  const titleOf = (item: string): string => book.assignments.find((each) => each.item === item)?.title[locale] ?? item;
  const nameOf = (learner: string): string => book.rows.find(({ id }) => id === learner)?.name ?? '';
  const groups = (['kept', 'denied', 'refused', 'unreachable', 'sending'] as const)
    .map((kind) => ({ kind, marks: waiting.filter((each) => (each.problem ?? 'sending') === kind) }))
    .filter(({ marks }) => marks.length > 0);
  const failing = waiting.filter((each) => each.problem === 'refused' || each.problem === 'unreachable');
  const activities = new Map(failing.map(({ link, title, item }) => [link, title || titleOf(item)]));
  const hasProblems = groups.some(({ kind }) => kind !== 'sending');
  const delivered = ungraded.length > 0 ? w.othersDelivered : w.delivered;
  return (
    <div class={css.lmsDelivery}>
      {ungraded.length > 0 && <p class="mute">{fill(w.ungraded, { titles: ungraded.map(titleOf).join(', ') })}</p>}
      <p role="status" class={hasProblems ? marksCss.caution : 'mute'}>
        {fill(waiting.length > 0 ? w.waiting : delivered, { n: waiting.length, name })}{' '}
        {!hasProblems && `${w.noZeros} ${w.appears}`}
      </p>
      {hasProblems &&
        groups.map(({ kind, marks }) => (
          <details key={kind} open={waiting.length <= 5}>
            <summary>{`${w.problems[kind]} (${marks.length})`}</summary>
            <ul>
              {marks.map(({ learner, item, title }, i) => (
                <li key={i}>{`${nameOf(learner)} · ${title || titleOf(item)}`}</li>
              ))}
            </ul>
            {marks[0]!.detail && (
              <details class="mute">
                <summary>{w.details}</summary>
                <small class="mono" lang="en">
                  {marks[0]!.detail}
                </small>
              </details>
            )}
          </details>
        ))}
      {hasProblems && (
        <div class={`row ${formsCss.wrapping}`}>
          <button type="button" class="btn" onClick={() => run(() => request('resend'))}>
            {w.resend}
          </button>
          {[...activities].map(([link, title]) => (
            <DeleteButton
              key={link}
              w={classWords[locale]}
              label={fill(w.forget, { title })}
              question={fill(w.forgetSure, { title })}
              confirmLabel={w.forgetNow}
              onConfirm={() => run(() => request('forget-activity', { link }))}
            />
          ))}
        </div>
      )}
      {problem && <p role="alert">{problem}</p>}
    </div>
  );
}
