import type { FromLab, LabPort, ScriptLine, ToLab } from '../../../src/lab/index.ts';
import { viewOf } from '../ui/view.ts';

/** An emulator that runs nothing, and answers only when a test tells it to. */
export class StubEmulator {
  readonly #inbox: ToLab[] = [];
  #listener: ((message: FromLab) => void) | undefined;
  #now = 0;
  #lineCount = 0;

  readonly connect = (): LabPort => ({
    post: (message) => void this.#inbox.push(message),
    listen: (listener) => {
      this.#listener = listener;
      return () => (this.#listener = undefined);
    },
    close: () => (this.#listener = undefined),
  });

  tell(message: FromLab): void {
    this.#listener?.(message);
  }

  /** Reports the lab's time. A replay ends when this reaches its end. */
  tick(now: number, events = 0): void {
    this.#now = now;
    this.tell({ type: 'clock', now, rate: 1, events });
  }

  /** Confirms every start and every input so far. */
  answer(): void {
    for (let message = this.#inbox.shift(); message; message = this.#inbox.shift()) {
      if (message.type === 'input') this.play({ at: this.#now, seq: this.#lineCount, input: message.input });
      if (message.type !== 'create' && message.type !== 'replay') continue;
      const { start } = message.type === 'create' ? message.header : message.script.header;
      [this.#now, this.#lineCount] = [start, 0];
      this.tell({ type: 'ready', run: message.run! });
      this.tell({ type: 'view', view: { ...viewOf({}), clock: { now: start, start } } });
    }
  }

  /** Reports that a line has been applied. */
  play(line: ScriptLine): void {
    this.#lineCount++;
    this.tell({ type: 'script.line', line });
  }
}
