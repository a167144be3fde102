// @module-tag slow
import { afterAll, afterEach, beforeEach, describe, expect, test } from 'vitest';
import type { Batch, LearnerProgress } from '../../../../src/features/classroom/model/protocol.ts';
import { Classes } from '../../../../src/features/classroom/server/classes.ts';
import { statement, type Database } from '../../../../src/features/classroom/server/database.ts';
import { headerOf, topologyOf, type ScriptLine } from '../../../../src/lab/index.ts';
import { linesFromText, linesToText } from '../../../../src/sharing/index.ts';
import { setTerm } from '../../../../src/features/classroom/server/term.ts';
import { kinds } from './databases.ts';

const header = headerOf(topologyOf({ nodes: 3, managers: 1, swarm: true }), 'class');
const day = 24 * 3_600_000;

const all = kinds();
afterAll(() => Promise.all(all.map(({ leave }) => leave())));

let database: Database;
let classes: Classes;
let now = 0;

const typed = (text: string, first = 0): ScriptLine[] =>
  [...text].map((data, i) => ({
    at: header.start + (first + i + 1) * 100_000,
    seq: first + i,
    input: { type: 'terminal.input', terminal: 'tab:swarm-manager', data },
  }));

function batchOf(batch: number, lines: readonly ScriptLine[], more: Partial<Batch> = {}): Batch {
  const first = lines[0]?.seq ?? 0;
  const since = header.start + first * 100_000;
  return {
    batch,
    lab: 1,
    first,
    count: lines.length,
    since,
    now: lines.at(-1)?.at ?? since,
    lines: linesToText(lines, since),
    hand: false,
    agreed: false,
    ...(first === 0 ? { header } : {}),
    ...more,
  };
}

const standing: LearnerProgress = {
  lesson: 'service-modes',
  step: 'replicated',
  solved: [],
  hints: 0,
  unmet: { name: 'conv(web,2)', text: { ko: 'web이 없어요.', en: 'There is no web.' } },
};

async function classWith(...names: string[]) {
  const { code, key } = await classes.create({ lesson: 'service-modes', keepDays: 7 });
  const learners = [];
  for (const name of names) learners.push(await classes.join(code, { name, language: 'en' }));
  return { code, key, learners };
}

/** The lines of a learner that the teacher receives. */
async function linesOf(code: string, key: string, learner: string): Promise<ScriptLine[]> {
  const { parts } = await classes.labFor(code, key, learner, 0);
  return parts.flatMap(({ lines, since, first }) => linesFromText(lines, since, first));
}

/** A server that does something else after it has read what it needs, just before its first write. */
function interruptedBy(interruption: () => Promise<unknown>): Classes {
  let pending: typeof interruption | undefined = interruption;
  const write: Database['write'] = async (...all) => {
    const run = pending;
    pending = undefined;
    await run?.();
    return database.write(...all);
  };
  return new Classes({ ...database, write }, () => now);
}

describe.each(all)('on $name', ({ open, empty }) => {
  beforeEach(async () => {
    await empty();
    database = await open();
    now = 1_000_000 * day;
    classes = new Classes(database, () => now);
  });
  afterEach(() => database.close());

  describe('joining', () => {
    test('accepts the code in any notation, and gives the learner an animal’s name or the requested one', async () => {
      const { code } = await classWith();
      expect(code).toMatch(/^[a-z]+-[a-z]+-\d\d$/);
      for (const typed of [code, ` ${code.toUpperCase()} `, code.replaceAll('-', ' '), code.replaceAll('-', '–')])
        expect((await classes.join(typed, { name: '', language: 'en' })).name).toMatch(/^[A-Z][a-z]+$/);
      expect((await classes.join(code, { name: '', language: 'ko' })).name).toMatch(/^[가-힣]+$/);
      expect((await classes.join(code, { name: ' Kim\u200b  \u3164Min ', language: 'en' })).name).toBe('Kim Min');
      expect((await classes.join(code, { name: 'Kim Min', language: 'en' })).name).toBe('Kim Min 2');
      expect((await classes.join(code, { name: '\u200b\u3164', language: 'en' })).name).toMatch(/^[A-Z][a-z]+$/);
    });

    test('needs an existing class that is open for joining; the teacher can always join', async () => {
      const { code, key } = await classWith();
      await expect(classes.join('calm-otter-00', { name: '', language: 'en' })).rejects.toThrow('no such class');
      await classes.setDoor(code, key, false);
      await expect(classes.join(code, { name: '', language: 'en' })).rejects.toThrow('door closed');
      expect((await classes.rows(code))?.doorOpen).toBe(false);
      await classes.join(code, { name: 'T', language: 'en', key });
      expect((await classes.rows(code))?.rows).toMatchObject([{ name: 'T', teacher: true }]);
    });
  });

  describe('what learners do', () => {
    test('is stored once, even if it arrives late or several times', async () => {
      const { code, key, learners } = await classWith('A');
      const { id, token } = learners[0]!;
      const first = batchOf(1, typed('docker'));
      expect(await classes.save(token, first, 0)).toEqual({ batch: 1, actions: [] });
      const second = batchOf(2, typed(' node', 6));
      await classes.save(token, second, 0);
      // Both batches are sent again, in the reverse order.
      await Promise.all([classes.save(token, second, 0), classes.save(token, first, 0)]);
      expect(await linesOf(code, key, id)).toEqual(typed('docker node'));
      expect((await classes.rows(code))?.rows).toMatchObject([{ inputs: 11, lab: 1 }]);
    });

    test('is complete even if the answer to a batch was lost, and its lines are sent again with others', async () => {
      const { code, key, learners } = await classWith('A');
      const { id, token } = learners[0]!;
      await classes.save(token, batchOf(1, typed('doc')), 0);
      await classes.save(token, batchOf(2, typed('docker')), 0);
      expect(await linesOf(code, key, id)).toEqual(typed('docker'));
    });

    test('reaches a board that has only the beginning of lines that were sent again', async () => {
      const { code, key, learners } = await classWith('A');
      const { id, token } = learners[0]!;
      await classes.save(token, batchOf(1, typed('doc')), 0);
      await classes.save(token, batchOf(2, typed('docker')), 0);
      expect((await classes.labFor(code, key, id, 3, 1)).parts).toMatchObject([{ first: 0 }]);
      expect((await classes.labFor(code, key, id, 6, 1)).parts).toEqual([]);
    });

    test('is requested again if lines are missing', async () => {
      const { learners } = await classWith('A');
      const { token } = learners[0]!;
      await classes.save(token, batchOf(1, typed('doc')), 0);
      expect(await classes.save(token, batchOf(2, typed('x', 7)), 0)).toMatchObject({ batch: 1, resend: 3 });
      expect(await classes.save(token, batchOf(3, typed('x', 7), { lab: 2 }), 0)).toMatchObject({
        batch: 1,
        resend: 0,
      });
    });

    test('is replaced by a new lab of the same lesson, but not by one of another lesson', async () => {
      const { code, key, learners } = await classWith('A');
      const { id, token } = learners[0]!;
      await classes.save(token, batchOf(1, typed('one'), { standing }), 0);
      await classes.save(token, batchOf(2, typed('two'), { standing, lab: 2 }), 0);
      expect(await linesOf(code, key, id)).toEqual(typed('two'));
      await classes.save(token, batchOf(3, typed('other'), { standing: { ...standing, lesson: 'jobs' }, lab: 3 }), 0);
      expect(await database.read('SELECT lab FROM labs ORDER BY lab')).toEqual([{ lab: 2 }, { lab: 3 }]);
      expect(await database.read('SELECT lab FROM lines ORDER BY lab')).toEqual([{ lab: 2 }, { lab: 3 }]);
    });

    test('counts for each lesson, whichever browser or lab it was solved in', async () => {
      const { code, learners } = await classWith('A', 'B');
      const [a, b] = [learners[0]!, learners[1]!];
      const progress = async (batch: number, lesson: string, solved: string[], hints = 0): Promise<void> => {
        const own = { ...standing, lesson, solved, hints };
        await classes.save(a.token, batchOf(batch, typed('x'), { lab: batch, standing: own }), 0);
        now += 1_000;
      };
      await progress(1, 'service-modes', ['replicated'], 2);
      await progress(2, 'amnesia', ['repair']);
      // Another browser knows nothing of the first step.
      await progress(3, 'service-modes', ['global'], 1);
      await classes.save(b.token, batchOf(1, typed('x'), { standing }), 0);
      const recordsOf = async (name: string): Promise<unknown> =>
        (await classes.rows(code))?.rows.find((row) => row.name === name)?.records;
      expect(await recordsOf('A')).toEqual([
        { lesson: 'service-modes', solved: ['replicated', 'global'], hints: 2 },
        { lesson: 'amnesia', solved: ['repair'], hints: 0 },
      ]);
      expect(await recordsOf('B')).toEqual([{ lesson: 'service-modes', solved: [], hints: 0 }]);
    });

    test('remembers the earliest revision in which a learner began, unless older work names none', async () => {
      const { code, learners } = await classWith('A', 'B');
      const reports = [
        [{ began: 2 }, { began: 3 }],
        [{}, { began: 3 }],
      ];
      for (const [i, { token }] of learners.entries())
        for (const [n, report] of reports[i]!.entries()) {
          const own = { ...standing, solved: ['replicated'], ...report };
          await classes.save(token, batchOf(n + 1, typed('x'), { lab: n + 1, standing: own }), 0);
        }
      const began = (await classes.rows(code))?.rows.map(({ name, records }) => [name, records[0]?.began]);
      expect(Object.fromEntries(began!)).toEqual({ A: 2, B: undefined });
    });

    test('does not suffer from another learner’s text that the database refuses', async () => {
      const { code, learners } = await classWith('A', 'B');
      const [a, b] = [learners[0]!, learners[1]!];
      const odd = { ...standing, command: 'echo \0' };
      const saves = [
        classes.save(a.token, batchOf(1, typed('x'), { standing: odd }), 0),
        classes.save(b.token, batchOf(1, typed('y'), { standing }), 0),
      ];
      await Promise.allSettled(saves);
      expect((await classes.rows(code))?.rows.find(({ name }) => name === 'B')).toMatchObject({ inputs: 1 });
    });

    test('includes since when a hand is raised', async () => {
      const { code, learners } = await classWith('A');
      const { token } = learners[0]!;
      const raised = now;
      await classes.save(token, batchOf(1, typed('a'), { hand: true }), 0);
      now += 5_000;
      await classes.save(token, batchOf(2, typed('b', 1), { hand: true }), 0);
      expect((await classes.rows(code))?.rows).toMatchObject([{ hand: true, handSince: raised }]);
      await classes.save(token, batchOf(3, typed('c', 2)), 0);
      expect((await classes.rows(code))?.rows[0]).not.toHaveProperty('handSince');
    });

    test('keeps its order when the server’s clock is set back', async () => {
      const { code, learners } = await classWith('A');
      const { token } = learners[0]!;
      await classes.save(token, batchOf(1, typed('a'), { hand: true, standing }), 0);
      now -= day;
      await classes.join(code, { name: 'B', language: 'en' });
      await classes.save(token, batchOf(2, typed('b', 1), { hand: true, standing }), 0);
      expect((await classes.rows(code))?.rows).toMatchObject([
        { name: 'A', handSince: now, heldSince: now },
        { name: 'B', seen: now },
      ]);
    });

    test('includes since when the same condition has not been met', async () => {
      const { code, learners } = await classWith('A');
      const { token } = learners[0]!;
      const began = now;
      await classes.save(token, batchOf(1, typed('a'), { standing }), 0);
      now += 300_000;
      await classes.save(token, batchOf(2, typed('b', 1), { standing }), 0);
      expect((await classes.rows(code))?.rows).toMatchObject([{ heldSince: began, seen: now }]);
      const other = { ...standing, unmet: { ...standing.unmet!, name: 'mode(web)' } };
      await classes.save(token, batchOf(3, typed('c', 2), { standing: other }), 0);
      expect((await classes.rows(code))?.rows).toMatchObject([{ heldSince: now }]);
    });
  });

  describe('the teacher', () => {
    test('reaches one learner or all; later learners get the actions that are still in effect', async () => {
      const { code, key, learners } = await classWith('A', 'B');
      const [a, b] = learners;
      await classes.act(code, key, { type: 'hint', text: 'Look at ERROR.' }, [a!.id]);
      await classes.act(code, key, { type: 'pause', paused: true });
      const saved = await classes.save(a!.token, batchOf(1, typed('a')), 0);
      expect(saved.actions.map(({ n, deed }) => [n, deed.type])).toEqual([
        [1, 'hint'],
        [2, 'pause'],
      ]);
      expect((await classes.save(b!.token, batchOf(1, typed('a')), 0)).actions.map(({ n }) => n)).toEqual([2]);
      expect((await classes.save(b!.token, batchOf(2, typed('b', 1)), 2)).actions).toEqual([]);
      const late = await classes.join(code, { name: 'C', language: 'en' });
      expect(late).toMatchObject({ actions: [{ n: 2 }], last: 2 });
      expect((await classes.rows(code))?.lasting).toEqual([{ type: 'pause', paused: true }]);
    });

    test('needs the key for everything', async () => {
      const { code, learners } = await classWith('A');
      const { id } = learners[0]!;
      for (const attempt of [
        () => classes.act(code, 'x', { type: 'pause', paused: true }),
        () => classes.setDoor(code, 'x', false),
        () => classes.remove(code, 'x', id),
        () => classes.restore(code, 'x', id),
        () => classes.erase(code, 'x', id),
        () => classes.labFor(code, 'x', id, 0),
        () => classes.end(code, 'x'),
        () => classes.delete(code, 'x'),
      ])
        await expect(attempt()).rejects.toThrow('not allowed');
    });

    test('shows a lab to all learners, who can see no other lab', async () => {
      const { code, key, learners } = await classWith('A', 'B');
      const [a, b] = learners;
      await classes.save(a!.token, batchOf(1, typed('docker')), 0);
      await expect(classes.labShown(b!.token, 0)).rejects.toThrow('not allowed');
      await classes.act(code, key, { type: 'look', learner: a!.id });
      expect((await classes.labShown(b!.token, 0)).parts).toHaveLength(1);
      await classes.act(code, key, { type: 'look', learner: null });
      await expect(classes.labShown(b!.token, 0)).rejects.toThrow('not allowed');
    });
  });

  describe('two servers', () => {
    const rowsIn = async (...tables: string[]): Promise<unknown[]> =>
      (await Promise.all(tables.map((table) => database.read(`SELECT 1 FROM ${table}`)))).flat();

    test('number simultaneous actions without gaps, also in several classes at once', async () => {
      const second = await open();
      const servers = [classes, new Classes(second)];
      const rooms = [await classWith('A'), await classWith('A')];
      const results = await Promise.allSettled(
        servers.flatMap((server, i) =>
          // The servers take the classes in opposite orders, which must not lead to a deadlock.
          (i === 0 ? rooms : rooms.toReversed()).map(async ({ code, key }) => {
            for (let n = 0; n < 10; n++) await server.act(code, key, { type: 'message', text: `${i} ${n}` });
          }),
        ),
      );
      await second.close();
      expect(results.filter(({ status }) => status === 'rejected')).toEqual([]);
      for (const { code, learners } of rooms) {
        const actions = await classes.actionsFor({ id: learners[0]!.id, class: code }, 0);
        expect(actions.map(({ n }) => n)).toEqual(Array.from({ length: 20 }, (_, i) => i + 1));
      }
    });

    test('keep the steps that each of them was told about', async () => {
      const { code, learners } = await classWith('A');
      const solving = (n: number, step: string): Batch =>
        batchOf(n, typed('x'), { lab: n, standing: { ...standing, solved: [step] } });
      const { token } = learners[0]!;
      await interruptedBy(() => classes.save(token, solving(1, 'replicated'), 0)).save(token, solving(2, 'global'), 0);
      expect((await classes.rows(code))?.rows[0]?.records).toMatchObject([{ solved: ['replicated', 'global'] }]);
    });

    test('do not acknowledge a batch that another has overtaken', async () => {
      const { code, key, learners } = await classWith('A');
      const { id, token } = learners[0]!;
      const server = interruptedBy(() => classes.save(token, batchOf(2, typed('new'), { lab: 2 }), 0));
      expect(await server.save(token, batchOf(1, typed('old')), 0)).toMatchObject({ batch: 2, ignored: true });
      expect(await linesOf(code, key, id)).toEqual(typed('new'));
      expect(await rowsIn('labs')).toHaveLength(1);
    });

    test('do not add lines to a lab that has just been replaced', async () => {
      const { code, key, learners } = await classWith('A');
      const { id, token } = learners[0]!;
      await classes.save(token, batchOf(1, typed('old')), 0);
      const server = interruptedBy(() => classes.save(token, batchOf(2, typed('new'), { lab: 2 }), 0));
      expect(await server.save(token, batchOf(3, typed('er', 3)), 0)).toMatchObject({ resend: 0 });
      expect(await linesOf(code, key, id)).toEqual(typed('new'));
    });

    test('store nothing of a learner who has just been removed', async () => {
      const { code, key, learners } = await classWith('A');
      const { id, token } = learners[0]!;
      const server = interruptedBy(() => classes.remove(code, key, id));
      await expect(server.save(token, batchOf(1, typed('a'), { standing }), 0)).rejects.toThrow('no such learner');
      expect(await rowsIn('labs', 'lines', 'records')).toEqual([]);
    });

    test('store no action for a class that has just ended', async () => {
      const { code, key } = await classWith();
      const server = interruptedBy(() => classes.delete(code, key));
      await expect(server.act(code, key, { type: 'ask' })).rejects.toThrow('no such class');
      expect(await rowsIn('actions')).toEqual([]);
    });

    test('let nobody join a class that has just been locked, filled or deleted', async () => {
      const { code, key } = await classWith();
      const joinAfter = (interruption: () => Promise<unknown>): Promise<unknown> =>
        interruptedBy(interruption).join(code, { name: 'Late', language: 'en' });
      await expect(joinAfter(() => classes.setDoor(code, key, false))).rejects.toThrow('door closed');
      await classes.setDoor(code, key, true);
      const fill = `WITH RECURSIVE seats (n) AS (SELECT 1 UNION ALL SELECT n + 1 FROM seats WHERE n < 500)
        INSERT INTO learners (id, class, token_hash, name, teacher, joined, seen, batch, lab, inputs, now, hand, agreed)
        SELECT 'i' || n, $1, 't' || n, 'n' || n, 0, 0, 0, 0, 0, 0, 0, 0, 0 FROM seats`;
      await expect(joinAfter(() => database.write([statement(fill, code)]))).rejects.toThrow('class full');
      await classes.remove(code, key, 'i1');
      await expect(joinAfter(() => classes.delete(code, key))).rejects.toThrow('no such class');
      expect(await rowsIn('learners')).toEqual([]);
    });

    test('do not delete a class whose deletion has just been cancelled', async () => {
      const { code, learners } = await classWith('A');
      await classes.save(learners[0]!.token, batchOf(1, typed('a')), 0);
      await setTerm(database, code, { deleteAt: now + 8 * day });
      now += 9 * day;
      await interruptedBy(() => setTerm(database, code, { deleteAt: null })).sweep();
      expect((await classes.rows(code))?.rows).toMatchObject([{ inputs: 1 }]);
    });
  });

  describe('a learner who was removed', () => {
    const handIn = { shift: '1-easy-2-1', index: 0, outcome: 'resolved', seconds: 9, header, lines: '' } as const;

    test('comes back with their row, lab, marks and hand-ins, and carries on', async () => {
      const { code, key, learners } = await classWith('A', 'B');
      const { id, token } = learners[0]!;
      await classes.act(code, key, { type: 'shift', shift: handIn.shift });
      await classes.save(token, batchOf(1, typed('a'), { standing: { ...standing, solved: ['replicated'] } }), 0);
      await classes.handIn(token, handIn);
      const before = await classes.rows(code);
      // Two teachers may press the same button.
      for (let i = 0; i < 2; i++) await classes.remove(code, key, id);
      expect(await classes.rows(code)).toMatchObject({ rows: [{ name: 'B' }], removed: [{ id, name: 'A' }] });
      await expect(classes.rejoin(token)).rejects.toMatchObject({ reason: 'no such learner', isRemoved: true });
      await expect(classes.labFor(code, key, id, 0)).rejects.toThrow('no such learner');
      now += 6 * day;
      await classes.sweep();
      await classes.setDoor(code, key, false);
      for (let i = 0; i < 2; i++) await classes.restore(code, key, id);
      expect(await classes.rows(code)).toEqual({ ...before, doorOpen: false });
      expect(await classes.handedIn(code, key, id, 'shift/1-easy-2-1/0')).toEqual({ header, lines: '' });
      await classes.save(token, batchOf(2, typed('b', 1)), 0);
      expect(await linesOf(code, key, id)).toEqual(typed('ab'));
    });

    test('frees their name, and gets a number if it has been taken since', async () => {
      const { code, key, learners } = await classWith('A');
      await classes.remove(code, key, learners[0]!.id);
      expect((await classes.join(code, { name: 'A', language: 'en' })).name).toBe('A');
      await classes.restore(code, key, learners[0]!.id);
      expect((await classes.rows(code))?.rows.map(({ name }) => name)).toEqual(['A 2', 'A']);
    });

    test('gets their row back by joining again from the same browser, unless the class is locked', async () => {
      const [{ code, key, learners }, other] = [await classWith('A'), await classWith()];
      const { id, token } = learners[0]!;
      const again = { name: 'A', language: 'en', token } as const;
      await classes.remove(code, key, id);
      expect((await classes.join(other.code, again)).id).not.toBe(id);
      await classes.setDoor(code, key, false);
      await expect(classes.join(code, again)).rejects.toThrow('door closed');
      await classes.setDoor(code, key, true);
      expect(await classes.join(code, again)).toMatchObject({ id, token, name: 'A' });
      expect((await classes.rows(code))?.rows.map((row) => row.id)).toEqual([id]);
    });

    test('is out of reach for the teacher of another class', async () => {
      const [{ code, key, learners }, other] = [await classWith('A'), await classWith()];
      const { id } = learners[0]!;
      await classes.remove(code, key, id);
      await classes.erase(other.code, other.key, id);
      await expect(classes.restore(other.code, other.key, id)).rejects.toThrow('no such learner');
      expect((await classes.rows(code))?.removed).toHaveLength(1);
    });

    test('is told if a hand-in came too late, so that their page sends it again', async () => {
      const { code, key, learners } = await classWith('A');
      const { id, token } = learners[0]!;
      await classes.act(code, key, { type: 'shift', shift: handIn.shift });
      const server = interruptedBy(() => classes.remove(code, key, id));
      await expect(server.handIn(token, handIn)).rejects.toMatchObject({ isRemoved: true });
    });
  });

  describe('nothing is kept', () => {
    const tables = ['classes', 'learners', 'labs', 'lines', 'actions'];
    const rowsIn = async (): Promise<number> => {
      const counts = await Promise.all(tables.map((table) => database.read(`SELECT 1 FROM ${table}`)));
      return counts.flat().length;
    };

    test('of a learner who was removed and then erased', async () => {
      const { code, key, learners } = await classWith('A');
      const { id, token } = learners[0]!;
      await classes.save(token, batchOf(1, typed('a')), 0);
      await classes.erase(code, key, id);
      expect(await rowsIn()).toBe(4);
      await classes.remove(code, key, id);
      await classes.erase(code, key, id);
      expect(await rowsIn()).toBe(1);
      await expect(classes.rejoin(token)).rejects.toMatchObject({ isRemoved: false });
    });

    test('of a class that was deleted, not even of learners who were removed', async () => {
      const { code, key, learners } = await classWith('A', 'B');
      for (const { token } of learners) await classes.save(token, batchOf(1, typed('a')), 0);
      await classes.remove(code, key, learners[0]!.id);
      await expect(classes.save(learners[0]!.token, batchOf(2, typed('a', 1)), 0)).rejects.toThrow('no such learner');
      expect((await classes.rows(code))?.rows.map(({ name }) => name)).toEqual(['B']);
      await classes.act(code, key, { type: 'pause', paused: true });
      await classes.delete(code, key);
      expect(await rowsIn()).toBe(0);
    });

    test("once the operator's retention period has followed seven idle days", async () => {
      const { learners } = await classWith('A');
      const classes = new Classes(database, () => now, { retentionDays: 30 });
      now += 5 * day;
      await classes.save(learners[0]!.token, batchOf(1, typed('a')), 0);
      now += 36.9 * day;
      await classes.sweep();
      expect(await rowsIn()).toBe(4);
      now += 0.2 * day;
      await classes.sweep();
      expect(await rowsIn()).toBe(0);
    });
  });
});
