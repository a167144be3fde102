import {
  answer,
  exchange,
  failed,
  NetError,
  opening,
  HELLO,
  withTls,
  type Certified,
  type Connection,
  type Echo,
  type Exchange,
  type HttpHandler,
  type HttpRequest,
  type HttpResponse,
  type NetEvent,
} from '../../net/index.ts';
import { load, sleep, wait, type Clock, type Co } from '../../sim/index.ts';
import { COSTS } from '../costs.ts';
import type { Files } from '../files/files.ts';
import { SSH_PORT } from '../ssh/protocol.ts';
import type { HostEvent } from '../trace-events.ts';
import type { Process, Space } from '../types.ts';

const ENDPOINT = /^(unix|tcp|http|ssh):\/\/(.*?)(?::(\d+))?\/?$/;
const HTTP_PORT = 80;
const overSsh = () => import('../ssh/socket.ts');

/** What the network of a process needs of its space. */
export interface SpaceOfNetwork extends Space {
  readonly host: { readonly clock: Clock; readonly name: string };
  readonly files: Files;
  /** Serves HTTP on a port. Returns a function that ends this and closes open connections. Throws NetError if the port is taken. */
  listen: (port: number, handler: HttpHandler, owner?: Pick<NetworkOfProcess, 'pid' | 'configure'>) => () => void;
}

/** The network connections of a process, and the ports that it serves. */
export class NetworkOfProcess {
  readonly pid: number;
  connectedAt = 0;
  configure: ((connection: Connection) => void) | undefined;
  readonly #space: SpaceOfNetwork;
  /** Runs a coroutine as part of the process, and returns a function that ends it. */
  readonly #thread: (co: Co<void>) => () => void;
  /** Called when the process ends, to close its connections and ports. */
  readonly #cleanups = new Set<() => void>();
  /** Idle connections, kept for the next request to the same name and port. */
  readonly #idle = new Map<string, Connection>();

  constructor(space: SpaceOfNetwork, pid: number, thread: (co: Co<void>) => () => void) {
    this.#space = space;
    this.pid = pid;
    this.#thread = thread;
  }

  close(): void {
    for (const cleanup of [...this.#cleanups]) cleanup();
    for (const connection of this.#idle.values()) connection.close();
  }

  *connect(name: string, port: number): Co<Connection> {
    const connection = yield* this.#call(name, port, this.#dial(name, port));
    this.#cleanups.add(() => connection.close());
    return connection;
  }

  *ping(name: string, echo?: Echo): ReturnType<Process['ping']> {
    return yield* this.#space.plug.ping(this.#addressOf(name), echo);
  }

  *request(endpoint: string, head: HttpRequest, keep = false, address?: string): Co<HttpResponse> {
    const [, scheme, place = '', port = HTTP_PORT] = ENDPOINT.exec(endpoint) ?? [];
    if (scheme === undefined) throw new NetError('no such host');
    const response = yield* scheme === 'unix'
      ? this.#askSocket(place, head)
      : scheme === 'ssh'
        ? this.#askOverSsh(endpoint, head)
        : this.#call(place, Number(port), this.#askHost(place, Number(port), head, keep, address));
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
        function* serving(): Co<void> {
          try {
            resume.value(yield* secured(asked, from));
          } catch (error) {
            resume.value(failed(error));
          } finally {
            cleanups.delete(reset);
          }
        }
        cleanups.add(reset);
        const end = this.#thread(serving());
        return () => {
          cleanups.delete(reset);
          end();
        };
      });
    cleanups.add(this.#space.listen(port, resettable, this));
  }

  #call<T>(to: string, port: number, co: Co<T>): Co<T> {
    const space = this.#space;
    return space.host.clock.trace?.activity<NetEvent>({ kind: 'call', from: space.plug, to, port })(co) ?? co;
  }

  /** Connects, and reports a failed attempt, for which there is no exchange. Throws NetError. */
  *#dial(name: string, port: number, address?: string): Co<Connection> {
    try {
      return yield* this.#space.plug.dial(address ?? this.#addressOf(name), port, { pid: this.pid });
    } catch (error) {
      if (error instanceof NetError) this.#report(name, port, { fault: error.fault, path: error.path });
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

  *#askHost(name: string, port: number, head: HttpRequest, keep: boolean, address?: string): Co<HttpResponse> {
    const peer = `${name}:${String(port)}`;
    const idle = this.#idle.get(peer);
    this.#idle.delete(peer);
    if (idle?.open)
      try {
        return yield* this.#exchange(idle, name, port, head, keep);
      } catch (error) {
        // The server has closed the idle connection: make a new one.
        if (!(error instanceof NetError)) throw error;
      }
    const connection = yield* this.#dial(name, port, address);
    this.connectedAt = this.#space.host.clock.now;
    try {
      return yield* this.#exchange(connection, name, port, head, keep);
    } catch (error) {
      const { path, server } = connection;
      if (error instanceof NetError) this.#report(name, port, { fault: error.fault, server, path });
      throw error;
    }
  }

  *#exchange(connection: Connection, name: string, port: number, head: HttpRequest, keep: boolean): Co<HttpResponse> {
    const response = yield* exchange(this.#space.host.clock, connection, head, keep);
    if (connection.open && keep) this.#idle.set(`${name}:${String(port)}`, connection);
    const { status } = response;
    const { path, server } = connection;
    if (status === 0) this.#report(name, port, { fault: 'connection reset by peer', server, path });
    else if (head.method !== HELLO) this.#report(name, port, { status, answer: opening(response), server, path });
    return response;
  }

  /** Reports a request, or a failed attempt at one, to the lab. */
  #report(to: string, port: number, outcome: Partial<Exchange> & Pick<Exchange, 'path'>): void {
    const { plug } = this.#space;
    const nothing = { fault: undefined, status: undefined, answer: undefined, server: undefined };
    plug.report({ at: this.#space.host.clock.now, from: plug.name, to, port, ...nothing, ...outcome });
  }
}
