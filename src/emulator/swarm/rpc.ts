import { NetError, type Connection, type Plug } from '../net/index.ts';
import {
  wait,
  within,
  second,
  sleep,
  type Cancel,
  type Clock,
  type Co,
  type Micros,
  type Chance,
} from '../sim/index.ts';
import { SwarmError, type Code } from './control.ts';
import { tooLate, type Scope } from './scope.ts';

/*
 * The parts of gRPC that the nodes need: a first message that names the call, followed by one answer or a stream of
 * messages.
 */

/** A node's identity, from its certificate; undefined until it has one. */
export interface Identity {
  readonly nodeId: string;
  readonly clusterId: string;
}

interface Hello {
  readonly call: string;
  readonly from: Identity | undefined;
  readonly payload: unknown;
}

type Answer = { readonly value: unknown } | { readonly code: Code; readonly message: string };

const isAnswer = (message: unknown): message is Answer =>
  typeof message === 'object' && message !== null && ('value' in message || 'code' in message);

/** The result of calling a port on which something other than a manager answers. */
const NO_TLS: Answer = {
  code: 'Unavailable',
  message:
    'connection error: desc = "transport: authentication handshake failed: tls: first record does not look like a TLS handshake"',
};

/** The default port of the swarm's managers. */
export const swarmPort = 2377;

export type Method = (payload: never, from: Identity | undefined, address: string) => Co<unknown>;
export type Stream = (connection: Connection, payload: never, from: Identity | undefined) => void;

/** What a node needs to send requests to managers. */
export interface Caller {
  readonly plug: Plug;
  readonly clock: Clock;
  readonly identity: () => Identity | undefined;
}

/** Splits `IP:port`. */
export function endpoint(address: string): [ip: string, port: number] {
  const colon = address.lastIndexOf(':');
  return colon < 0 ? [address, swarmPort] : [address.slice(0, colon), Number(address.slice(colon + 1))];
}

/** A node talks to its own manager over a Unix socket, so its firewall never separates the two. */
function dial({ plug }: Caller, address: string): Co<Connection> {
  const [ip, port] = endpoint(address);
  return plug.dial(ip, port, { unfiltered: ip === plug.address });
}

/** gRPC's text for a connection that couldn't be opened. */
export function dialError(address: string, { message }: NetError): string {
  const reason = /time/.test(message) ? 'i/o timeout' : `connect: ${message}`;
  return `rpc error: code = Unavailable desc = connection error: desc = "transport: Error while dialing: dial tcp ${address}: ${reason}"`;
}

/** Opens a stream; throws NetError. */
export function* open(caller: Caller, address: string, call: string, payload: unknown): Co<Connection> {
  const connection = yield* dial(caller, address);
  greet(connection, caller, call, payload);
  return connection;
}

/** Starts a call on an open connection. */
export function greet(connection: Connection, caller: Caller, call: string, payload: unknown): void {
  connection.send({ call, from: caller.identity(), payload } satisfies Hello);
}

/** Sends a request and waits for its answer. Throws the other node's SwarmError, a NetError, or DeadlineExceeded. */
export function* ask(caller: Caller, address: string, call: string, payload: unknown, limit: Micros): Co<unknown> {
  return yield* within(caller.clock, exchange(caller, address, call, payload), limit, tooLate);
}

function* exchange(caller: Caller, address: string, call: string, payload: unknown): Co<unknown> {
  const connection = yield* open(caller, address, call, payload);
  const answer = yield* wait<Answer>((resume) => {
    connection.onMessage((message) => {
      connection.close();
      resume.value(isAnswer(message) ? message : NO_TLS);
    });
    connection.onClose((fault) => resume.error(new SwarmError('Unavailable', fault ?? 'transport is closing')));
    return () => connection.close();
  });
  if ('code' in answer) throw new SwarmError(answer.code, answer.message);
  return answer.value;
}

/** Answers calls on a port until the scope ends. Throws SwarmError if another program has the port. */
export function serve(
  scope: Scope,
  plug: Plug,
  port: number,
  methods: ReadonlyMap<string, Method>,
  streams: ReadonlyMap<string, Stream>,
): Cancel {
  const open = new Set<Connection>();
  scope.adopt(() => {
    for (const connection of open) connection.close();
  });
  const accept = (connection: Connection): void => {
    open.add(connection);
    connection.onMessage((message) => {
      // This is not a call: a user tries the port with a tool such as curl or nc.
      if (!('call' in (message as object))) return connection.close();
      const { call, from, payload } = message as Hello;
      const stream = streams.get(call);
      if (stream) {
        stream(connection, payload as never, from);
        return;
      }
      const method = methods.get(call);
      const answer = (reply: Answer): void => {
        open.delete(connection);
        if (connection.open) connection.send(reply);
      };
      if (!method) answer({ code: 'Unimplemented', message: `unknown method ${call}` });
      else
        scope.run(method(payload as never, from, connection.peerAddress), (outcome) => {
          if (outcome.ok) answer({ value: outcome.value });
          else if (outcome.error instanceof SwarmError)
            answer({ code: outcome.error.code, message: outcome.error.message });
          else if (outcome.error instanceof NetError) answer({ code: 'Unavailable', message: outcome.error.message });
          else throw outcome.error;
        });
    });
    connection.onClose(() => open.delete(connection));
  };
  try {
    return scope.adopt(plug.listen(port, accept));
  } catch (error) {
    if (!(error instanceof NetError)) throw error;
    const where = `listen tcp 0.0.0.0:${port}: bind: ${error.message}`;
    throw new SwarmError('', `failed to listen on remote API address: ${where}`);
  }
}

/** Pauses between attempts to connect: the first, the factor by which each is longer than the last, and the jitter. */
const PAUSE = { first: second, growth: 1.6, jitter: 0.2 };

type ConnectResult = { readonly connection: Connection } | { readonly error: unknown };

/**
 * A connection to a manager that is opened in advance, and again after each failure (models a gRPC ClientConn). A call
 * fails at once if the last attempt failed, even if the next attempt would succeed.
 */
export class ClientConn {
  readonly #scope: Scope;
  #last: ConnectResult | undefined;
  #waiting: (() => void) | undefined;

  constructor(scope: Scope, caller: Caller, address: string, chance: Chance) {
    this.#scope = scope.child();
    this.#scope.run(this.#dial(caller, address, chance));
  }

  /** Waits for the first attempt to end; throws the error of the last attempt. */
  *connection(): Co<Connection> {
    if (!this.#last)
      yield* wait<void>((resume) => {
        this.#waiting = () => resume.value();
        return () => (this.#waiting = undefined);
      });
    const last = this.#last as unknown as ConnectResult;
    if ('error' in last) throw last.error;
    return last.connection;
  }

  /** Stops the attempts to connect, and closes an open connection. */
  close(): void {
    this.#scope.end();
    if (this.#last && 'connection' in this.#last) this.#last.connection.close();
  }

  *#dial(caller: Caller, address: string, chance: Chance): Co<void> {
    for (let pause = PAUSE.first; ; pause *= PAUSE.growth) {
      try {
        this.#last = { connection: yield* dial(caller, address) };
      } catch (error) {
        this.#last = { error };
      }
      this.#waiting?.();
      if ('connection' in this.#last) return;
      const [low, high] = [pause * (1 - PAUSE.jitter), pause * (1 + PAUSE.jitter)];
      yield* sleep(caller.clock, chance.between('redial', caller.plug.name, low, high));
    }
  }
}

/**
 * Forwards a stream to another manager in both directions, until one side closes it (models moby/swarmkit
 * protobuf/plugin/raftproxy).
 */
export function relay(scope: Scope, near: Connection, dial: Co<Connection>): void {
  const stream = scope.child();
  const early: unknown[] = [];
  let pass = (message: unknown): void => void early.push(message);
  stream.adopt(() => near.close());
  near.onMessage((message) => pass(message));
  near.onClose(() => stream.end());
  stream.run(dial, (outcome) => {
    if (outcome.ok) {
      const far = outcome.value;
      stream.adopt(() => far.close());
      pass = (message) => far.send(message);
      for (const message of early) pass(message);
      far.onMessage((message) => near.send(message));
      far.onClose(() => {
        near.close(far.closeReason);
        stream.end();
      });
    } else if (outcome.error instanceof NetError) stream.end();
    else throw outcome.error;
  });
}
