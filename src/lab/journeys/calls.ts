import { second, type Micros } from '../../emulator/sim/index.ts';
import type { Journey } from './journey.ts';

/** The latest attempt of one service's containers to reach another. */
export interface Call {
  /** The ID of the service that called. */
  readonly from: string;
  /** The ID of the service that it got to. Undefined if it stopped on the way. */
  readonly to: string | undefined;
  /** The standalone container that it got to, or that last answered at that address. */
  readonly container?: { readonly name: string; readonly host: string };
  /** The name or address as the program gave it. */
  readonly name: string;
  readonly network: string | undefined;
  readonly isFailed: boolean;
  /** It came from `docker exec`, rather than from the service's own programs. */
  readonly isProbe?: true;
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
    const isProbe = origin === 'exec';
    // A probe such as `nc` gives up if it can't look up the name.
    const isCall = kind === 'lookup' ? isProbe && stop !== undefined : kind !== 'ping';
    if ((origin !== 'app' && !isProbe) || !isCall || from === undefined || from === to) return;
    if (!target && !stop) return;
    const key = `${origin} ${from} ${to ?? name}`;
    const container =
      target && to === undefined ? { name: target.name, host: target.host } : this.#calls.get(key)?.container;
    this.#calls.delete(key);
    const isFailed = stop !== undefined;
    this.#calls.set(key, {
      from,
      to,
      ...(container && { container }),
      name,
      network,
      isFailed,
      ...(isProbe && { isProbe }),
      at: at - (at % second),
    });
    if (this.#calls.size > kept) this.#calls.delete(this.#calls.keys().next().value!);
  }
}
