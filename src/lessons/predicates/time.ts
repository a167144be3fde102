import type { TaskView, View } from '../../lab/index.ts';
import type { Text } from '../../i18n/text.ts';
import { runningTasks, tasksOf } from './lookup.ts';
import { messages } from './messages.ts';
import { met, unmet, type Predicate } from './predicate.ts';
import { conv } from './services.ts';

/* Predicates that compare with earlier states: they observe the lab from the beginning of the step. */

const second = 1_000_000;

/**
 * The predicate has held at some time since the step began.
 * @param what describes it to the learner; by default, the predicate's own words do
 */
export function seen(predicate: Predicate, what?: Text): Predicate {
  return {
    name: `seen(${predicate.name})`,
    combination: { type: 'seen', parts: [predicate] },
    ...(what && { what }),
    begin: (start) => {
      const judge = predicate.begin(start);
      let happened = false;
      return (moment) => {
        if (happened) return met;
        const verdict = judge(moment);
        happened = verdict.met;
        return happened || !what ? verdict : unmet(messages.unseen, { P: what });
      };
    },
  };
}

/**
 * The predicate has not held at any time since the step began.
 * @param what describes it to the learner; by default, the predicate's own words do
 */
export function never(predicate: Predicate, what?: Text): Predicate {
  return {
    name: `never(${predicate.name})`,
    combination: { type: 'never', parts: [predicate] },
    ...(what && { what }),
    begin: (start) => {
      const judge = predicate.begin(start);
      let happened = false;
      return (moment) => {
        happened ||= judge(moment).met;
        if (!happened) return met;
        return what ? unmet(messages.happened, { P: what }) : unmet(messages.forbidden);
      };
    },
  };
}

/** The predicate has held for so many virtual seconds without interruption, up to now or to the change that just ended it. */
export function lasting(predicate: Predicate, seconds: number): Predicate {
  return {
    name: `lasting(${predicate.name},${seconds}s)`,
    combination: { type: 'lasting', parts: [predicate], seconds },
    begin: (start) => {
      const judge = predicate.begin(start);
      let since: number | undefined;
      return (moment) => {
        const verdict = judge(moment);
        const { now } = moment.now.clock;
        const lasted = since !== undefined && now - since >= seconds * second;
        since = verdict.met ? (since ?? now) : undefined;
        // Often, the lab only changes when the condition ends.
        if (lasted) return met;
        return verdict.met ? unmet(messages.brief) : verdict;
      };
    },
  };
}

/** The service has been converged for so many virtual seconds without interruption. */
export function stable(S: string, seconds: number): Predicate {
  return {
    name: `stable(${S},${seconds}s)`,
    begin: (start) => {
      const judge = conv(S).begin(start);
      let since: number | undefined;
      return (moment) => {
        const verdict = judge(moment);
        if (!verdict.met) {
          since = undefined;
          return verdict;
        }
        since ??= moment.now.clock.now;
        const held = Math.floor((moment.now.clock.now - since) / second);
        return held >= seconds ? met : unmet(messages.stable, { S, n: Math.ceil(seconds - held) });
      };
    },
  };
}

/**
 * The tasks that ran as the step began still run.
 * @param but a host whose tasks are not considered
 */
export function kept(S: string, but?: string): Predicate {
  return {
    name: but === undefined ? `kept(${S})` : `kept(${S},not ${but})`,
    begin: (start) => {
      const before = runningTasks(start, S).filter((task) => hostOf(start, task) !== but);
      return ({ now }) => (stillRunning(before, now).length === before.length ? met : unmet(messages.replaced, { S }));
    },
  };
}

/**
 * The tasks that ran on a host as the step began have stopped. For unhealthy tasks that the learner has to find: the message
 * does not name the host.
 */
export function cured(S: string, H: string): Predicate {
  return {
    name: `cured(${S})`,
    begin: (start) => {
      const before = runningTasks(start, S).filter((task) => hostOf(start, task) === H);
      return ({ now }) => (stillRunning(before, now).length === 0 ? met : unmet(messages.sick, { S }));
    },
  };
}

const hostOf = (view: View, task: TaskView): string | undefined => view.swarm?.nodes[task.nodeId]?.hostname;

/** The tasks that still run. */
function stillRunning(tasks: readonly TaskView[], now: View): TaskView[] {
  return tasks.filter(({ id }) => {
    const task = now.swarm?.tasks[id];
    return task?.state === 'running' && task.desiredState === 'running';
  });
}

/** Final states, in the words of `docker service ps`. */
const stateWords = { complete: 'Complete', failed: 'Failed', rejected: 'Rejected', shutdown: 'Shutdown' } as const;

/**
 * At least `k` tasks of the service have ended in this state since the step began. They are counted as they end, because the
 * swarm deletes old tasks.
 */
export const hist = (S: string, state: keyof typeof stateWords, k: number): Predicate =>
  history(`hist(${S},${state})>=${k}`, S, state, k, () => true);

/** The same, but only for tasks whose container ended by itself, not with its host or engine. */
export const died = (S: string, state: keyof typeof stateWords, k: number): Predicate =>
  history(`died(${S},${state})>=${k}`, S, state, k, ({ exitCode }) => exitCode !== undefined && exitCode !== unseenEnd);

/** The exit code of a container that ended while its engine did not run. */
const unseenEnd = 255;

function history(
  name: string,
  S: string,
  state: keyof typeof stateWords,
  k: number,
  counts: (task: TaskView) => boolean,
): Predicate {
  const endedIn = (view: View): TaskView[] => tasksOf(view, S).filter((task) => task.state === state);
  return {
    name,
    begin: (start) => {
      const before = new Set(endedIn(start).map((task) => task.id));
      const since = new Set<string>();
      const others = new Set<string>();
      return ({ now }) => {
        for (const task of endedIn(now)) if (!before.has(task.id)) (counts(task) ? since : others).add(task.id);
        if (since.size >= k) return met;
        if (others.size > 0) return unmet(messages.cutOff);
        const have = since.size;
        return unmet(have === 0 ? messages.noHistory : messages.history, { S, state: stateWords[state], have, n: k });
      };
    },
  };
}
