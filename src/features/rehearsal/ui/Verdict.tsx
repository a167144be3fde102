import type { JSX } from 'preact';
import type { Rehearsal } from '../model/index.ts';
import { failuresOf, requestsOf } from '../model/report/requests.ts';
import { reportWords } from '../model/report/words.ts';
import { finishedConversion, missingInput } from './state/draft.ts';
import type { Report } from './state/saved-draft.ts';
import type { Attempt, RehearsalSession } from './state/session.ts';
import { fill, lookUp, type Locale } from '../../../ui/words/index.ts';
import type { RehearsalWords } from '../words/index.ts';
import { importErrorWords } from '../../../ui/words/sections/import-error.ts';
import { Icon } from '../../../ui/controls/icons.tsx';
import { Progress } from '../../../ui/controls/Progress.tsx';
import { useRehearsal } from './context.ts';
import { AddFile } from './conversion/Conversion.tsx';
import { DownloadNote, Downloads } from './conversion/Download.tsx';
import { ExportButton } from './ExportButton.tsx';
import { OpenButton } from './OpenButton.tsx';
import * as badgeCss from '../../../ui/controls/badge.module.css';
import * as formsCss from '../../../ui/controls/forms.module.css';
import * as css from './rehearsal-report.module.css';

const signs = { passes: 'check', warns: 'faults', fails: 'cross', unchecked: 'faults', asks: 'flag' } as const;

interface Headline {
  readonly title: string;
  readonly about: string;
  readonly outcome?: keyof typeof signs;
}

/** The key figures of the deployment itself. */
export function summaryOf({ refusal, release, upAfter, verdict }: Rehearsal, w: RehearsalWords): string {
  if (refusal !== undefined || verdict.outcome === 'unchecked') return '';
  const { asked, lost, services } = failuresOf(release?.isNext === false ? release.services : []);
  if (verdict.outcome === 'fails' && lost === 0) return upAfter === undefined ? w.summary.notUp : '';
  // A stand-in for a proxy answers even while its backend is down.
  const staysUp = release?.services.every(({ before, fewest }) => before === 0 || fewest > 0);
  const requests = lost > 0 ? [fill(w.summary.lost, { asked, lost, services })] : [];
  const all = requestsOf(release?.services ?? []);
  if (release?.skipsRoutes) requests.push(w.summary.skipsRoutes);
  else if (staysUp && all.asked > 0 && all.lost === 0)
    requests.push(fill(release?.isNext ? w.summary.nextNoneLost : w.summary.noneLost, all));
  return [...requests, upAfter === undefined ? w.summary.notUp : fill(w.summary.upAfter, { n: upAfter })].join(' ');
}

function progressText({ progress }: Attempt, w: RehearsalWords): string {
  if (!progress) return w.progress.starting;
  const [, kind = '', node = ''] = /^(\S*) ?(.*)/.exec(progress.trial)!;
  return fill(lookUp(w.trials, kind) ?? w.trials.other, { node });
}

/** Undefined if there's nothing to convert, or the rehearsal has taken over. */
function conversionHeadline(session: RehearsalSession, locale: Locale, w: RehearsalWords): Headline | undefined {
  const { conversion, folder } = session.draft.value;
  const [status, result] = [session.converting.value, conversion?.result];
  if (folder && !folder.opened)
    return { ...w.project.reopen, title: fill(w.project.reopen.title, { name: folder.name }) };
  if (status === 'cancelled') return w.cancelled;
  if (status === 'crashed') return { ...w.crashed, outcome: 'fails' };
  if (result?.ok && result.open.length > 0)
    return {
      title: fill(w.project.open.title, { n: result.open.length }),
      about: w.project.open.about,
      outcome: 'asks',
    };
  if (status === 'running') return w.project.converting;
  if (result?.ok === false) return { title: w.project.refused, about: result.message[locale], outcome: 'unchecked' };
  return undefined;
}

export function headlineOf(session: RehearsalSession, locale: Locale, w: RehearsalWords): Headline {
  const [attempt, report, draft] = [session.attempt.value, session.report.value, session.draft.value];
  if (!attempt && report) {
    const comparison = session.comparison.value;
    // A rehearsal starts with empty volumes, so it can't see this.
    if (typeof comparison === 'object' && comparison.verdict === 'loses-data')
      return { title: w.project.losesData, about: comparison.summary[locale], outcome: 'fails' };
    const { verdict } = report.rehearsal;
    if (typeof comparison === 'object' && comparison.verdict === 'fault' && verdict.outcome === 'passes')
      return { title: w.project.differs, about: summaryOf(report.rehearsal, w), outcome: 'warns' };
    return { title: verdict.text[locale], about: summaryOf(report.rehearsal, w), outcome: verdict.outcome };
  }
  if (!attempt) {
    if (missingInput(draft) === 'swarm') return w.empty.swarm;
    return draft.compose ? w.project.ready : w.empty.ready;
  }
  const { status } = attempt;
  if (status === 'running') return { title: w.progress.title, about: progressText(attempt, w) };
  if (status === 'cancelled') return w.cancelled;
  if (typeof status === 'object') return { title: w.overLimit, about: status[locale], outcome: 'warns' };
  if (status === 'crashed') return { ...w.crashed, outcome: 'fails' };
  return { title: w.swarm.unreadable, about: importErrorWords[locale][status], outcome: 'fails' };
}

/** The verdict. Its heading stays mounted from the start of a conversion to the report, so that screen readers announce it. */
export function Verdict({ report }: { report: Report | undefined }): JSX.Element {
  const { session, locale, w } = useRehearsal();
  const { title, about, outcome } = conversionHeadline(session, locale, w) ?? headlineOf(session, locale, w);
  const { status, progress } = session.attempt.value ?? {};
  const isRunning = status === 'running' || (session.converting.value === 'running' && !outcome);
  return (
    <div class={css.overall} data-outcome={outcome}>
      <span class={css.sign}>
        <Icon name={outcome ? signs[outcome] : isRunning ? 'play' : 'circle'} size={20} />
      </span>
      <div>
        <h2 aria-live="polite">{title}</h2>
        <p>{about}</p>
        {isRunning && (
          <Progress locale={locale} label={w.progress.label} share={progress && progress.done / progress.total} />
        )}
      </div>
      {report && <Guesses rehearsal={report.rehearsal} />}
      <NextSteps report={report} isReady={outcome === 'passes'} />
    </div>
  );
}

function NextSteps({ report, isReady }: { report: Report | undefined; isReady: boolean }): JSX.Element {
  const { session, w, watch } = useRehearsal();
  const draft = session.draft.value;
  const converted = finishedConversion(draft);
  const { missingFiles = [], changes = [] } = report?.rehearsal ?? {};
  return (
    <div class={`row ${formsCss.wrapping} ${css.nextSteps}`}>
      {missingInput(draft) === 'folder' && (
        <OpenButton kind="folder" class="btn primary" label={w.project.start.folder} />
      )}
      {!draft.compose && missingFiles.slice(0, 3).map(({ path }) => <AddFile key={path} path={path} />)}
      {converted && <Downloads converted={converted} isNext={isReady} />}
      {/* If Docker can't read the file, the lab would be empty. */}
      {changes.length > 0 && (
        <button
          type="button"
          id="open-lab"
          class="btn"
          disabled={session.outdated.value !== undefined}
          onClick={() => watch('lab')}
        >
          <Icon name="terminal" size={14} />
          {w.lab.open}
        </button>
      )}
      {report && <ExportButton report={report} />}
      {session.canCancel && (
        <button type="button" class="btn" onClick={() => session.cancel()}>
          {w.cancel}
        </button>
      )}
      {converted && <DownloadNote />}
    </div>
  );
}

/** They're open where the verdict rests on them. */
function Guesses({ rehearsal: { guesses = [], verdict } }: { rehearsal: Rehearsal }): JSX.Element | null {
  const { locale } = useRehearsal();
  if (guesses.length === 0) return null;
  return (
    <details class={css.guesses} open={verdict.outcome === 'passes'}>
      <summary>
        <Icon name="next" size={12} />
        <h3>{reportWords[locale].guesses}</h3>
        <span class={badgeCss.badge}>{guesses.length}</span>
      </summary>
      <ul>
        {guesses.map((guess) => (
          <li key={guess.en}>{guess[locale]}</li>
        ))}
      </ul>
    </details>
  );
}
