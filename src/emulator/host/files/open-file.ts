import type { Co, Micros } from '../../sim/index.ts';
import { COSTS } from '../costs.ts';
import type { Inode } from './inode.ts';
import { Errno } from '../errno.ts';
import type { LockKind, OpenFile, Terminal } from './file-types.ts';

/** An open file description, which handles share. Closing the last handle calls `release`. */
export interface Stream {
  readonly kind: OpenFile['kind'];
  readonly terminal?: Terminal | undefined;
  /** What /proc/PID/fd calls it. */
  name?: string;
  /** Set for a regular file. */
  readonly node?: Inode;
  handles: number;
  read: (max: number) => Co<string>;
  write: (data: string, times?: number) => Co<void>;
  lock?: OpenFile['lock'];
  release: () => void;
}

/**
 * The process that a handle belongs to. Reading and writing take the process's time, and it closes its handles when it
 * ends.
 */
export interface Owner {
  readonly opened: Set<OpenFile>;
  charge: (span: Micros) => Co<void>;
  /** Adds computing time without waiting. */
  owe: (span: Micros) => void;
}

const READ_MAX = 65_536;

/** A reference to an open file description. */
export class Handle implements OpenFile {
  readonly #stream: Stream;
  readonly #owner: Owner | undefined;
  #closed = false;

  constructor(stream: Stream, owner?: Owner) {
    this.#stream = stream;
    this.#owner = owner;
    stream.handles++;
    owner?.opened.add(this);
  }

  get stream(): Stream {
    return this.#stream;
  }

  get kind(): OpenFile['kind'] {
    return this.#stream.kind;
  }

  get terminal(): Terminal | undefined {
    return this.#stream.terminal;
  }

  *read(max = READ_MAX): Co<string> {
    if (this.#closed) throw new Errno('EBADF');
    // Charge the time before reading, so that an interrupt during this wait loses no data.
    if (this.#owner) yield* this.#owner.charge(COSTS.systemCall);
    const data = yield* this.#stream.read(max);
    this.#owner?.owe((data.length / 1024) * COSTS.kilobyte);
    return data;
  }

  *write(data: string, times?: number): Co<void> {
    if (this.#closed) throw new Errno('EBADF');
    if (this.#owner) yield* this.#owner.charge(COSTS.systemCall + (data.length / 1024) * COSTS.kilobyte);
    if (data !== '') yield* this.#stream.write(data, times);
  }

  lock(kind: LockKind | undefined): boolean {
    return this.#stream.lock?.(kind) ?? true;
  }

  dup(): OpenFile {
    return this.dupFor(this.#owner);
  }

  dupFor(owner: Owner | undefined): Handle {
    if (this.#closed) throw new Errno('EBADF');
    return new Handle(this.#stream, owner);
  }

  close(): void {
    if (this.#closed) return;
    this.#closed = true;
    this.#owner?.opened.delete(this);
    if (--this.#stream.handles === 0) this.#stream.release();
  }
}

/** Creates a handle for a process, which pays for the time of reading and writing. */
export function adopt(file: OpenFile, owner: Owner): OpenFile {
  if (file instanceof Handle) return file.dupFor(owner);
  const own = file.dup();
  return new Handle(
    {
      kind: own.kind,
      terminal: own.terminal,
      handles: 0,
      read: (max) => own.read(max),
      write: (data, times) => own.write(data, times),
      release: () => own.close(),
    },
    owner,
  );
}
