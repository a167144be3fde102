import { text } from '../../../i18n/text.ts';
import { defineCheck } from '../define.ts';
import { met, satisfies, sentence, unmet } from '../predicate.ts';
import { tasksOf } from '../shared/lookup.ts';
import { hasLine, listServices } from '../shared/real-swarm.ts';
import { countGoal, wantedCount, withService, wrongTaskCount } from '../shared/sentences.ts';

export const jobCompleted = defineCheck('service.completed', {
  description: "This many tasks of the job's latest run have completed.",
  value: (is) => is.minimum,
  goals: {
    completedOnce: text('{service|이/가} 완료됨', '{service} has run to completion'),
    completed: text('{service}의 태스크 {n}개가 완료됨', '{n} {service} tasks have completed'),
  },
  messages: {
    job: text(
      '{service}의 태스크 {n}개 중 {have}개가 완료됐어요.',
      '{have} of {n} {service} tasks {have|has|have} completed.',
    ),
    noneCompleted: text('완료된 {service} 태스크가 아직 없어요.', 'No {service} task has completed yet.'),
  },
  create: ({ goals, messages }, service, n) => ({
    goal: sentence(n === 1 ? goals.completedOnce : goals.completed, { service, n }),
    judge: withService(service, ({ completed: have }) =>
      have >= n ? met : unmet(have === 0 ? messages.noneCompleted : messages.job, { service, n, have }),
    ),
    onRealSwarm: hasLine(listServices('{{.Name}} {{.Replicas}}'), `^${service} .*[(]${n}/[0-9]+ completed`),
  }),
});

export const jobReruns = defineCheck('service.reruns', {
  description: 'How many times the job was run again after its first run.',
  value: (is) => is.count,
  goals: {
    rerun: text('{service|이/가} 다시 실행됨', '{service} has run again'),
    rerunCount: text('{service}의 재실행 횟수: {bound}', "{service}'s rerun count is {bound}"),
  },
  messages: {
    reruns: text(
      '{service|을/를} {have}회 다시 실행했어요. {want|이어야/여야} 해요.',
      '{service} has been rerun {have} {have|time|times}, but the count should be {want}.',
    ),
    notRerun: text('{service|을/를} 아직 다시 실행하지 않았어요.', "{service} hasn't been rerun yet."),
  },
  create: ({ goals, messages }, service, wanted) => ({
    goal: countGoal(wanted, { '>=': wanted[1] === 1 && goals.rerun, other: goals.rerunCount }, { service }),
    judge: withService(service, ({ jobIteration: have = 0 }) => {
      if (satisfies(have, wanted)) return met;
      return unmet(have === 0 ? messages.notRerun : messages.reruns, {
        service,
        have,
        want: wantedCount(wanted, '회'),
      });
    }),
  }),
});

export const tasksConcurrent = defineCheck('tasks.concurrent', {
  description: "How many tasks of a job are running at this moment. `running` doesn't count those.",
  value: (is) => is.count,
  goals: {
    atOnce: text('{service}의 태스크 {n}개가 동시에 실행 중', '{service} runs {n} {n|task|tasks} at once'),
    atOnceAtLeast: text(
      '{service}의 태스크 {n}개 이상이 동시에 실행 중',
      '{service} runs at least {n} {n|task|tasks} at once',
    ),
    atOnceCount: text(
      '동시에 실행 중인 {service}의 태스크 수: {bound}',
      "{service}'s concurrent task count is {bound}",
    ),
  },
  create: ({ goals }, service, wanted) => ({
    goal: countGoal(wanted, { '=': goals.atOnce, '>=': goals.atOnceAtLeast, other: goals.atOnceCount }, { service }),
    judge: (now) => {
      const have = tasksOf(now, service).filter(({ state }) => state === 'running').length;
      return satisfies(have, wanted) ? met : wrongTaskCount(service, have, wanted);
    },
  }),
});

export const tasksMostAtOnce = defineCheck('tasks.most-at-once', {
  description: "The most tasks that have overlapped in a job's latest run.",
  value: (is) => is.count,
  goals: {
    mostAtOnce: text(
      '동시에 실행된 {service}의 태스크 수: {bound}',
      'The most tasks that {service} has run at once is {bound}',
    ),
  },
  create: ({ goals }, service, wanted) => ({
    goal: countGoal(wanted, { other: goals.mostAtOnce }, { service }),
    judge: withService(service, ({ jobIteration }, now) => {
      const tasks = tasksOf(now, service).filter((task) => task.jobIteration === jobIteration);
      const thereAt = (at: number): number =>
        tasks.filter(
          ({ createdAt, state, since }) =>
            createdAt <= at && (since > at || !/^(complete|failed|rejected|shutdown)$/.test(state)),
        ).length;
      const have = Math.max(0, ...tasks.map(({ createdAt }) => thereAt(createdAt)));
      return satisfies(have, wanted) ? met : wrongTaskCount(service, have, wanted);
    }),
  }),
});
