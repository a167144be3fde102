import { runningTasks, serviceNamed } from '../../../lessons/predicates/lookup.ts';
import { met, stateless, unmet, type Predicate } from '../../../lessons/predicates/predicate.ts';
import type { Text } from '../../../lessons/model/text.ts';
import type { App } from './app.ts';
import { healthySeconds } from './timing.ts';

/* When an incident is resolved. The conditions are the same for all causes, so they give none away and accept any repair. */

const second = 1_000_000;

const messages = {
  failing: { en: 'Requests are failing.', ko: '요청이 실패하고 있어요.' },
  recovering: { en: 'A request last failed {n} seconds ago.', ko: '{n}초 전에 마지막으로 요청이 실패했어요.' },
  missing: { en: "{S} doesn't exist.", ko: '{S} 서비스가 없어요.' },
  tooFew: { en: '{have} of {n} tasks {have:is/are} running.', ko: '태스크 {n}개 중 {have}개가 실행 중이에요.' },
} as const satisfies Readonly<Record<string, Text>>;

const noFailures: Predicate = stateless(`traffic=ok for ${healthySeconds}s`, ({ clock, traffic }) => {
  if (!traffic) return { met: false };
  const n = Math.floor((clock.now - (traffic.lastFailure?.at ?? traffic.since)) / second);
  if (n >= healthySeconds) return met;
  return n < 3 ? unmet(messages.failing) : unmet(messages.recovering, { n });
});

/**
 * Services count by name: removing one isn't a repair, but removing it and deploying it again may be. The message counts
 * the whole stack's tasks, since naming a service would give the culprit away. One service's extra tasks don't make up for
 * another's.
 */
const usualTasks = ({ name, tasks }: App): Predicate =>
  stateless(`tasks(${name})=usual`, (view) => {
    let [have, n] = [0, 0];
    for (const [key, usual] of Object.entries(tasks)) {
      const S = `${name}_${key}`;
      if (!serviceNamed(view, S)) return unmet(messages.missing, { S });
      have += Math.min(runningTasks(view, S).length, usual);
      n += usual;
    }
    return have < n ? unmet(messages.tooFew, { have, n }) : met;
  });

export function conditionsFor(app: App): { readonly check: Predicate; readonly words: Text }[] {
  return [
    {
      check: noFailures,
      words: {
        en: `No request fails for ${healthySeconds} seconds`,
        ko: `${healthySeconds}초 동안 실패하는 요청이 없어요`,
      },
    },
    {
      check: usualTasks(app),
      words: {
        en: `Every service in \`${app.name}\` runs its usual number of tasks`,
        ko: `\`${app.name}\` 스택의 모든 서비스가 평소만큼 태스크를 실행해요`,
      },
    },
  ];
}
