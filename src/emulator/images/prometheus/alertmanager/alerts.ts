import { parseRfc3339, rfc3339, second, type Micros } from '../../../sim/index.ts';
import { sorted, type Labels } from '../promql/values.ts';

/* Alerts as `POST /api/v2/alerts` takes them. */

export interface Alert {
  readonly labels: Labels;
  readonly annotations: Labels;
  readonly startsAt: Micros;
  /** It counts as resolved from then on. */
  readonly endsAt: Micros;
}

/** How long an alert without an end lasts: the default of `resolve_timeout`. */
const resolveTimeout = 300 * second;

const isLabels = (value: unknown): value is Labels =>
  typeof value === 'object' && value !== null && Object.values(value).every((each) => typeof each === 'string');

function alertOf(posted: unknown, now: Micros): Alert | undefined {
  const { labels, annotations = {}, startsAt, endsAt } = (posted ?? {}) as Record<string, unknown>;
  if (!isLabels(labels) || Object.keys(labels).length === 0 || !isLabels(annotations)) return undefined;
  const timeOf = (text: unknown, usual: Micros): Micros | undefined =>
    text === undefined ? usual : typeof text === 'string' ? parseRfc3339(text) : undefined;
  const [start, end] = [timeOf(startsAt, now), timeOf(endsAt, now + resolveTimeout)];
  if (start === undefined || end === undefined) return undefined;
  return { labels: sorted(labels), annotations, startsAt: start, endsAt: end };
}

/** The alerts in the body of a request; undefined if it isn't a list of valid ones. */
export function alertsIn(body: unknown, now: Micros): Alert[] | undefined {
  let list: unknown;
  try {
    list = typeof body === 'string' ? JSON.parse(body) : body;
  } catch {
    return undefined;
  }
  if (!Array.isArray(list)) return undefined;
  const alerts = list.map((each) => alertOf(each, now));
  return alerts.every((alert) => alert !== undefined) ? alerts : undefined;
}

/** The fields that the API and webhooks both show. */
export const shown = ({ labels, annotations, startsAt, endsAt }: Alert): object => ({
  labels,
  annotations,
  startsAt: rfc3339(startsAt),
  endsAt: rfc3339(endsAt),
});
