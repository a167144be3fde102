// @module-tag slow
import { describe, expect, it } from 'vitest';
import type { Lesson, Step } from '../../../src/lessons/index.ts';
import { attempt } from './attempt.ts';
import { labAt } from './lesson-lab.ts';
import { lessons } from './lessons.ts';

/*
 * Checks that steps about releases without downtime pass no wrong release at any moment, and allow another try. Their
 * visitors send the requests.
 */

function stepOf(lessonId: string, stepId: string): { lesson: Lesson; step: Step } {
  const { lesson } = lessons.find((each) => each.lesson.id === lessonId)!;
  return { lesson, step: lesson.steps.find(({ id }) => id === stepId)! };
}

/** The messages of the checks that do not hold. */
const missing = ({ tracker }: Awaited<ReturnType<typeof labAt>>): string =>
  tracker.standing.verdicts.flatMap(({ message }) => message?.en ?? []).join('\n');

describe('front-door', { tags: 'front-door' }, () => {
  const { lesson, step } = stepOf('front-door', 'release');
  const release = 'docker service update --image demo/web:1.1 site_shop';
  const label = 'docker service update -q --label-add traefik.swarm.lbswarm=true site_shop';
  const ask = 'curl --cacert site.crt https://shop.lab.test';

  // The proxy reads the addresses every 15 seconds, so the outcome depends on when the update begins.
  it.each([3, 8, 13])('fails a release without the label after %i s, then passes the solution', async (wait) => {
    const lab = await labAt(lesson, step, `seed ${wait}`);
    expect((await attempt(lab, lesson, [`sleep ${wait}`, release], 40)).solved).toBe(false);
    expect(missing(lab)).toMatch(/requests? failed while `\w+` was updating/);
    expect((await attempt(lab, lesson, step.solution, 20)).solved).toBe(true);
  });

  it('passes a failed release only once it is repeated', async () => {
    const lab = await labAt(lesson, step);
    const again = 'docker service update --force site_shop';
    expect((await attempt(lab, lesson, [release, label, 'sleep 30', ask], 20)).solved).toBe(false);
    expect((await attempt(lab, lesson, [again], 20)).solved).toBe(true);
  });

  it('does not take the way back to 1.0 for the release', async () => {
    const lab = await labAt(lesson, step);
    // The solution's file, which has the label and names version 1.0.
    const write = step.solution.find((action) => typeof action === 'object' && 'content' in action)!;
    const back = [write, 'docker stack deploy -c site.yml site'];
    expect((await attempt(lab, lesson, [release, label, 'sleep 30', ...back], 40)).solved).toBe(false);
  });

  it('fails a release without the label, even if the learner’s own requests miss the gap', async () => {
    const lab = await labAt(lesson, step);
    expect((await attempt(lab, lesson, [`${release} -d; ${ask}`, 'sleep 30', ask], 20)).solved).toBe(false);
  });
});

describe.each([
  {
    name: 'rolling-updates',
    id: 'no-gap',
    wrong: ['docker service update --image demo/web:1.1 solo'],
    right: ['docker service update --update-order start-first --force solo'],
  },
  {
    name: 'health-checks',
    id: 'safe-release',
    wrong: [
      'docker service update --update-parallelism 2 --update-failure-action rollback --image demo/web:2.0-sick web',
    ],
    right: [
      'docker service update --update-order start-first --update-failure-action rollback --image demo/web:2.0-sick web',
    ],
  },
  {
    name: 'voting-app',
    id: 'release',
    wrong: ['docker service update --image dockersamples/examplevotingapp_vote:after app_vote'],
    right: stepOf('voting-app', 'release').step.solution,
  },
])('$name', ({ name, id, wrong, right }) => {
  const { lesson, step } = stepOf(name, id);

  it('fails a release with a gap, then passes one without', { tags: name }, async () => {
    const lab = await labAt(lesson, step);
    expect((await attempt(lab, lesson, wrong, 30)).solved).toBe(false);
    expect(missing(lab)).toMatch(/requests? failed while `\w+` was updating/);
    expect((await attempt(lab, lesson, right, 30)).solved).toBe(true);
  });
});

it('health-checks: does not take another update for the release that failed', { tags: 'health-checks' }, async () => {
  const { lesson, step } = stepOf('health-checks', 'safe-release');
  const lab = await labAt(lesson, step);
  const sick = 'docker service update --update-parallelism 2 --image demo/web:2.0-sick web';
  const byHand = [sick, 'docker service rollback web', 'sleep 30'];
  const other = ['docker service update --update-order start-first --force web'];
  expect((await attempt(lab, lesson, [...byHand, ...other], 20)).solved).toBe(false);
});
