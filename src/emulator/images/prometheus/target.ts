import type { Job } from './config/settings.ts';
import { durationOf, durationText } from './promql/tokens.ts';
import { picked, sorted, type Labels } from './promql/values.ts';
import { relabeled, withoutEmpty } from './relabel.ts';

/** One endpoint that a job scrapes. */
export interface Target {
  readonly job: Job;
  /** The labels before relabeling. */
  discovered: Labels;
  /** The labels that its samples get. */
  readonly labels: Labels;
  readonly scheme: string;
  readonly address: string;
  /** With the query. */
  readonly path: string;
  readonly url: string;
  /** Seconds. */
  readonly interval: number;
  readonly timeout: number;
  health: 'unknown' | 'up' | 'down';
  error: string;
  /** Seconds since 1970; 0: never. */
  at: number;
  /** Seconds. */
  took: number;
  series: ReadonlyMap<string, Labels>;
}

/** Relabeling has left labels that describe no valid target. */
export class TargetError extends Error {}

const PARAMETER = '__param_';

/** The labels that relabeling starts with: those of the discovery, and the job's settings. */
export const discoveredLabels = (job: Job, found: Labels): Labels =>
  sorted({
    job: job.name,
    __scheme__: job.scheme,
    __metrics_path__: job.path,
    __scrape_interval__: durationText(job.interval),
    __scrape_timeout__: durationText(job.timeout),
    ...withoutEmpty(
      Object.fromEntries(Object.entries(job.params).map(([name, [first = '']]) => [PARAMETER + name, first])),
    ),
    ...withoutEmpty(found),
  });

/** A label `__param_NAME` replaces the first value of a parameter. */
function queryOf(job: Job, labels: Labels): string {
  const params = new Map(Object.entries(job.params));
  for (const [label, value] of Object.entries(labels)) {
    const name = label.slice(PARAMETER.length);
    if (label.startsWith(PARAMETER)) params.set(name, [value, ...(params.get(name) ?? []).slice(1)]);
  }
  const query = new URLSearchParams([...params].flatMap(([name, values]) => values.map((value) => [name, value])));
  query.sort();
  return String(query) && `?${String(query)}`;
}

function secondsIn(labels: Labels, what: 'interval' | 'timeout'): number {
  const text = labels[`__scrape_${what}__`] ?? '';
  const seconds = durationOf(text);
  if (seconds === undefined)
    throw new TargetError(`error parsing scrape ${what}: not a valid duration string: ${JSON.stringify(text)}`);
  if (seconds === 0) throw new TargetError(`scrape ${what} cannot be 0`);
  return seconds;
}

/** The target after relabeling; undefined if it is dropped. Throws TargetError. */
export function targetOf(job: Job, discovered: Labels): Target | undefined {
  const all = relabeled(discovered, job.targetRelabeling);
  if (!all) return undefined;
  const { __address__: address, __scheme__: scheme = '', __metrics_path__: written = '' } = all;
  if (address === undefined) throw new TargetError('no address');
  if (address.includes('/')) throw new TargetError(`${JSON.stringify(address)} is not a valid hostname`);
  const [interval, timeout] = [secondsIn(all, 'interval'), secondsIn(all, 'timeout')];
  if (timeout > interval)
    throw new TargetError(
      `scrape timeout cannot be greater than scrape interval ("${durationText(timeout)}" > "${durationText(interval)}")`,
    );
  const path = `/${written.replace(/^\//, '')}${queryOf(job, all)}`;
  return {
    job,
    discovered,
    labels: sorted({ instance: address, ...picked(all, (name) => !name.startsWith('__')) }),
    scheme,
    address,
    path,
    url: `${scheme}://${address}${path}`,
    interval,
    timeout,
    health: 'unknown',
    error: '',
    at: 0,
    took: 0,
    series: new Map(),
  };
}
