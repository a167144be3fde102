import type { Drill, DrillReport } from '../../lab/index.ts';
import type { WhyQuestion } from '../../lab/why/types.ts';
import type { Judgement } from '../../lessons/checks/predicate.ts';
import type { FinishedCommand } from '../../lessons/diagnose/diagnosis.ts';
import { drillOf } from '../../lessons/model/drills.ts';
import type { Step } from '../../lessons/model/schema.ts';
import { checkText } from '../words/check-text.ts';
import type { Locale } from '../words/index.ts';

/** A check of a step with drills, as its list shows it. */
export interface Requirement {
  readonly words: string;
  /** A check that doesn't hold is `open` until the learner has run the test. */
  readonly state: 'met' | 'open' | 'failed';
  readonly reason?: string | undefined;
  readonly isDrill: boolean;
  /** Whether its drill has yet to report. */
  readonly isPending: boolean;
  /** Below a failure, the end of the failed or logged command's output, if there's more than the reason quotes. */
  readonly output?: string | undefined;
  /** The lessons to offer below a failure. Failures in a row that share them have them once, below the last. */
  readonly taughtIn: readonly string[];
  /** The lesson that first asked for it, if this step only keeps it. */
  readonly promisedIn?: string | undefined;
  /** A deployment that Docker has refused, with what it printed. */
  readonly refusal?: FinishedCommand | undefined;
  /** Whether its drill failed before it began, because a preparation did or the site didn't work. */
  readonly isBlocked?: boolean;
  /** What Why? can tell about its failure, at the end of its drill. */
  readonly inquiry?: Inquiry | undefined;
  /** Set for a drill that has got as far as counting customers, and so can be watched. */
  readonly run?: { readonly drill: Drill; readonly report: DrillReport } | undefined;
}

export interface Inquiry {
  readonly drill: Drill;
  readonly report: DrillReport;
  readonly question: WhyQuestion;
  /** The reason, without what the answer will tell better. */
  readonly symptom: string | undefined;
}

/** Whether a drill that the learner has asked for is still to be reported. */
export const isAwaited = ({ result }: Pick<Judgement, 'result'>): boolean => result !== undefined && !result.drill;

/** Outdated results are still shown, though they no longer meet the goal. */
export const asTested = (verdict: Judgement): Judgement => verdict.asTested ?? verdict;

/** An event that has failed says why itself, unless it was an update, or a service is stuck. */
function questionAbout(
  { failed, end, noticed, lost }: DrillReport,
  { result, stuck }: Judgement,
): WhyQuestion | undefined {
  const { is, name } = failed?.mishap ?? {};
  const updated = Object.values(result?.afterDrill?.swarm?.services ?? {}).find((service) => service.name === name);
  if (updated && (is === 'rolledBack' || is === 'paused')) return { about: 'update', id: updated.id };
  if (stuck) return stuck.serviceId === undefined ? undefined : { about: 'service', id: stuck.serviceId };
  return !failed && (end?.failure || (noticed > 0 && lost === 0)) ? { about: 'visit' } : undefined;
}

function refusalIn({ before, events }: Drill, { failed }: DrillReport): FinishedCommand | undefined {
  const event = [...before, ...events].find(({ title }) => title.en === failed?.title.en);
  if (!event?.isDeployment || failed!.lines.length === 0) return undefined;
  return { command: event.run!, host: '', output: failed!.lines.join('\n') };
}

function outputOf({ failed, log = [] }: DrillReport): string | undefined {
  const lines = failed?.lines ?? log;
  // The reason quotes a single line, unless the command ran out of time.
  if (lines.length === 1 && !failed?.timeout) return undefined;
  return lines.join('\n') || undefined;
}

/** A page that lacks the expected text is the fault of one check. Any other failure before the start is that of all. */
const isBlocked = ({ openedAt, failed, end }: DrillReport): boolean =>
  openedAt === undefined && (failed !== undefined || (end?.failure ?? 'wrong page') !== 'wrong page');

export function requirementsOf(
  { checks }: Pick<Step, 'checks'>,
  words: readonly string[],
  present: readonly Judgement[],
  locale: Locale,
): Requirement[] {
  const verdicts = present.map(asTested);
  const isTested = verdicts.some(({ result }) => result?.drill);
  const reasons = verdicts.map(({ message }) => (isTested && message ? checkText(message, locale) : undefined));
  const rows = checks.map((check, i): Requirement => {
    const { met, result, stuck } = verdicts[i] ?? {};
    const [drill, report] = [drillOf(check), result?.drill];
    const run = drill && report?.openedAt !== undefined && report.end ? { drill, report } : undefined;
    // One fault, such as a file that can't be deployed, may keep all drills from starting.
    const isRepeated = report && !run && reasons.indexOf(reasons[i]) < i;
    const isPending = isAwaited({ result });
    const state = met ? 'met' : isTested && !isRepeated && !isPending ? 'failed' : 'open';
    const question = state === 'failed' && drill && report?.end && questionAbout(report, verdicts[i]!);
    return {
      words: words[i] ?? '',
      state,
      isDrill: drill !== undefined,
      isPending,
      reason: isRepeated || (isPending && verdicts.findIndex(isAwaited) < i) ? undefined : reasons[i],
      promisedIn: check.promisedIn,
      isBlocked: report !== undefined && isBlocked(report),
      inquiry: question ? { drill, report, question, symptom: stuck && checkText(stuck.symptom, locale) } : undefined,
      refusal: state === 'failed' && drill && report ? refusalIn(drill, report) : undefined,
      output: state === 'failed' && report ? outputOf(report) : undefined,
      taughtIn: state !== 'failed' || (report?.failed && !run) ? [] : (check.taughtIn ?? []),
      run,
    };
  });
  return rows.map((row, i) => (row.taughtIn.join() === rows[i + 1]?.taughtIn.join() ? { ...row, taughtIn: [] } : row));
}

/** The failure that kept every drill from starting. It's about the whole test, rather than about its own check. */
export const obstacleIn = (rows: readonly Requirement[]): Requirement | undefined =>
  rows.some(({ run }) => run) ? undefined : rows.find(({ state, isBlocked }) => state === 'failed' && isBlocked);

export const untested = ({ words, isDrill }: Requirement): Requirement => ({
  words,
  isDrill,
  state: 'open',
  isPending: false,
  taughtIn: [],
});

/** The drill that plays when a test is run: the first that didn't pass the time before, or else the first of all. */
export function drillToPlay(
  rows: readonly Requirement[],
  before: readonly Requirement[] = [],
): Requirement | undefined {
  return rows.find(({ isDrill }, i) => isDrill && before[i]?.state !== 'met') ?? rows.find(({ isDrill }) => isDrill);
}
