import type { FromLab, LabPort, ToLab } from '../lab/index.ts';

type StartMessage = Extract<ToLab, { type: 'create' | 'replay' }>;

/**
 * The connection to the emulator. One worker runs one lab after another, so messages of an earlier lab may still be on
 * their way when the next one starts. Each start therefore has a number, and only messages of the latest are passed on.
 */
export class Transport {
  /** The number of messages from the current worker. It is 0 while the worker is still being downloaded. */
  messageCount = 0;
  readonly #connect: () => LabPort;
  readonly #onMessage: (message: FromLab) => void;
  #port: LabPort | undefined;
  #requested = 0;
  #running = 0;

  constructor(connect: () => LabPort, onMessage: (message: FromLab) => void) {
    this.#connect = connect;
    this.#onMessage = onMessage;
  }

  /** Whether the worker has yet to confirm the latest start. */
  get isStarting(): boolean {
    return this.#running !== this.#requested;
  }

  /** Starts a worker, unless there is one. */
  connect(): LabPort {
    if (this.#port) return this.#port;
    const port = (this.#port = this.#connect());
    this.messageCount = 0;
    port.listen((message) => port === this.#port && this.#receive(message));
    return port;
  }

  /** Ends the worker. The next start gets a new one. */
  disconnect(): void {
    this.#port?.close();
    this.#port = undefined;
  }

  /** Starts a lab in place of the current one. */
  start(message: StartMessage): void {
    this.connect().post({ ...message, run: ++this.#requested });
  }

  post(message: ToLab): void {
    this.#port?.post(message);
  }

  #receive(message: FromLab): void {
    if (message.type === 'ready') this.#running = message.run ?? 0;
    // An error of the worker itself belongs to no particular lab.
    const run = message.type === 'failed' ? (message.run ?? this.#requested) : this.#running;
    if (message.type !== 'failed') this.messageCount++;
    if (run === this.#requested) this.#onMessage(message);
  }
}
