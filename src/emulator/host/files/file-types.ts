import type { Netns } from '../../net/index.ts';
import type { Co, Micros } from '../../sim/index.ts';

/**
 * An open file description. Streams carry text (JavaScript strings), not bytes; sizes that a learner sees are counted
 * in UTF-8. Reference-counted: `dup` it for another holder, `close` it when done; the last close ends a pipe.
 */
export interface OpenFile {
  readonly kind: 'file' | 'pipe' | 'tty' | 'device' | 'socket';
  /** Set if this is a terminal. */
  readonly terminal: Terminal | undefined;
  /** Waits for up to `max` characters, at least one; '' at the end of the file. */
  read: (max?: number) => Co<string>;
  /** Writes everything; waits while a pipe is full or a terminal busy. Throws Errno EPIPE. */
  /** `times`: how often the text is written, for programs that write faster than can be emulated. */
  write: (data: string, times?: number) => Co<void>;
  /** Takes a lock as flock(2) does, or gives it up. False if another open file's lock is in the way. */
  lock?: (kind: LockKind | undefined) => boolean;
  dup: () => OpenFile;
  close: () => void;
}

export type LockKind = 'shared' | 'exclusive';

/** A pseudo-terminal: line discipline, window size, foreground process group. */
export interface Terminal {
  /** Columns, rows. */
  readonly size: { cols: number; rows: number };
  /** Cooked (echo, line editing, Ctrl-C as SIGINT) or raw (the reader gets every key unchanged, Ctrl-C too). */
  mode: 'cooked' | 'raw';
  /** False: cooked input is not echoed (a password prompt). */
  echo: boolean;
  /** The process group that gets Ctrl-C. */
  foreground: number;
  /** How often Ctrl-C has sent SIGINT. */
  readonly interrupts: number;
}

/** The master end of a terminal, for a page, ssh or `docker exec -it`. */
export interface TerminalMaster {
  readonly terminal: Terminal;
  /** The slave end, to become a process's files 0, 1, 2. */
  readonly slave: OpenFile;
  /** Whether a program waits for input. */
  readonly hasReader: boolean;
  /** Takes keys or pasted text, as a terminal emulator sends them. */
  input: (data: string) => void;
  resize: (cols: number, rows: number) => void;
  /** Calls `listener` with all output (`\n` has become `\r\n`). */
  onOutput: (listener: (data: string) => void) => void;
  /** Hangs up: SIGHUP to the session, reads end. */
  hangUp: () => void;
}

export type FileKind = 'file' | 'directory' | 'symlink' | 'device' | 'program' | 'socket';

export interface Stat {
  kind: FileKind;
  /** Permission bits, e.g. 0o644. */
  mode: number;
  uid: number;
  gid: number;
  /** UTF-8 bytes of a file, characters of a link's target, 4096 for a directory. */
  size: number;
  mtime: Micros;
  /** When its content, name, mode or owner last changed. */
  ctime: Micros;
  /** Target of a symlink. */
  target: string | undefined;
  inode: number;
  links: number;
  /** The network namespace that the file stands for. */
  namespace?: Netns;
}

/**
 * A tree that can be mounted: a volume, a container's root, a tmpfs. Only the code of this folder can read its content.
 */
export interface Tree {
  readonly brand: 'tree';
}

export interface MountEntry {
  target: string;
  /** The source that `mount` prints: `tmpfs`, `overlay`, `/dev/sda1`. */
  source: string;
  type: string;
  readOnly: boolean;
  /** Options that `mount` prints after ro or rw; `relatime` when absent. */
  options?: string;
  tree: Tree;
}

/** A file whose text is made when it is read. */
export interface Generated {
  readonly content: () => string;
  /** Bytes; 0 when absent, as in /proc. */
  readonly size?: () => number;
  /** Empties the file. A file that has this can be emptied, but not written. */
  readonly clear?: () => void;
  /** Takes what is written to the file, as those in /proc/sys do. Throws Errno. */
  readonly store?: (text: string) => void;
  readonly namespace?: Netns;
}
