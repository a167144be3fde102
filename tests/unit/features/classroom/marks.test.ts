// @module-tag slow
import { afterAll, beforeEach, describe, expect, test, vi } from 'vitest';
import { lessonFinder } from '../../../../src/features/classroom/cli/lesson-finder.ts';
import type { Gradebook, Homework, ReplayResult } from '../../../../src/features/classroom/model/marks/assignments.ts';
import { labsOfLesson } from '../../../../src/features/classroom/model/marks/file-labs.ts';
import { day } from '../../../../src/features/classroom/model/term.ts';
import { labBody } from '../../../../src/features/classroom/model/work/entries.ts';
import { statement } from '../../../../src/features/classroom/server/database.ts';
import { grade } from '../../../../src/features/classroom/server/marks/grade.ts';
import { GradingQueue, type GradingJob } from '../../../../src/features/classroom/server/marks/grading-queue.ts';
import type { Lesson } from '../../../../src/lessons/model/schema.ts';
import { linesToText, toText } from '../../../../src/sharing/index.ts';
import { readLesson } from '../../../support/content.ts';
import { typedSolutions } from '../../../integration/course/typed-solutions.ts';
import { kinds } from './databases.ts';
import { classIn, header } from './people-class.ts';
import type { LessonData } from '../../../../src/lessons/formats/data.ts';

const item = 'services-and-tasks';
const lesson = await readLesson(item);
/** The second step is only a question, so its lab has no input by the learner. */
const solutions = await typedSolutions({ ...lesson, steps: lesson.steps.slice(0, 2) });
const [first, second, third] = lesson.steps.map(({ id }) => id) as [string, string, string];
const [firstLab, secondLab] = [await toText(solutions.get(first)!), await toText(solutions.get(second)!)];
const minute = 60_000;
const shift = '1-easy-2-1';
const passing = ({ part }: GradingJob): Promise<ReplayResult> =>
  Promise.resolve({ verdict: 'resolved', solved: [part] });

const all = kinds();
afterAll(() => Promise.all(all.map(({ leave }) => leave())));

describe.each(all)('on $name', (kind) => {
  beforeEach(() => kind.empty());

  async function open() {
    const course: { lesson: Lesson } = { lesson };
    const findLesson = (id: string) => Promise.resolve(id === item ? course.lesson : undefined);
    const room = await classIn(await kind.open(), { findLesson });
    const book = () => room.ask<Gradebook>('gradebook');
    return {
      ...room,
      course,
      book,
      marks: async (of = item) => (await book()).rows.map(({ marks }) => marks[of]),
      gradeAll: (by = (job: GradingJob) => grade(job, findLesson)) => new GradingQueue(room.database, by).drain(),
      solve: ({ token }: { token: string }, step: string, lab: string) =>
        room.post('store-work', {
          token,
          entries: [{ name: `solved ${item}/${step}`, version: 0, body: labBody(1, lab) }],
        }),
      claim: ({ token }: { token: string }, solved: string[], more = {}) =>
        room.post('save', {
          token,
          heard: 0,
          batch: 1,
          lab: 1,
          header,
          first: 0,
          count: 0,
          since: 0,
          now: 0,
          lines: '',
          hand: false,
          agreed: false,
          standing: { lesson: item, step: first, solved, hints: 0, ...more },
        }),
      handIn: ({ token }: { token: string }, index: number) =>
        room.post('hand-in', {
          token,
          shift,
          index,
          outcome: 'resolved',
          seconds: 1,
          header,
          lines: linesToText([], header.start),
        }),
    };
  }

  test('tells missing work from zero, and late from on time', async () => {
    const room = await open();
    const [ann, ben] = [await room.join('Ann'), await room.join('Ben'), await room.join('Cho')];
    await room.classes.join(room.code, { name: 'Teacher', language: 'en', key: room.key });
    await room.solve(ann, first, firstLab);
    await room.ask('assign', { item, due: day });
    await room.claim(ben, []);
    room.wait(2 * day);
    await room.solve(ann, second, secondLab);
    expect(await room.marks()).toEqual([{ score: 0, isGrading: true }, { score: 0 }, undefined]);
    await room.gradeAll();
    expect(await room.marks()).toEqual([{ score: 2, late: 1, received: expect.any(Number) }, { score: 0 }, undefined]);
    await room.ask('assign', { item, due: 3 * day });
    expect((await room.marks())[0]).not.toHaveProperty('late');
  });

  test('gives nothing for a claim, a lab of another step, or a damaged lab', async () => {
    const room = await open();
    const eve = await room.join('Eve');
    await room.ask('assign', { item });
    await room.claim(eve, [first]);
    await room.solve(eve, second, secondLab.slice(0, -9));
    await room.solve(eve, third, firstLab);
    await room.ask('assign', { item: `shift/${shift}` });
    await room.handIn(eve, 0);
    await room.gradeAll();
    expect(await room.marks()).toEqual([{ score: 0, unconfirmed: 3 }]);
    expect(await room.marks(`shift/${shift}`)).toMatchObject([
      { score: 0, grades: [{ verdict: 'changedHeader' }, { verdict: 'unfinished' }] },
    ]);
  });

  test('keeps marks and their maximum through an upgrade, and credits a step that has been renamed', async () => {
    const room = await open();
    const [ann, ben] = [await room.join('Ann'), await room.join('Ben')];
    await room.ask('assign', { item, due: day });
    await room.solve(ann, second, secondLab);
    await room.gradeAll();
    const before = await room.book();
    room.course.lesson = { ...lesson, steps: [{ ...lesson.steps[0]!, id: 'renamed', was: first }] };
    await room.ask('assign', { item, due: day });
    await room.gradeAll();
    expect(await room.book()).toEqual(before);
    await room.solve(ben, 'renamed', firstLab);
    await room.gradeAll();
    expect(await room.marks()).toMatchObject([{ score: 1 }, { score: 1 }]);
  });

  test('tries a failed replay again after a restart, and grades exams first', async () => {
    const room = await open();
    const ann = await room.join('Ann');
    await room.ask('assign', { item });
    await room.solve(ann, first, firstLab);
    await room.gradeAll(() => Promise.reject(new Error('out of memory')));
    expect(await room.marks()).toEqual([{ score: 0, unconfirmed: 1 }]);
    await room.ask('act', { deed: { type: 'shift', shift } });
    await room.handIn(ann, 0);
    const grader = vi.fn(passing);
    await room.gradeAll(grader);
    expect(grader.mock.calls.map(([job]) => job.item)).toEqual([`shift/${shift}`, item]);
    expect(await room.marks()).toMatchObject([{ score: 1 }]);
  });

  test('grades a long queue in order, without sorting it again for every submission', async () => {
    const room = await open();
    const parts = Array.from({ length: 400 }, (_, n) => `${n}`);
    const insert =
      "INSERT INTO submissions (id, learner, item, part, received, body) VALUES ($1, 'a', 'b', $1, $2, '')";
    await room.database.write(parts.map((part, n) => statement(insert, part, n)));
    const [grader, read] = [vi.fn(passing), vi.spyOn(room.database, 'read')];
    await room.gradeAll(grader);
    expect(grader.mock.calls.map(([job]) => job.part)).toEqual(parts);
    expect(read.mock.calls.filter(([sql]) => sql.includes('ORDER BY')).length).toBeLessThan(parts.length);
  });

  test('shows copies to the teacher, and a learner only their own marks', async () => {
    const room = await open();
    const [ann, ben, cho] = [await room.join('Ann'), await room.join('Ben'), await room.join('Cho')];
    await room.ask('assign', { item });
    for (const learner of [ann, ben]) await room.solve(learner, first, firstLab);
    await room.gradeAll();
    expect((await room.marks()).map((mark) => mark?.sameAs)).toEqual([['Ben'], ['Ann'], undefined]);
    const markOf = async (learner: object) => (await room.post<Homework>('homework', learner)).assignments[0]!.mark;
    expect([await markOf(ann), await markOf(cho)]).toEqual([{ score: 1, received: expect.any(Number) }, undefined]);
  });

  test('hides a withdrawn assignment, and brings it back with its date and marks', async () => {
    const room = await open();
    const ann = await room.join('Ann');
    await room.ask('assign', { item, due: day });
    await room.solve(ann, first, firstLab);
    const before = await room.book();
    await room.ask('assign', { item, isWithdrawn: true });
    expect((await room.post<Homework>('homework', ann)).assignments).toEqual([]);
    await room.ask('assign', { item });
    await expect(room.ask('assign', { item: 'unknown' })).rejects.toThrow('no such lesson');
    await expect(room.ask('assign', { item: 'shift/nonsense' })).rejects.toThrow('not understood');
    expect(await room.book()).toEqual(before);
  });

  test('leaves an assignment withdrawn when a file for it is added', async () => {
    const room = await open();
    await room.ask('assign', { item, isWithdrawn: true });
    await room.ask('add-file', { file: 'ann.txt', item, labs: [], name: 'Ann', isOnTime: true });
    expect((await room.book()).assignments).toMatchObject([{ isWithdrawn: true }]);
  });

  test('stores a file once, follows a merge, and forgets its marks when it is removed', async () => {
    const room = await open();
    const ann = await room.join('Ann');
    await room.ask('assign', { item, due: day });
    room.wait(2 * day);
    const labs = await labsOfLesson({ name: '', lesson: item, solved: [first, second], labs: [secondLab, firstLab] });
    const file = { file: 'ann.txt', item, labs, name: 'Annie' };
    const { learner } = await room.ask<{ learner: string }>('add-file', { ...file, isOnTime: false });
    await room.gradeAll();
    expect(await room.marks()).toMatchObject([undefined, { score: 2, late: 2 }]);
    await room.ask('add-file', { ...file, learner, isOnTime: true });
    await room.ask('merge', { learner, into: ann.id });
    expect(await room.marks()).toEqual([{ score: 2, received: day }]);
    const { files } = await room.book();
    expect(files).toEqual([{ learner: ann.id, item, file: 'ann.txt' }]);
    await room.ask('remove-file', files[0]);
    expect(await room.marks()).toEqual([undefined]);
  });

  test("closes an exam on the server's clock, later for someone with extra time", async () => {
    const room = await open();
    const [ann, ben] = [await room.join('Ann'), await room.join('Ben')];
    await room.ask('extra-time', { learner: ben.id, minutes: 15 });
    await room.ask('act', { deed: { type: 'shift', shift, minutes: 20, since: 99 * day } });
    room.wait(10 * minute);
    await room.ask('act', { deed: { type: 'shift', shift, minutes: 30 } });
    const minutesLeft = async (learner: object) => {
      const { now, exam } = await room.post<Homework>('homework', learner);
      return Math.round((exam!.endsAt! - now) / minute);
    };
    expect([await minutesLeft(ann), await minutesLeft(ben)]).toEqual([20, 35]);
    room.wait(20 * minute + 5_000);
    await room.handIn(ann, 0);
    room.wait(minute);
    await expect(room.handIn(ann, 1)).rejects.toThrow('shift over');
    await room.handIn(ben, 0);
    expect(await room.post('exam', { shift })).toEqual({ isRunning: true });
    await room.ask('act', { deed: { type: 'shift', shift: null } });
    expect(await room.post('exam', { shift })).toEqual({ isRunning: false });
    await expect(room.handIn(ben, 1)).rejects.toThrow('shift over');
    await room.gradeAll(passing);
    expect(await room.marks(`shift/${shift}`)).toMatchObject([
      { score: 1, unconfirmed: 1 },
      { score: 1, unconfirmed: 1 },
    ]);
  });

  test('hands in a shift that was finished offline along with the other work, unless its exam is over', async () => {
    const room = await open();
    const [ann, ben] = [await room.join('Ann'), await room.join('Ben')];
    const finished = [firstLab, ''].map((lab) => ({ outcome: 'resolved', seconds: 1, lab }));
    const entries = [{ name: `swarmbox:shift:${shift}`, version: 0, body: JSON.stringify({ opened: 2, finished }) }];
    await room.ask('act', { deed: { type: 'shift', shift, minutes: 1 } });
    await room.post('store-work', { ...ann, entries });
    room.wait(2 * minute);
    await room.post('store-work', { ...ben, entries });
    await room.gradeAll(passing);
    expect(await room.marks(`shift/${shift}`)).toMatchObject([{ score: 1 }, undefined]);
  });

  test('waives a due date for one person, without telling the others', async () => {
    const room = await open();
    const [ann, ben] = [await room.join('Ann'), await room.join('Ben')];
    await room.ask('assign', { item, excused: [ann.id] });
    await room.ask('assign', { item, due: 1 });
    for (const learner of [ann, ben]) await room.solve(learner, first, firstLab);
    await room.gradeAll(passing);
    expect((await room.marks()).map((mark) => mark?.late)).toEqual([undefined, 1]);
    expect(JSON.stringify(await room.post('homework', ben))).not.toContain(ann.id);
  });

  test('keeps a waived due date through a merge', async () => {
    const room = await open();
    const [annie, ann] = [await room.join('Annie'), await room.join('Ann')];
    await room.ask('assign', { item, due: 1, excused: [annie.id] });
    await room.ask('merge', { learner: annie.id, into: ann.id });
    expect((await room.book()).assignments).toMatchObject([{ due: 1, excused: [ann.id] }]);
  });

  test('gives a zero to someone who sat an exam and finished nothing', async () => {
    const room = await open();
    const [ann] = [await room.join('Ann'), await room.join('Absent')];
    await room.ask('act', { deed: { type: 'shift', shift } });
    await room.claim(ann, [], { shift: { id: shift, index: 0, seconds: 0 } });
    expect(await room.marks(`shift/${shift}`)).toMatchObject([{ score: 0 }, undefined]);
  });

  test("keeps the last meeting's faults, pause and locked steps out of homework", async () => {
    const room = await open();
    const ann = await room.join('Ann');
    const deeds = [
      { type: 'fault', input: { type: 'power', host: 'a', on: false } },
      { type: 'pause', paused: true },
      { type: 'open', steps: 1 },
    ];
    for (const deed of deeds) await room.ask('act', { deed });
    const heard = async () =>
      (await room.post<{ deed: object }[]>('actions', { ...ann, heard: 0 })).map(({ deed }) => deed);
    expect(await heard()).toEqual(deeds);
    room.wait(day);
    // A workshop may be set up the night before.
    expect(await heard()).toEqual(deeds.slice(1));
    await room.ask('assign', { item });
    const lifted = [
      { type: 'pause', paused: false },
      { type: 'open', steps: null },
    ];
    expect([await heard(), (await room.classes.rows(room.code))!.lasting]).toEqual([lifted, lifted]);
  });

  test("takes a shift that is homework late, and doesn't let a file replace an attempt", async () => {
    const room = await open();
    const ann = await room.join('Ann');
    await expect(room.handIn(ann, 0)).rejects.toThrow('shift over');
    await room.ask('assign', { item: `shift/${shift}`, due: day });
    room.wait(2 * day);
    await room.handIn(ann, 0);
    await room.gradeAll(() => Promise.resolve({ verdict: 'gaveUp', solved: [] }));
    const labs = [{ part: '0', claim: 'resolved', lab: 'x' }];
    await room.ask('add-file', { file: 'a', item: `shift/${shift}`, labs, learner: ann.id, name: '', isOnTime: true });
    await room.handIn(ann, 1);
    await room.gradeAll(passing);
    expect(await room.marks(`shift/${shift}`)).toMatchObject([{ score: 1, late: 1 }]);
  });

  test("keeps the teacher's routes from learners, and another class's learners from the teacher", async () => {
    const [room, other] = [await open(), await open()];
    const ann = await room.join('Ann');
    for (const name of [
      'assign',
      'gradebook',
      'add-file',
      'remove-file',
      'extra-time',
      'term',
      'export',
      'export-learner',
      'import-rows',
      'import-finish',
      'import-cancel',
    ])
      await expect(room.ask(name, { key: ann.token }), name).rejects.toThrow('not allowed');
    const body = { learner: ann.id, minutes: 5, item, file: 'a', labs: [], name: '', isOnTime: true };
    for (const name of ['add-file', 'remove-file', 'extra-time'])
      await expect(other.ask(name, body), name).rejects.toThrow('no such learner');
    expect(await other.ask('export-learner', body)).toEqual([]);
  });
});

test("finds our lessons in an author's course only if it includes them", async () => {
  const find = lessonFinder(new Map([[item, { builtIn: true, lesson: { number: 1 } as LessonData }]]));
  expect([(await find(item))?.number, await find('jobs'), await lessonFinder()('constructor')]).toEqual([
    1,
    undefined,
    undefined,
  ]);
});
