import { useEffect, useRef } from 'preact/hooks';
import type { JSX } from 'preact';
import type { View } from '../../../../lab/index.ts';
import { fill, type Messages } from '../../../words/index.ts';
import { useStage } from '../../context.tsx';
import type { Palette } from '../model/services.ts';
import { marksShown, sentenceOf, summarize, versionName, type Version, type VisitSummary } from './visits.ts';
import * as css from './visitors.module.css';

interface Props {
  view: View;
  palette: Palette;
  t: Messages;
}

/** Failures count as over once this many requests in a row have been answered. */
const answersToRecover = 10;

/** The visitors' latest requests, for the eye and for screen readers. A page must have only one at a time. */
export function VisitorStrip(props: Props): JSX.Element {
  const summary = summarize(props.view);
  useFailureAnnouncements(summary, props.t);
  return <VisitorMarks {...props} summary={summary} />;
}

/** One mark for each request: hollow for an old version, solid for the current one, or a cross. */
function VisitorMarks({ view, palette, t, summary }: Props & { summary: VisitSummary }): JSX.Element | null {
  const { visitors } = view;
  if (!visitors || visitors.state === 'waiting') return null;
  const { marks, versions, failures, failed } = summary;
  const w = t.visitors;
  const look = ({ serviceId, isOld }: Version) => {
    const colour = serviceId === undefined ? 'accent' : `svc-${palette.of(serviceId)}`;
    return { class: isOld ? css.old : undefined, style: `--mark: var(--${colour})` };
  };
  const [kind] = failures.size === 1 ? failures.keys() : [];
  return (
    <div class={css.visits} role="group" aria-label={w.title}>
      <b aria-hidden="true">{w.title}</b>
      <span class={css.tape} aria-hidden="true" style={{ '--marks': marksShown }}>
        {marks.map(({ id, version }) => (version ? <i key={id} {...look(version)} /> : <i key={id} class={css.bad} />))}
      </span>
      <span class={css.key}>
        {/* A drill has its own count, which goes further back. */}
        {view.drill ? null : failed > 0 ? (
          <span class={css.failed} aria-hidden="true">
            {fill(kind ? w.counts[kind] : w.failed, { n: failed })}
          </span>
        ) : (
          <span aria-hidden="true">
            {fill(visitors.failed > 0 ? w.failedEarlier : w.failed, { n: visitors.failed })}
          </span>
        )}
        {versions.map((version, i) => (
          <span key={i} aria-hidden="true">
            <i {...look(version)} />
            {/* A tag alone would look like a measurement. */}
            {versions.length === 1 ? version.image : versionName(version, versions, t)}
          </span>
        ))}
      </span>
      <p class={css.sentence}>{sentenceOf(view, summary, t)}</p>
      {visitors.state === 'resting' && <p>{w.resting}</p>}
    </div>
  );
}

/** Tells screen readers when requests start to fail, and when they work again. */
function useFailureAnnouncements({ marks }: VisitSummary, t: Messages): void {
  const stage = useStage();
  const isFailing = marks.slice(-answersToRecover).some(({ version }) => !version);
  const announced = useRef(isFailing);
  const hasMarks = marks.length > 0;
  useEffect(() => {
    if (announced.current !== isFailing && hasMarks) stage.say?.(isFailing ? t.visitors.failing : t.visitors.recovered);
    announced.current = isFailing;
  }, [stage, isFailing, hasMarks, t]);
}
