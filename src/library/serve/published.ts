import type { Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import { connects, openPorts, visit, type Lab } from '../../lab/index.ts';
import { run } from '../../emulator/sim/index.ts';
import { bridge, type BridgeOptions } from './bridge.ts';
import { close, listen } from './listen.ts';
import { strangerAtPublishedPort } from './strangers.ts';

/** One port of this machine that leads to a port of the lab. */
interface OpenPort {
  readonly server: Server;
  /** Undefined until the port is open. */
  url?: string;
}

/**
 * The published ports of a lab on ports of this machine, for HTTP. They have the same numbers, or free ones where those
 * are in use or need more rights.
 */
export class PublishedPorts {
  readonly #lab: () => Lab;
  readonly #time: BridgeOptions['time'];
  readonly #address: string;
  readonly #opened: (port: number, url: string) => void;
  /** Open ports by their port in the lab, or by host and port: `8080`, `swarm-worker1:8080`. */
  readonly #open = new Map<string, OpenPort>();

  /** @param opened called for each port that has opened */
  constructor(
    lab: () => Lab,
    time: BridgeOptions['time'],
    address: string,
    opened: (port: number, url: string) => void = () => undefined,
  ) {
    this.#lab = lab;
    this.#time = time;
    this.#address = address;
    this.#opened = opened;
  }

  /** Opens and closes ports of this machine, so that they match the lab's. */
  update(): void {
    const ports = openPorts(this.#lab());
    for (const port of ports.keys()) if (!this.#open.has(String(port))) void this.#listen(port);
    for (const [name, { server }] of this.#open) {
      const [port = '', host] = name.split(':').reverse();
      const hosts = ports.get(Number(port));
      if (hosts && (host === undefined || hosts.includes(host))) continue;
      this.#open.delete(name);
      void close(server);
    }
  }

  /** The address of a port on this machine; undefined where nothing in the lab answers, or not on that host. */
  async url(port: number, host?: string): Promise<string | undefined> {
    this.update();
    const name = host === undefined ? String(port) : `${host}:${port}`;
    const hosts = openPorts(this.#lab()).get(port) ?? [];
    if (host !== undefined && hosts.includes(host) && !this.#open.has(name)) await this.#listen(port, host);
    const url = this.#open.get(name)?.url;
    const [at] = host === undefined ? hosts : [host];
    return url !== undefined && at !== undefined && (await this.#answers(at, port)) ? url : undefined;
  }

  /**
   * Whether a service answers. Its port is open as soon as the service exists, but its containers may still be
   * starting.
   */
  async #answers(host: string, port: number): Promise<boolean> {
    const lab = this.#lab();
    return new Promise((done) => {
      run(lab.cluster.clock, connects(lab, host, port), (outcome) => done(outcome.ok && outcome.value));
      this.#time.wake();
    });
  }

  async close(): Promise<void> {
    const servers = [...this.#open.values()].map(({ server }) => server);
    this.#open.clear();
    await Promise.all(servers.map(close));
  }

  async #listen(port: number, host?: string): Promise<void> {
    const lab = this.#lab;
    const server = bridge({
      lab,
      time: this.#time,
      refusalOf: (request) => strangerAtPublishedPort(request, this.#address),
      handler: () => {
        const at = host ?? openPorts(lab()).get(port)?.[0];
        if (at === undefined) return undefined;
        return function* (request) {
          const answer = yield* visit(lab(), at, port, request);
          // Browsers get the page as its own scripts would change it, since these scripts are not emulated.
          const isBrowser = /^Mozilla/.test(request.headers['user-agent'] ?? '');
          return isBrowser && answer.filled !== undefined ? { ...answer, body: answer.filled } : answer;
        };
      },
    });
    const open: OpenPort = { server };
    const name = host === undefined ? String(port) : `${host}:${port}`;
    this.#open.set(name, open);
    // Several hosts may have published the same port for different containers, so a port of a certain host gets a free
    // number.
    if (host !== undefined || !(await listen(server, port, this.#address).catch(() => false)))
      await listen(server, 0, this.#address);
    if (this.#open.get(name) !== open) return close(server);
    const { port: given } = server.address() as AddressInfo;
    open.url = `http://${this.#address.includes(':') ? `[${this.#address}]` : this.#address}:${given}`;
    if (host === undefined) this.#opened(port, open.url);
  }
}
