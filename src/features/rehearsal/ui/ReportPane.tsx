import { useEffect, useRef } from 'preact/hooks';
import type { JSX } from 'preact';
import type { Rehearsal } from '../model/index.ts';
import { failuresOf } from '../model/report/requests.ts';
import { reportWords } from '../model/report/words.ts';
import { chartOf } from './state/chart.ts';
import { missingInput } from './state/draft.ts';
import { groupsOf } from './state/findings.ts';
import type { Report } from './state/saved-draft.ts';
import type { Attempt } from './state/session.ts';
import { fill, lookUp } from '../../../ui/words/index.ts';
import type { RehearsalWords } from '../words/index.ts';
import { importErrorWords } from '../../../ui/words/sections/import-error.ts';
import { Icon } from '../../../ui/controls/icons.tsx';
import { Changes } from './Changes.tsx';
import { useRehearsal } from './context.ts';
import { ExportButton } from './ExportButton.tsx';
import { Caused, FindingList } from './Findings.tsx';
import { Folded, LineLink } from './parts.tsx';
import { ReleaseChart } from './ReleaseChart.tsx';
import { WhatIf } from './WhatIf.tsx';

const signs = { passes: 'check', warns: 'faults', fails: 'cross', unchecked: 'faults' } as const;

/** The right pane: the report, or as much of it as is known. */
export function ReportPane(): JSX.Element {
  const { session, w } = useRehearsal();
  const attempt = session.attempt.value;
  const report = attempt ? undefined : session.report.value;
  const outdated = session.outdated.value;
  const pane = useRef<HTMLElement>(null);
  const task = (attempt ?? report)?.task;
  useEffect(() => {
    pane.current!.scrollTo(0, 0);
  }, [task]);
  /** Most of the pane's buttons disappear once they're pressed. */
  const keepFocus = (): void =>
    void setTimeout(() => document.activeElement === document.body && pane.current?.focus({ preventScroll: true }));
  const cancelHadFocus = document.activeElement?.closest('.report-pane .overall') != null;
  useEffect(() => {
    if (cancelHadFocus) keepFocus();
  }, [cancelHadFocus, report]);
  return (
    // The keyboard must be able to scroll the pane.
    // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex
    <section class="report-pane" aria-label={w.panes.report} tabIndex={0} ref={pane} onClickCapture={keepFocus}>
      <div role="status" class="notices">
        {outdated && (
          <p class="banner outdated">
            <Icon name="faults" size={16} />
            <span class="grow">{w.outdated[outdated]}</span>
            <button type="button" class="btn primary s" onClick={() => session.rehearse()}>
              {w.again}
            </button>
          </p>
        )}
        <Fixed />
      </div>
      <div class="results" data-outdated={outdated !== undefined}>
        <Header attempt={attempt} report={report} />
        {attempt?.changes && attempt.changes.length > 0 && <Changes changes={attempt.changes} />}
        {report && <Details rehearsal={report.rehearsal} />}
      </div>
    </section>
  );
}

/** After a fix: the verdict without it, for comparison. */
function Fixed(): JSX.Element | null {
  const { session, locale, w } = useRehearsal();
  const { kind, report } = session.undoable.value ?? {};
  if (kind !== 'fixed' || !report) return null;
  return (
    <p class="banner">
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

/** The key figures of the deployment itself. */
function summaryOf({ refusal, release, upAfter, verdict }: Rehearsal, w: RehearsalWords): string {
  if (refusal !== undefined || verdict.outcome === 'unchecked') return '';
  const { asked, lost, services } = failuresOf(release?.isNext === false ? release.services : []);
  if (verdict.outcome === 'fails' && lost === 0) return upAfter === undefined ? w.summary.notUp : '';
  const requests = asked === 0 ? [] : [fill(lost > 0 ? w.summary.lost : w.summary.noneLost, { asked, lost, services })];
  return [...requests, upAfter === undefined ? w.summary.notUp : fill(w.summary.upAfter, { n: upAfter })].join(' ');
}

function progressText({ progress }: Attempt, w: RehearsalWords): string {
  if (!progress) return w.progress.starting;
  const [, kind = '', node = ''] = /^(\S*) ?(.*)/.exec(progress.trial)!;
  return fill(lookUp(w.trials, kind) ?? w.trials.other, { node });
}

/** The verdict. Its heading stays mounted from the start of a rehearsal to its end, so that screen readers announce it. */
function Header({ attempt, report }: { attempt: Attempt | undefined; report: Report | undefined }): JSX.Element {
  const { session, locale, w } = useRehearsal();
  const { title, about, outcome } = ((): { title: string; about: string; outcome?: keyof typeof signs } => {
    if (report) {
      const { verdict } = report.rehearsal;
      return { title: verdict.text[locale], about: summaryOf(report.rehearsal, w), outcome: verdict.outcome };
    }
    if (!attempt) return w.empty[missingInput(session.draft.value) ?? 'ready'];
    const { status } = attempt;
    if (status === 'running') return { title: w.progress.title, about: progressText(attempt, w) };
    if (status === 'cancelled') return w.cancelled;
    if (typeof status === 'object') return { title: w.overLimit, about: status[locale], outcome: 'warns' };
    if (status === 'crashed') return { ...w.crashed, outcome: 'fails' };
    return { title: w.swarm.unreadable, about: importErrorWords[locale][status], outcome: 'fails' };
  })();
  const isRunning = attempt?.status === 'running';
  const progress = attempt?.progress;
  return (
    <div class="overall" data-outcome={outcome}>
      <span class="sign">
        <Icon name={outcome ? signs[outcome] : isRunning ? 'play' : 'circle'} size={20} />
      </span>
      <div>
        <h2 aria-live="polite">{title}</h2>
        <p>{about}</p>
        {isRunning && (
          <progress aria-label={w.progress.label} {...(progress && { value: progress.done, max: progress.total })} />
        )}
      </div>
      {isRunning && (
        <button type="button" class="btn s" onClick={() => session.cancel()}>
          {w.cancel}
        </button>
      )}
      {report && <ExportButton report={report} />}
      {report && <Guesses rehearsal={report.rehearsal} />}
    </div>
  );
}

function Guesses({ rehearsal: { guesses = [] } }: { rehearsal: Rehearsal }): JSX.Element | null {
  const { locale } = useRehearsal();
  if (guesses.length === 0) return null;
  return (
    <div class="guesses">
      <h3>{reportWords[locale].guesses}</h3>
      <ul>
        {guesses.map((guess) => (
          <li key={guess.en}>{guess[locale]}</li>
        ))}
      </ul>
    </div>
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
        <div class="side-by-side">
          <Changes changes={changes} />
          {release && chart && <ReleaseChart {...{ chart, release, changes }} />}
        </div>
      )}
      <Caused rehearsal={rehearsal} />
      {(['more', 'existing', 'general', 'accepted'] as const)
        .filter((name) => groups[name].length > 0)
        .map((name) => (
          <Folded key={name} {...w[name]} count={groups[name].length}>
            <FindingList rehearsal={rehearsal} entries={groups[name]} />
          </Folded>
        ))}
      {unknowns.length > 0 && (
        <Folded {...w.unknowns} count={unknowns.length}>
          <ul class="notes">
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
          <ul class="notes">
            {assumed.map((text) => (
              <li key={text}>{text}</li>
            ))}
          </ul>
        </Folded>
      )}
    </>
  );
}
