import type { Connection } from '../../net/index.ts';
import { second, type Cancel, type Co, type Source } from '../../sim/index.ts';
import type { FromAgent, ToAgent } from '../dispatcher/messages.ts';
import type { TaskLogLine } from '../executor.ts';
import type { Scope } from '../scope.ts';

/** How long a node waits for a session to begin, and for the answer to a heartbeat (SwarmKit's dispatcherRPCTimeout). */
export const SILENCE = 5 * second;

export const NOT_INITIATED = 'session initiation timed out';
export const NO_HEARTBEAT = 'rpc error: code = DeadlineExceeded desc = context deadline exceeded';

/** What a manager tells a node, except when to send the next heartbeat. */
export type Order = Exclude<ToAgent, { type: 'period' }>;

interface SessionEvents {
  /** Called with each answer to the registration or a heartbeat. */
  readonly onAnswer: () => void;
  readonly onOrder: (order: Order) => void;
  /** @param reason the error for the log. There is none if this node ended the session. */
  readonly onEnd: (reason: string | undefined) => void;
}

/** A session with the leader: it ends when the manager falls silent, or one side closes the connection. */
export class Session {
  readonly #scope: Scope;
  readonly #connection: Connection;
  readonly #logs = new Map<number, Cancel>();
  #heartbeat: Cancel | undefined;
  #silence: Cancel;
  #reason: string | undefined;

  constructor(scope: Scope, connection: Connection, { onAnswer, onOrder, onEnd }: SessionEvents) {
    this.#scope = scope.child();
    this.#connection = connection;
    this.#silence = this.#scope.after(SILENCE, () => this.end(NOT_INITIATED));
    this.#scope.adopt(() => {
      connection.close();
      onEnd(this.#reason);
    });
    connection.onClose(() => this.end(connection.closeReason ?? 'rpc error: code = Canceled desc = context canceled'));
    connection.onMessage((message) => {
      const order = message as ToAgent;
      if (order.type !== 'period') return onOrder(order);
      onAnswer();
      this.#silence();
      this.#heartbeat?.();
      this.#heartbeat = this.#scope.after(order.period, () => {
        this.send({ type: 'heartbeat' });
        this.#silence = this.#scope.after(SILENCE, () => this.end(NO_HEARTBEAT));
      });
    });
  }

  end(reason?: string): void {
    this.#reason = reason;
    this.#scope.end();
  }

  send(message: FromAgent): void {
    this.#connection.send(message);
  }

  /** Sends the lines of a log until it ends, or the manager wants no more. */
  sendLog(id: number, lines: Source<TaskLogLine>): void {
    const send = (message: FromAgent): void => this.send(message);
    const cancel = this.#scope.run(
      (function* (): Co<void> {
        for (let line = yield* lines.receive(); line; line = yield* lines.receive()) send({ type: 'log', id, line });
      })(),
      () => {
        this.#logs.delete(id);
        send({ type: 'logEnd', id });
      },
    );
    this.#logs.set(
      id,
      this.#scope.adopt(() => {
        lines.cancel();
        cancel();
      }),
    );
  }

  cancelLog(id: number): void {
    this.#logs.get(id)?.();
    this.#logs.delete(id);
  }
}
