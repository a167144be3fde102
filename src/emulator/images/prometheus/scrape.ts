import { NetError, type Process } from '../../host/index.ts';
import {
  attempting,
  newTag,
  exchange,
  opening,
  type Exchange,
  type NetEvent,
  type Attempt,
  type Connection,
  type HttpResponse,
} from '../../net/index.ts';
import { second, within, type Co } from '../../sim/index.ts';
import { readMetrics } from './exposition.ts';
import type { Labels, Sample } from './promql/values.ts';
import { relabeled } from './relabel.ts';
import type { Storage } from './storage.ts';
import type { Target } from './target.ts';

/** The name and the port of `web:9100`; HTTP's port when absent. */
function placeOf(address: string): [name: string, port: number] {
  const [, name = address, port = '80'] = /^(.*?)(?::(\d+))?$/.exec(address) ?? [];
  return [name, Number(port)];
}

const seconds = (self: Process): number => self.clock.now / second;

/** Scrapes one target at its interval. */
export class Scraper {
  readonly target: Target;
  readonly #self: Process;
  readonly #storage: Storage;
  readonly #stop: () => void;
  #stopped = false;

  /** Starts at once. */
  constructor(self: Process, target: Target, storage: Storage) {
    this.#self = self;
    this.target = target;
    this.#storage = storage;
    this.#stop = self.thread(this.#run());
  }

  /** Also marks the target's series as stale. */
  stop(): void {
    this.#stop();
    this.#stopped = true;
    this.#storage.update([], seconds(this.#self), this.target.series);
  }

  *#run(): Co<never> {
    for (;;) {
      this.#self.thread(this.#scrape(this.target));
      yield* this.#self.sleep(this.target.interval * second);
    }
  }

  *#scrape(target: Target): Co<void> {
    const started = seconds(this.#self);
    let samples: readonly Sample[] = [];
    target.error = '';
    try {
      const text = yield* within(
        this.#self.clock,
        this.#traced(target, this.#ask(target)),
        target.timeout * second,
        () => {
          throw new NetError('connection timed out');
        },
      );
      samples = readMetrics(text).map(({ labels, value }) => ({ labels: this.#joined(target, labels), value }));
    } catch (error) {
      if (!(error instanceof Error)) throw error;
      target.error = error instanceof NetError ? this.#failure(target, error) : error.message;
    }
    const up = target.error === '';
    target.health = up ? 'up' : 'down';
    target.at = started;
    target.took = seconds(this.#self) - started;
    const own = (name: string, value: number): Sample => ({ labels: { __name__: name, ...target.labels }, value });
    if (this.#stopped) return;
    const kept = samples.flatMap(({ labels, value }) => {
      const changed = relabeled(labels, target.job.metricRelabeling);
      return changed ? [{ labels: changed, value }] : [];
    });
    target.series = this.#storage.update(
      [
        ...kept,
        own('up', Number(up)),
        own('scrape_duration_seconds', target.took),
        own('scrape_samples_scraped', samples.length),
        own('scrape_samples_post_metric_relabeling', kept.length),
      ],
      started,
      target.series,
    );
  }

  #failure(target: Target, { fault, path }: NetError): string {
    const { address, health } = target;
    if (health !== 'down') this.#note(target, { fault, path });
    const url = `Get "${target.url}"`;
    if (fault === 'connection timed out') return `${url}: context deadline exceeded`;
    if (fault === 'no such host') return `${url}: dial tcp: lookup ${address.replace(/:\d+$/, '')}: no such host`;
    return `${url}: dial tcp ${address}: connect: ${fault}`;
  }

  /**
   * Reports a request to the lab. Only the first one to a target and those after a change are reported, or they would fill the
   * lab's list of requests.
   */
  #note({ address }: Target, outcome: Partial<Exchange> & Pick<Exchange, 'path'>): void {
    const { plug } = this.#self.space;
    const [to, port] = placeOf(address);
    const nothing = { fault: undefined, status: undefined, answer: undefined, server: undefined };
    plug.report({ at: this.#self.clock.now, from: plug.name, to, port, ...nothing, ...outcome });
  }

  #traced({ address }: Target, request: Co<string>): Co<string> {
    const { clock, space } = this.#self;
    if (!clock.trace) return request;
    const [to, port] = placeOf(address);
    return clock.trace.activity<NetEvent>({ kind: 'call', from: space.plug, to, port })(request);
  }

  *#ask(target: Target): Co<string> {
    const { address, health, scheme, url } = target;
    if (scheme === 'https') throw new Error('scraping over https is not emulated by Swarmbox');
    if (scheme !== 'http') throw new Error(`Get "${url}": unsupported protocol scheme "${scheme}"`);
    const [name, port] = placeOf(address);
    const [ip] = this.#self.space.lookup(name) ?? [];
    if (ip === undefined) throw new NetError('no such host');
    const { clock, space, hostPid } = this.#self;
    const program = { space: space.id, ancestor: hostPid };
    const attempt: Attempt = {
      tag: newTag(clock),
      kind: 'request',
      began: clock.now,
      from: space.plug,
      program,
      to: name,
      port,
    };
    const { path, server, ...response } = yield* attempting(attempt, this.#fetch(target, ip, attempt));
    const { status, body } = response;
    if (health !== 'up') this.#note(target, { status, answer: opening(response), path, server });
    if (status !== 200) throw new Error(`server returned HTTP status ${status}`);
    if (typeof body !== 'string' || /^\s*</.test(body))
      throw new Error(
        'received unsupported Content-Type "text/html" and no fallback_scrape_protocol specified for target',
      );
    return body;
  }

  *#fetch(target: Target, ip: string, attempt: Attempt): Co<HttpResponse & Pick<Connection, 'path' | 'server'>> {
    const connection = yield* attempt.from.dial(ip, attempt.port, { onFlow: (flow) => (attempt.flow = flow) });
    const request = { method: 'GET', target: target.path, headers: { host: target.address, accept: 'text/plain' } };
    const response = yield* exchange(this.#self.clock, connection, request, false);
    return { ...response, path: connection.path, server: connection.server };
  }

  /** A target's labels win over those that it sends, which get another name. */
  #joined({ labels: own, job }: Target, sent: Labels): Labels {
    const { honorLabels } = job;
    const moved = Object.entries(sent).map(([name, value]) => [
      !honorLabels && Object.hasOwn(own, name) ? `exported_${name}` : name,
      value,
    ]);
    return honorLabels ? { ...own, ...sent } : { ...(Object.fromEntries(moved) as Labels), ...own };
  }
}
