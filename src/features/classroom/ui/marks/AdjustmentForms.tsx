import { useState } from 'preact/hooks';
import type { JSX } from 'preact';
import { fill, type Locale } from '../../../../ui/words/index.ts';
import { maxReasonLength, noDeadline, type Entry, type Override } from '../../model/marks/assignments.ts';
import { outOf, pointsFor } from '../../model/marks/entry.ts';
import { markWords } from '../../words/index.ts';
import { useRequest } from '../state/use-request.ts';
import { dateValue, endOfMinute, momentText, timeValue } from '../term/dates.ts';
import { DueAfterEnd } from '../term/DueAfterEnd.tsx';
import { DueFields } from './DueFields.tsx';
import * as formsCss from '../../../../ui/controls/forms.module.css';
import * as css from './marks.module.css';

/** Null takes an adjustment back. */
export type AdjustmentChange = { readonly due: number | null } | { readonly override: Override | null };

interface Props {
  readonly locale: Locale;
  readonly entry: Entry;
  readonly onSave: (change: AdjustmentChange) => Promise<void>;
}

/** Gives one learner a mark, or excuses them. */
export function OverrideForm({ locale, entry, onSave }: Props): JSX.Element {
  const { override, mark } = entry;
  const w = markWords[locale];
  const [isExcused, setExcused] = useState(override?.score === 'excused');
  const [score, setScore] = useState(
    String(typeof override?.score === 'number' ? override.score : mark ? pointsFor(entry, mark.score) : ''),
  );
  const [reason, setReason] = useState(override?.reason ?? '');
  const { problem, run } = useRequest(locale);
  const submit = (event: Event): void => {
    event.preventDefault();
    run(() => onSave({ override: { score: isExcused ? 'excused' : Number(score), reason } }));
  };
  return (
    <form class={`${formsCss.fields} ${css.adjustment}`} onSubmit={submit}>
      <div class={`row ${formsCss.wrapping} ${css.inputs}`}>
        <label>
          <span>{fill(w.scoreOutOf, { n: outOf(entry) })}</span>
          <input
            type="number"
            required
            min={0}
            max={outOf(entry)}
            step={0.01}
            disabled={isExcused}
            value={score}
            onInput={(event) => setScore(event.currentTarget.value)}
          />
        </label>
      </div>
      <label class={formsCss.tick}>
        <input type="checkbox" checked={isExcused} onChange={(event) => setExcused(event.currentTarget.checked)} />
        {w.excuse}
      </label>
      <label>
        <span>{w.reason}</span>
        <input
          required
          pattern=".*\S.*"
          maxLength={maxReasonLength}
          autocomplete="off"
          value={reason}
          onInput={(event) => setReason(event.currentTarget.value)}
        />
      </label>
      <small>{w.overrideHelp}</small>
      {problem && <p role="alert">{problem}</p>}
      <div class={`row ${formsCss.wrapping}`}>
        <button class="btn primary">{w.save}</button>
        {override && (
          <button type="button" class="btn" onClick={() => run(() => onSave({ override: null }))}>
            {w.removeOverride}
          </button>
        )}
      </div>
    </form>
  );
}

/** Gives one learner a later due date, or none. */
export function ExtensionForm(props: Props & { classDue: number; endsAt: number | undefined }): JSX.Element {
  const { locale, entry, classDue, endsAt, onSave } = props;
  const w = markWords[locale];
  const [fields, setFields] = useState({
    date: entry.due === undefined ? '' : dateValue(entry.due),
    time: timeValue(entry.due ?? classDue),
  });
  const chosen = fields.date === '' ? undefined : endOfMinute(fields.date, fields.time || undefined);
  const [isTooEarly, setTooEarly] = useState(false);
  const { problem, run } = useRequest(locale);
  const submit = (event: Event): void => {
    event.preventDefault();
    const due = chosen ?? noDeadline;
    setTooEarly(due <= classDue);
    if (due > classDue) run(() => onSave({ due }));
  };
  return (
    <form class={`${formsCss.fields} ${css.adjustment}`} onSubmit={submit}>
      <DueFields w={w} value={fields} onChange={setFields} />
      <DueAfterEnd {...{ locale, endsAt }} due={chosen} />
      {entry.override && <p class={css.caution}>{w.extensionOverridden}</p>}
      {isTooEarly && <p role="alert">{fill(w.notLater, { date: momentText(classDue) })}</p>}
      {problem && <p role="alert">{problem}</p>}
      <div class={`row ${formsCss.wrapping}`}>
        <button class="btn primary">{w.save}</button>
        {entry.isExtended && (
          <button type="button" class="btn" onClick={() => run(() => onSave({ due: null }))}>
            {w.removeExtension}
          </button>
        )}
      </div>
    </form>
  );
}
