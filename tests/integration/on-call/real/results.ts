import { readFileSync, writeFileSync } from 'node:fs';
import type { RecordedTranscript } from '../../../conformance/recorder/transcript.ts';
import { marks, type Subject } from './scenario.ts';

/** What a cause did on a real swarm. Requests are counted by their outcome. */
export interface Result {
  readonly app: string;
  readonly engine: string;
  /** Whether it ran with virtual IPs and the routing mesh, or with DNS round robin and host-mode ports in their place. */
  readonly mesh: boolean;
  readonly before: Readonly<Record<string, number>>;
  readonly broken: Readonly<Record<string, number>>;
  /** The line of the diagnosis that revealed the cause. */
  readonly evidence: string | null;
  readonly repaired: Readonly<Record<string, number>>;
}

const file = new URL('results.json', import.meta.url);

export const readResults = (): Record<string, Result> =>
  JSON.parse(readFileSync(file, 'utf8')) as Record<string, Result>;

export function saveResult(cause: string, result: Result): void {
  const all = Object.entries({ ...readResults(), [cause]: result }).sort(([a], [b]) => a.localeCompare(b));
  const lines = all.map(([name, each]) => `  ${JSON.stringify(name)}: ${JSON.stringify(each)}`);
  writeFileSync(file, `{\n${lines.join(',\n')}\n}\n`);
}

export function resultOf({ app, evidence }: Subject, { engine, mesh, steps }: RecordedTranscript): Result {
  const linesAt = (mark: string): string[] => {
    const { stdout = '', stderr = '' } = steps.find(({ cmd }) => cmd?.endsWith(mark)) ?? {};
    return (stdout + stderr).split('\n').filter((line) => line !== '');
  };
  const outcomesAt = (mark: string): Record<string, number> => {
    const lines = linesAt(mark);
    return Object.fromEntries(lines.map((line) => [line, lines.filter((other) => other === line).length]));
  };
  return {
    app: app.name,
    engine,
    mesh: mesh === true,
    before: outcomesAt(marks.before),
    broken: outcomesAt(marks.broken),
    evidence: linesAt(marks.evidence).find((line) => evidence.test(line)) ?? null,
    repaired: outcomesAt(marks.repaired),
  };
}

/** How a result differs from what the cause says; undefined if it doesn't. */
export function differenceOf({ cause, app, evidence: revealing }: Subject, result: Result): string | undefined {
  const { failure, extent } = cause.details(app).symptom;
  const { before, broken, evidence, repaired } = result;
  const allSucceed = (outcomes: Result['before']): boolean => Object.keys(outcomes).join() === 'ok';
  if (!allSucceed(before)) return `requests failed before the fault: ${JSON.stringify(before)}`;
  if (!(failure in broken) || (extent === 'all') === 'ok' in broken)
    return `expected "${failure}" for ${extent} requests, but got ${JSON.stringify(broken)}`;
  if (evidence === null || !revealing.test(evidence)) return 'the diagnosis showed no evidence';
  return allSucceed(repaired) ? undefined : `requests failed after the repair: ${JSON.stringify(repaired)}`;
}
