import { NetError, type Connection } from '../../net/index.ts';
import { millisecond, second, sleep, type Co, type Micros } from '../../sim/index.ts';
import { dialError, open, type Caller } from '../rpc.ts';
import type { Scope } from '../scope.ts';
import type { Message, Peer } from './messages.ts';

/** The answer to a message from a member that was removed from the group (raft's ErrMemberRemoved). */
export const REMOVED = 'removed';

/** How many messages may wait for a connection. Raft repeats lost messages. */
const QUEUE = 64;

/** How often an unreachable member is logged. A real manager logs it every second, which would flood our short journal. */
const REPORT_PERIOD = 15 * second;

interface Outbox {
  connection: Connection | undefined;
  queue: Message[];
}

/** Connections to all other members. Each is opened for the first message. */
export class Transport {
  readonly #scope: Scope;
  readonly #caller: Caller;
  readonly #onRemoved: () => void;
  readonly #reported = new Map<string, Micros>();
  #outboxes = new Map<string, Outbox>();

  /** @param onRemoved called if another member reports that this one was removed */
  constructor(scope: Scope, caller: Caller, onRemoved: () => void) {
    this.#onRemoved = onRemoved;
    this.#scope = scope;
    this.#caller = caller;
    scope.adopt(() => {
      for (const outbox of this.#outboxes.values()) outbox.connection?.close();
    });
  }

  send(to: Peer, message: Message): void {
    let outbox = this.#outboxes.get(to.addr);
    if (!outbox) {
      outbox = { connection: undefined, queue: [] };
      this.#outboxes.set(to.addr, outbox);
      this.#scope.run(this.#keep(to.addr, outbox));
    }
    if (outbox.connection?.open) outbox.connection.send(message);
    else if (outbox.queue.length < QUEUE) outbox.queue.push(message);
  }

  *#keep(addr: string, outbox: Outbox): Co<void> {
    try {
      const connection = yield* open(this.#caller, addr, 'raft', undefined);
      // A node that is about to join the group listens already, and answers that it does not know the call.
      connection.onMessage((message) => message === REMOVED && this.#onRemoved());
      connection.onClose(() => {
        if (this.#outboxes.get(addr) === outbox) this.#outboxes.delete(addr);
      });
      for (const message of outbox.queue.splice(0)) connection.send(message);
      outbox.connection = connection;
    } catch (error) {
      const { clock, log } = this.#scope;
      if (error instanceof NetError && clock.steady - (this.#reported.get(addr) ?? -Infinity) >= REPORT_PERIOD) {
        this.#reported.set(addr, clock.steady);
        const [message, text] =
          error.fault === 'connection timed out'
            ? ['error receiving response', 'rpc error: code = Canceled desc = context canceled']
            : ['error sending message to peer', dialError(addr, error)];
        log('error', message, { error: text, 'node.id': undefined });
      }
      // If the connection fails, the waiting messages are lost, as on a broken stream. The next message opens a new
      // connection.
      yield* sleep(this.#caller.clock, second - 100 * millisecond);
      this.#outboxes.delete(addr);
    }
  }
}
