import { text, type Text } from '../../../i18n/text.ts';
import type { View } from '../../../lab/index.ts';
import { second } from '../../../lab/time.ts';
import { rightAnswer } from '../../model/answers.ts';
import type { Question } from '../../model/question.ts';
import {
  met,
  sentence,
  unmet,
  type Judge,
  type Judgement,
  type Moment,
  type Predicate,
  type RealCondition,
} from '../predicate.ts';
import { nodesOf } from '../shared/lookup.ts';
import { plain } from '../shared/sentences.ts';

/* Checks that are made of other checks, and questions. Neither has a subject. */

const goals = {
  see: text('{what} 확인', 'See {what}'),
  avoid: text('{what} 피하기', 'Never have {what}'),
  seen: text('한 번은 이 상태 만들기: {parts}', 'At some point: {parts}'),
  never: text('이 상태 피하기: {parts}', 'At no point: {parts}'),
  lasting: text('{parts} ({n}초 동안 유지)', '{parts} (for {n} {n|second|seconds})'),
  once: text('{condition} 확인 후: {parts}', '{parts} (once this holds: {condition})'),
  separator: text(', ', '; '),
  steady: text('이 상태가 {n}초 동안 유지됨', 'Everything stays that way for {n} {n|second|seconds}'),
  question: text('질문에 답하기', 'Answer the question'),
  numberedQuestion: text('{n}번 질문에 답하기', 'Answer question {n}'),
};
const messages = {
  unseen: text('먼저 {event|을/를} 확인해야 해요.', 'You need to see this first: {event}.'),
  forbidden: text(
    '이 단계에서 피해야 할 상황이 생겼어요. 실행 취소를 누르고 다시 해 보세요.',
    'Something happened that this step needs you to avoid. Press Undo and try again.',
  ),
  happened: text(
    '{event|은/는} 피해야 해요. 실행 취소를 누르고 다시 해 보세요.',
    'You need to avoid this: {event}. Press Undo and try again.',
  ),
  brief: text('이 상태로 잠깐 기다리세요.', 'Leave it like this for a moment.'),
  notYetSteady: text(
    '모두 정상이에요. 이대로 유지되는지 {n}초 더 지켜볼게요.',
    'Everything looks right, and has to stay that way for {n} {n|more second|more seconds}.',
  ),
  unnoticed: text(
    '{host|이/가} 목록에는 아직 정상으로 나오지만, 엔진이 멈췄거나 스웜을 떠났어요.',
    '{host} still looks fine in the list, but its engine has stopped or it has left the swarm.',
  ),
  unanswered: text('아직 답하지 않은 질문이 있어요.', 'A question is waiting for your answer.'),
  ask: text(
    '정답이 아니에요. 다시 확인하고 답해 보세요.',
    "That answer isn't right. Take another look, then try again.",
  ),
};

export const combinationWords = { goals, messages };

/** A check's goal, or its name if it has none. */
export const goalOf = ({ name, words }: Predicate): Text => words ?? plain(`\`${name}\``);

function bothConditions(one: RealCondition, two: RealCondition): RealCondition {
  const lasting = Math.max(one.lasting ?? 0, two.lasting ?? 0);
  const isPartial = one.isPartial ?? two.isPartial;
  return {
    command: `${one.command} && ${two.command}`,
    ...(lasting > 0 && { lasting }),
    ...(isPartial && { isPartial }),
  };
}

/** Both hold at the same moment. */
export function both(first: Predicate, other: Predicate): Predicate {
  const [one, two] = [first.onRealSwarm, other.onRealSwarm];
  const parts = { first: goalOf(first), separator: sentence(goals.separator), other: goalOf(other) };
  return {
    name: `${first.name}&${other.name}`,
    words: sentence(plain('{first}{separator}{other}'), parts),
    combination: { type: 'both', parts: [first, other] },
    ...(one && two && { onRealSwarm: bothConditions(one, two) }),
    begin: (start) => {
      const judges = [first.begin(start), other.begin(start)];
      return (moment) => judges.map((judge) => judge(moment)).find((each) => !each.met) ?? met;
    },
  };
}

/** A probe is only a sample, so it can't tell what held at other times. */
const unprobed = ({ now, answers }: Moment): Moment => ({ now, answers });

/**
 * The check has held at some time since the step began.
 * @param what describes it to the learner, in place of its own goal
 */
export function seen(check: Predicate, what?: Text): Predicate {
  return {
    name: `seen(${check.name})`,
    words: what ? sentence(goals.see, { what }) : sentence(goals.seen, { parts: goalOf(check) }),
    ...(what && { what }),
    combination: { type: 'seen', parts: [check] },
    begin: (start) => {
      const judge = check.begin(start);
      let happened = false;
      return (moment) => {
        if (happened) return met;
        const judgement = judge(unprobed(moment));
        happened = judgement.met;
        return happened || !what ? judgement : unmet(messages.unseen, { event: what });
      };
    },
  };
}

/**
 * The check hasn't held at any time since the step began.
 * @param what describes it to the learner, in place of its own goal
 */
export function never(check: Predicate, what?: Text): Predicate {
  return {
    name: `never(${check.name})`,
    words: what ? sentence(goals.avoid, { what }) : sentence(goals.never, { parts: goalOf(check) }),
    ...(what && { what }),
    combination: { type: 'never', parts: [check] },
    begin: (start) => {
      const judge = check.begin(start);
      let happened = false;
      return (moment) => {
        happened ||= judge(unprobed(moment)).met;
        if (!happened) return met;
        return what ? unmet(messages.happened, { event: what }) : unmet(messages.forbidden);
      };
    },
  };
}

/** The check begins when a condition first holds, so that requests and output from before then don't count. */
export function once(check: Predicate, condition: Predicate): Predicate {
  return {
    name: `once(${check.name},${condition.name})`,
    words: sentence(goals.once, { parts: goalOf(check), condition: goalOf(condition) }),
    combination: { type: 'once', parts: [check, condition] },
    begin: (start) => {
      const judgeCondition = condition.begin(start);
      let judge: Judge | undefined;
      return (moment) => {
        if (judge) return judge(moment);
        const judgement = judgeCondition(unprobed(moment));
        return judgement.met ? (judge = check.begin(moment.now))(moment) : judgement;
      };
    },
  };
}

/** The check has held for so many virtual seconds without interruption, up to now or to the change that just ended it. */
export function lasting(check: Predicate, seconds: number): Predicate {
  return {
    name: `lasting(${check.name},${seconds}s)`,
    words: sentence(goals.lasting, { parts: goalOf(check), n: seconds }),
    combination: { type: 'lasting', parts: [check], seconds },
    measuresTime: true,
    begin: (start) => {
      const judge = check.begin(start);
      let since: number | undefined;
      return (moment) => {
        const judgement = judge(unprobed(moment));
        const { now } = moment.now.clock;
        const lasted = since !== undefined && now - since >= seconds * second;
        since = judgement.met ? (since ?? now) : undefined;
        // Often, the lab only changes when the condition ends.
        if (lasted) return met;
        return judgement.met ? unmet(messages.brief) : judgement;
      };
    },
  };
}

/** All the checks have held together for so many virtual seconds. It ends a challenge, which shows the checks beside it. */
export function steady(checks: readonly Predicate[], seconds: number): Predicate {
  return {
    name: `steady=${seconds}s`,
    words: sentence(goals.steady, { n: seconds }),
    combination: { type: 'steady', parts: checks, seconds },
    measuresTime: true,
    begin: (start) => {
      const judges = checks.map((check) => check.begin(start));
      let since: number | undefined;
      return (moment) => {
        const hold = judges.map((judge) => judge(moment)).every((judgement) => judgement.met);
        since = hold ? (since ?? moment.now.clock.now) : undefined;
        if (since === undefined) return { met: false, waitsForOthers: true };
        const n = seconds - Math.floor((moment.now.clock.now - since) / second);
        return n <= 0 ? met : unmet(messages.notYetSteady, { n });
      };
    },
  };
}

/** The same check, with its judgements passed through a function. */
const amended = (check: Predicate, amend: (judgement: Judgement, now: View) => Judgement): Predicate => ({
  ...check,
  begin: (start) => {
    const judge = check.begin(start);
    return (moment) => amend(judge(moment), moment.now);
  },
});

/** The check holds, and not only because the managers have yet to notice that a node has stopped or left. */
export const confirmed = (check: Predicate): Predicate =>
  amended(check, (judgement, now) => {
    const gone = nodesOf(now).find(({ id, hostname, state, reachability }) => {
      const host = now.hosts[hostname];
      const isThere = host?.powered && host.engine === 'running' && host.swarm.nodeId === id;
      return !isThere && (state === 'ready' || reachability === 'reachable');
    });
    return judgement.met && gone ? unmet(messages.unnoticed, { host: gone.hostname }) : judgement;
  });

/** Gives a check another goal, and optionally another message, where its own say too much or too little. */
export const worded = (check: Predicate, words: Text, message?: Text): Predicate =>
  amended({ ...check, words }, (judgement) =>
    // A check that hasn't been tried yet may well hold.
    judgement.met || judgement.waitsForOthers || !message
      ? judgement
      : { ...(judgement.result && judgement), met: false, message },
  );

export const taughtIn = (check: Predicate, lessons: readonly string[]): Predicate => ({ ...check, taughtIn: lessons });

export const promisedIn = (check: Predicate, lesson: string): Predicate => ({ ...check, promisedIn: lesson });

export const quiet = (check: Predicate): Predicate => ({ ...check, isQuiet: true });

export const addedIn = (check: Predicate, since: number): Predicate => ({ ...check, since });

/** The learner has answered a question about the lab correctly. The correct option is computed when the answer is given. */
export function ask(id: string, question: Question): Predicate {
  return {
    name: `ask(${id})`,
    words: sentence(goals.question),
    question,
    begin: () => {
      let correct: string | undefined;
      return ({ now, answers }) => {
        const given = answers.get(question);
        if (given === rightAnswer(question, now)) correct = given;
        if (given === undefined) return unmet(messages.unanswered);
        return given === correct ? met : unmet(messages.ask);
      };
    },
  };
}

/** The goals of a step's checks. If it has several questions, they are numbered. */
export function goalsOf(checks: readonly Predicate[]): Text[] {
  const questions = checks.filter(({ question }) => question);
  return checks.map((check) =>
    questions.length > 1 && check.question
      ? sentence(goals.numberedQuestion, { n: questions.indexOf(check) + 1 })
      : goalOf(check),
  );
}
