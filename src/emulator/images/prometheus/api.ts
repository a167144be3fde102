import { evaluate } from './promql/evaluate.ts';
import { parse } from './promql/parse.ts';
import { durationOf, durationText, QueryError } from './promql/tokens.ts';
import { keyOf, numberText, type Labels, type Value } from './promql/values.ts';
import type { LivingRule } from './rules.ts';
import type { ScrapePool } from './scrape-pool.ts';
import type { Storage } from './storage.ts';
import { rfc3339, second } from '../../sim/index.ts';

/* Answers of the HTTP API ("HTTP API" in the documentation of Prometheus): the `data` of each path. */

/** What the API reads. */
export interface Monitor {
  readonly storage: Storage;
  readonly pools: readonly ScrapePool[];
  readonly rules: readonly LivingRule[];
  readonly version: string;
  /** The text of the configuration file. */
  readonly config: string;
  /** Seconds since 1970. */
  readonly now: number;
}

/** Steps of a range that may be asked for at once. */
const MOST_STEPS = 11_000;

/** An instant as the API writes it; 0 means never. */
const instantText = (seconds: number): string =>
  seconds === 0 ? '0001-01-01T00:00:00Z' : rfc3339(Math.round(seconds * second));

const needed = (query: URLSearchParams, name: string): string => query.get(name) ?? '';

/** A time, as seconds since 1970 or in RFC 3339. */
function timeOf(text: string | null, otherwise: number): number {
  if (text === null || text === '') return otherwise;
  const [, year = '', month = '', day = '', hour = '', minute = '', seconds = ''] =
    /^(\d{4})-(\d\d)-(\d\d)T(\d\d):(\d\d):(\d\d(?:\.\d+)?)Z$/.exec(text) ?? [];
  if (year === '') {
    if (!Number.isFinite(Number(text)))
      throw new QueryError(`invalid parameter "time": cannot parse "${text}" to a valid timestamp`);
    return Number(text);
  }
  // Days since 1970 in the Gregorian calendar, with years that begin in March.
  const early = Number(month) <= 2 ? 1 : 0;
  const years = Number(year) - early;
  const days =
    365 * years +
    Math.floor(years / 4) -
    Math.floor(years / 100) +
    Math.floor(years / 400) +
    Math.floor((153 * (Number(month) + 12 * early - 3) + 2) / 5) +
    Number(day) -
    719_469;
  return days * 86_400 + Number(hour) * 3600 + Number(minute) * 60 + Number(seconds);
}

/** Text after which an error names the parameter. */
function reading<T>(work: () => T): T {
  try {
    return work();
  } catch (error) {
    if (error instanceof QueryError && /^\d+:\d+: parse error/.test(error.message))
      throw new QueryError(`invalid parameter "query": ${error.message}`);
    throw error;
  }
}

function shown(value: Value, at: number): unknown {
  switch (value.is) {
    case 'scalar':
      return { resultType: 'scalar', result: [at, numberText(value.value)] };
    case 'string':
      return { resultType: 'string', result: [at, value.text] };
    case 'vector':
      return {
        resultType: 'vector',
        result: value.samples.map((sample) => ({ metric: sample.labels, value: [at, numberText(sample.value)] })),
      };
    case 'matrix':
      return {
        resultType: 'matrix',
        result: value.runs.map(({ labels, times, values }) => ({
          metric: labels,
          values: times.map((time, i) => [time, numberText(values[i] ?? NaN)]),
        })),
      };
  }
}

function overRange({ storage, now }: Monitor, query: URLSearchParams): unknown {
  const tree = reading(() => parse(needed(query, 'query')));
  const [start, end] = [timeOf(query.get('start'), now), timeOf(query.get('end'), now)];
  const written = needed(query, 'step');
  const step = durationOf(written) ?? Number(written);
  if (!(step > 0))
    throw new QueryError(
      'invalid parameter "step": zero or negative query resolution step widths are not accepted. Try a positive integer',
    );
  if ((end - start) / step > MOST_STEPS)
    throw new QueryError(
      'exceeded maximum resolution of 11,000 points per timeseries. Try decreasing the query resolution (?step=XX)',
    );
  const found = new Map<string, { metric: Labels; values: [number, string][] }>();
  for (let at = start; at <= end; at += step) {
    const value = evaluate(tree, storage, at);
    const samples =
      value.is === 'scalar' ? [{ labels: {}, value: value.value }] : value.is === 'vector' ? value.samples : [];
    for (const sample of samples) {
      const row = found.get(keyOf(sample.labels)) ?? { metric: sample.labels, values: [] };
      row.values.push([at, numberText(sample.value)]);
      found.set(keyOf(sample.labels), row);
    }
  }
  return { resultType: 'matrix', result: [...found.values()] };
}

/** `state` and `scrapePool` select targets. */
function targetsOf({ pools: all }: Monitor, query: URLSearchParams): unknown {
  const pools = all.filter(({ job }) => job.name === (query.get('scrapePool') || job.name));
  const inState = (state: string): readonly ScrapePool[] =>
    ['', 'any', state].includes(needed(query, 'state')) ? pools : [];
  return {
    activeTargets: inState('active')
      .flatMap(({ targets }) => targets)
      .map(({ job, discovered, labels, url, health, error, at, took, interval, timeout }) => ({
        discoveredLabels: discovered,
        labels,
        scrapePool: job.name,
        scrapeUrl: url,
        globalUrl: url,
        lastError: error,
        lastScrape: instantText(at),
        lastScrapeDuration: took,
        health,
        scrapeInterval: durationText(interval),
        scrapeTimeout: durationText(timeout),
      })),
    droppedTargets: inState('dropped').flatMap(({ job, dropped }) =>
      dropped.map((discoveredLabels) => ({ discoveredLabels, scrapePool: job.name })),
    ),
    droppedTargetCounts: Object.fromEntries(all.map(({ job, dropped }) => [job.name, dropped.length])),
  };
}

/** The value of an alert always has an exponent: `1e+00`. */
const exponentText = (value: number): string =>
  Number.isFinite(value) ? value.toExponential().replace(/(?<=e[+-])\d$/, '0$&') : numberText(value);

const alertsOf = (rules: readonly LivingRule[]): unknown[] =>
  rules.flatMap(({ alerts }) =>
    [...alerts.values()].map(({ labels, annotations, state, since, value }) => ({
      labels,
      annotations,
      state,
      activeAt: instantText(since),
      value: exponentText(value),
    })),
  );

/** The worst state of a rule's alerts. */
export function stateOf({ alerts }: LivingRule): 'firing' | 'pending' | 'inactive' {
  const states = [...alerts.values()].map(({ state }) => state);
  return states.includes('firing') ? 'firing' : states.includes('pending') ? 'pending' : 'inactive';
}

function groupsOf({ rules }: Monitor): unknown {
  return {
    groups: [...new Set(rules.map(({ group }) => group))].map((group) => ({
      name: group.name,
      file: group.file,
      rules: rules
        .filter((each) => each.group === group)
        .map((living) => {
          const { rule, error, at } = living;
          const common = {
            name: rule.name,
            query: rule.expression,
            labels: rule.labels,
            health: error === '' ? 'ok' : 'err',
            ...(error === '' ? {} : { lastError: error }),
            evaluationTime: 0,
            lastEvaluation: instantText(at),
            type: rule.kind,
          };
          return rule.kind === 'recording'
            ? common
            : {
                state: stateOf(living),
                ...common,
                duration: rule.wait,
                annotations: rule.annotations,
                alerts: alertsOf([living]),
              };
        }),
      interval: group.interval,
    })),
  };
}

const valuesOf = (all: readonly Labels[], label: string): string[] =>
  [...new Set(all.flatMap((labels) => labels[label] ?? []))].sort();

/** The data that a path below /api/v1 answers; undefined for an unknown path. Throws QueryError. */
export function dataOf(monitor: Monitor, path: string, query: URLSearchParams): unknown {
  const { storage, now, rules, version, config } = monitor;
  const [, label] = /^label\/(\w+)\/values$/.exec(path) ?? [];
  if (label !== undefined) return valuesOf(storage.labels([]), label);
  switch (path) {
    case 'query': {
      const at = timeOf(query.get('time'), now);
      return shown(
        evaluate(
          reading(() => parse(needed(query, 'query'))),
          storage,
          at,
        ),
        at,
      );
    }
    case 'query_range':
      return overRange(monitor, query);
    case 'series':
      return query.getAll('match[]').flatMap((text) => {
        const tree = parse(text);
        return tree.is === 'selector' ? storage.labels(tree.matchers) : [];
      });
    case 'labels':
      return [...new Set(storage.labels([]).flatMap((labels) => Object.keys(labels)))].sort();
    case 'targets':
      return targetsOf(monitor, query);
    case 'rules':
      return groupsOf(monitor);
    case 'alerts':
      return { alerts: alertsOf(rules) };
    case 'status/buildinfo':
      return { version, revision: '', branch: 'HEAD', buildUser: '', buildDate: '', goVersion: '' };
    case 'status/config':
      return { yaml: config };
    default:
      return undefined;
  }
}
