import {
  answer,
  attempting,
  exchange,
  failed,
  NetError,
  newTag,
  opening,
  HELLO,
  withTls,
  type Attempt,
  type Certified,
  type Connection,
  type DialOptions,
  type Echo,
  type Exchange,
  type HttpHandler,
  type HttpRequest,
  type HttpResponse,
  type NetEvent,
} from '../../net/index.ts';
import { load, sleep, wait, type Co, type Resume } from '../../sim/index.ts';
import { COSTS } from '../costs.ts';
import type { Files } from '../files/files.ts';
import { SSH_PORT } from '../ssh/protocol.ts';
import type { HostEvent } from '../trace-events.ts';
import type { Host, Process, Space } from '../types.ts';

const ENDPOINT = /^(unix|tcp|http|ssh):\/\/(.*?)(?::(\d+))?\/?$/;
const HTTP_PORT = 80;
const overSsh = () => import('../ssh/socket.ts');

function parseEndpoint(endpoint: string) {
  const [, scheme, place = '', port = HTTP_PORT] = ENDPOINT.exec(endpoint) ?? [];
  return { scheme, place, port: Number(port) } as const;
}

/** What the network of a process needs of its space. */
export interface SpaceOfNetwork extends Space {
  readonly host: Pick<Host, 'clock' | 'name' | 'memos'>;
  readonly files: Files;
  /** Serves HTTP on a port. Returns a function that ends this and closes open connections. Throws NetError if the port is taken. */
  listen: (port: number, handler: HttpHandler, owner?: Pick<NetworkOfProcess, 'pid' | 'configure'>) => () => void;
}

/** Ends a wait with a handler's answer, or with status 500 if it fails. */
function* serving(handling: Co<HttpResponse>, resume: Resume<HttpResponse>, onEnd: () => void): Co<void> {
  try {
    resume.value(yield* handling);
  } catch (error) {
    resume.value(failed(error));
  } finally {
    onEnd();
  }
}

/** The network connections of a process, and the ports that it serves. */
export class NetworkOfProcess {
  readonly pid: number;
  /** The host's PID of the process's oldest ancestor. */
  readonly ancestor: number;
  connectedAt = 0;
  configure: ((connection: Connection) => void) | undefined;
  readonly #space: SpaceOfNetwork;
  /** Runs a coroutine as part of the process, and returns a function that ends it. */
  readonly #thread: (co: Co<void>) => () => void;
  /** Called when the process ends, to close its connections and ports. */
  readonly #cleanups = new Set<() => void>();
  /** Idle connections, kept for the next request to the same name and port. */
  readonly #idle = new Map<string, Connection>();
  /** The latest attempt, while it's under way. A client with a time limit is killed in the middle of one. */
  #unfinished: Attempt | undefined;

  constructor(space: SpaceOfNetwork, pid: number, ancestor: number, thread: (co: Co<void>) => () => void) {
    this.#space = space;
    this.pid = pid;
    this.ancestor = ancestor;
    this.#thread = thread;
  }

  close(): void {
    this.#unfinished?.from.reportAttempt(this.#unfinished);
    this.#unfinished = undefined;
    for (const cleanup of [...this.#cleanups]) cleanup();
    for (const connection of this.#idle.values()) connection.close();
  }

  *connect(name: string, port: number): Co<Connection> {
    const attempt = this.#attempt('connection', name, port);
    const connection = yield* this.#call(attempt, this.#dial(attempt));
    this.#cleanups.add(() => connection.close());
    return connection;
  }

  *ping(name: string, echo?: Echo): ReturnType<Process['ping']> {
    const { plug } = this.#space;
    const attempt = this.#attempt('ping', name, 0);
    const echoing = plug.ping(this.#addressOf(name), echo, (flow) => (attempt.flow = flow));
    return yield* this.#attempting(attempt, echoing);
  }

  reportLookup(name: string, found: readonly string[]): void {
    const outcome = found.length > 0 ? 'answered' : 'no such host';
    this.#space.plug.reportAttempt({ ...this.#attempt('lookup', name, 0), found, outcome });
  }

  reportConnection(...[name, port, how]: Parameters<Process['reportConnection']>): void {
    this.#space.plug.reportAttempt({ ...this.#attempt('connection', name, port), ...how });
  }

  *request(endpoint: string, head: HttpRequest, keep = false, address?: string): Co<HttpResponse> {
    const { scheme, place, port } = this.#space.host.memos.read(parseEndpoint, endpoint);
    if (scheme === undefined) throw new NetError('no such host');
    const response = yield* scheme === 'unix'
      ? this.#askSocket(place, head)
      : scheme === 'ssh'
        ? this.#askOverSsh(endpoint, head)
        : this.#callHost(place, port, head, keep, address);
    const { stream } = response;
    if (stream) this.#cleanups.add(() => stream.cancel());
    return response;
  }

  /** When the server ends, clients that wait for an answer get a reset. */
  serve(port: number, handler: HttpHandler, certified?: Certified, plain?: HttpHandler): void {
    const cleanups = this.#cleanups;
    const secured = withTls(handler, certified, plain);
    const resettable: HttpHandler = (asked, from) =>
      wait<HttpResponse>((resume) => {
        const reset = (): void => resume.error(new NetError('connection reset by peer'));
        cleanups.add(reset);
        const end = this.#thread(serving(secured(asked, from), resume, () => cleanups.delete(reset)));
        return () => {
          cleanups.delete(reset);
          end();
        };
      });
    cleanups.add(this.#space.listen(port, resettable, this));
  }

  #attempt(kind: Attempt['kind'], to: string, port: number): Attempt {
    const { host, plug, base } = this.#space;
    const program = { space: base.id, ancestor: this.ancestor };
    return { tag: newTag(host.clock), kind, began: host.clock.now, from: plug, program, to, port };
  }

  *#attempting<T extends object | undefined>(attempt: Attempt, work: Co<T>): Co<T> {
    this.#unfinished = attempt;
    try {
      return yield* attempting(attempt, work);
    } finally {
      if (this.#unfinished === attempt) this.#unfinished = undefined;
    }
  }

  #callHost(name: string, port: number, head: HttpRequest, keep: boolean, address?: string): Co<HttpResponse> {
    // The clients of databases use the same messages, without the headers of HTTP.
    const attempt = this.#attempt('host' in head.headers ? 'request' : 'connection', name, port);
    return this.#call(attempt, this.#askHost(attempt, head, keep, address));
  }

  #call<T extends object>(attempt: Attempt, work: Co<T>): Co<T> {
    const { from, to, port } = attempt;
    const co = this.#attempting(attempt, work);
    return this.#space.host.clock.trace?.activity<NetEvent>({ kind: 'call', from, to, port })(co) ?? co;
  }

  /** Connects, and reports a failed attempt, for which there is no exchange. Throws NetError. */
  *#dial(attempt: Attempt, address?: string): Co<Connection> {
    const { to: name, port } = attempt;
    const options: DialOptions = { pid: this.pid, onFlow: (flow) => (attempt.flow = flow) };
    try {
      return yield* this.#space.plug.dial(address ?? this.#addressOf(name), port, options);
    } catch (error) {
      if (error instanceof NetError) this.#report(attempt, { fault: error.fault, path: error.path });
      throw error;
    }
  }

  #addressOf(name: string): string {
    const [address] = this.#space.lookup(name) ?? [];
    if (address === undefined) throw new NetError('no such host');
    // Linux connects 0.0.0.0 to the machine itself.
    return address === '0.0.0.0' ? '127.0.0.1' : address;
  }

  *#askSocket(path: string, head: HttpRequest): Co<HttpResponse> {
    const { clock, name: host } = this.#space.host;
    clock.trace?.record<HostEvent>({ kind: 'socket', host, path });
    const handler = this.#space.files.socket(path);
    yield* sleep(this.#space.host.clock, COSTS.socketExchange);
    return yield* answer(this.#space.host.clock, handler, head, '');
  }

  *#askOverSsh(url: string, head: HttpRequest): Co<HttpResponse> {
    const { parseSshUrl, requestOverSsh } = yield* load(overSsh);
    const { host, port, path } = parseSshUrl(url);
    const connection = yield* this.connect(host, Number(port || SSH_PORT));
    return yield* requestOverSsh(this.#space.host.clock, connection, head, path);
  }

  *#askHost(attempt: Attempt, head: HttpRequest, keep: boolean, address?: string): Co<HttpResponse> {
    const { to: name, port } = attempt;
    const peer = `${name}:${String(port)}`;
    const idle = this.#idle.get(peer);
    this.#idle.delete(peer);
    if (idle?.open)
      try {
        attempt.flow = idle.flow;
        return yield* this.#exchange(idle, attempt, head, keep);
      } catch (error) {
        // The server has closed the idle connection: make a new one.
        if (!(error instanceof NetError)) throw error;
      }
    const connection = yield* this.#dial(attempt, address);
    this.connectedAt = this.#space.host.clock.now;
    try {
      return yield* this.#exchange(connection, attempt, head, keep);
    } catch (error) {
      const { path, server } = connection;
      if (error instanceof NetError) this.#report(attempt, { fault: error.fault, server, path });
      throw error;
    }
  }

  *#exchange(connection: Connection, attempt: Attempt, head: HttpRequest, keep: boolean): Co<HttpResponse> {
    const { to: name, port, tag } = attempt;
    const response = yield* exchange(this.#space.host.clock, connection, head, keep, tag);
    if (connection.open && keep) this.#idle.set(`${name}:${String(port)}`, connection);
    const { status } = response;
    const { path, server } = connection;
    if (status === 0) this.#report(attempt, { fault: 'connection reset by peer', server, path });
    else if (head.method !== HELLO) this.#report(attempt, { status, answer: opening(response), server, path });
    return response;
  }

  /** Reports a request, or a failed attempt at one, to the lab. */
  #report({ tag, to, port }: Attempt, outcome: Partial<Exchange> & Pick<Exchange, 'path'>): void {
    const { plug } = this.#space;
    const { fault, status, answer: text, server, path } = outcome;
    plug.report({
      tag,
      at: this.#space.host.clock.now,
      from: plug.name,
      to,
      port,
      fault,
      status,
      answer: text,
      server,
      path,
    });
  }
}
