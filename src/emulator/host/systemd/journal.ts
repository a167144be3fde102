import { Signal, type Clock, type Micros } from '../../sim/index.ts';

/** The priorities of syslog, in the order of their numbers. */
export const priorities = ['emerg', 'alert', 'crit', 'err', 'warning', 'notice', 'info', 'debug'] as const;
export type Priority = (typeof priorities)[number];

/** Who writes a message. */
export interface Sender {
  /** The program's name: `dockerd`, `systemd`, `kernel`. */
  readonly tag: string;
  readonly pid?: number;
  /** The unit that the program belongs to, or that systemd writes about: `docker.service`. */
  readonly unit?: string;
  /** More fields that entries can be searched by. */
  readonly fields?: Readonly<Record<string, string>>;
}

export interface Boot {
  /** Counts from 0. */
  readonly index: number;
  readonly at: Micros;
  /** When the host was shut down. Absent while it runs, and after a power cut. */
  shutDown?: Micros;
}

export interface JournalEntry {
  /** Counts from 1, across all boots. */
  readonly serial: number;
  /** By the host's wall clock. */
  readonly at: Micros;
  readonly uptime: Micros;
  readonly boot: Boot;
  readonly hostname: string;
  readonly sender: Sender;
  readonly priority: Priority;
  readonly message: string;
}

/** A session on a terminal, as /var/log/wtmp has it. */
export interface Login {
  readonly user: string;
  /** The number of its terminal: 0 for pts/0. */
  readonly line: number;
  readonly from: string;
  readonly boot: Boot;
  readonly at: Micros;
  until?: Micros;
}

export const KERNEL: Sender = { tag: 'kernel' };
/** The most items in a list. The oldest quarter is dropped at once, like a rotated file. */
const CAPACITY = 2_000;
const LONGEST_MESSAGE = 4_096;

function keep<T>(list: T[], item: T): void {
  if (list.push(item) > CAPACITY) list.splice(0, CAPACITY / 4);
}

/** A host's logs, which survive reboots. Writing to them takes no time and has no effect on the host. */
export class Journal {
  readonly written = new Signal<JournalEntry>();
  readonly boots: Boot[] = [];
  readonly logins: Login[] = [];
  /** The serial of the last entry that `dmesg --clear` has hidden. */
  cleared = 0;
  readonly #clock: Clock;
  readonly #hostname: () => string;
  /** Each kind of sender has its own list, so that a flood from one doesn't push out the others' evidence. */
  readonly #lists: Record<'kernel' | 'systemd' | 'programs', JournalEntry[]> = {
    kernel: [],
    systemd: [],
    programs: [],
  };
  #boot: Boot = { index: -1, at: 0 };
  #serial = 0;

  constructor(clock: Clock, hostname: () => string) {
    this.#clock = clock;
    this.#hostname = hostname;
  }

  /** The oldest comes first. */
  get entries(): JournalEntry[] {
    return Object.values(this.#lists)
      .flat()
      .sort((a, b) => a.serial - b.serial);
  }

  get boot(): Boot {
    return this.#boot;
  }

  beginBoot(): void {
    this.#boot = { index: this.#boot.index + 1, at: this.#clock.now };
    keep(this.boots, this.#boot);
  }

  write(sender: Sender, message: string, priority: Priority = 'info'): void {
    const entry = {
      serial: ++this.#serial,
      at: this.#clock.now,
      uptime: Math.max(0, this.#clock.now - this.#boot.at),
      boot: this.#boot,
      hostname: this.#hostname(),
      sender,
      priority,
      message: message.slice(0, LONGEST_MESSAGE),
    };
    keep(this.#lists[sender === KERNEL ? 'kernel' : sender.pid === 1 ? 'systemd' : 'programs'], entry);
    this.written.emit(entry);
  }

  /** Writes a line for `dmesg` and `journalctl -k`. */
  kernel(message: string, priority: Priority = 'info'): void {
    this.write(KERNEL, message, priority);
  }

  /** Records a login. The returned function records its end. */
  logIn(user: string, from: string): () => void {
    const boot = this.#boot;
    const open = this.logins.filter((other) => other.boot === boot && other.until === undefined);
    const taken = new Set(open.map((other) => other.line));
    let line = 0;
    while (taken.has(line)) line++;
    const login: Login = { user, line, from, boot, at: this.#clock.now };
    keep(this.logins, login);
    return () => void (login.until ??= this.#clock.now);
  }
}
