import * as z from 'zod/mini';
import type { KeyValueStore } from '../../../../client/storage/backend.ts';
import { jsonIn } from '../../../../text/json.ts';
import type { CalendarDay } from '../../model/daily.ts';
import { formatIncidentId, parseIncidentId, type IncidentId } from '../../model/id.ts';
import type { IncidentResult, IncidentOutcome } from '../../model/result.ts';
import { count, read } from '../../../../validation/read.ts';
import { number, whole, type Schema } from '../../../../validation/schemas.ts';

/*
 * The incidents that a learner has played. Each attempt has a key of its own, and a result only ever gains the number of
 * its side effects, so two tabs can't overwrite each other's, and importing a file with saved work needs no merging:
 *
 *   swarmbox:on-call:ID        the attempt that is under way
 *   swarmbox:on-call:ID:TIME   an attempt that ended after TIME virtual microseconds
 */
const prefix = 'swarmbox:on-call:';

/** The range of a `Date`. */
const time = whole(-8.64e15, 8.64e15);
const day = whole(-1e8, 1e8);
/** `attempt` counts from 1. Unlike `at`, it doesn't depend on the clock being right. */
const begunFields = { attempt: count, began: day, at: time };
const begun = z.object(begunFields);
const ended = z.object({
  ...begunFields,
  ended: day,
  resolved: z.boolean(),
  took: number(0, Infinity),
  hints: count,
  sideEffects: z.exactOptional(count),
});

export const dayLength = 24 * 60 * 60 * 1000;

/** Counted in UTC, where daylight saving time doesn't change the length of a day. */
export const calendarDay = (date: Date): CalendarDay =>
  Date.UTC(date.getFullYear(), date.getMonth(), date.getDate()) / dayLength;

export interface UnfinishedIncident {
  readonly id: IncidentId;
  /** When it began, in milliseconds since the Unix epoch. */
  readonly at: number;
}

/** Both lists have the latest first. */
export interface PlayedIncidents {
  readonly results: readonly IncidentResult[];
  readonly unfinished: readonly UnfinishedIncident[];
}

/** `lasted` is the time until the mark that ended the attempt, if the clock stopped earlier. */
type Ending = IncidentOutcome & { readonly lasted?: number };

export class OnCallHistory {
  readonly #values: KeyValueStore;

  constructor(values: KeyValueStore) {
    this.#values = values;
  }

  /** Leaves out damaged entries. Undefined if storage is blocked. */
  read(): PlayedIncidents | undefined {
    try {
      const results: IncidentResult[] = [];
      const unfinished: UnfinishedIncident[] = [];
      for (const [name, keys] of this.#resultKeys()) {
        const id = parseIncidentId(name);
        if (typeof id === 'string') continue;
        const attempts = keys.flatMap((key) => this.#get(key, ended) ?? []).sort((a, b) => a.at - b.at);
        // After an import, each browser may have had a first attempt.
        const first = attempts.find(({ attempt }) => attempt === 1);
        for (const each of attempts) results.push({ ...each, id, isFirstTry: each === first });
        const current = this.#current(name, keys);
        if (current) unfinished.push({ id, at: current.at });
      }
      return { results: results.sort(latestFirst), unfinished: unfinished.sort(latestFirst) };
    } catch {
      return undefined;
    }
  }

  /** Whether an attempt at the incident has ever begun. False if storage is blocked. */
  has(id: IncidentId): boolean {
    try {
      return this.#resultKeys().has(formatIncidentId(id));
    } catch {
      return false;
    }
  }

  /** Records that an attempt is under way, unless one already is. Returns false if storage is blocked or full. */
  begin(id: IncidentId, now: Date): boolean {
    return this.#change(id, (name, keys) => {
      if (this.#current(name, keys)) return;
      const attempt: z.infer<typeof begun> = { attempt: keys.length + 1, began: calendarDay(now), at: now.getTime() };
      this.#values.set(prefix + name, JSON.stringify(attempt));
    });
  }

  /**
   * Records the end of an attempt. Recording the same one again, as after a reload, changes nothing. Returns false if
   * storage is blocked or full.
   */
  end(id: IncidentId, { resolved, took, hints, lasted = took }: Ending, now: Date): boolean {
    return this.#change(id, (name, keys) => {
      const key = `${prefix}${name}:${lasted}`;
      const today = calendarDay(now);
      const began = this.#current(name, keys)?.began ?? today;
      const attempt = keys.length + 1;
      const result: z.infer<typeof ended> = { attempt, began, ended: today, at: now.getTime(), resolved, took, hints };
      if (!keys.includes(key)) this.#values.set(key, JSON.stringify(result));
      this.#values.delete(prefix + name);
    });
  }

  /** Adds to a recorded result how many side effects its repair had, unless it says so already. */
  addSideEffects(id: IncidentId, { took, lasted = took }: Ending, sideEffects: number): void {
    this.#change(id, (name) => {
      const key = `${prefix}${name}:${lasted}`;
      const result = this.#get(key, ended);
      if (result && result.sideEffects === undefined) this.#values.set(key, JSON.stringify({ ...result, sideEffects }));
    });
  }

  #change(id: IncidentId, work: (name: string, resultKeys: readonly string[]) => void): boolean {
    try {
      const name = formatIncidentId(id);
      work(name, this.#resultKeys().get(name) ?? []);
      return true;
    } catch {
      return false;
    }
  }

  /** The keys of each incident's results. Damaged ones are included, since the learner has still seen the debrief. */
  #resultKeys(): Map<string, string[]> {
    const all = new Map<string, string[]>();
    for (const key of this.#values.keys()) {
      if (!key.startsWith(prefix)) continue;
      const [name = '', took] = key.slice(prefix.length).split(':');
      all.set(name, [...(all.get(name) ?? []), ...(took === undefined ? [] : [key])]);
    }
    return all;
  }

  /** The attempt that is under way. An old backup can bring back one that has ended since. */
  #current(name: string, resultKeys: readonly string[]): z.infer<typeof begun> | undefined {
    const stored = this.#get(prefix + name, begun);
    return stored && stored.attempt > resultKeys.length ? stored : undefined;
  }

  #get<T>(key: string, schema: Schema<T>): T | undefined {
    return read(schema, jsonIn(this.#values.get(key)));
  }
}

const latestFirst = (a: { at: number }, b: { at: number }): number => b.at - a.at;
