import { sleep, type Clock, type Co, type Micros } from '../../emulator/sim/index.ts';

/** Sends requests to a site's hosts in turn. What a request is, and what is recorded of it, is up to its user. */
export class LoadGenerator {
  readonly #hosts: () => readonly string[];
  readonly #request: (host: string | undefined) => void;
  #turn = 0;

  /**
   * @param hosts is asked before each request, since hosts come and go
   * @param request starts a request without waiting for it. It gets no host if there is none
   */
  constructor(hosts: () => readonly string[], request: (host: string | undefined) => void) {
    this.#hosts = hosts;
    this.#request = request;
  }

  sendOne(): void {
    const hosts = this.#hosts();
    this.#request(hosts.length > 0 ? hosts[this.#turn++ % hosts.length] : undefined);
  }

  /** Sends a request now and after every `interval`, however long the responses take. */
  *sendWhile(isWanted: () => boolean, clock: Clock, interval: Micros): Co<void> {
    while (isWanted()) {
      this.sendOne();
      yield* sleep(clock, interval);
    }
  }
}
