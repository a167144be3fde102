import type { LabHeader, ScriptLine } from '../../../lab/index.ts';
import { linesToText, maxLines } from '../../../sharing/index.ts';
import { maxLabBytes, type Batch } from './protocol.ts';

/** The most lines and bytes in one batch. A single input that is larger than this has a batch to itself. */
const batchLimit = { lines: 5_000, bytes: 200_000 };
/** How often an oversized batch may fail while small ones get through, before the lab counts as too large. */
const maxFailures = 3;

/** The fields of a batch that carry the lab. */
export type LabFields = Pick<Batch, 'lab' | 'header' | 'first' | 'count' | 'since' | 'lines' | 'tooLarge'>;

/** A batch's share of the lab. `probe` is empty, `oversized` exceeds the usual size of a batch. */
export interface Slice {
  readonly kind: 'regular' | 'oversized' | 'probe';
  readonly fields: LabFields;
}

const bytesOf = (text: string): number => new TextEncoder().encode(text).length;

/** About how many bytes a line takes once it is encoded, including its time. */
const sizeOf = ({ input }: ScriptLine): number =>
  8 + bytesOf(input.type === 'terminal.input' ? input.data : JSON.stringify(input));

/** A header without its parts of unlimited size. The server needs a header even for a lab without lines. */
const bare = ({ format, emulator, seed, start, images, topology }: LabHeader): LabHeader => ({
  format,
  emulator,
  seed,
  start,
  images,
  topology,
});

/** Tracks how much of one lab's script the class server has, and decides what the next batch carries. */
export class Upload {
  readonly #header: LabHeader;
  readonly #headerSize: number;
  readonly #sizes: number[] = [];
  #total: number;
  /** The lab's number on the server, and how many of its lines are there. */
  #stored: { readonly lab: number; readonly lines: number } | undefined;
  #isTooLarge = false;
  /**
   * An oversized batch has failed. Some servers and proxies refuse one by closing the connection, which looks like
   * being offline. An empty batch tells the two apart, and delivers the learner's progress and hand in the meantime.
   */
  #probe: 'first try' | 'offline' | undefined;
  #failures = 0;

  constructor(header: LabHeader) {
    this.#header = header;
    this.#total = this.#headerSize = bytesOf(JSON.stringify(header));
  }

  /** Whether the server has these lines, or knows that the lab is too large. */
  isComplete(lines: readonly ScriptLine[]): boolean {
    return this.#stored !== undefined && (this.#isTooLarge || this.#stored.lines === lines.length);
  }

  /** What to send next. A lab that the server does not have yet gets the batch's number, which no earlier lab has. */
  next(lines: readonly ScriptLine[], batch: number): Slice {
    this.#measure(lines);
    const first = this.#stored?.lines ?? 0;
    const isEmpty = this.#isTooLarge || this.#probe !== undefined;
    const { count, bytes } = isEmpty ? { count: 0, bytes: 0 } : this.#fitting(first);
    const since = lines[first - 1]?.at ?? this.#header.start;
    return {
      kind: this.#probe ? 'probe' : bytes > batchLimit.bytes ? 'oversized' : 'regular',
      fields: {
        lab: this.#stored?.lab ?? batch,
        ...(first === 0 ? { header: isEmpty ? bare(this.#header) : this.#header } : {}),
        first,
        count,
        since,
        lines: linesToText(lines.slice(first, first + count), since),
        ...(this.#isTooLarge ? { tooLarge: true } : {}),
      },
    };
  }

  /** Notes the server's answer. With `resend`, it has stored nothing and has only that many lines. */
  answered({ kind, fields: { lab, first, count } }: Slice, resend: number | undefined): void {
    // A probe at the first line leaves only the bare header on the server, so the lab has to start again.
    const startsAgain = resend === 0 || (kind === 'probe' && first === 0);
    this.#stored = startsAgain ? undefined : { lab, lines: resend ?? first + count };
    if (kind === 'oversized') this.#failures = 0;
    if (this.#probe === 'first try' && ++this.#failures >= maxFailures) this.giveUp();
    this.#probe = undefined;
  }

  /** Notes that a batch got no answer. */
  failed({ kind }: Slice): void {
    if (kind !== 'regular') this.#probe = kind === 'oversized' ? 'first try' : 'offline';
  }

  /** From now on, sends an empty lab that is marked as too large in place of this one. */
  giveUp(): void {
    this.#isTooLarge = true;
    this.#stored = this.#probe = undefined;
  }

  #measure(lines: readonly ScriptLine[]): void {
    if (this.#isTooLarge) return;
    for (const size of lines.slice(this.#sizes.length).map(sizeOf)) {
      this.#sizes.push(size);
      this.#total += size;
    }
    if (lines.length > maxLines || this.#total > maxLabBytes) this.giveUp();
  }

  /** How many lines from `first` on fit into one batch, and their size. */
  #fitting(first: number): { count: number; bytes: number } {
    let [count, bytes] = [0, first === 0 ? this.#headerSize : 0];
    for (const size of this.#sizes.slice(first, first + batchLimit.lines)) {
      if (count > 0 && bytes + size > batchLimit.bytes) break;
      count++;
      bytes += size;
    }
    return { count, bytes };
  }
}
