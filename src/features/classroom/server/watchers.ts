import type { Action, BoardNews, LearnerRow } from '../model/protocol.ts';
import { roleIn, visibleTo } from './access.ts';
import type { Classes } from './classes.ts';
import type { Change, Database } from './database.ts';
import { Refused } from './refused.ts';
import type { ClassRow } from './rows.ts';

/** Milliseconds between two reads of a class for its boards. */
const boardInterval = 250;

/** The callbacks of one board's or learner's stream. */
export interface Watcher<News> {
  readonly send: (news: News) => void;
  /** The class has ended or is gone, the learner was removed, or the link was replaced. */
  readonly end: () => void;
}

interface LearnerWatcher extends Watcher<readonly Action[]> {
  readonly token: string;
  heard: number;
}

/** Milliseconds between two checks of a board's key while nothing happens in its class. */
const keyInterval = 5_000;

interface BoardWatcher extends Watcher<BoardNews> {
  readonly key: string;
}

/** What a board was last sent: each learner's row as JSON, by ID. */
type SentRows = Map<string, string>;

/**
 * The boards and learners that are connected to this server. Each change in the database is read once and sent to them.
 */
export class Watchers {
  readonly #classes: Classes;
  readonly #boards = new Map<string, Map<BoardWatcher, SentRows>>();
  readonly #learners = new Map<string, Set<LearnerWatcher>>();
  readonly #due = new Map<string, ReturnType<typeof setTimeout>>();
  /** The classes that are being read for their boards. */
  readonly #reading = new Set<string>();

  constructor(classes: Classes, database: Database) {
    this.#classes = classes;
    database.listen((changes) => this.#changed(changes ?? this.#all()));
  }

  /** Sends a board all learners, then each change, for as long as its key is valid. Returns a function that stops it. */
  watchBoard(code: string, key: string, watcher: Watcher<BoardNews>): () => void {
    const entry: BoardWatcher = { ...watcher, key };
    const boards = this.#boards.get(code) ?? new Map<BoardWatcher, SentRows>();
    this.#boards.set(code, boards.set(entry, new Map()));
    this.#lookSoon(code, 0);
    // `swarmbox classes` replaces keys from another process, which SQLite doesn't announce.
    const keyCheck = setInterval(
      () => void this.#classes.roleOf(code, key).catch((error: unknown) => error instanceof Refused && watcher.end()),
      keyInterval,
    ).unref();
    return () => {
      clearInterval(keyCheck);
      boards.delete(entry);
      if (boards.size === 0 && this.#boards.get(code) === boards) this.#boards.delete(code);
    };
  }

  /** Sends a learner the teacher's actions after number `heard`. Returns a function that stops it. */
  async watchActions(token: string, heard: number, watcher: Watcher<readonly Action[]>): Promise<() => void> {
    const learner = await this.#classes.whoIs(token);
    const entry: LearnerWatcher = { ...watcher, token, heard };
    const learners = this.#learners.get(learner.class) ?? new Set();
    this.#learners.set(learner.class, learners.add(entry));
    await this.#tellActions(entry);
    return () => {
      learners.delete(entry);
      if (learners.size === 0 && this.#learners.get(learner.class) === learners) this.#learners.delete(learner.class);
    };
  }

  #all(): Change[] {
    return [
      ...[...this.#boards.keys()].map((code): Change => ({ code, what: 'rows' })),
      ...[...this.#learners.keys()].map((code): Change => ({ code, what: 'actions' })),
    ];
  }

  #changed(changes: readonly Change[]): void {
    for (const { code, what } of changes) {
      if (this.#boards.has(code)) this.#lookSoon(code, boardInterval);
      if (what === 'actions') for (const learner of this.#learners.get(code) ?? []) void this.#tellActions(learner);
    }
  }

  #lookSoon(code: string, delay: number): void {
    if (this.#due.has(code)) return;
    this.#due.set(
      code,
      setTimeout(() => {
        this.#due.delete(code);
        void this.#look(code);
      }, delay),
    );
  }

  async #look(code: string): Promise<void> {
    const boards = this.#boards.get(code);
    if (!boards) return;
    // Two reads at once could finish in the wrong order, and leave the older rows on the board.
    if (this.#reading.has(code)) return this.#lookSoon(code, boardInterval);
    this.#reading.add(code);
    // A board that connects during the read may have a newer key. It gets a read of its own.
    const watching = [...boards];
    try {
      const found = await this.#classes.rows(code);
      // The keys are read after the rows, so that a replaced one never gets anything that happened later.
      const [keys] = await this.#classes.database.read<ClassRow>('SELECT * FROM classes WHERE code = $1', code);
      const texts = new Map(found?.rows.map((row) => [row, JSON.stringify(row)]));
      for (const [board, told] of watching) {
        const role = keys && (await roleIn(this.#classes.database, keys, board.key, this.#classes.now()));
        if (found && role) board.send(visibleTo(role, { ...found, ...newsFor(told, texts) }));
        else board.end();
      }
    } catch {
      // The database is unavailable for a moment: try again. The board shows how old its rows are.
      this.#lookSoon(code, 4 * boardInterval);
    } finally {
      this.#reading.delete(code);
    }
  }

  async #tellActions(watcher: LearnerWatcher): Promise<void> {
    try {
      const after = watcher.heard;
      // A merge gives the token to another learner.
      const learner = await this.#classes.whoIs(watcher.token);
      const actions = (await this.#classes.actionsFor(learner, after)).filter(({ n }) => n > watcher.heard);
      watcher.heard = Math.max(watcher.heard, ...actions.map(({ n }) => n));
      if (actions.length > 0) watcher.send(actions);
      if (learner.ends_at <= this.#classes.now()) watcher.end();
    } catch (error) {
      if ((error as { reason?: string }).reason === 'no such learner') watcher.end();
      // Otherwise the database is unavailable for a moment: the learner's next batch brings the actions.
    }
  }
}

function newsFor(
  told: SentRows,
  texts: ReadonlyMap<LearnerRow, string>,
): Pick<BoardNews, 'now' | 'whole' | 'rows' | 'gone'> {
  const rows = [...texts].filter(([row, text]) => told.get(row.id) !== text).map(([row]) => row);
  const whole = told.size === 0;
  const present = new Set([...texts.keys()].map(({ id }) => id));
  const gone = [...told.keys()].filter((id) => !present.has(id));
  for (const id of gone) told.delete(id);
  for (const row of rows) told.set(row.id, texts.get(row)!);
  return { now: Date.now(), whole, rows, gone };
}
