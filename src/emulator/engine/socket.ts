import type { Host, Service } from '../host/index.ts';
import { NetError, type HttpHandler } from '../net/index.ts';
import type { Co } from '../sim/index.ts';
import { socketUnit } from './unit-files.ts';

const path = '/var/run/docker.sock';

/** docker.socket: systemd keeps the daemon's socket open, and starts the daemon at the first request. */
export class DockerSocket implements Service {
  readonly name = 'docker.socket';
  readonly unitFile = socketUnit;
  active = false;
  readonly #host: Host;
  readonly #handler: HttpHandler;

  /** @param api answers requests while `answers` returns true */
  constructor(host: Host, answers: () => boolean, api: HttpHandler) {
    this.#host = host;
    this.#handler = function* (request, from) {
      const unit = host.services.get('docker');
      if (unit && !unit.active) yield* host.detached(unit.start());
      if (!answers()) throw new NetError('connection refused');
      return yield* api(request, from);
    };
  }

  *start(): Co<number> {
    this.active = true;
    this.#host.sockets.set(path, this.#handler);
    return 0;
  }

  *stop(): Co<void> {
    this.active = false;
    this.#host.sockets.delete(path);
  }

  powerLost(): void {
    this.active = false;
  }
}
