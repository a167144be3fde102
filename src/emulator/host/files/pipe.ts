import { WaitQueue, type Co } from '../../sim/index.ts';
import { PIPE_CAPACITY } from '../costs.ts';
import { Handle, type Owner, type Stream } from './open-file.ts';
import { Errno } from '../errno.ts';
import type { OpenFile } from './file-types.ts';

/** A pipe: writers wait while it is full, readers while it is empty; it ends with its last writer. */
export function createPipe(owner?: Owner): { reader: OpenFile; writer: OpenFile } {
  const pipe = new Pipe();
  return { reader: new Handle(pipe.out, owner), writer: new Handle(pipe.input, owner) };
}

function* wrongEnd(): Co<never> {
  throw new Errno('EBADF');
}

class Pipe {
  readonly out: Stream = {
    kind: 'pipe',
    handles: 0,
    read: (max) => this.#read(max),
    write: wrongEnd,
    release: () => this.#writers.wake(),
  };

  readonly input: Stream = {
    kind: 'pipe',
    handles: 0,
    read: wrongEnd,
    write: (data) => this.#write(data),
    release: () => this.#readers.wake(),
  };

  readonly #chunks: string[] = [];
  #head = 0;
  #size = 0;
  readonly #readers = new WaitQueue();
  readonly #writers = new WaitQueue();

  *#read(max: number): Co<string> {
    while (this.#size === 0) {
      if (this.input.handles === 0) return '';
      yield* this.#readers.sleep();
    }
    let data = this.#take(max);
    while (this.#size > 0 && data.length < max) data += this.#take(max - data.length);
    this.#writers.wake();
    return data;
  }

  #take(max: number): string {
    const chunks = this.#chunks;
    const chunk = chunks[this.#head] as string;
    const taken = chunk.length <= max ? chunk : chunk.slice(0, max);
    if (taken === chunk) chunks[this.#head++] = '';
    else chunks[this.#head] = chunk.slice(max);
    if (this.#head === chunks.length) chunks.length = this.#head = 0;
    this.#size -= taken.length;
    return taken;
  }

  *#write(data: string): Co<void> {
    for (let from = 0; from < data.length;) {
      if (this.out.handles === 0) throw new Errno('EPIPE');
      const room = PIPE_CAPACITY - this.#size;
      if (room <= 0) {
        yield* this.#writers.sleep();
        continue;
      }
      const chunk = data.length <= room && from === 0 ? data : data.slice(from, from + room);
      this.#chunks.push(chunk);
      this.#size += chunk.length;
      from += chunk.length;
      this.#readers.wake();
    }
  }
}
