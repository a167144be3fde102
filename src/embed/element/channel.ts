import { version, type LabAnswer, type LabEvent, type LabRequest } from '../../ui/embedded/messages.ts';

/** Milliseconds to wait for the answer to a request. */
const patience = 10_000;
/** Requests whose answer may take as long as the reader or a command needs. */
const lasting = /^(?:exec|goal|read|write)$/;

type Finish = (answer: { result?: unknown; message?: string }) => void;

/** The page's end of the connection to a lab. */
export class Channel {
  readonly #tell: (event: LabEvent) => void;
  #port: MessagePort | undefined;
  #waiting: (() => void)[] = [];
  readonly #answers = new Map<number, Finish>();
  #count = 0;

  constructor(tell: (event: LabEvent) => void) {
    this.#tell = tell;
  }

  get isOpen(): boolean {
    return this.#port !== undefined;
  }

  /** Connects to a frame that has loaded, for the first time or again. */
  open(frame: MessageEventSource): void {
    const { port1, port2 } = new MessageChannel();
    this.#port?.close();
    this.#port = port1;
    port1.onmessage = ({ data }: MessageEvent<LabEvent | LabAnswer>) => {
      if (data.type === 'done' || data.type === 'failed') this.#answers.get(data.id)?.(data);
      else this.#tell(data);
    };
    (frame as Window).postMessage({ swarmbox: version, type: 'connect' }, '*', [port2]);
  }

  /** Sends what was asked before the frame had loaded. */
  sendWaiting(): void {
    for (const send of this.#waiting.splice(0)) send();
  }

  /** Ends the connection. Requests without an answer fail for this reason. */
  close(message: string): void {
    this.#port?.close();
    this.#port = undefined;
    this.#waiting = [];
    for (const finish of [...this.#answers.values()]) finish({ message });
  }

  ask(request: LabRequest): Promise<unknown> {
    const id = ++this.#count;
    return new Promise((resolve, reject) => {
      const finish: Finish = ({ message, result }) => {
        clearTimeout(timer);
        this.#answers.delete(id);
        if (message === undefined) resolve(result);
        else reject(new Error(message));
      };
      const timer = lasting.test(request.type)
        ? undefined
        : setTimeout(() => finish({ message: `${request.type}: no answer within 10 s` }), patience);
      this.#answers.set(id, finish);
      const send = (): void => this.#port?.postMessage({ swarmbox: version, id, ...request });
      if (this.#port) send();
      else this.#waiting.push(send);
    });
  }
}
