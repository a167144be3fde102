import { readEnvelope } from '../../../../ui/embedded/messages.ts';
import type { FromDock, ToDock } from '../messages.ts';

/** Milliseconds from the frame's `load` event until it counts as blocked or broken. It has a script to fetch first. */
const patience = 20_000;

/** The frame in which the lab runs, and the connection to it. Messages wait until it's ready. */
export class DockFrame {
  readonly element = document.createElement('iframe');
  readonly #closed = new AbortController();
  #port: MessagePort | undefined;
  #waiting: ToDock[] = [];

  constructor(address: URL, receive: (message: FromDock) => void) {
    const { element } = this;
    element.src = address.href;
    element.allow = 'clipboard-write';
    element.onload = () =>
      setTimeout(() => this.#port ?? (this.#closed.signal.aborted || receive({ type: 'error' })), patience);
    const connect = ({ source, data, ports: [port] }: MessageEvent<unknown>): void => {
      if (source !== element.contentWindow || readEnvelope(data)?.['type'] !== 'dock' || !port) return;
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
