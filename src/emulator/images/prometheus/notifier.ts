import type { Process } from '../../host/index.ts';
import { rfc3339, second, type Co } from '../../sim/index.ts';
import type { Settings } from './config/settings.ts';
import type { Log } from './log.ts';
import { post, PostError } from './post.ts';
import { keyOf, sorted, type Labels } from './promql/values.ts';
import type { LivingRule } from './rules.ts';

/* Sends alerts to Alertmanagers ("Alerts API" in the documentation of Alertmanager). */

/** Seconds after which an alert that is still firing is sent again: the default of `--rules.alert.resend-delay`. */
const resendDelay = 60;

interface Sent {
  readonly labels: Labels;
  readonly annotations: Labels;
  /** Seconds since 1970, like `at`. */
  readonly since: number;
  readonly at: number;
}

const timeOf = (seconds: number): string => rfc3339(Math.round(seconds * second));

export class Notifier {
  readonly #self: Process;
  readonly #settings: Settings;
  readonly #log: Log;
  readonly #firing = new Map<LivingRule, ReadonlyMap<string, Sent>>();

  constructor(self: Process, settings: Settings, log: Log) {
    this.#self = self;
    this.#settings = settings;
    this.#log = log;
  }

  /**
   * Sends what the evaluation of a rule has changed, and repeats what hasn't been sent for a while.
   * @param interval the seconds between two evaluations
   */
  report(rule: LivingRule, interval: number): void {
    if (this.#settings.alertmanagers.length === 0) return;
    const { at } = rule;
    const before = this.#firing.get(rule) ?? new Map<string, Sent>();
    const firing = new Map<string, Sent>();
    for (const { labels, annotations, state } of rule.alerts.values()) {
      if (state !== 'firing') continue;
      const last = before.get(keyOf(labels));
      const isFresh = last && at - last.at < resendDelay;
      firing.set(keyOf(labels), isFresh ? last : { labels, annotations, since: last?.since ?? at, at });
    }
    this.#firing.set(rule, firing);
    // An alert expires by itself if Prometheus stops repeating it.
    const expiry = at + 4 * Math.max(resendDelay, interval);
    const alerts = [
      ...[...firing.values()].filter((alert) => alert.at === at).map((alert) => this.#posted(alert, expiry)),
      ...[...before].filter(([key]) => !firing.has(key)).map(([, alert]) => this.#posted(alert, at)),
    ];
    if (alerts.length > 0) this.#self.thread(this.#sendToAll(alerts));
  }

  #posted({ labels, annotations, since }: Sent, end: number): object {
    const all = sorted({ ...this.#settings.externalLabels, ...labels });
    return { labels: all, annotations, startsAt: timeOf(since), endsAt: timeOf(end) };
  }

  *#sendToAll(alerts: readonly object[]): Co<void> {
    for (const discovery of this.#settings.alertmanagers)
      for (const { __address__: address = '' } of yield* discovery.find(this.#self))
        this.#self.thread(this.#send(`http://${address}/api/v2/alerts`, alerts));
  }

  *#send(alertmanager: string, alerts: readonly object[]): Co<void> {
    let err: string;
    try {
      if (!URL.canParse(alertmanager)) throw new PostError('invalid URL');
      const { status } = yield* post(this.#self, new URL(alertmanager), alerts);
      if (status < 300) return;
      err = `bad response status ${status}`;
    } catch (error) {
      if (!(error instanceof PostError)) throw error;
      err = `Post "${alertmanager}": ${error.message}`;
    }
    const count = String(alerts.length);
    yield* this.#log.write('ERROR', 'Error sending alerts', { component: 'notifier', alertmanager, count, err });
  }
}
