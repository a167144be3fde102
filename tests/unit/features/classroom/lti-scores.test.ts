import { afterAll, describe, expect, test } from 'vitest';
import type { Gradebook } from '../../../../src/features/classroom/model/marks/assignments.ts';
import { GradingQueue } from '../../../../src/features/classroom/server/marks/grading-queue.ts';
import { kinds } from './databases.ts';
import { activity, ann, ben, ltiRoom, shift, teacher } from './lti-room.ts';
import { header } from './people-class.ts';

const all = kinds();
afterAll(() => Promise.all(all.map(({ leave }) => leave())));

const minute = 60_000;

describe.each(all)('on $name', (kind) => {
  /** Ann and Ben have opened a shift of two incidents. It's worth 10 points here, and 100 in the LMS. */
  async function course(product = 'moodle', opened = activity) {
    await kind.empty();
    const room = await ltiRoom(await kind.open());
    const { launch, post, lms, classes, database, wait } = room;
    lms.product = product;
    lms.activities[0] = opened;
    const [{ token }, { token: bens }] = [await launch(ann, opened), await launch(ben, opened)];
    const { board } = await launch(teacher, opened);
    await expect.poll(() => lms.requests.filter((path) => path === '/members')).toHaveLength(2);
    const { id } = await classes.rejoin(token);
    const item = activity.custom['item'];
    return {
      ...{ ...room, board, bens, id },
      solve: async (index: number, who = token, of = shift) => {
        await post('hand-in', { token: who, shift: of, index, outcome: 'resolved', seconds: 1, header, lines: '' });
        await new GradingQueue(database, ({ part }) =>
          Promise.resolve({ verdict: 'resolved', solved: [part] }),
        ).drain();
      },
      override: (override: object | null) => post('adjust', { ...board, learner: id, item, override }),
      /** Lets time pass, and has a server that has just started send what is due. */
      after: (time: number) => {
        wait(time);
        return room.newTool().scores.work();
      },
      grade: () => lms.grades.get('1 4'),
      waiting: async () => (await post<Gradebook>('gradebook', board)).lms!.waiting,
    };
  }

  test('marks and overrides reach the gradebook, and mere visits do not', async () => {
    const { solve, override, lti, wait, grade, lms } = await course();
    const expectGrade = (expected: object) =>
      expect
        .poll(async () => {
          wait(5_000);
          await lti.scores.work();
          return grade();
        })
        .toMatchObject(expected);
    await lti.scores.work();
    await solve(0);
    await expectGrade({ score: 50 });
    await override({ score: 7.5, reason: 'Nearly' });
    await expectGrade({ score: 75, comment: 'Nearly' });
    await override({ score: 'excused', reason: 'Ill' });
    lms.tokens.clear();
    await expectGrade({ score: undefined, comment: 'Ill' });
    await override(null);
    await expectGrade({ score: 50, comment: undefined });
    expect([...lms.grades.keys()]).toEqual(['1 4']);
  });

  test.each([
    ['passFail', true, [undefined, undefined, 0, 100]],
    ['', true, [undefined, undefined, 0, 100]],
    ['points', false, [50, 20, 0, 100]],
  ])(
    'in Canvas, an activity with the grading "%s" never passes on part of the work',
    async (grading, isPassFail, expected) => {
      const opened = { ...activity, custom: { ...activity.custom, grading }, isPassFail };
      const { solve, override, after, grade } = await course('canvas', opened);
      const changes = [
        () => solve(0),
        () => override({ score: 2, reason: 'A start' }),
        () => override({ score: 0, reason: 'Copied' }),
        () => solve(1).then(() => override(null)),
      ];
      const grades = [];
      for (const change of changes) {
        await change();
        await after(minute);
        grades.push(grade()?.score);
      }
      expect(grades).toEqual(expected);
    },
  );

  test('finished work is one submission, dated when it arrived, and a correction is none', async () => {
    const { solve, override, after, lms, classes } = await course();
    await solve(0);
    await after(minute);
    const finished = new Date(classes.now()).toISOString();
    await solve(1);
    await after(minute);
    await override({ score: 9, reason: 'Corrected' });
    await after(60 * minute);
    expect(lms.submissions).toEqual([{ userId: '4', submittedAt: finished }]);
    expect(lms.grades.get('1 4')?.score).toBe(90);
  });

  test('a mark arrives although the learner has no attempt left', async () => {
    const { solve, after, lms, grade } = await course();
    lms.submissions.push({ userId: '4', submittedAt: '' });
    lms.allowedAttempts = 1;
    for (const index of [0, 1]) await solve(index);
    await after(0);
    expect(grade()?.score).toBe(100);
  });

  test('an activity that is added again brings its own points, once', async () => {
    const { launch, post, board } = await course();
    const points = async () => (await post<Gradebook>('gradebook', board)).assignments[0]!.points;
    const again = { ...activity, id: '2', custom: { ...activity.custom, points: '30' } };
    await launch(ann, again);
    expect(await points()).toBe(30);
    await post('assign', { ...board, item: activity.custom['item'], points: 20 });
    for (const each of [again, activity]) await launch(ann, each);
    expect(await points()).toBe(20);
  });

  test('a mark is sent without the rounding that the LMS would scale up', async () => {
    const { solve, after, grade, post, board } = await course();
    await post('assign', { ...board, item: activity.custom['item'], points: 0.25 });
    await solve(0);
    await after(0);
    expect(grade()?.score).toBe(50);
  });

  test("a full mark doesn't exceed its maximum by a floating-point error", async () => {
    const { launch, solve, after, post, board, lms } = await course();
    const [long, item] = ['1-easy-3-1', 'shift/1-easy-3-1'];
    const second = { ...activity, id: '2', custom: { item } };
    lms.activities.push(second);
    const { token } = await launch(ann, second);
    // 3 * 0.1 / 3 > 0.1
    await post('assign', { ...board, item, points: 0.1 });
    for (const index of [0, 1, 2]) await solve(index, token, long);
    await after(0);
    expect(lms.grades.get('2 4')?.score).toBe(100);
  });

  test('two changes within a second both arrive', async () => {
    const { solve, after, grade } = await course();
    await solve(0);
    await after(0);
    await solve(1);
    await after(1);
    expect(grade()?.score).toBe(100);
  });

  test('an outage is shown to the teacher, and afterwards only the latest score is sent', async () => {
    const { solve, after, grade, waiting, lms, id, bens } = await course();
    lms.intercept = (_, response) => Boolean(response.destroy());
    await solve(0);
    await solve(0, bens);
    const calls = lms.requests.length;
    await after(0);
    expect(lms.requests.slice(calls)).toEqual(['/token']);
    expect(await waiting()).toMatchObject([{ problem: 'unreachable' }, { problem: 'unreachable' }]);
    expect((await waiting()).map(({ learner }) => learner)).toContain(id);
    await solve(1);
    await after(minute);
    lms.intercept = undefined;
    await after(10 * minute);
    expect([grade()?.score, await waiting()]).toEqual([100, []]);
    expect(lms.requests.filter((path) => path.endsWith('/scores'))).toHaveLength(2);
  });

  test('a score that a killed server has sent without noting it counts as delivered', async () => {
    const { solve, after, waiting, database } = await course();
    await solve(0);
    await after(0);
    await database.write([{ sql: 'UPDATE lti_scores SET delivered = 0', values: [] }]);
    expect(await waiting()).toHaveLength(1);
    await after(10 * minute);
    expect(await waiting()).toEqual([]);
  });

  test('two servers send a score once', async () => {
    const { solve, after, lms } = await course();
    await solve(0);
    await Promise.all([after(0), after(0)]);
    expect(lms.requests.filter((path) => path.endsWith('/scores'))).toHaveLength(1);
  });

  test("a newer grade in the LMS stays until the teacher sends the class's again", async () => {
    const { solve, after, grade, waiting, lms, post, board } = await course();
    lms.intercept = (_, response) => Boolean(response.writeHead(503).end());
    await solve(0);
    await after(0);
    lms.intercept = undefined;
    lms.grades.set('1 4', { score: 90, comment: undefined, second: lms.now() / 1000 + 20 });
    for (const time of [30_000, 10 * minute]) await after(time);
    expect([grade()?.score, await waiting()]).toMatchObject([90, [{ problem: 'kept' }]]);
    await post('resend', board);
    await after(0);
    expect([grade()?.score, await waiting()]).toEqual([50, []]);
  });

  test('a grade that the LMS goes on showing is reported', async () => {
    const { solve, after, waiting, lms } = await course();
    const overridden = JSON.stringify([{ userId: '4', resultScore: 70, resultMaximum: 100 }]);
    lms.intercept = (path, response) => path.endsWith('/results') && Boolean(response.end(overridden));
    await solve(0);
    for (const time of [0, 10 * minute]) await after(time);
    expect(await waiting()).toMatchObject([{ problem: 'kept' }]);
    expect(lms.requests.filter((path) => path.endsWith('/scores'))).toHaveLength(1);
  });

  test('scores wait while the grade service is off, and arrive once it is on', async () => {
    const { solve, after, waiting, grade, lms } = await course();
    lms.intercept = (path, response) =>
      path === '/token' && Boolean(response.writeHead(400).end('{"error":"invalid_scope"}'));
    await solve(0);
    await after(0);
    expect(await waiting()).toMatchObject([{ problem: 'denied' }]);
    lms.intercept = undefined;
    await after(minute);
    expect([grade()?.score, await waiting()]).toEqual([50, []]);
  });

  test('a deleted copy of an activity can be forgotten, while the original goes on', async () => {
    const { solve, after, waiting, grade, launch, post, board } = await course();
    await launch(ann, { ...activity, id: '9' });
    await solve(0);
    await after(0);
    expect(await waiting()).toMatchObject([{ link: '9', problem: 'refused' }]);
    await post('forget-activity', { ...board, link: '9' });
    await solve(1);
    await after(minute);
    expect([grade()?.score, await waiting()]).toEqual([100, []]);
  });

  test("a score that the LMS refuses holds up nobody else's", async () => {
    const { solve, after, waiting, lms, bens, post, board } = await course();
    lms.users.splice(1, 1);
    await solve(0);
    await solve(0, bens);
    await after(0);
    expect([...lms.grades.keys()]).toEqual(['1 5']);
    expect(await waiting()).toMatchObject([{ problem: 'refused', detail: expect.stringContaining('answered 400') }]);
    await post('assign', { ...board, item: activity.custom['item'], isWithdrawn: true });
    await after(0);
    expect(await waiting()).toEqual([]);
  });

  test("no score goes to an address that isn't the platform's", async () => {
    const { solve, after, waiting, lms, addLms, login, visit } = await course();
    const other = await addLms();
    const claims = JSON.stringify(lms.claimsFor(ann, activity)).replace(`${lms.origin}/items`, `${other.origin}/items`);
    await visit('enter', await login((nonce) => lms.sign({ ...(JSON.parse(claims) as object), ...nonce })));
    await solve(0);
    await after(0);
    expect(other.requests).toEqual(['/openid', '/register']);
    expect(await waiting()).toMatchObject([
      { detail: expect.stringContaining("isn't one of this platform's addresses") },
    ]);
  });
});
