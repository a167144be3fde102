import { createHash, randomBytes } from 'node:crypto';
import type { Language } from '../../../lessons/model/text.ts';
import { maxLines } from '../../../sharing/index.ts';
import type {
  Action,
  Batch,
  BoardNews,
  ClassSettings,
  HandedInLab,
  IncidentHandIn,
  TeacherAction,
  JoinAnswer,
  LearnerRow,
  BatchAnswer,
  SentLab,
  LearnerProgress,
  LessonRecord,
} from '../model/protocol.ts';
import { handInName, maxLearners } from '../model/protocol.ts';
import { condition, statement, type Change, type Database, type Statement } from './database.ts';
import { codeFrom } from '../model/class-code.ts';
import { cleanName } from '../../../text/clean-name.ts';
import { handedInLab, handInStatements } from './hand-ins.ts';
import { animalFor, freeName, newCode } from './names.ts';
import { recordsIn, recordStatements } from './records.ts';
import { Refused } from './refused.ts';
import { eraseLearner, removedFrom, removeLearner, restoreLearner } from './removal.ts';

/* What teachers and learners can do in a class. All of its state is in the database. */

const day = 24 * 3_600_000;
/** Milliseconds between two updates of the time at which a class was last used. */
const usedEvery = 60_000;

const newSecret = (): string => randomBytes(16).toString('base64url');
const hash = (secret: string): string => createHash('sha256').update(secret).digest('base64url');

interface ClassRow {
  code: string;
  key_hash: string;
  settings: string;
  door_open: number;
  used: number;
}

interface StoredLearner {
  id: string;
  class: string;
  name: string;
  teacher: number;
  joined: number;
  seen: number;
  batch: number;
  lab: number;
  inputs: number;
  now: number;
  hand: number;
  agreed: number;
  standing: string | null;
  held: string | null;
  held_since: number | null;
  hand_since: number | null;
  too_large: number;
  removed: number | null;
}

/** The JSON in the column `standing`. */
type StoredProgress = LearnerProgress & Pick<LearnerRow, 'commandSince'>;

interface StoredAction {
  n: number;
  body: string;
}

/** A learner, with the columns of their class that requests need. */
interface Caller extends StoredLearner {
  settings: string;
  used: number;
  last_action: number | null;
  /** The learner's record of the lesson that the request is about. */
  record: string | null;
}

const rowsOf = (code: string): Change => ({ code, what: 'rows' });
const actionsOf = (code: string): Change => ({ code, what: 'actions' });

/** Actions that hold until the next one of their type; learners who join later get the last of each. */
const lasting = new Set<TeacherAction['type']>(['open', 'pause', 'lesson', 'look', 'agenda', 'shift']);

export class Classes {
  readonly #database: Database;
  /** Milliseconds since 1970. */
  readonly #now: () => number;

  constructor(database: Database, now: () => number = Date.now) {
    this.#database = database;
    this.#now = now;
  }

  /** Creates a class. Its key identifies the teacher. */
  async create(settings: ClassSettings): Promise<{ code: string; key: string }> {
    const key = newSecret();
    const now = this.#now();
    for (;;) {
      const code = newCode();
      await this.#database.write([
        statement(
          `INSERT INTO classes (code, key_hash, settings, door_open, created, used, delete_at)
          VALUES ($1, $2, $3, 1, $4, $4, $5) ON CONFLICT DO NOTHING`,
          code,
          hash(key),
          JSON.stringify(settings),
          now,
          now + settings.keepDays * day,
        ),
      ]);
      // Another class may have the code already.
      const [row] = await this.#database.read<ClassRow>('SELECT * FROM classes WHERE code = $1', code);
      if (row?.key_hash === hash(key)) return { code, key };
    }
  }

  /**
   * Adds a learner to a class or, with the teacher's key, the teacher's own lab. With the token of a learner who was
   * removed from this class, it brings that learner back instead.
   */
  async join(
    typed: string,
    options: { name: string; language: Language; key?: string | undefined; token?: string | undefined },
  ): Promise<JoinAnswer> {
    const code = codeFrom(typed);
    const [id, token] = [newSecret().slice(0, 10), newSecret()];
    const wanted = cleanName(options.name);
    // Start again if, since the checks, the name was taken or the class was locked, filled or ended.
    for (;;) {
      const found = await this.#class(code);
      const teacher = options.key !== undefined && hash(options.key) === found.key_hash;
      if (!found.door_open && !teacher) throw new Refused('door closed');
      const others = await this.#database.read<
        Pick<StoredLearner, 'id' | 'name' | 'joined' | 'removed'> & { token_hash: string }
      >('SELECT id, token_hash, name, joined, removed FROM learners WHERE class = $1', code);
      const former = options.token === undefined ? undefined : hash(options.token);
      const own = others.find((other) => other.token_hash === former);
      if (own) return restoreLearner(this.#database, code, own.id).then(() => this.rejoin(options.token!));
      const taken = new Set(others.filter(({ removed }) => removed === null).map(({ name }) => name));
      if (taken.size >= maxLearners) throw new Refused('class full');
      const name = wanted === '' ? animalFor(options.language, taken) : freeName(wanted, taken);
      const now = this.#now();
      // The board lists learners by this time, so it grows even if the clock is set back.
      const joined = Math.max(now, ...others.map((other) => other.joined + 1));
      const insert = condition(
        `INSERT INTO learners (id, class, token_hash, name, teacher, joined, seen, batch, lab, inputs, now, hand, agreed)
        SELECT $1, code, $3, $4, CAST($5 AS INTEGER), CAST($6 AS BIGINT), CAST($7 AS BIGINT), 0, 0, 0, 0, 0, 0
        FROM classes WHERE code = $2 AND (door_open = 1 OR CAST($5 AS INTEGER) = 1)
          AND (SELECT count(*) FROM learners WHERE class = $2 AND removed IS NULL) < $8
        ON CONFLICT DO NOTHING`,
        id,
        code,
        hash(token),
        name,
        teacher ? 1 : 0,
        joined,
        now,
        maxLearners,
      );
      if (await this.#database.write([insert], [rowsOf(code)])) return this.rejoin(token);
    }
  }

  /** What a reloaded page needs to go on as the same learner. */
  async rejoin(token: string): Promise<JoinAnswer> {
    const caller = await this.#caller(token);
    return {
      id: caller.id,
      token,
      name: caller.name,
      code: caller.class,
      settings: JSON.parse(caller.settings) as ClassSettings,
      actions: await this.#lasting(caller.class),
      last: caller.last_action ?? 0,
    };
  }

  /**
   * Stores a batch of a learner. The promise resolves once it is on the disk.
   * @param heard the number of the last action that the learner's page knows
   */
  async save(token: string, batch: Batch, heard: number): Promise<BatchAnswer> {
    // Start again if another batch of this learner was stored after the lookup.
    for (;;) {
      const caller = await this.#caller(token, batch.standing?.lesson);
      const actions = (caller.last_action ?? 0) > heard ? await this.actionsFor(caller, heard) : [];
      if (batch.batch <= caller.batch) return { batch: caller.batch, ignored: true, actions };
      const have = batch.lab === caller.lab ? caller.inputs : 0;
      if (batch.first > have || (batch.first === 0 && !batch.header))
        return { batch: caller.batch, resend: have, actions };
      if (await this.#database.write(this.#statementsFor(caller, batch), [rowsOf(caller.class)]))
        return { batch: batch.batch, actions };
    }
  }

  #statementsFor(caller: Caller, batch: Batch): Statement[] {
    const { id, class: code } = caller;
    const { lab, first, count, standing } = batch;
    const now = this.#now();
    const lesson = standing?.lesson ?? null;
    const held = standing?.unmet ? `${standing.step} ${standing.unmet.name}` : null;
    // A stored time lies in the future if the server's clock was set back.
    const since = (stored: number | null): number => Math.min(stored ?? now, now);
    const heldSince = held === null ? null : held === caller.held ? since(caller.held_since) : now;
    const before = progressOf(caller);
    const isSameCommand = before?.command === standing?.command && before?.commandId === standing?.commandId;
    const commandSince =
      standing?.command === undefined ? undefined : since((isSameCommand && before?.commandSince) || null);
    const isTooLarge = batch.tooLarge === true || first + count > maxLines;
    const statements = [
      condition(
        `UPDATE learners SET batch = $3, lab = $4, inputs = $5, now = $6, seen = $7, hand = $8, agreed = $9, standing = $10,
        held = $11, held_since = $12, hand_since = $13, too_large = $14
        WHERE id = $1 AND batch = $2 AND removed IS NULL`,
        id,
        caller.batch,
        batch.batch,
        lab,
        first + count,
        batch.now,
        now,
        batch.hand ? 1 : 0,
        batch.agreed ? 1 : 0,
        standing ? JSON.stringify({ ...standing, commandSince }) : null,
        held,
        heldSince,
        batch.hand ? since(caller.hand_since) : null,
        isTooLarge ? 1 : 0,
      ),
    ];
    if (first === 0) {
      // Only the latest lab of each lesson is kept.
      const replaced = `learner = $1 AND (lab = $2 OR coalesce(lesson, '') = coalesce($3, ''))`;
      statements.push(
        statement(
          `DELETE FROM lines WHERE learner = $1 AND lab IN (SELECT lab FROM labs WHERE ${replaced})`,
          id,
          lab,
          lesson,
        ),
        statement(`DELETE FROM labs WHERE ${replaced}`, id, lab, lesson),
        statement(
          'INSERT INTO labs (learner, lab, lesson, header) VALUES ($1, $2, $3, $4)',
          id,
          lab,
          lesson,
          JSON.stringify(batch.header),
        ),
      );
    }
    // If an answer was lost, the page sends the same lines again, with newer ones after them.
    if (first > 0 && first < caller.inputs)
      statements.push(statement('DELETE FROM lines WHERE learner = $1 AND lab = $2 AND first >= $3', id, lab, first));
    if (count > 0 && !isTooLarge)
      statements.push(
        statement(
          `INSERT INTO lines (learner, lab, first, since, lines) VALUES ($1, $2, $3, $4, $5)
          ON CONFLICT (learner, lab, first) DO UPDATE SET since = excluded.since, lines = excluded.lines`,
          id,
          lab,
          first,
          batch.since,
          batch.lines,
        ),
      );
    if (standing) statements.push(...recordStatements(id, caller.record, standing, now));
    if (now - caller.used > usedEvery) {
      const { keepDays } = JSON.parse(caller.settings) as ClassSettings;
      statements.push(
        statement(
          'UPDATE classes SET used = $2, delete_at = $3 WHERE code = $1 AND used < $2',
          code,
          now,
          now + keepDays * day,
        ),
      );
    }
    return statements;
  }

  /** Stores an incident of the class's shift that a learner has finished. A second attempt at it changes nothing. */
  async handIn(token: string, handIn: IncidentHandIn): Promise<void> {
    const { id, class: code, record } = await this.#caller(token, handInName(handIn.shift, handIn.index));
    if (record !== null) return;
    const current = (await this.#lasting(code)).find(({ deed: action }) => action.type === 'shift')?.deed;
    if (current?.type !== 'shift' || current.shift !== handIn.shift) throw new Refused('shift over');
    // If the learner has just been removed, their page must not take the incident for handed in.
    if (!(await this.#database.write(handInStatements(id, handIn, this.#now()), [rowsOf(code)])))
      await this.#caller(token);
  }

  /** The lab that a learner has handed in under a name, for the teacher. */
  async handedIn(code: string, key: string, learner: string, name: string): Promise<HandedInLab> {
    await this.checkTeacher(code, key);
    const lab = await handedInLab(this.#database, code, learner, name);
    if (!lab) throw new Refused('no such learner');
    return lab;
  }

  /** The actions for the whole class that are still in effect. */
  async #lasting(code: string): Promise<Action[]> {
    // Skip the actions for single learners, whose JSON begins with `to`: typing along makes thousands of them.
    const rows = await this.#database.read<StoredAction>(
      `SELECT n, body FROM actions WHERE class = $1 AND body LIKE '{"deed"%' ORDER BY n`,
      code,
    );
    const all = rows.map(actionFrom).filter(({ deed: action }) => lasting.has(action.type));
    return [...new Map(all.map((action) => [action.deed.type, action])).values()];
  }

  /** The teacher's actions for a learner after number `heard`. */
  async actionsFor({ id, class: code }: { id: string; class: string }, heard: number): Promise<Action[]> {
    return (await this.#actions(code, heard)).filter(({ to }) => !to || to.includes(id));
  }

  async #actions(code: string, after: number): Promise<Action[]> {
    const rows = await this.#database.read<StoredAction>(
      'SELECT n, body FROM actions WHERE class = $1 AND n > $2 ORDER BY n',
      code,
      after,
    );
    return rows.map(actionFrom);
  }

  /** Stores an action of the teacher, for some learners or for the whole class. */
  async act(code: string, key: string, action: TeacherAction, to?: readonly string[]): Promise<void> {
    await this.checkTeacher(code, key);
    const timed = action.type === 'agenda' ? { ...action, since: action.since ?? this.#now() } : action;
    const body = JSON.stringify({ ...(to ? { to } : {}), deed: timed });
    const insert = condition(
      `INSERT INTO actions (class, n, body)
      SELECT code, (SELECT coalesce(max(n), 0) + 1 FROM actions WHERE class = $1), $2 FROM classes WHERE code = $1`,
      code,
      body,
    );
    if (!(await this.#database.write([insert, ...consequences(code, action, to)], [actionsOf(code)])))
      throw new Refused('no such class');
  }

  async setDoor(code: string, key: string, open: boolean): Promise<void> {
    await this.checkTeacher(code, key);
    await this.#database.write(
      [statement('UPDATE classes SET door_open = $2 WHERE code = $1', code, open ? 1 : 0)],
      [rowsOf(code)],
    );
  }

  /** Takes a learner out of the class, but keeps their work for `restore`. */
  async remove(code: string, key: string, learner: string): Promise<void> {
    await this.checkTeacher(code, key);
    await removeLearner(this.#database, code, learner, this.#now());
  }

  /** Undoes `remove`, even if the class is locked. */
  async restore(code: string, key: string, learner: string): Promise<void> {
    await this.checkTeacher(code, key);
    await restoreLearner(this.#database, code, learner);
  }

  /** Makes `remove` final. */
  async erase(code: string, key: string, learner: string): Promise<void> {
    await this.checkTeacher(code, key);
    await eraseLearner(this.#database, code, learner);
  }

  /** Ends a class, and deletes all of its data. */
  async end(code: string, key: string): Promise<void> {
    await this.checkTeacher(code, key);
    await this.#delete([code]);
  }

  /** Deletes the classes that have been unused for as many days as their teachers chose. */
  async sweep(): Promise<void> {
    const now = this.#now();
    const old = await this.#database.read<{ code: string }>('SELECT code FROM classes WHERE delete_at <= $1', now);
    await this.#delete(
      old.map(({ code }) => code),
      now,
    );
  }

  /** @param expiredBy spares a class that expires later than this, because it has just been used again */
  async #delete(codes: readonly string[], expiredBy = Number.MAX_SAFE_INTEGER): Promise<void> {
    for (const code of codes)
      await this.#database.write(
        [
          condition('DELETE FROM classes WHERE code = $1 AND delete_at <= $2', code, expiredBy),
          statement('DELETE FROM lines WHERE learner IN (SELECT id FROM learners WHERE class = $1)', code),
          statement('DELETE FROM labs WHERE learner IN (SELECT id FROM learners WHERE class = $1)', code),
          statement('DELETE FROM records WHERE learner IN (SELECT id FROM learners WHERE class = $1)', code),
          statement('DELETE FROM learners WHERE class = $1', code),
          statement('DELETE FROM actions WHERE class = $1', code),
        ],
        [rowsOf(code), actionsOf(code)],
      );
    if (codes.length > 0) await this.#database.purge();
  }

  /** All learners of a class, in the order in which they joined; undefined where it has ended. */
  async rows(
    code: string,
  ): Promise<Pick<BoardNews, 'rows' | 'removed' | 'doorOpen' | 'settings' | 'lasting'> | undefined> {
    const [found] = await this.#database.read<ClassRow>('SELECT * FROM classes WHERE code = $1', code);
    if (!found) return undefined;
    const stored = await this.#database.read<StoredLearner>(
      'SELECT * FROM learners WHERE class = $1 AND removed IS NULL ORDER BY joined, id',
      code,
    );
    const records = await recordsIn(this.#database, code);
    const actions = await this.#lasting(code);
    return {
      rows: stored.map((row) => rowFrom(row, records.get(row.id) ?? [])),
      removed: await removedFrom(this.#database, code),
      doorOpen: found.door_open === 1,
      settings: JSON.parse(found.settings) as ClassSettings,
      lasting: actions.map(({ deed: action }) => action),
    };
  }

  /** A learner's lab for the teacher, from the line `from` on. */
  async labFor(code: string, key: string, learner: string, from: number, lab?: number): Promise<SentLab> {
    await this.checkTeacher(code, key);
    return this.#lab(code, learner, from, lab);
  }

  /** The lab that the teacher shows to everybody. */
  async labShown(token: string, from: number, lab?: number): Promise<SentLab> {
    const { class: code } = await this.#caller(token);
    const look = (await this.#lasting(code)).find(({ deed: action }) => action.type === 'look')?.deed;
    if (look?.type !== 'look' || look.learner === null) throw new Refused('not allowed');
    return this.#lab(code, look.learner, from, lab);
  }

  async #lab(code: string, learner: string, from: number, known?: number): Promise<SentLab> {
    const [of] = await this.#database.read<StoredLearner>(
      'SELECT * FROM learners WHERE id = $1 AND class = $2 AND removed IS NULL',
      learner,
      code,
    );
    const [lab] = of
      ? await this.#database.read<{ lesson: string | null; header: string }>(
          'SELECT lesson, header FROM labs WHERE learner = $1 AND lab = $2',
          learner,
          of.lab,
        )
      : [];
    if (!of || !lab) throw new Refused('no such learner');
    if (of.too_large === 1) throw new Refused('too large');
    const start = known === undefined || known === of.lab ? from : 0;
    // Lines that were sent again are stored together with newer ones, so the wanted line may be inside a part.
    const parts =
      start >= of.inputs
        ? []
        : await this.#database.read<SentLab['parts'][number]>(
            `SELECT first, since, lines FROM lines WHERE learner = $1 AND lab = $2
              AND first >= (SELECT max(first) FROM lines WHERE learner = $1 AND lab = $2 AND first <= $3)
            ORDER BY first`,
            learner,
            of.lab,
            start,
          );
    return {
      lab: of.lab,
      header: JSON.parse(lab.header) as SentLab['header'],
      ...(lab.lesson === null ? {} : { lesson: lab.lesson }),
      now: of.now,
      parts,
    };
  }

  /**
   * Checks that the key belongs to the class.
   * @throws Refused
   */
  async checkTeacher(code: string, key: string): Promise<void> {
    if ((await this.#class(code)).key_hash !== hash(key)) throw new Refused('not allowed');
  }

  async #class(code: string): Promise<ClassRow> {
    const [found] = await this.#database.read<ClassRow>('SELECT * FROM classes WHERE code = $1', code);
    if (!found) throw new Refused('no such class');
    return found;
  }

  /** The learner with this token, and their class. */
  async whoIs(token: string): Promise<{ id: string; class: string }> {
    return this.#caller(token);
  }

  async #caller(token: string, lesson = ''): Promise<Caller> {
    const [caller] = await this.#database.read<Caller>(
      `SELECT learners.*, classes.settings, classes.used,
        (SELECT max(n) FROM actions WHERE class = learners.class) AS last_action,
        (SELECT body FROM records WHERE learner = learners.id AND lesson = $2) AS record
      FROM learners JOIN classes ON classes.code = learners.class WHERE token_hash = $1`,
      hash(token),
      lesson,
    );
    if (!caller) throw new Refused('no such learner');
    if (caller.removed !== null) throw new Refused('no such learner', { isRemoved: true });
    return caller;
  }
}

const actionFrom = ({ n, body }: StoredAction): Action => ({ n, ...(JSON.parse(body) as Omit<Action, 'n'>) });

/** What else changes in the database with an action that has just been stored. */
function consequences(code: string, { type }: TeacherAction, to: readonly string[] | undefined): Statement[] {
  // Each agenda replaces the one before, and is too large to keep reading old ones.
  if (type === 'agenda' && !to)
    return [
      statement(
        `DELETE FROM actions WHERE class = $1 AND body LIKE '{"deed":{"type":"agenda"%'
        AND n < (SELECT max(n) FROM actions WHERE class = $1)`,
        code,
      ),
    ];
  if (type !== 'lower' && type !== 'hint') return [];
  // A page that has been closed can't lower its own hand.
  const lower = 'UPDATE learners SET hand = 0, hand_since = NULL WHERE class = $1';
  return to ? to.map((id) => statement(`${lower} AND id = $2`, code, id)) : [statement(lower, code)];
}

const progressOf = ({ standing }: StoredLearner): StoredProgress | undefined =>
  standing === null ? undefined : (JSON.parse(standing) as StoredProgress);

function progressFields(stored: StoredLearner): Pick<LearnerRow, 'standing' | 'commandSince'> {
  const progress = progressOf(stored);
  if (!progress) return {};
  const { commandSince, ...standing } = progress;
  return { standing, ...(commandSince === undefined ? {} : { commandSince }) };
}

function rowFrom(stored: StoredLearner, records: readonly LessonRecord[]): LearnerRow {
  return {
    id: stored.id,
    name: stored.name,
    teacher: stored.teacher === 1,
    joined: stored.joined,
    seen: stored.seen,
    hand: stored.hand === 1,
    ...(stored.hand_since === null ? {} : { handSince: stored.hand_since }),
    agreed: stored.agreed === 1,
    ...progressFields(stored),
    records,
    ...(stored.held_since === null ? {} : { heldSince: stored.held_since }),
    lab: stored.lab,
    inputs: stored.inputs,
    ...(stored.too_large === 1 ? { tooLarge: true } : {}),
  };
}
