import { useEffect, useRef } from 'preact/hooks';
import type { JSX } from 'preact';
import type { Rehearsal } from '../model/index.ts';
import { chartOf } from './state/chart.ts';
import { finishedConversion, missingInput, needsConversion } from './state/draft.ts';
import { groupsOf } from './state/findings.ts';
import { lackingPasswords, placeholder } from './state/without-passwords.ts';
import { fill } from '../../../ui/words/index.ts';
import { Icon } from '../../../ui/controls/icons.tsx';
import { Changes } from './Changes.tsx';
import { useRehearsal } from './context.ts';
import { Compared, ConversionDetails, ConversionNotices, Questions } from './conversion/Conversion.tsx';
import { Caused, FindingList } from './Findings.tsx';
import { OpeningStatus } from './OpenButton.tsx';
import { Folded, LineLink } from './parts.tsx';
import { ReleaseChart } from './ReleaseChart.tsx';
import { Start } from './Start.tsx';
import { summaryOf, Verdict } from './Verdict.tsx';
import { WhatIf } from './WhatIf.tsx';
import * as css from './rehearsal-report.module.css';

/** The right pane: the conversion and the report, or as much of them as is known. */
export function ReportPane(): JSX.Element {
  const { session, w } = useRehearsal();
  const attempt = session.attempt.value;
  const draft = session.draft.value;
  const isConverting = session.converting.value !== undefined;
  const report = attempt || isConverting ? undefined : session.report.value;
  const outdated = isConverting ? undefined : session.outdated.value;
  const converted = finishedConversion(draft);
  const comparison = session.comparison.value;
  // A rehearsal can't see that the stack differs from the project, so that comes before its verdict.
  const differs =
    converted !== undefined && typeof comparison === 'object' && /^(fault|edited)$/.test(comparison.verdict);
  const lacking = lackingPasswords(draft);
  const isEmpty = /^(stack|files)$/.test(missingInput(draft) ?? '') && !attempt && !report;
  const pane = useRef<HTMLElement>(null);
  const task = (attempt ?? session.report.value)?.task;
  useEffect(() => {
    pane.current!.scrollTo(0, 0);
  }, [task]);
  /** Most of the pane's buttons disappear once they're pressed. */
  const keepFocus = (): void =>
    void setTimeout(() => document.activeElement === document.body && pane.current?.focus({ preventScroll: true }));
  const hadFocus = document.activeElement?.closest(`.${css.reportPane}`) != null;
  useEffect(() => {
    if (hadFocus) keepFocus();
  }, [hadFocus, report, draft.conversion]);
  return (
    // The keyboard must be able to scroll the pane.
    // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex
    <section class={css.reportPane} aria-label={w.panes.report} tabIndex={0} ref={pane} onClickCapture={keepFocus}>
      <div role="status" class={css.notices}>
        {outdated && (
          <p class={`${css.banner} ${css.outdated}`}>
            <Icon name="faults" size={16} />
            <span class="grow">{needsConversion(draft) ? w.project.outdated : w.outdated[outdated]}</span>
            <button type="button" class="btn primary s" onClick={() => session.rehearse()}>
              {needsConversion(draft) ? w.project.convert : w.again}
            </button>
          </p>
        )}
        <OpeningStatus class={css.banner} />
        {lacking.length > 0 && (
          <p class={`${css.banner} ${css.warn}`}>
            {fill(w.lackingPasswords, { names: lacking.join(', '), placeholder })}
          </p>
        )}
        {draft.conversion?.result.ok && <ConversionNotices converted={draft.conversion.result} />}
        <Fixed />
      </div>
      {isEmpty ? (
        <Start />
      ) : (
        <div class={css.results} data-outdated={outdated !== undefined}>
          {differs && <Compared />}
          <Verdict report={report} />
          {!converted && <Questions />}
          {!converted && attempt?.changes && attempt.changes.length > 0 && <Changes changes={attempt.changes} />}
          {report && <Caused rehearsal={report.rehearsal} />}
          {converted && !differs && <Compared />}
          {converted && <ConversionDetails converted={converted} />}
          {report && <Details rehearsal={report.rehearsal} />}
        </div>
      )}
    </section>
  );
}

/** After a fix: the verdict without it, for comparison. */
function Fixed(): JSX.Element | null {
  const { session, locale, w } = useRehearsal();
  const { kind, report } = session.undoable.value ?? {};
  if (kind !== 'fixed' || !report) return null;
  return (
    <p class={css.banner}>
      <span class="grow">
        <b>{w.undoable.fixed}</b> {w.beforeFix} {report.rehearsal.verdict.text[locale]} {summaryOf(report.rehearsal, w)}
      </span>
      <button type="button" class="btn s" onClick={() => session.undo()}>
        <Icon name="undo" size={14} />
        {w.undo}
      </button>
    </p>
  );
}

function Details({ rehearsal }: { rehearsal: Rehearsal }): JSX.Element {
  const { locale, w } = useRehearsal();
  const { changes, release, refusal, unknowns = [], assumptions, untried } = rehearsal;
  const groups = groupsOf(rehearsal);
  const chart = release && chartOf(release);
  const assumed = [...assumptions, ...untried].map((text) => text[locale]);
  return (
    <>
      {changes.length > 0 && (
        <Folded {...w.deployment}>
          <div class={css.sideBySide}>
            <Changes changes={changes} />
            {release && chart && <ReleaseChart {...{ chart, release, changes }} />}
          </div>
        </Folded>
      )}
      {(['more', 'existing', 'general', 'accepted'] as const)
        .filter((name) => groups[name].length > 0)
        .map((name) => (
          <Folded key={name} {...w[name]} count={groups[name].length}>
            <FindingList rehearsal={rehearsal} entries={groups[name]} />
          </Folded>
        ))}
      {unknowns.length > 0 && (
        <Folded {...w.unknowns} count={unknowns.length}>
          <ul class={css.notes}>
            {unknowns.map(({ what, place }, i) => (
              <li key={i}>
                {what[locale]} {place && <LineLink line={place.line} />}
              </li>
            ))}
          </ul>
        </Folded>
      )}
      <WhatIf rehearsal={rehearsal} />
      {/* If Docker can't even read the file, nothing was assumed. */}
      {(refusal === undefined || changes.length > 0) && (
        <Folded {...w.assumptions} count={assumed.length}>
          <ul class={css.notes}>
            {assumed.map((text) => (
              <li key={text}>{text}</li>
            ))}
          </ul>
        </Folded>
      )}
    </>
  );
}
