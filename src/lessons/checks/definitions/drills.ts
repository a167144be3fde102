import { text, type Text } from '../../../i18n/text.ts';
import { designOf, specsOf } from '../../../lab/drill/design.ts';
import type { Drill, DrillView, Probe, ProbeResult, View } from '../../../lab/index.ts';
import { second } from '../../../lab/time.ts';
import { met, sentence, unmet, type Judgement, type Predicate } from '../predicate.ts';
import { polled } from '../shared/polling.ts';
import { stuckMessages, stuckService, type StuckService } from '../shared/stuck-services.ts';
import { weakSpotMessages, whyLost, whyNoticed } from '../shared/weak-spots.ts';

/** The most customers who may notice, and the most orders that may be lost. */
export interface Allowance {
  readonly noticed?: number | undefined;
  readonly lost: number;
  /** The author's best result: in orders if any may be lost, and otherwise in customers. */
  readonly best?: number | undefined;
}

const messages = {
  drillNotRun: text('준비되면 테스트를 실행하세요.', "Run the test when you're ready."),
  drillRunning: text('클러스터 사본에서 테스트하고 있어요…', 'Testing a copy of your cluster…'),
  drillOutdated: text(
    '테스트한 뒤에 서비스가 바뀌었어요. 테스트를 다시 실행하세요.',
    "You've changed a service since the test, so run it again.",
  ),
  drillEndless: text(
    '클러스터가 너무 바빠서 테스트를 끝내지 못했어요. 쉬지 않고 도는 반복문이 있는지 확인하세요.',
    'The cluster was too busy for the test to finish. Look for a loop that never pauses.',
  ),
  drillStopped: text('이 항목에서 실패했어요: “{event}”', 'This part failed: “{event}”.'),
  drillStoppedWith: text(
    '이 항목에서 실패했어요: “{event}” 마지막 출력: “{have}”',
    'This part failed: “{event}”. Last output: “{have}”.',
  ),
  drillTimedOut: text(
    '{n}초가 지나도 끝나지 않아서 이 항목에서 실패했어요: “{event}”',
    'This part failed, because it took more than {n} seconds: “{event}”.',
  ),
  drillNotRunning: text(
    '{name}의 태스크가 실행 중이 아니어서 테스트를 진행할 수 없었어요.',
    "The test couldn't go on, because no task of {name} was running.",
  ),
  drillOutOfMemory: text(
    '{name}의 누수로 {host}의 메모리가 바닥났어요. 그 전에 태스크를 멈출 메모리 제한이 필요해요.',
    '{name} leaked until {host} ran out of memory. It needs a memory limit that stops it before then.',
  ),
  drillNotReplaced: text(
    '{name|이/가} 메모리 제한에 걸려 종료됐는데, 2분이 지나도 대신할 태스크가 뜨지 않았어요.',
    '{name} was killed at its memory limit, and had no working replacement two minutes later.',
  ),
  drillInTurn: text('{host|이/가} 죽었을 때 생긴 일이에요.', 'That was when {host} went down.'),
  drillRolledBack: text(
    '새 태스크가 실패해서 스웜이 {name}의 변경을 롤백했어요. 파일에 적은 내용은 테스트하지 못했어요.',
    "Swarm rolled back your change to {name}, so what's in your file couldn't be tested.",
  ),
  drillPaused: text(
    '새 태스크가 실패해서 {name}의 업데이트가 멈췄어요. 파일에 적은 내용은 테스트하지 못했어요.',
    "Swarm paused the update of {name}, so what's in your file couldn't be tested.",
  ),
  drillLeft: text('테스트가 끝난 사본에서는 {what}', 'In the copy, after the test: {what}'),
  drillNoAnswer: text(
    '장애를 일으키기도 전에 {port}번 포트에서 응답을 받지 못한 고객이 있었어요.',
    'Even before anything went wrong, customers got no answer on port {port}.',
  ),
  drillErrors: text(
    '장애를 일으키기도 전에 고객에게 오류가 났어요. 브라우저에서 페이지를 열거나 로그를 읽어 보세요.',
    'Even before anything went wrong, customers got errors. Open the page in the browser, or read the logs.',
  ),
  drillErrorPage: text(
    '장애를 일으키기도 전에 고객이 오류 페이지를 받았어요: {have}',
    'Even before anything went wrong, customers got an error page: {have}',
  ),
  drillWrongPage: text(
    '{port}번 포트가 응답은 하지만, 페이지에 {want} 문구가 없거나 주문을 받지 않아요.',
    "Port {port} answers, but the page doesn't show {want}, or doesn't take orders.",
  ),
  drillStillDown: text(
    '테스트가 끝날 때까지 서비스가 정상으로 돌아오지 않았어요. 리플레이에서 무엇이 멈췄는지 보세요.',
    'Customers were still being turned away when the test ended. Watch the replay to see what stopped.',
  ),
  drillDownWith: text(
    '{host|이/가} 죽은 뒤로 사이트가 다시 열리지 않았어요.',
    "When {host} went down, the site didn't come back.",
  ),
  drillLostAny: text(
    '주문 {n}건이 사라졌어요. 주문이 어디에 저장되는지 확인하세요.',
    "{n} {n|order was|orders were} lost. Check where they're stored.",
  ),
  drillLost: text(
    '주문 {n}건이 사라졌어요. {want}건 이하여야 해요.',
    '{n} {n|order was|orders were} lost, and the limit is {want}.',
  ),
  drillLostOldest: text(
    '가장 오래된 주문까지 없는 걸 보면 백업이 비어 있었거나, 테스트 전에 만든 것이거나, 복원되지 않았어요.',
    'Even the oldest ones are gone, so the backup was empty, older than the test, or never loaded.',
  ),
  drillLostRecent: text(
    '오래된 주문은 돌아왔으니 백업은 동작하지만, 마지막 백업이 너무 오래전이에요.',
    "The oldest ones came back, so the backup works, but it wasn't recent enough.",
  ),
  drillNoticedAny: text('고객 {n}명이 오류를 겪었어요.', '{n} {n|customer|customers} noticed.'),
  drillNoticed: text(
    '고객 {n}명이 오류를 겪었어요. {want}명 이하여야 해요.',
    '{n} {n|customer|customers} noticed, and the limit is {want}.',
  ),
  drillLastErrorPage: text('마지막 오류 페이지: {have}', 'The last error page said: {have}'),
};

export const drillWords = { messages: { ...messages, ...stuckMessages, ...weakSpotMessages } };

const inTurn = text('{first} {next}', '{first} {next}');

/** Adds sentences to the message of a failure. Each keeps its template, which a course may have translated. */
function withCauses(verdict: Judgement, causes: readonly Text[]): Judgement {
  if (!verdict.message) return verdict;
  return { ...verdict, message: causes.reduce((first, next) => sentence(inTurn, { first, next }), verdict.message) };
}

const mishaps = {
  notRunning: messages.drillNotRunning,
  outOfMemory: messages.drillOutOfMemory,
  notReplaced: messages.drillNotReplaced,
  rolledBack: messages.drillRolledBack,
  paused: messages.drillPaused,
};

function verdictOnEvent(failed: NonNullable<DrillView['failed']>, host: string | undefined): Judgement {
  const { title, lines, timeout, mishap, unmet: meaning } = failed;
  if (mishap) return unmet(mishaps[mishap.is], { name: mishap.name, host: mishap.host ?? '' });
  const event = host === undefined ? title : sentence(title, { host });
  if (timeout) return unmet(messages.drillTimedOut, { event, n: timeout / second });
  // Under `bash -x`, a script that gives up ends with the trace of its `exit`, and the reason comes before that.
  const have = lines.findLast((line) => !/^\++ exit\b/.test(line)) ?? '';
  if (meaning) return unmet(meaning, { output: have, host: host ?? '' });
  return unmet(have ? messages.drillStoppedWith : messages.drillStopped, { event, have });
}

function verdictOn(report: DrillView, { port, expect }: Drill, allowed: Allowance): Judgement {
  const { end, failed, host, turn, openedAt, noticed, lost, isOldestLost, errorPage } = report;
  const round = turn === undefined ? [] : [sentence(messages.drillInTurn, { host: turn })];
  if (!end) return unmet(messages.drillEndless);
  if (failed) return verdictOnEvent(failed, host);
  if (openedAt === undefined) {
    if (end.failure === 'wrong page') return unmet(messages.drillWrongPage, { port, want: expect });
    if (end.error) return unmet(messages.drillErrorPage, { have: end.error });
    return unmet(end.failure === 'error' ? messages.drillErrors : messages.drillNoAnswer, { port });
  }
  if (end.failure)
    return turn === undefined ? unmet(messages.drillStillDown) : unmet(messages.drillDownWith, { host: turn });
  const tooMany = (n: number, want: number, any: Text, some: Text) => unmet(want === 0 ? any : some, { n, want });
  if (lost > allowed.lost)
    return withCauses(
      tooMany(lost, allowed.lost, messages.drillLostAny, messages.drillLost),
      // Only a test of a backup allows for lost orders.
      allowed.lost > 0 ? [sentence(isOldestLost ? messages.drillLostOldest : messages.drillLostRecent, {})] : round,
    );
  if (allowed.noticed === undefined || noticed <= allowed.noticed) return met;
  return withCauses(tooMany(noticed, allowed.noticed, messages.drillNoticedAny, messages.drillNoticed), [
    ...round,
    ...(errorPage ? [sentence(messages.drillLastErrorPage, { have: errorPage })] : []),
  ]);
}

const nameOf = (id: string): string => `survives(${id})`;

type OnceTested = (result: ProbeResult | undefined, now: View, judge: (report: DrillView) => Judgement) => Judgement;

/**
 * Makes a function that judges the result of a drill, once there is one and unless a service has been changed since.
 * Deploying just what the drill has tested is no such change.
 */
function judgeOfResults(): OnceTested {
  let known: { design: string; specs: string } | undefined;
  return (result, now, judge) => {
    if (!result?.drill) return { ...unmet(result ? messages.drillRunning : messages.drillNotRun), result };
    const design = designOf(now);
    if (known?.design !== design) known = { design, specs: specsOf(now) };
    const isUndeployed = result.drill.specs !== known.specs;
    const isOutdated = isUndeployed && result.drill.design !== design;
    const asTested = { ...judge(result.drill), result, isOutdated: false, isUndeployed };
    return isOutdated ? { ...unmet(messages.drillOutdated), result, isOutdated, isUndeployed, asTested } : asTested;
  };
}

/** What the copy of the lab shows about a failure. Why? can say more about a service with an `id`. */
function causeIn(copy: View, report: DrillView, { port }: Drill, allowed: Allowance): StuckService | undefined {
  const { failed, end, lost } = report;
  // An event that explains its own failure may have stopped a service on purpose.
  if (failed) return failed.unmet && failed.timeout === undefined ? undefined : stuckService(copy, port);
  if (end?.failure) return stuckService(copy, port);
  // Where orders may be lost, a backup is being tested, and the verdict says what was wrong with that.
  const cause = lost <= allowed.lost ? whyNoticed(copy, report, port) : allowed.lost === 0 && whyLost(copy, report);
  return cause ? { cause } : undefined;
}

/** The cluster has passed a drill. */
export function survives(id: string, drill: Drill, allowed: Allowance): Predicate {
  const probe: Probe = { type: 'drill', drill };
  return {
    name: nameOf(id),
    ...polled(probe),
    ...(allowed.best !== undefined && { best: { of: allowed.lost > 0 ? 'lost' : 'noticed', n: allowed.best } }),
    begin() {
      const onceTested = judgeOfResults();
      return ({ now, resultOf }) => {
        const result = resultOf?.(probe);
        return onceTested(result, now, (report) => {
          const verdict = verdictOn(report, drill, allowed);
          const found = !verdict.met && result?.afterDrill && causeIn(result.afterDrill, report, drill, allowed);
          if (!found) return verdict;
          return { ...withCauses(verdict, [found.cause]), stuck: { serviceId: found.id, symptom: verdict.message! } };
        });
      };
    },
  };
}

/** A check holds in the copy of the lab at the end of one of the step's drills. */
export const afterDrill = (check: Predicate, id: string): Predicate => ({
  ...check,
  followsDrill: nameOf(id),
  begin() {
    const onceTested = judgeOfResults();
    return ({ now, answers, resultOf, probeOf }) => {
      const probe = probeOf?.(nameOf(id));
      const result = probe && resultOf?.(probe);
      return onceTested(result, now, () => {
        const copy = result!.afterDrill!;
        // What runs in the copy isn't what the learner has written.
        const { failed, openedAt } = result!.drill!;
        if (failed && openedAt === undefined) return verdictOnEvent(failed, undefined);
        const { met: holds, message } = check.begin(copy)({ now: copy, answers });
        return holds || !message ? { met: holds } : unmet(messages.drillLeft, { what: message });
      });
    };
  },
});
