import type { Event } from '../api/index.ts';
import { Signal, type Cancel, type Clock, type Micros } from '../sim/index.ts';

/** How many events `docker events --since` can go back to (moby daemon/events: eventsLimit). */
const limit = 256;

/** An event as it was reported. Health checks report three each, and few are ever read. */
interface Report {
  readonly type: string;
  readonly action: string;
  readonly id: string;
  readonly attributes: Readonly<Record<string, string>>;
  readonly scope: Event['scope'];
  readonly at: Micros;
}

function eventOf({ type, action, id, attributes, scope, at }: Report): Event {
  const names = Object.keys(attributes).sort();
  const from = type === 'container' && attributes['image'];
  return {
    // Events of these two kinds also have the fields of older API versions (models moby daemon/events Log).
    ...((type === 'container' || type === 'image') && { status: action, id }),
    ...(from && { from }),
    Type: type,
    Action: action,
    Actor: { ID: id, Attributes: Object.fromEntries(names.map((name) => [name, attributes[name] as string])) },
    scope,
    time: Math.floor(at / 1_000_000),
    timeNano: at * 1_000,
  };
}

/** The event log of one engine. */
export class Events {
  readonly #clock: Clock;
  /** For listeners that don't need the API's form. */
  readonly reported = new Signal<Report>();
  #past: Report[] = [];
  /** Looks up the labels of an image, which are part of the image's events. */
  imageLabels: (id: string) => Readonly<Record<string, string>> = () => ({});

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  get past(): readonly Event[] {
    return this.#past.map(eventOf);
  }

  /** The log is kept in memory only, so a daemon starts without any events. */
  clear(): void {
    this.#past = [];
  }

  /** Adds the event that ends each `docker … prune`. */
  pruned(type: string, bytes: number): void {
    this.emit(type, 'prune', '', { reclaimed: String(bytes) });
  }

  subscribe(listener: (event: Event) => void): Cancel {
    return this.reported.subscribe((report) => listener(eventOf(report)));
  }

  /** @param attributes must not change afterwards. Their names get sorted, as Go prints a map */
  emit(
    type: string,
    action: string,
    id: string,
    attributes: Readonly<Record<string, string>>,
    scope: Event['scope'] = 'local',
  ): void {
    const all = type === 'image' ? { ...this.imageLabels(id), ...attributes } : attributes;
    const report: Report = { type, action, id, attributes: all, scope, at: this.#clock.now };
    if (this.#past.push(report) > limit) this.#past.shift();
    this.reported.emit(report);
  }
}
