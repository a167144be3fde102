import { second, type Micros } from '../../emulator/sim/index.ts';
import type { Journey } from './journey.ts';

/** The latest attempt of one service's own programs to reach another. */
export interface Call {
  /** The ID of the service that called. */
  readonly from: string;
  /** The ID of the service that it got to. Undefined if it stopped on the way. */
  readonly to: string | undefined;
  /** The name or address as the program gave it. */
  readonly name: string;
  readonly network: string | undefined;
  readonly isFailed: boolean;
  /** Rounded down to a second, so that a busy service doesn't change it all the time. */
  readonly at: Micros;
}

const kept = 200;

/** Who has called whom. Unlike the journal's own lists, it remembers a connection that was opened long ago. */
export class CallLog {
  readonly #calls = new Map<string, Call>();

  /** Oldest first. */
  get all(): Call[] {
    return [...this.#calls.values()];
  }

  note({ origin, kind, client, target, to: name, network, stop, at }: Journey): void {
    const [from, to] = [client?.serviceId, target?.serviceId];
    if (origin !== 'app' || kind === 'lookup' || kind === 'ping' || from === undefined || from === to) return;
    if (to === undefined && !stop) return;
    const key = `${from} ${to ?? name}`;
    this.#calls.delete(key);
    this.#calls.set(key, { from, to, name, network, isFailed: stop !== undefined, at: at - (at % second) });
    if (this.#calls.size > kept) this.#calls.delete(this.#calls.keys().next().value!);
  }
}
