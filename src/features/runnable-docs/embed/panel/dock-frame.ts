import { readEnvelope } from '../../../../ui/embedded/messages.ts';
import { openFrame } from '../../../../ui/embedded/open-frame.ts';
import type { FromDock, ToDock } from '../messages.ts';

/** Milliseconds that the frame's page may take to fetch the dock's script. */
const patience = 20_000;

/** The frame in which the lab runs, and the connection to it. Messages wait until it's ready. */
export class DockFrame {
  readonly element = document.createElement('iframe');
  readonly #closed = new AbortController();
  #port: MessagePort | undefined;
  #waiting: ToDock[] = [];

  constructor(folder: URL, receive: (message: FromDock) => void) {
    const { element } = this;
    const fail = (address: string): void => receive({ type: 'not loaded', address });
    let hasGreeted = false;
    openFrame(element, folder, 'dock', () => hasGreeted, fail);
    element.allow = 'clipboard-write';
    const connect = ({ source, data, ports: [port] }: MessageEvent<unknown>): void => {
      const type = source === element.contentWindow && readEnvelope(data)?.['type'];
      if (type === 'hello') {
        hasGreeted = true;
        const script = new URL('../dock.js', folder).href;
        setTimeout(() => this.#port ?? (this.#closed.signal.aborted || fail(script)), patience);
      }
      if (type !== 'dock' || !port) return;
      this.#port = port;
      port.onmessage = (event: MessageEvent<FromDock>) => receive(event.data);
      for (const message of this.#waiting.splice(0)) port.postMessage(message);
    };
    addEventListener('message', connect, { signal: this.#closed.signal });
  }

  send(message: ToDock): void {
    if (this.#port) this.#port.postMessage(message);
    else this.#waiting.push(message);
  }

  close(): void {
    this.#closed.abort();
    this.#port?.close();
    this.element.remove();
  }
}
