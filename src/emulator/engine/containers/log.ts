import type { LogFrame } from '../../api/index.ts';
import type { FileSystem, Host } from '../../host/index.ts';
import {
  Channel,
  millisecond,
  rfc3339,
  Signal,
  utf8Length,
  type Clock,
  type Micros,
  type Source,
} from '../../sim/index.ts';

interface LogLine {
  readonly at: Micros;
  readonly stream: 'stdout' | 'stderr';
  /** The text with its newline, which only a program's last line and the parts of a long one lack. */
  readonly text: string;
}

/** Lines that were written together. */
interface Entry extends LogLine {
  /** How often the line was written: a flood of lines is kept as one. */
  readonly times: number;
}

/** When a driver begins another file, and how many it keeps. */
export interface LogLimits {
  /** Bytes. */
  readonly size: number;
  readonly files: number;
  /** Whether the end of a file is found by searching backwards for newlines, as `json-file` does. */
  readonly scansLines: boolean;
}

interface LogFile {
  bytes: number;
  entries: Entry[];
  /** Whether the first entries are no longer in memory. */
  cut: boolean;
}

/** How many characters are kept per container. The files of a real one have all, but a lab's memory is limited. */
const capacity = 4_000_000;
/** Bytes after which the daemon splits a line. Unlike the real one, we don't split a character. */
const longestRecord = 16 * 1024;
/** The most characters of repeated lines that are read at once. */
const flood = 200_000;
/** The most copies of a repeated line that `docker logs -f` gets. */
const copies = 20;
/** The longest time between two pieces of one reading. */
const TOGETHER = 10 * millisecond;
/** Bytes that the daemon reads at once when it searches a file backwards (moby pkg/tailfile). */
const TAIL_BLOCK = 1024;
const notice = 'Swarmbox keeps only the end of this log.\n';

/** A line of the driver `json-file`. Go writes three characters as escapes. */
const jsonOf = ({ at, stream, text }: LogLine): string =>
  `{"log":${JSON.stringify(text).replace(/[<>&]/g, (c) => `\\u00${c.charCodeAt(0).toString(16)}`)},"stream":"${stream}","time":"${fixedNano(at)}"}\n`;

const newFile = (): LogFile => ({ bytes: 0, entries: [], cut: false });

/** The log of one container. Its lines are kept once; the files on the host's disk are made from them when read. */
export class Log {
  /** Whether `docker logs` works with its driver. */
  readonly isReadable: boolean;
  onLine: ((line: LogLine) => void) | undefined;
  /** Called when the disk has no room for a line. */
  onLoss: (() => void) | undefined;
  readonly #clock: Clock;
  readonly #storage: Host['storage'];
  readonly #limits: LogLimits | undefined;
  readonly #added = new Signal<Entry | undefined>();
  /** The newest last. */
  #files = [newFile()];
  /** Characters in memory. */
  #size = 0;
  #partial = { stdout: '', stderr: '' };
  /** Where the newest file is; undefined until the driver has opened it. */
  #place: { readonly disk: FileSystem; readonly path: string } | undefined;
  /**
   * Bytes that were truncated from the newest file while the daemon had it open. The daemon counts what it writes and
   * never checks the size, so until it opens a file again, it looks for the end this far past the real one.
   */
  #truncated = 0;
  #isOpen = false;

  /** @param limits of the driver's files; undefined: it writes none */
  constructor({ clock, storage }: Pick<Host, 'clock' | 'storage'>, limits: LogLimits | undefined, isReadable = true) {
    this.isReadable = isReadable;
    this.#clock = clock;
    this.#storage = storage;
    this.#limits = limits;
  }

  /** @param times how often the program writes the text at this moment */
  write(stream: LogLine['stream'], data: string, times = 1): void {
    const pieces = (this.#partial[stream] + data).split('\n');
    const unfinished = pieces.pop() ?? '';
    for (const piece of pieces) this.#add(stream, `${this.#addFullRecords(stream, piece, times)}\n`, times);
    this.#partial[stream] = this.#addFullRecords(stream, unfinished, times);
  }

  /** Logs the beginning of a line that is too long for one record, and returns the rest. */
  #addFullRecords(stream: LogLine['stream'], line: string, times: number): string {
    // A character has at most three bytes for each of its code units.
    if (line.length * 3 < longestRecord) return line;
    let [start, end, bytes] = [0, 0, 0];
    for (const character of line) {
      end += character.length;
      bytes += utf8Length(character);
      if (bytes < longestRecord) continue;
      this.#add(stream, line.slice(start, end), times);
      [start, bytes] = [end, 0];
    }
    return line.slice(start);
  }

  /** Handles the stop of the container: logs an unfinished line, and ends the followers' streams. */
  end(): void {
    for (const stream of ['stdout', 'stderr'] as const) {
      if (this.#partial[stream] !== '') this.#add(stream, this.#partial[stream], 1);
      this.#partial[stream] = '';
    }
    this.#added.emit(undefined);
    this.#isOpen = false;
    this.#truncated = 0;
    this.#dropRemoved();
  }

  #add(stream: LogLine['stream'], text: string, times: number): void {
    const line = { at: this.#clock.now, stream, text };
    this.onLine?.(line);
    if (this.#limits) {
      const { size, files } = this.#limits;
      const bytes = utf8Length(jsonOf(line));
      const free = Math.floor((this.#storage.size - this.#storage.used) / bytes);
      // Most of a flood would be deleted again by rotation. Lines that find no space are lost.
      let left = Math.min(times, Math.ceil((size * (files + 1)) / bytes), Math.max(0, free));
      while (left > 0) {
        if (this.#position >= size) this.#rotate(files);
        const count = Math.min(left, Math.ceil((size - this.#position) / bytes));
        this.#current.bytes += count * bytes;
        this.#storage.used += count * bytes;
        this.#keep({ ...line, times: count });
        left -= count;
      }
      if (free <= 0) this.onLoss?.();
      // Followers read the file too, at a position where a truncated one has nothing.
      if (free <= 0 || this.#truncated > 0) return;
    } else this.#keep({ ...line, times });
    this.#added.emit({ ...line, times });
  }

  get #current(): LogFile {
    return this.#files.at(-1) as LogFile;
  }

  /** The size of the newest file as the daemon has counted it. */
  get #position(): number {
    return this.#current.bytes + this.#truncated;
  }

  #keep(entry: Entry): void {
    this.#current.entries.push(entry);
    this.#size += entry.text.length;
    for (const file of this.#files) {
      if (this.#size <= capacity) return;
      file.cut = true;
      this.#forget(file.entries.splice(0, Math.ceil(file.entries.length / 2)));
    }
  }

  #forget(entries: readonly Entry[]): void {
    for (const { text } of entries) this.#size -= text.length;
  }

  #rotate(most: number): void {
    this.#dropRemoved();
    this.#truncated = 0;
    if (this.#current.bytes > 0) this.#files.push(newFile());
    if (this.#files.length > most) this.#drop(this.#files.shift());
    this.#showFiles();
  }

  #drop(file: LogFile | undefined): void {
    if (!file) return;
    this.#storage.used -= file.bytes;
    this.#forget(file.entries);
  }

  #empty(file: LogFile): void {
    this.#drop(file);
    Object.assign(file, newFile());
  }

  /** Frees the disk when the container is removed. */
  discard(): void {
    for (const file of this.#files.splice(0, Infinity, newFile())) this.#drop(file);
  }

  /** The bytes that its files take on the disk, and the most that they may. */
  get usage(): { readonly bytes: number; readonly limit: number } {
    const { size = 0, files = 0 } = this.#limits ?? {};
    return { bytes: this.#files.reduce((sum, { bytes }) => sum + bytes, 0), limit: size * files };
  }

  /** The path of the newest file; undefined while there is none. */
  get path(): string | undefined {
    return this.#place?.path;
  }

  /** The path of a file. `PATH.1` is the newest of the older ones. */
  #pathOf(age: number): string {
    return `${this.path}${age > 0 ? `.${age}` : ''}`;
  }

  #isRemoved(age: number): boolean {
    return this.#place?.disk.exists(this.#pathOf(age)) === false;
  }

  /** Empties the files whose names were removed. With `from` 1, the newest is spared: an open file keeps its space. */
  #dropRemoved(from = 0): void {
    for (const [age, file] of this.#files.toReversed().entries())
      if (age >= from && this.#isRemoved(age)) this.#empty(file);
  }

  /** Opens the driver's files when the container starts. */
  open(disk: FileSystem, path: string): void {
    this.#dropRemoved();
    this.#place = { disk, path };
    this.#isOpen = true;
    this.#showFiles();
  }

  /** Puts the files on the disk that are not there yet. */
  #showFiles(): void {
    for (const [age, { bytes }] of this.#files.toReversed().entries())
      if ((age === 0 || bytes > 0) && this.#isRemoved(age)) this.#show(age);
  }

  #show(age: number): void {
    const file = (): LogFile => this.#files.at(-1 - age) ?? newFile();
    // A program reads a long file in pieces, which must belong together.
    let last = { bytes: -1, at: -Infinity, text: '' };
    const content = (): string => {
      const { entries, cut, bytes } = file();
      const at = this.#clock.now;
      const isSame = bytes === last.bytes || (bytes > last.bytes && at - last.at < TOGETHER);
      last = isSame
        ? { ...last, at }
        : { bytes, at, text: [...newestFirst([{ entries, cut }])].reverse().map(jsonOf).join('') };
      return last.text;
    };
    const clear = (): void => {
      if (age === 0 && this.#isOpen) this.#truncated += file().bytes;
      this.#empty(file());
    };
    this.#place?.disk.writeGenerated(this.#pathOf(age), content, 0o640, { size: () => file().bytes, clear });
  }

  /** The daemon's error if the file of a running container was removed. For a stopped one, it creates a new file. */
  get readError(): string | undefined {
    return this.#isOpen && this.#isRemoved(0) ? `open ${this.path}: no such file or directory` : undefined;
  }

  /**
   * What comes of a request for the last lines. In a truncated file, the daemon's search never ends if the first block
   * that it reads is empty. Otherwise it starts reading in the wrong place, unless all lines were asked for.
   */
  #findTail(lines: number | undefined): 'found' | 'missed' | 'hangs' {
    if (this.#truncated === 0 || lines === undefined || lines === 0 || lines === Infinity) return 'found';
    if (!this.#limits?.scansLines) return 'missed';
    const { bytes, entries } = this.#current;
    if (bytes === 0 || this.#truncated >= TAIL_BLOCK) return 'hangs';
    return lines > entries.reduce((sum, { times }) => sum + times, 0) ? 'found' : 'missed';
  }

  /** The lines in a range, the oldest first. The time limits are inclusive. */
  past({ since = -Infinity, until = Infinity, streams, tail = Infinity }: LogRange = {}): LogLine[] {
    const found: LogLine[] = [];
    if (tail > 0)
      for (const line of newestFirst(this.#files)) {
        if (line.at < since || line.at > until || !(streams?.includes(line.stream) ?? true)) continue;
        found.push(line);
        if (found.length >= tail) break;
      }
    return found.reverse();
  }

  /** The matching lines; with `live` also later ones until the container stops. */
  read(query: LogRange, live: boolean): Source<LogLine> {
    const channel = new Channel<LogLine>();
    const { since = -Infinity, until = Infinity, streams } = query;
    this.#dropRemoved(this.#isOpen ? 1 : 0);
    if (!this.#isOpen) this.#showFiles();
    const tail = this.#findTail(query.tail);
    if (tail === 'hangs') return channel;
    if (tail === 'found') for (const line of this.past(query)) channel.push(line);
    if (!query.follow || !live) {
      channel.close();
      return channel;
    }
    const cancel = this.#added.subscribe((line) => {
      if (line && line.at >= since && line.at <= until && (streams?.includes(line.stream) ?? true))
        for (let i = 0; i < Math.min(line.times, copies); i++) channel.push(line);
      if (!line) {
        channel.close();
        cancel();
      }
    });
    channel.onCancel(cancel);
    return channel;
  }
}

/** The lines of files whose newest is the last, and a notice in place of those that are not in memory. */
function* newestFirst(files: readonly Pick<LogFile, 'entries' | 'cut'>[]): Generator<LogLine> {
  let repeated = 0;
  let oldest: LogLine | undefined;
  for (const { entries, cut } of files.toReversed()) {
    for (const entry of entries.toReversed()) {
      oldest = entry;
      for (let i = 0; i < entry.times; i++) {
        if (i > 0) repeated += entry.text.length;
        yield repeated > flood ? { ...entry, text: notice } : entry;
        if (repeated > flood) return;
      }
    }
    if (!cut || !oldest) continue;
    yield { ...oldest, text: notice };
    return;
  }
}

interface LogRange {
  readonly follow?: boolean;
  readonly tail?: number | undefined;
  readonly since?: Micros | undefined;
  readonly until?: Micros | undefined;
  readonly streams?: readonly LogLine['stream'][];
}

/** A log line as the API sends it, with `details` between time and text. */
export function frame(line: LogLine, options: { timestamps: boolean; details?: string | undefined }): LogFrame {
  const time = options.timestamps ? `${fixedNano(line.at)} ` : '';
  const details = options.details === undefined ? '' : `${options.details} `;
  return { stream: line.stream, data: `${time}${details}${line.text}` };
}

/** `2026-11-22T10:42:49.440760000Z`: nine digits always, as log timestamps have. */
function fixedNano(at: Micros): string {
  const [head, fraction = ''] = rfc3339(at).slice(0, -1).split('.');
  return `${head}.${fraction.padEnd(9, '0')}Z`;
}
