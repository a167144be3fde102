import type { Process } from '../../host/index.ts';
import { second, type Co } from '../../sim/index.ts';
import type { Job } from './config/settings.ts';
import { DiscoveryError, type Discovery } from './discovery/discovery.ts';
import type { Log } from './log.ts';
import { keyOf, type Labels } from './promql/values.ts';
import { Scraper } from './scrape.ts';
import type { Storage } from './storage.ts';
import { discoveredLabels, TargetError, targetOf, type Target } from './target.ts';

/** The targets of one job: it keeps discovering them, and runs a scraper for each. */
export class ScrapePool {
  readonly job: Job;
  /** The discovered labels of the targets that relabeling has dropped. */
  dropped: readonly Labels[] = [];
  readonly #self: Process;
  readonly #storage: Storage;
  readonly #log: Log;
  /** What each discovery has found last. */
  readonly #found = new Map<Discovery, readonly Labels[]>();
  /** Targets with the same URL, timing and labels share a key, and are scraped once. */
  #scrapers = new Map<string, Scraper>();
  readonly #stops: (() => void)[];

  /** Starts at once. */
  constructor(self: Process, job: Job, storage: Storage, log: Log) {
    this.#self = self;
    this.job = job;
    this.#storage = storage;
    this.#log = log;
    this.#stops = job.discoveries.map((discovery) => self.thread(this.#follow(discovery)));
  }

  get targets(): Target[] {
    return [...this.#scrapers.values()].map(({ target }) => target);
  }

  stop(): void {
    for (const stop of this.#stops) stop();
    for (const scraper of this.#scrapers.values()) scraper.stop();
  }

  *#follow(discovery: Discovery): Co<void> {
    for (;;) {
      try {
        this.#found.set(discovery, yield* discovery.find(this.#self));
        for (const err of this.#update())
          yield* this.#log.write('ERROR', 'Creating target failed', { scrape_pool: this.job.name, err });
      } catch (error) {
        if (!(error instanceof DiscoveryError)) throw error;
        const fields = { discovery: discovery.mechanism, config: this.job.name, err: error.message };
        yield* this.#log.write('ERROR', 'Unable to refresh target groups', fields);
      }
      if (discovery.refresh === undefined) return;
      yield* this.#self.sleep(discovery.refresh * second);
    }
  }

  /** Starts scraping new targets and stops scraping those that are gone. Returns why targets are invalid. */
  #update(): string[] {
    const { job } = this;
    const problems: string[] = [];
    const dropped: Labels[] = [];
    const current = new Map<string, Target>();
    for (const found of job.discoveries.flatMap((discovery) => this.#found.get(discovery) ?? [])) {
      const discovered = discoveredLabels(job, found);
      try {
        const target = targetOf(job, discovered);
        if (target) current.set([target.url, target.interval, target.timeout, keyOf(target.labels)].join(' '), target);
        else dropped.push(discovered);
      } catch (error) {
        if (!(error instanceof TargetError)) throw error;
        problems.push(error.message);
      }
    }
    const before = this.#scrapers;
    for (const [key, scraper] of before) if (!current.has(key)) scraper.stop();
    this.#scrapers = new Map();
    for (const [key, target] of current) {
      const scraper = before.get(key) ?? new Scraper(this.#self, target, this.#storage);
      scraper.target.discovered = target.discovered;
      this.#scrapers.set(key, scraper);
    }
    this.dropped = dropped;
    return problems;
  }
}
