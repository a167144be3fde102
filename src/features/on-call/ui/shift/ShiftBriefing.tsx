import type { JSX } from 'preact';
import { clockText } from '../../model/shift/marks.ts';
import type { ShiftSetting } from './current-shift.ts';
import type { ShiftProgress } from './shift-progress.ts';
import { fill, type Locale } from '../../../../ui/words/index.ts';
import { shiftWords } from '../../words/index.ts';
import { OnCallPage } from '../OnCallPage.tsx';
import { StartSafariNote } from '../StartSafariNote.tsx';
import { HandInForm } from './HandInForm.tsx';
import { ShiftHeading } from './ShiftHeading.tsx';
import * as formsCss from '../../../../ui/controls/forms.module.css';
import * as css from '../on-call.module.css';
import * as shiftCss from './shift.module.css';

interface Props {
  locale: Locale;
  progress: ShiftProgress;
  setting: ShiftSetting | undefined;
  onNext: () => void;
}

/** What comes before each incident: the rules before the first, and the previous result before the others. */
export function ShiftBriefing({ locale, progress, setting, onNext }: Props): JSX.Element {
  const w = shiftWords[locale];
  const done = progress.finished.length;
  const last = progress.finished.at(-1);
  return (
    <OnCallPage>
      <div class={`${css.onCallNotice} ${shiftCss.shift}`}>
        <ShiftHeading {...{ locale, progress }} />
        {last ? (
          <p>
            {fill(last.outcome === 'resolved' ? w.wasResolved : w.wasGivenUp, {
              i: done,
              time: clockText(last.seconds),
            })}
          </p>
        ) : (
          <ul>
            {Object.values({ ...w.rules, ...(setting === 'exam' && w.examRules) }).map((rule) => (
              <li key={rule}>{fill(rule, { n: progress.shift.length })}</li>
            ))}
            {progress.shift.version > 1 && <li>{w.noMap}</li>}
          </ul>
        )}
        <button type="button" class="btn primary" onClick={onNext}>
          {last ? fill(w.next, { i: done + 1 }) : w.begin}
        </button>
        {last ? (
          <details>
            <summary>{w.saveSoFar}</summary>
            <HandInForm {...{ locale, progress }} />
          </details>
        ) : setting ? (
          <p>{w.automatic}</p>
        ) : (
          <div class={formsCss.fields}>
            <label>
              <span>{w.link}</span>
              <input class="mono" readOnly value={location.href} onFocus={(event) => event.currentTarget.select()} />
            </label>
            <small>{w.homework}</small>
          </div>
        )}
        {!setting && <StartSafariNote locale={locale} />}
      </div>
    </OnCallPage>
  );
}
