import { expect, test } from 'vitest';
import { requirementsOf } from '../../../../src/features/laptop-kit/model/drills.ts';
import { kitLesson, type KitLesson } from '../../../../src/features/laptop-kit/model/kit-lesson.ts';
import { readLesson } from '../../../support/content.ts';

const { hosts, steps } = kitLesson(await readLesson('shop-vacation')) as KitLesson;
const { step, tasks } = steps[0]!;

test('a drill is staged by hand, from hosts that have power, and ends with all of them on', () => {
  const [manager, , , restarts] = requirementsOf(step, hosts);
  expect(restarts!.tasks).toEqual([]);
  expect(manager!.title.en).toContain('`swarm-manager`');
  expect(manager!.tasks.map(({ kind, values }) => `${kind} ${values?.['host'] ?? values?.['n'] ?? ''}`.trim())).toEqual(
    [
      'event swarm-manager',
      'customers swarm-worker1',
      'powerOff swarm-manager',
      'wait 40',
      'event swarm-manager2',
      'event swarm-manager2',
      'wait 15',
      'eventWithin swarm-manager2',
      'lostOrders',
      'powerOn swarm-manager',
    ],
  );
});

test("a project's notes don't give its solution away", () => {
  expect(tasks.map(({ kind }) => kind)).toEqual(['visitors', 'project', 'projectFiles']);
});

test('a step without drills has no test', async () => {
  expect(requirementsOf((await readLesson('containers')).steps[0]!, hosts)).toEqual([]);
});
