import { expect, test } from 'vitest';
import { finish } from '../../../../src/course/prove/prove.ts';
import { readExercise, type Exercise } from '../../../../src/lessons/formats/exercise/index.ts';
import { CaptionTracker } from '../../../../src/lessons/run/captions.ts';
import { localLabFor } from '../../../../src/lessons/run/outputs.ts';
import { perform } from '../../../../src/lessons/run/walkthrough.ts';
import type { Action } from '../../../../src/lessons/model/schema.ts';

/** A lab whose step has these captions. The function performs an action, and returns the ID of the one that applies. */
function labWith(conditions: Record<string, object>): (action: Action) => Promise<string | undefined> {
  const captions = Object.fromEntries(Object.keys(conditions).map((id) => [id, id]));
  const { lesson } = readExercise(JSON.stringify({ steps: [{ title: 'Try', conditions, captions }] })) as Exercise;
  const local = localLabFor(lesson, 'captions');
  const tracker = new CaptionTracker(lesson.steps[0]!, local.view);
  local.lab.output.subscribe(({ type }) => type === 'patch' && tracker.update(local.view));
  return async (action) => {
    await finish(local.run(perform(lesson, [action, 'sleep 1'], `at${local.lab.now}`, local.view)));
    return tracker.current?.id;
  };
}

const create = 'docker service create --name web nginx';

test('a caption applies while its check holds, and the last of several wins', async () => {
  const after = labWith({ exists: { service: 'web' }, runs: { service: 'web', running: 1 } });
  expect(await after('docker service ls')).toBeUndefined();
  expect(await after(create.replace('nginx', '--constraint node.role==manager nginx'))).toBe('runs');
  expect(await after('docker kill $(docker ps -q)')).toBe('exists');
  expect(await after('sleep 10')).toBe('runs');
});

test.each<Action>([
  'docker service scale web=2; docker service scale web=1',
  'docker node update --availability pause swarm-worker1',
  'docker run -d nginx',
  { type: 'power', host: 'swarm-worker2', on: false },
  { type: 'link', between: ['swarm-manager', 'swarm-worker1'], cut: true },
])('a caption whose check still holds is over after %j', async (action) => {
  const after = labWith({ ran: { seen: { service: 'web', running: 1 } } });
  await after(create);
  expect(await after('docker service ps web; docker node ls')).toBe('ran');
  expect(await after(action)).toBeUndefined();
});

test('an exercise’s check needs no words of its own to have a caption', () => {
  const checks = [{ service: 'web', running: 4, id: 'four' }];
  const step = { title: 'Scale', checks, captions: { four: 'Four.' }, solution: ['docker service scale web=4'] };
  expect(readExercise(JSON.stringify({ steps: [step] }))).toMatchObject({
    lesson: { steps: [{ captions: [{ id: 'four' }] }] },
  });
});
