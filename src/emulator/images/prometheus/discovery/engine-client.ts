import { permits } from '../../../host/process/execute.ts';
import { Errno, NetError, type Process } from '../../../host/index.ts';
import type { Co } from '../../../sim/index.ts';
import { DiscoveryError } from './discovery.ts';

/** Values by filter name. */
export type Filters = Readonly<Record<string, readonly string[]>>;

const WRITE = 2;

/** Lists objects through the Engine API. Its errors are those of Docker's Go client. */
export class EngineClient {
  readonly #self: Process;
  readonly #host: string;

  /** @param host such as `unix:///var/run/docker.sock` or `tcp://manager:2375` */
  constructor(self: Process, host: string) {
    this.#self = self;
    this.#host = host;
  }

  /**
   * @param activity what the error says was being done
   * @throws DiscoveryError
   */
  *list<T>(kind: string, activity: string, filters: Filters = {}): Co<readonly T[]> {
    const failure = (why: string): DiscoveryError => new DiscoveryError(`error while ${activity}: ${why}`);
    const host = this.#host;
    if (host.startsWith('https:')) throw failure('TLS to a Docker engine is not emulated by Swarmbox');
    const query = Object.keys(filters).length > 0 ? `?filters=${encodeURIComponent(JSON.stringify(filters))}` : '';
    try {
      if (!this.#mayConnect())
        throw failure(`permission denied while trying to connect to the Docker daemon socket at ${host}`);
      const { status, body } = yield* this.#self.request(host, {
        method: 'GET',
        target: `/${kind}${query}`,
        headers: {},
      });
      if (Array.isArray(body)) return body as T[];
      const { message } = (body ?? {}) as { message?: string };
      if (status >= 400 && message !== undefined) throw failure(`Error response from daemon: ${message}`);
      throw failure(`${host} is not a Docker engine, and socket proxies are not emulated by Swarmbox`);
    } catch (error) {
      if (!(error instanceof Errno) && !(error instanceof NetError)) throw error;
      throw failure(`Cannot connect to the Docker daemon at ${host}. Is the docker daemon running?`);
    }
  }

  /** The image runs as `nobody`, who may not write to the engine's socket. Throws Errno. */
  #mayConnect(): boolean {
    const [, path] = /^unix:\/\/(.*)/.exec(this.#host) ?? [];
    return path === undefined || permits(this.#self.space.files.stat(path), this.#self.user, WRITE);
  }
}
