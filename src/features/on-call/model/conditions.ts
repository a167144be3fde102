import type { TaskView, View } from '../../../lab/index.ts';
import { runningTasks, serviceNamed } from '../../../lessons/checks/shared/lookup.ts';
import { met, stateless, unmet, type Predicate } from '../../../lessons/checks/predicate.ts';
import type { Text } from '../../../i18n/text.ts';
import { second } from '../../../lab/time.ts';
import type { App } from './app.ts';
import { repairLasts } from './lasting.ts';
import type { Neighbors } from './neighbors.ts';
import { brokenAt, healthySeconds } from './timing.ts';

/* When an incident is resolved. The conditions are the same for all causes, so they give none away and accept any repair. */

const messages = {
  failing: { en: 'Requests are failing.', ko: '요청이 실패하고 있어요.' },
  recovering: { en: 'A request last failed {n} seconds ago.', ko: '{n}초 전에 마지막으로 요청이 실패했어요.' },
  missing: { en: "{service} doesn't exist.", ko: '{service} 서비스가 없어요.' },
  tooFew: { en: '{have} of {n} tasks {have|is|are} running.', ko: '태스크 {n}개 중 {have}개가 실행 중이에요.' },
  tooMany: { en: 'A service runs more tasks than it should.', ko: '태스크가 지나치게 많은 서비스가 있어요.' },
  leaderless: { en: "The swarm isn't reporting its tasks.", ko: '스웜이 태스크 상태를 알려 주지 않아요.' },
  unknown: { en: 'This is checked once requests succeed.', ko: '요청이 정상으로 돌아오면 확인해요.' },
  lost: { en: '{n} {n|is|are} missing.', ko: '{n}건이 없어졌어요.' },
} as const satisfies Readonly<Record<string, Text>>;

const noFailures: Predicate = stateless(`traffic=ok for ${healthySeconds}s`, ({ clock, traffic }) => {
  if (!traffic) return { met: false };
  const n = Math.floor((clock.now - (traffic.lastFailure?.at ?? traffic.since)) / second);
  if (n >= healthySeconds) return met;
  return n < 3 ? unmet(messages.failing) : unmet(messages.recovering, { n });
});

/** A manager still lists a task as running for a while after its node has gone. */
const isAlive = ({ containerId = '' }: TaskView, { containers }: View): boolean =>
  ['running', 'paused'].includes(containers[containerId]?.state ?? '');

/** Records that were stored during the outage may be beyond saving, so only the review counts those. */
const dataSurvives: Predicate = stateless('records=kept', ({ clock, traffic }) => {
  if (!traffic) return { met: false };
  const { lost, lastFailure } = traffic;
  if (lost && lost.oldest < brokenAt(traffic)) return unmet(messages.lost, { n: lost.count });
  // While requests fail, users may not get as far as their records.
  return lastFailure && lastFailure.at > clock.now - 10 * second ? unmet(messages.unknown) : met;
});

/**
 * Services count by name: removing one isn't a repair, but removing it and deploying it again may be. The message counts
 * the whole stack's tasks, since naming a service would give the culprit away. One service's extra tasks don't make up for
 * another's.
 */
const usualTasks = ({ name, tasks, services }: App, isStrict: boolean): Predicate =>
  stateless(`tasks(${name})=usual`, (view) => {
    if (isStrict && view.swarm?.leader === undefined) return unmet(messages.leaderless);
    let [have, n] = [0, 0];
    for (const [key, usual] of Object.entries(tasks)) {
      const service = `${name}_${key}`;
      if (!serviceNamed(view, service)) return unmet(messages.missing, { service });
      have += Math.min(runningTasks(view, service).filter((task) => !isStrict || isAlive(task, view)).length, usual);
      n += usual;
    }
    if (isStrict && runningTasks(view, `${name}_${services.db}`).length > 1) return unmet(messages.tooMany);
    return have < n ? unmet(messages.tooFew, { have, n }) : met;
  });

/** @param needsEveryNode see `repairLasts` */
export function conditionsFor(
  app: App,
  neighbors: Neighbors,
  needsEveryNode: boolean,
): { readonly check: Predicate; readonly words: Text }[] {
  const { records } = app;
  const tasks = usualTasks(app, records !== undefined);
  const served = [
    {
      check: noFailures,
      words: {
        en: `No request fails for ${healthySeconds} seconds`,
        ko: `${healthySeconds}초 동안 실패하는 요청이 없어요`,
      },
    },
    {
      check: tasks,
      words: {
        en: `Every service in \`${app.name}\` runs its usual number of tasks`,
        ko: `\`${app.name}\` 스택의 모든 서비스가 평소만큼 태스크를 실행해요`,
      },
    },
  ];
  if (!records) return served;
  return [
    ...served,
    {
      check: dataSurvives,
      words: {
        en: `The ${records.en} from before the outage are still there`,
        ko: `장애 전에 저장된 ${records.ko} 내역이 그대로 있어요`,
      },
    },
    {
      check: repairLasts(app, neighbors, [noFailures, tasks, dataSurvives], needsEveryNode),
      words: {
        en: `The repair lasts on every node, and \`${neighbors.otherStack}\` and \`${neighbors.container}\` keep running`,
        ko: `어느 노드에서도 재발하지 않고, \`${neighbors.otherStack}\`, \`${neighbors.container}\`도 계속 실행돼요`,
      },
    },
  ];
}
