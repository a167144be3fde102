import type { Event } from '../api/index.ts';
import { Signal, type Cancel, type Clock } from '../sim/index.ts';

/** How many events `docker events --since` can go back to (moby daemon/events: eventsLimit). */
const limit = 256;

/** The event log of one engine. */
export class Events {
  readonly #clock: Clock;
  readonly #signal = new Signal<Event>();
  #past: Event[] = [];
  /** Looks up the labels of an image, which are part of the image's events. */
  imageLabels: (id: string) => Readonly<Record<string, string>> = () => ({});

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  get past(): readonly Event[] {
    return this.#past;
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
    return this.#signal.subscribe(listener);
  }

  /** @param attributes in the order of the JSON; names are sorted, as Go prints a map */
  emit(
    type: string,
    action: string,
    id: string,
    attributes: Readonly<Record<string, string>>,
    scope: Event['scope'] = 'local',
  ): void {
    const now = this.#clock.now;
    const all = type === 'image' ? { ...this.imageLabels(id), ...attributes } : attributes;
    const names = Object.keys(all).sort();
    // Events of these two kinds also have the fields of older API versions (models moby daemon/events Log).
    const legacy: Pick<Event, 'status' | 'id' | 'from'> =
      type === 'container' || type === 'image' ? { status: action, id } : {};
    const from = type === 'container' && attributes['image'];
    // An object literal that starts with a spread is much slower to build.
    const event: Event = Object.assign(legacy, from ? { from } : {}, {
      Type: type,
      Action: action,
      Actor: { ID: id, Attributes: Object.fromEntries(names.map((name) => [name, all[name] as string])) },
      scope,
      time: Math.floor(now / 1_000_000),
      timeNano: now * 1_000,
    });
    if (this.#past.push(event) > limit) this.#past.shift();
    this.#signal.emit(event);
  }
}
