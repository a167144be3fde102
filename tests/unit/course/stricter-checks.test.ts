import { expect, test } from 'vitest';
import { checkScript } from '../../../src/client/grading/check-script.ts';
import { judgeSteps } from '../../../src/client/grading/judge-steps.ts';
import { openLocalLab } from '../../../src/lab/run/local-port.ts';
import { steady } from '../../../src/lessons/checks/definitions/combinations.ts';
import type { Lesson } from '../../../src/lessons/index.ts';
import type { SharedLab } from '../../../src/sharing/index.ts';
import { typedSolutions } from '../../integration/course/typed-solutions.ts';
import { lab, readSample } from './sample.ts';

/** The sample's solution publishes no port, and uses nginx. */
async function lessonWith(...checks: string[]): Promise<Lesson> {
  const added = checks.map((check) => `      - ${check}\n`).join('');
  return (await readSample({ 'scaling/lab.yaml': lab.replace('    outputs:', `${added}    outputs:`) })).lesson;
}

const port = (since: number): string => `{ service: web, reachable-on: 80, since: ${since} }`;
const image = '{ service: web, repository: nginx, since: 2 }';

const handIn = async (lesson: Lesson): Promise<SharedLab> => (await typedSolutions(lesson)).get('create')!;
const solved = async (lesson: Lesson, work: SharedLab) => (await checkScript(lesson, work, openLocalLab())).solved;

test('work keeps its mark when a check is added, unless it began with that version', async () => {
  const [first, second] = [await handIn(await lessonWith()), await handIn(await lessonWith(image))];
  expect(await solved(await lessonWith(port(2)), first)).toEqual(['create']);
  expect(await solved(await lessonWith(port(2)), second)).toEqual([]);
  expect(await solved(await lessonWith(image, port(3)), second)).toEqual(['create']);
});

test('work keeps its mark when the checks are replaced, unless it began with the new ones', async () => {
  const former = 'create: [{ version: 1, checks: [{ service: web, running: all }] }]';
  const replacedBy = async (check: string): Promise<Lesson> =>
    (
      await readSample({
        'scaling/lab.yaml': lab.replace('    outputs:', `      - ${check}\n    outputs:`),
        'scaling/former-checks.yaml': former,
      })
    ).lesson;
  const [earlier, later] = [await handIn(await lessonWith()), await handIn(await replacedBy('{ service: web }'))];
  const stricter = await replacedBy('{ service: web, reachable-on: 80 }');
  expect(await solved(stricter, earlier)).toEqual(['create']);
  expect(await solved(stricter, later)).toEqual([]);
});

test("an added check isn't part of the steady state that an earlier challenge had to reach", async () => {
  const asChallenge = ({ steps: [step], ...lesson }: Lesson): Lesson => ({
    ...lesson,
    steps: [{ ...step!, checks: [...step!.checks, steady(step!.checks, 3)] }],
  });
  const work = await handIn(asChallenge(await lessonWith()));
  expect(await solved(asChallenge(await lessonWith(port(2))), work)).toEqual(['create']);
});

test('a step that had nothing to check keeps its mark when the set-up is edited too', async () => {
  const { steps, ...lesson } = await lessonWith(image);
  const [before, after] = [[], steps[0]!.checks.slice(-1)].map((checks) => [{ ...steps[0]!, checks }]);
  const work = await handIn({ ...lesson, setup: ['echo one'], steps: before! });
  const grade = await judgeSteps({ ...lesson, setup: ['echo two'], steps: after! }, ['create'], work, openLocalLab());
  expect(grade).toEqual({ verdict: 'resolved', solved: ['create'] });
});
