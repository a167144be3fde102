import {
  handInName,
  type Action,
  type Batch,
  type BatchAnswer,
  type BoardNews,
  type ClassSettings,
  type HandedInLab,
  type IncidentHandIn,
  type JoinAnswer,
  type SentLab,
  type TeacherAction,
} from '../model/protocol.ts';
import { isHelp, type Role } from '../model/access.ts';
import { deletionOf, endingTime, longestTerm } from '../model/term.ts';
import { roleIn } from './access.ts';
import { actionsAfter, consequences, lastingActions } from './actions.ts';
import { callerOf } from './caller.ts';
import { actionsOf, condition, rowsOf, statement, type Database } from './database.ts';
import { runningExam } from './exams.ts';
import { handedInLab, handInStatements, noteRefusal, takesHandIns } from './hand-ins.ts';
import { addLearner, type JoinOptions } from './joining.ts';
import { batchStatements, sentLab } from './labs.ts';
import type { LessonFinder } from './marks/assignments.ts';
import { newCode } from './names.ts';
import { recordsIn } from './records.ts';
import { Refused } from './refused.ts';
import { eraseLearner, removedFrom, removeLearner, restoreLearner } from './removal.ts';
import { classRow, rowFrom, type Caller, type ClassRow, type StoredLearner } from './rows.ts';
import { hash, newSecret } from './secrets.ts';
import { checkEnd, deleteClass, setTerm, termOf, type Deletion } from './term.ts';

/* What teachers and learners can do in a class. All of its state is in the database. */

interface Options {
  /** How many days ahead a teacher can set a class's end. */
  readonly maxDays?: number;
  /** For how many days a class is kept after it has ended. By default, until its teacher deletes it. */
  readonly retentionDays?: number | undefined;
  readonly findLesson?: LessonFinder;
  readonly onDelete?: (deletion: Deletion) => void;
}

export class Classes {
  readonly database: Database;
  /** Milliseconds since 1970. */
  readonly now: () => number;

  readonly maxDays: number;
  readonly findLesson: LessonFinder;
  readonly #retentionDays: number | undefined;
  readonly #onDelete: Options['onDelete'];

  constructor(database: Database, now: () => number = Date.now, options: Options = {}) {
    this.database = database;
    this.now = now;
    this.maxDays = options.maxDays ?? longestTerm;
    this.findLesson = options.findLesson ?? (() => Promise.resolve(undefined));
    this.#retentionDays = options.retentionDays;
    this.#onDelete = options.onDelete;
  }

  /** Creates a class. Its key identifies the teacher. */
  async create(wanted: ClassSettings): Promise<{ code: string; key: string }> {
    const key = newSecret();
    const now = this.now();
    if (wanted.endsAt !== undefined) checkEnd(wanted.endsAt, this.maxDays, now);
    const settings = { ...wanted, keepDays: Math.min(wanted.keepDays, this.maxDays) };
    for (;;) {
      const code = newCode();
      await this.database.write([
        statement(
          `INSERT INTO classes (code, key_hash, settings, door_open, created, used, ends_at)
          VALUES ($1, $2, $3, 1, $4, $4, $5) ON CONFLICT DO NOTHING`,
          code,
          hash(key),
          JSON.stringify(settings),
          now,
          endingTime(settings, now),
        ),
      ]);
      // Another class may have the code already.
      const [row] = await this.database.read<ClassRow>('SELECT * FROM classes WHERE code = $1', code);
      if (row?.key_hash === hash(key)) return { code, key };
    }
  }

  async join(typedCode: string, options: JoinOptions): Promise<JoinAnswer> {
    return this.rejoin(await addLearner(this.database, typedCode, options, this.now));
  }

  /** What a reloaded page needs to go on as the same learner. */
  async rejoin(token: string): Promise<JoinAnswer> {
    const caller = await callerOf(this.database, token);
    return {
      id: caller.id,
      token,
      name: caller.name,
      code: caller.class,
      settings: JSON.parse(caller.settings) as ClassSettings,
      term: termOf(await classRow(this.database, caller.class), this.#retentionDays),
      hasEnded: caller.ends_at <= this.now(),
      isInLms: (await this.database.read('SELECT class FROM lti_courses WHERE class = $1', caller.class)).length > 0,
      formerIds: caller.former_ids.split(' ').slice(1),
      actions: await lastingActions(this.database, caller.class, this.now()),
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
      const caller = await callerOf(this.database, token, batch.standing?.lesson);
      const last = caller.last_action ?? 0;
      const news = {
        actions: last > heard ? await this.actionsFor(caller, heard) : [],
        ...(last < heard && { rewoundTo: last }),
      };
      if (batch.batch <= caller.batch) return { batch: caller.batch, ignored: true, ...news };
      const have = batch.lab === caller.lab ? caller.inputs : 0;
      if (batch.first > have || (batch.first === 0 && !batch.header))
        return { batch: caller.batch, resend: have, ...news };
      if (await this.database.write(batchStatements(caller, batch, this.now()), [rowsOf(caller.class)]))
        return { batch: batch.batch, ...news };
    }
  }

  /** Stores an incident of a shift that a learner has finished. A second attempt at it changes nothing. */
  async handIn(token: string, handIn: IncidentHandIn): Promise<void> {
    const caller = await callerOf(this.database, token, handInName(handIn.shift, handIn.index));
    if (caller.record !== null) return;
    if (!(await takesHandIns(this.database, caller, handIn.shift, this.now()))) {
      await noteRefusal(this.database, token, handIn, this.now());
      throw new Refused('shift over');
    }
    // If the learner has just been removed, their page must not take the incident for handed in.
    if (!(await this.database.write(handInStatements(caller, handIn, this.now()), [rowsOf(caller.class)])))
      await callerOf(this.database, token);
  }

  /** The lab that a learner has handed in under a name, for the teacher. */
  async handedIn(code: string, key: string, learner: string, name: string): Promise<HandedInLab> {
    await this.checkTeacher(code, key);
    const lab = await handedInLab(this.database, code, learner, name);
    if (!lab) throw new Refused('no such learner');
    return lab;
  }

  /** The teacher's actions for a learner after number `heard`. */
  async actionsFor({ id, class: code }: { id: string; class: string }, heard: number): Promise<Action[]> {
    return (await actionsAfter(this.database, code, heard, this.now())).filter(({ to }) => !to || to.includes(id));
  }

  /** Stores an action of the teacher or an assistant, for some learners or for the whole class. */
  async act(code: string, key: string, action: TeacherAction, to?: readonly string[]): Promise<void> {
    if ((await this.roleOf(code, key)) !== 'teacher' && !isHelp(action, to)) throw new Refused('not allowed');
    const body = JSON.stringify({ ...(to ? { to } : {}), deed: await this.#withStart(code, action), at: this.now() });
    const insert = condition(
      `INSERT INTO actions (class, n, body)
      SELECT code, (SELECT coalesce(max(n), 0) + 1 FROM actions WHERE class = $1), $2 FROM classes WHERE code = $1`,
      code,
      body,
    );
    if (!(await this.database.write([insert, ...consequences(code, action, to)], [actionsOf(code)])))
      throw new Refused('no such class');
  }

  async #withStart(code: string, action: TeacherAction): Promise<TeacherAction> {
    if (action.type === 'agenda') return { ...action, since: action.since ?? this.now() };
    if (action.type !== 'shift' || action.shift === null) return action;
    // Changing an exam's time limit doesn't restart its clock.
    const running = await runningExam(this.database, code);
    return { ...action, since: (running?.shift === action.shift ? running.since : undefined) ?? this.now() };
  }

  async setDoor(code: string, key: string, open: boolean): Promise<void> {
    await this.checkTeacher(code, key);
    await this.database.write(
      [statement('UPDATE classes SET door_open = $2 WHERE code = $1', code, open ? 1 : 0)],
      [rowsOf(code)],
    );
  }

  /** Takes a learner out of the class, but keeps their work for `restore`. */
  async remove(code: string, key: string, learner: string): Promise<void> {
    await this.checkTeacher(code, key);
    await removeLearner(this.database, code, learner, this.now());
  }

  /** Undoes `remove`, even if the class is locked. */
  async restore(code: string, key: string, learner: string): Promise<void> {
    await this.checkTeacher(code, key);
    await restoreLearner(this.database, code, learner);
  }

  /** Makes `remove` final. */
  async erase(code: string, key: string, learner: string): Promise<void> {
    await this.checkTeacher(code, key);
    await eraseLearner(this.database, code, learner);
  }

  /** Makes a class read-only, unless it already is. */
  async end(code: string, key: string): Promise<void> {
    await this.checkTeacher(code, key);
    const { ends_at } = await classRow(this.database, code);
    await setTerm(this.database, code, { endsAt: Math.min(ends_at, this.now()) });
  }

  /** Deletes a class with all of its data. */
  async delete(code: string, key: string): Promise<void> {
    await this.checkTeacher(code, key);
    await this.#delete(code, 'its teacher deleted it');
  }

  /** Deletes the classes whose teacher's date has come, and those whose retention period is over. */
  async sweep(): Promise<void> {
    const now = this.now();
    for (const found of await this.database.read<ClassRow>('SELECT * FROM classes WHERE ends_at <= $1', now)) {
      const deletion = deletionOf(termOf(found, this.#retentionDays));
      if (!deletion || deletion.at > now) continue;
      const reason =
        deletion.by === 'teacher' ? 'the date for its deletion has passed' : 'its retention period is over';
      await this.#delete(found.code, reason, found);
    }
  }

  async #delete(code: string, reason: string, dates?: ClassRow): Promise<void> {
    const learners = await deleteClass(this.database, code, dates);
    if (learners !== undefined) this.#onDelete?.({ code, learners, reason });
  }

  /** All learners of a class, in the order in which they joined; undefined if it has been deleted. */
  async rows(
    code: string,
  ): Promise<Pick<BoardNews, 'rows' | 'removed' | 'doorOpen' | 'settings' | 'term' | 'lasting'> | undefined> {
    const [found] = await this.database.read<ClassRow>('SELECT * FROM classes WHERE code = $1', code);
    if (!found) return undefined;
    const stored = await this.database.read<StoredLearner>(
      'SELECT * FROM learners WHERE class = $1 AND removed IS NULL ORDER BY joined, id',
      code,
    );
    const records = await recordsIn(this.database, code);
    const actions = await lastingActions(this.database, code, this.now());
    const names = new Set(stored.map(({ name }) => name));
    return {
      rows: stored.map((row) => rowFrom(row, records.get(row.id) ?? [], names)),
      removed: await removedFrom(this.database, code),
      doorOpen: found.door_open === 1,
      settings: JSON.parse(found.settings) as ClassSettings,
      term: termOf(found, this.#retentionDays),
      lasting: actions.map(({ deed: action }) => action),
    };
  }

  /** A learner's lab for the teacher or an assistant, from the line `from` on. */
  async labFor(code: string, key: string, learner: string, from: number, lab?: number): Promise<SentLab> {
    await this.roleOf(code, key);
    return sentLab(this.database, code, learner, from, lab);
  }

  /** The lab that the teacher shows to everybody. */
  async labShown(token: string, from: number, lab?: number): Promise<SentLab> {
    const { class: code } = await callerOf(this.database, token);
    const look = (await lastingActions(this.database, code, this.now())).find(
      ({ deed: action }) => action.type === 'look',
    )?.deed;
    if (look?.type !== 'look' || look.learner === null) throw new Refused('not allowed');
    return sentLab(this.database, code, look.learner, from, lab);
  }

  /**
   * Checks that the key is the teacher's.
   * @throws Refused
   */
  async checkTeacher(code: string, key: string): Promise<void> {
    if ((await this.roleOf(code, key)) !== 'teacher') throw new Refused('not allowed');
  }

  /**
   * Use this instead of `checkTeacher` only for what assistants may do too.
   * @throws Refused unless the key is the teacher's or the assistant's
   */
  async roleOf(code: string, key: string): Promise<Role> {
    const role = await roleIn(this.database, await classRow(this.database, code), key, this.now());
    if (!role) throw new Refused('not allowed');
    return role;
  }

  /** The learner with this token, and their class. */
  async whoIs(token: string): Promise<Pick<Caller, 'id' | 'class' | 'ends_at'>> {
    return callerOf(this.database, token);
  }
}
