import {
  Channel,
  run,
  second,
  sleep,
  wait,
  type Cancel,
  type Clock,
  type Co,
  type Micros,
  type Routine,
  type Source,
} from '../sim/index.ts';
import { CAUSE, causeOf, newTag, setCause } from './cause.ts';
import { opening, type HttpHandler, type HttpRequest, type HttpResponse } from './http.ts';
import { NetError, type Cause, type Connection, type Flow, type NetFault } from './types.ts';
import type { NetEvent } from './trace-events.ts';

/* Connections between two addresses, and HTTP over them. */

/** Microseconds for which a sender retransmits without an answer before it gives up. */
const SILENCE = 15_000_000;
/** A sender retransmits what was not acknowledged after this long, then after twice that, and so on (Linux's TCP_RTO_MIN). */
export const RETRANSMIT = 200_000;
/** The default of `net.ipv4.tcp_keepalive_time`, in seconds. */
const KEEPALIVE = 7200;

/** The present state of one direction of a connection. */
export interface Direction {
  /** The address of the other end, as the sender sees it. */
  readonly peer: string;
  /** The open ends in the sender's namespace, including this one while it has anything to send. */
  readonly ends: Set<End>;
  /** The changed kernel parameters of the sender's namespace. */
  readonly sysctls: ReadonlyMap<string, string>;
  reaches: () => boolean;
  /** Called as a parcel leaves. Returns false if a load balancer has forgotten the connection. */
  admits: (parcel: Parcel) => boolean;
  /** Called when a parcel is due, and for each retransmission. Returns whether it arrives. */
  transmit: (parcel: Parcel) => boolean;
  /** How long the next packet takes, retransmissions included. */
  latency: () => Micros;
}

/** Events of the network that affect one end of a connection. */
export interface End {
  readonly flow: Flow;
  /** A link may have been restored: sends the packets that were held back. */
  flush: () => void;
  /** The machine has lost its power: this end disappears without notifying the other. */
  drop: () => void;
  /**
   * The end's namespace is about to be removed, but the machine runs on: packets that are already sent, above all the
   * close, still arrive.
   */
  detach: () => void;
}

/** The properties that both ends of a connection share. */
type Shared = Pick<Connection, 'path' | 'server'> & Pick<End, 'flow'>;

/** Makes a connection; the first end sends over `forth`, the second over `back`. */
export function connect(clock: Clock, shared: Shared, forth: Direction, back: Direction): [Connection, Connection] {
  const near = new Endpoint(clock, shared, forth);
  const far = new Endpoint(clock, shared, back);
  near.peer = far;
  far.peer = near;
  return [near, far];
}

export type Parcel = { message: unknown } | 'close';

/**
 * Packets are always sent. If a link is cut when they should arrive, they are held back until it is restored, so their
 * order never changes. If nothing arrives for 15 s, the sender loses its connection; the other end notices at its next
 * send (reset), as with TCP.
 */
class Endpoint implements Connection, End {
  readonly peerAddress: string;
  readonly path: readonly string[];
  readonly server: string;
  readonly flow: Flow;
  keepAlive: Micros = Infinity;
  peer!: Endpoint;
  closeReason: string | undefined;
  #open = true;
  readonly #clock: Clock;
  readonly #direction: Direction;
  #inbox: unknown[] = [];
  #listener: ((message: unknown) => void) | undefined;
  #closer: ((fault: NetFault | undefined) => void) | undefined;
  #onPowerLoss: (() => void) | undefined;
  #closed: { fault: NetFault | undefined } | undefined;
  /** This end has dropped the connection without telling the other. */
  #dropped = false;
  /** The end's namespace has been removed, but its last packets still arrive. */
  #detached = false;
  #held: Parcel[] = [];
  #lastArrival: Micros = 0;
  #giveUp: Cancel | undefined;

  constructor(clock: Clock, shared: Shared, direction: Direction) {
    const { path, server } = shared;
    this.#clock = clock;
    this.flow = shared.flow;
    this.#direction = direction;
    this.peerAddress = direction.peer;
    this.path = path;
    this.server = server;
    direction.ends.add(this);
  }

  get open(): boolean {
    return this.#open;
  }

  setKeepAlive(idle?: Micros): void {
    this.keepAlive = idle ?? Number(this.#direction.sysctls.get('net.ipv4.tcp_keepalive_time') ?? KEEPALIVE) * second;
  }

  send(message: unknown): void {
    if (this.#open) this.#post({ message });
  }

  onMessage(listener: (message: unknown) => void): void {
    this.#listener = listener;
    while (this.#inbox.length > 0 && this.#listener === listener) listener(this.#inbox.shift());
    this.#notifyClosed();
  }

  onClose(listener: (fault: NetFault | undefined) => void): void {
    this.#closer = listener;
    this.#notifyClosed();
  }

  onPowerLoss(listener: () => void): void {
    this.#onPowerLoss = listener;
  }

  close(reason?: string): void {
    if (!this.#open) return;
    this.peer.closeReason = reason;
    this.#open = false;
    this.#listener = this.#closer = undefined;
    this.#post('close');
  }

  flush(): void {
    while (this.#held.length > 0 && this.#direction.transmit(this.#held[0]!)) this.#deliver(this.#held.shift()!);
    if (this.#held.length > 0) return;
    this.#giveUp?.();
    this.#giveUp = undefined;
  }

  drop(): void {
    const notify = this.#onPowerLoss;
    this.#abandon();
    notify?.();
  }

  detach(): void {
    if (this.#open || this.#held.length > 0 || !this.#direction.reaches()) return;
    this.#detached = true;
    this.#direction.ends.delete(this);
  }

  #post(packet: Parcel): void {
    const travel = this.#direction.latency();
    if (!this.#direction.admits(packet)) {
      this.#clock.after(travel, () => this.#lose('connection reset by peer'));
      return;
    }
    this.#lastArrival = Math.max(this.#clock.now + travel, this.#lastArrival);
    // The packet would be retransmitted so often that the sender gives up before it arrives.
    if (travel > SILENCE) this.#giveUp ??= this.#clock.after(SILENCE, () => this.#lose('connection timed out'));
    this.#clock.at(this.#lastArrival, () => {
      if (this.#dropped) return;
      if (this.#detached || (this.#held.length === 0 && this.#direction.transmit(packet))) this.#deliver(packet);
      else {
        if (this.#held.push(packet) === 1) this.#retransmit(packet, RETRANSMIT);
        this.#giveUp ??= this.#clock.after(SILENCE, () => this.#lose('connection timed out'));
      }
    });
  }

  #retransmit(packet: Parcel, pause: Micros): void {
    if (pause > SILENCE / 2) return;
    this.#clock.after(pause, () => {
      if (this.#held[0] !== packet) return;
      this.flush();
      this.#retransmit(packet, 2 * pause);
    });
  }

  #deliver(packet: Parcel): void {
    const { peer } = this;
    if (packet === 'close') {
      this.#direction.ends.delete(this);
      if (peer.#open) peer.#finish(undefined);
    } else if (peer.#open) {
      if (peer.#listener) peer.#listener(packet.message);
      else peer.#inbox.push(packet.message);
    } else if (peer.#dropped) {
      this.#clock.after(peer.#direction.latency(), () => this.#lose('connection reset by peer'));
    }
  }

  /** The connection broke: reports this to the program at this end only. */
  #lose(fault: NetFault): void {
    const wasOpen = this.#open;
    const closer = this.#closer;
    this.#abandon();
    if (!wasOpen) return;
    this.#closer = closer;
    this.#finish(fault);
  }

  #abandon(): void {
    this.#open = false;
    this.#dropped = true;
    this.#held = [];
    this.#giveUp?.();
    this.#giveUp = this.#onPowerLoss = this.#listener = this.#closer = undefined;
    this.#direction.ends.delete(this);
  }

  #finish(fault: NetFault | undefined): void {
    this.#open = false;
    this.#direction.ends.delete(this);
    this.#closed = { fault };
    this.#notifyClosed();
  }

  #notifyClosed(): void {
    const closer = this.#closer;
    if (!this.#closed || !closer || this.#inbox.length > 0) return;
    this.#closer = undefined;
    closer(this.#closed.fault);
  }
}

/* HTTP over a connection: one exchange after the other, with streamed bodies in pieces. */

type ToServer =
  | { request: Omit<HttpRequest, 'input'>; streaming: boolean; keep: boolean; [CAUSE]: Cause }
  | { input: unknown }
  | { inputEnd: true };
type ToClient = { response: HttpResponse; streaming: boolean } | { item: unknown } | { end: true };

/** Microseconds between two pieces of a stream, so that an endless stream advances the clock. */
const PIECE = 10;

/** A server's answer after its handler has failed. */
export const failed = (error: unknown): HttpResponse => ({
  status: 500,
  headers: {},
  body: { message: String(error) },
});

/**
 * Runs a handler for one request, without a connection. A NetError of the handler (its process has ended) is rethrown;
 * any other error becomes status 500 with its message. Killing the caller kills the handler.
 */
export function answer(clock: Clock, handler: HttpHandler, request: HttpRequest, from: string): Co<HttpResponse> {
  return wait<HttpResponse>((resume) => {
    const routine = run(clock, handler(request, from), (outcome) => {
      if (outcome.ok) resume.value(outcome.value);
      else if (outcome.error instanceof NetError) resume.error(outcome.error);
      else resume.value(failed(outcome.error));
    });
    return () => routine.kill();
  });
}

/** Converts an HTTP handler to a listener for `Netns.listen`. */
export function serveHttp(clock: Clock, handler: HttpHandler): (connection: Connection) => void {
  return (connection) => new HttpSession(clock, handler, connection).listen();
}

/** The server's side of one connection. */
class HttpSession {
  readonly #clock: Clock;
  readonly #handler: HttpHandler;
  readonly #connection: Connection;
  /** The streamed bodies of the present request and its response. */
  #input: Channel<unknown> | undefined;
  #stream: Source<unknown> | undefined;
  #routine: Routine | undefined;

  constructor(clock: Clock, handler: HttpHandler, connection: Connection) {
    this.#clock = clock;
    this.#handler = handler;
    this.#connection = connection;
  }

  listen(): void {
    this.#connection.onClose(() => {
      this.#input?.close();
      this.#routine?.kill();
      this.#stream?.cancel();
    });
    this.#connection.onPowerLoss?.(() => this.#routine?.kill());
    this.#connection.onMessage((message) => this.#receive(message as ToServer));
  }

  #receive(message: ToServer): void {
    if ('input' in message) return (this.#input ??= new Channel()).push(message.input);
    if ('inputEnd' in message) return (this.#input ??= new Channel()).close();
    const request = message.streaming
      ? { ...message.request, input: (this.#input ??= new Channel()) }
      : message.request;
    this.#routine = run(this.#clock, this.#respond(request, message[CAUSE]), (outcome) => {
      if (!outcome.ok || !message.keep) return this.#connection.close();
      this.#input = this.#stream = undefined;
    });
  }

  *#respond(request: HttpRequest, cause: Cause): Co<void> {
    const clock = this.#clock;
    const connection = this.#connection;
    setCause(clock, cause);
    const answered = yield* answer(clock, this.#handler, request, connection.peerAddress);
    const body = (this.#stream = answered.stream);
    connection.send({ response: body ? headOf(answered) : answered, streaming: body !== undefined } satisfies ToClient);
    if (!body) return;
    for (;;) {
      const item = yield* body.receive();
      if (item === undefined) break;
      connection.send({ item } satisfies ToClient);
      yield* sleep(clock, PIECE);
    }
    connection.send({ end: true } satisfies ToClient);
  }
}

const headOf = ({ stream: _, ...head }: HttpResponse): HttpResponse => head;

/**
 * Sends a request over an idle connection and waits for the head of its response. Throws NetError when the connection
 * ends before that; an interrupted stream only ends.
 *
 * @param keep leaves the connection open for another exchange (keep-alive), except after a stream
 */
export function* exchange(
  clock: Clock,
  connection: Connection,
  request: HttpRequest,
  keep = false,
  tag = newTag(clock),
): Co<HttpResponse> {
  const { input } = request;
  const body = new Channel<unknown>();
  let pump: Routine | undefined;
  const end = (): void => {
    pump?.kill();
    body.close();
    connection.close();
  };
  const rest = (): void => {
    pump?.kill();
    body.close();
    if (!keep || streamed) connection.close();
  };
  let streamed = false;
  body.onCancel(end);
  const cause = { command: causeOf(clock).command, request: tag };
  const head = input ? withoutInput(request) : request;
  connection.send({ request: head, streaming: input !== undefined, keep, [CAUSE]: cause } satisfies ToServer);
  if (input) pump = run(clock, forward(clock, input, connection), () => undefined);
  return yield* wait<HttpResponse>((resume) => {
    connection.onClose((fault: NetFault | undefined) => {
      pump?.kill();
      body.close();
      resume.error(new NetError(fault ?? 'connection reset by peer'));
    });
    connection.onMessage((raw) => {
      const message = raw as ToClient;
      if ('item' in message) body.push(message.item);
      else if ('end' in message) rest();
      else {
        clock.trace?.record<NetEvent>({
          kind: 'response',
          status: message.response.status,
          text: opening(message.response),
        });
        streamed = message.streaming;
        if (!streamed) rest();
        resume.value(streamed ? { ...message.response, stream: body } : message.response);
      }
    });
    return end;
  });
}

const withoutInput = ({ input: _, ...head }: HttpRequest): HttpRequest => head;

function* forward(clock: Clock, input: Source<unknown>, connection: Connection): Co<void> {
  for (;;) {
    const item = yield* input.receive();
    if (item === undefined) break;
    connection.send({ input: item } satisfies ToServer);
    yield* sleep(clock, PIECE);
  }
  connection.send({ inputEnd: true } satisfies ToServer);
}
