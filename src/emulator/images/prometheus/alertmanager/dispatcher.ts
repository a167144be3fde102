import type { Process } from '../../../host/index.ts';
import { second, type Co, type Micros } from '../../../sim/index.ts';
import type { Log } from '../log.ts';
import { post, PostError } from '../post.ts';
import { keyOf, picked, type Labels } from '../promql/values.ts';
import { shown, type Alert } from './alerts.ts';
import type { Route, Webhook } from './settings.ts';

/* Groups alerts and notifies webhooks, as "<route>" and "<webhook_config>" in Alertmanager's documentation describe. */

interface Group {
  readonly labels: Labels;
  readonly alerts: Map<string, Alert>;
  /** The firing alerts of each webhook's last notification. */
  readonly told: Map<Webhook, { readonly firing: ReadonlySet<string>; readonly at: Micros }>;
}

/** The least time for which a notification is retried. */
const shortestRetry = 10 * second;

const exceeds = (some: ReadonlySet<string>, others: ReadonlySet<string>): boolean =>
  [...some].some((key) => !others.has(key));

export class Dispatcher {
  readonly #self: Process;
  readonly #log: Log;
  readonly #groups = new Map<string, Group>();
  route: Route;

  constructor(self: Process, route: Route, log: Log) {
    this.#self = self;
    this.route = route;
    this.#log = log;
  }

  get firing(): Alert[] {
    const all = [...this.#groups.values()].flatMap(({ alerts }) => [...alerts.values()]);
    return all.filter(({ endsAt }) => endsAt > this.#self.clock.now);
  }

  add(alert: Alert): void {
    const { groupBy, wait } = this.route;
    const labels = picked(alert.labels, (name) => groupBy.includes(name) || groupBy.includes('...'));
    const known = this.#groups.get(keyOf(labels));
    const group: Group = known ?? { labels, alerts: new Map(), told: new Map() };
    group.alerts.set(keyOf(alert.labels), alert);
    if (known) return;
    this.#groups.set(keyOf(labels), group);
    const hasWaited = alert.startsAt + wait * second < this.#self.clock.now;
    this.#self.thread(this.#follow(group, hasWaited ? 0 : wait * second));
  }

  *#follow(group: Group, wait: Micros): Co<void> {
    const { clock } = this.#self;
    for (let next = clock.now + wait; group.alerts.size > 0;) {
      yield* this.#self.sleep(Math.max(0, next - clock.now));
      const at = clock.now;
      next = at + this.route.interval * second;
      const alerts = new Map(group.alerts);
      let isDelivered = true;
      for (const webhook of this.route.webhooks)
        if (!(yield* this.#notify(group, alerts, webhook, at))) isDelivered = false;
      for (const [key, alert] of alerts)
        if (isDelivered && alert.endsAt <= at && group.alerts.get(key) === alert) group.alerts.delete(key);
    }
    this.#groups.delete(keyOf(group.labels));
  }

  /** Tells a webhook what it doesn't know yet. Returns false if that has failed. */
  *#notify(group: Group, alerts: ReadonlyMap<string, Alert>, webhook: Webhook, at: Micros): Co<boolean> {
    const firing = new Set([...alerts].filter(([, { endsAt }]) => endsAt > at).map(([key]) => key));
    const { firing: known = new Set<string>(), at: last = at } = group.told.get(webhook) ?? {};
    const isNews = exceeds(firing, known) || (webhook.sendsResolved && exceeds(known, firing));
    if (!isNews && (firing.size === 0 || at - last < this.route.repeat * second)) return true;
    const message = {
      receiver: this.route.receiver,
      status: firing.size > 0 ? 'firing' : 'resolved',
      alerts: [...alerts]
        .filter(([key]) => firing.has(key) || webhook.sendsResolved)
        .map(([key, alert]) =>
          firing.has(key)
            ? { status: 'firing', ...shown(alert), endsAt: '0001-01-01T00:00:00Z' }
            : { status: 'resolved', ...shown(alert) },
        ),
      groupLabels: group.labels,
      version: '4',
    };
    const isDelivered = yield* this.#deliver(webhook, message);
    if (isDelivered) group.told.set(webhook, { firing, at });
    return isDelivered;
  }

  /** Retries at growing intervals, until the group's next turn. */
  *#deliver(webhook: Webhook, message: object): Co<boolean> {
    const { clock } = this.#self;
    const { receiver, interval, webhooks } = this.route;
    const integration = `webhook[${webhooks.indexOf(webhook)}]`;
    const deadline = clock.now + Math.max(interval * second, shortestRetry);
    let previous: string | undefined;
    for (let attempts = 1, pause = second / 2; ; attempts++, pause = Math.min(Math.round(pause * 1.5), 60 * second)) {
      const failure = yield* this.#attempt(webhook, message);
      if (!failure) return true;
      const { err, isFinal } = failure;
      if (!isFinal && err !== previous) {
        const fields = { component: 'dispatcher', receiver, integration, attempts: String(attempts), err };
        yield* this.#log.write('WARN', 'Notify attempt failed, will retry later', fields);
      }
      if (isFinal || clock.now + pause > deadline) {
        const why = `notify retry canceled${isFinal ? ' due to unrecoverable error' : ''} after ${attempts} attempts`;
        const fields = { component: 'dispatcher', err: `${receiver}/${integration}: ${why}: ${err}` };
        yield* this.#log.write('ERROR', 'Notify for alerts failed', fields);
        return false;
      }
      previous = err;
      yield* this.#self.sleep(pause);
    }
  }

  *#attempt({ url }: Webhook, message: object): Co<{ err: string; isFinal: boolean } | undefined> {
    try {
      const { status } = yield* post(this.#self, url, message);
      return status < 300 ? undefined : { err: `unexpected status code ${status}`, isFinal: status < 500 };
    } catch (error) {
      if (!(error instanceof PostError)) throw error;
      // A webhook's URL often holds a token.
      return { err: `Post "<redacted>": ${error.message}`, isFinal: false };
    }
  }
}
