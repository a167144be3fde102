import type { Locale } from '../index.ts';
import type { Predicate } from '../../../lessons/predicates/predicate.ts';
import { comparisonRows } from './comparisons.ts';
import { fieldRows } from './fields.ts';
import { repairRows } from './repairs.ts';
import { stateRows } from './states.ts';
import { thingRows } from './things.ts';
import { be, code, count, object, subject, times, withParticle } from './parts.ts';

/*
 * The checks of the lessons in words, made from their names: `conv(myweb,2)` is "2 tasks of `myweb` are running". A
 * name without a row is shown unchanged.
 */

type MakeText = (...values: string[]) => Readonly<Record<Locale, string>>;

/** A state as Docker's tables print it. */
const titled = (word: string): string => word.charAt(0).toUpperCase() + word.slice(1);
const toward = ['으로', '로'] as const;

const rows: readonly (readonly [RegExp, MakeText])[] = [
  [
    /^role\(([^,]+),(.+)\)$/,
    (h, r) => ({
      ko: `${withParticle(h, subject)} 스웜의 ${r === 'manager' ? '매니저' : '워커'}`,
      en: `${code(h)} is a ${r} of the swarm`,
    }),
  ],
  [/^ready=(\d+)$/, (n) => ({ ko: `Ready 노드 ${n}대`, en: `${n} nodes are Ready` })],
  [/^svc\(([^,]+)\)$/, (s) => ({ ko: `${withParticle(s, subject)} 있음`, en: `${code(s)} exists` })],
  [/^!svc\(([^,]+)\)$/, (s) => ({ ko: `${withParticle(s, subject)} 없음`, en: `${code(s)} is gone` })],
  [
    /^mode\(([^,]+),(.+)\)$/,
    (s, m) => ({ ko: `${code(s)}의 모드는 ${code(m)}`, en: `The mode of ${code(s)} is ${code(m)}` }),
  ],
  [
    /^conv\(([^,]+)\)$/,
    (s) => ({ ko: `${code(s)}의 태스크가 모두 실행 중`, en: `All tasks of ${code(s)} are running` }),
  ],
  [
    /^conv\(([^,]+),(\d+)\)$/,
    (s, n) => ({
      ko: `${code(s)}의 태스크 ${n}개가 실행 중`,
      en: `${count(n, 'task')} of ${code(s)} ${be(n)} running`,
    }),
  ],
  [
    /^stable\(([^,]+),([\d.]+)s\)$/,
    (s, n) => ({ ko: `${withParticle(s, subject)} ${n}초 동안 안정됨`, en: `${code(s)} is stable for ${n} s` }),
  ],
  [
    /^img\(([^,]+),(.+)\)$/,
    (s, i) => ({
      ko: `${code(s)}의 모든 태스크가 ${code(i)} 이미지 사용`,
      en: `All tasks of ${code(s)} run ${code(i)}`,
    }),
  ],
  [
    /^upd\(([^,]+),(.+)\)$/,
    (s, u) => ({ ko: `${code(s)}의 업데이트 상태는 ${code(u)}`, en: `The update of ${code(s)} is ${code(u)}` }),
  ],
  [
    /^on\(([^,]+),([^)]+)\)=(\d+)$/,
    (s, h, n) => ({
      ko: `${code(h)}에 ${code(s)}의 태스크 ${n}개`,
      en: `${count(n, 'task')} of ${code(s)} on ${code(h)}`,
    }),
  ],
  [
    /^kept\(([^,]+)\)$/,
    (s) => ({ ko: `${code(s)}의 기존 태스크는 그대로`, en: `The existing tasks of ${code(s)} are not replaced` }),
  ],
  [
    /^pub\(([^,]+),([\d:]+).*\)$/,
    (s, p) => ({
      ko: `${withParticle(s, subject)} 포트 ${withParticle(p, object)} 공개`,
      en: `${code(s)} publishes port ${code(p)}`,
    }),
  ],
  [
    /^job\(([^,]+),(\d+)\)$/,
    (s, n) => ({ ko: `${withParticle(s, subject)} ${n}회 끝남`, en: `${code(s)} has completed ${times(n)}` }),
  ],
  [
    /^(?:hist|died)\(([^,]+),(.+)\)>=(\d+)$/,
    (s, w, n) => ({
      ko: `${code(s)}의 태스크 ${n}개가 ${withParticle(titled(w), toward)} 끝남`,
      en: `${count(n, 'task')} of ${code(s)} ended as ${code(titled(w))}`,
    }),
  ],
  [/^ask\((\d+)\)$/, (n) => ({ ko: `${n}번 질문에 답하기`, en: `Answer question ${n}` })],
  [/^ask\(.+\)$/, () => ({ ko: '질문에 답하기', en: 'Answer the question' })],
  [
    /^node\(([^,]+),label (.+)\)$/,
    (h, l) => ({ ko: `${code(h)}에 라벨 ${withParticle(l, subject)} 있음`, en: `${code(h)} has the label ${code(l)}` }),
  ],
  [
    /^node\(([^,]+),(.+)\)$/,
    (h, w) => ({ ko: `${code(h)}의 상태는 ${code(titled(w))}`, en: `${code(h)} is ${code(titled(w))}` }),
  ],
  [
    /^(?:on|bodies)\(([^,]+),([^)]+)\)>=(\d+)$/,
    (s, h, n) => ({
      ko: `${code(h)}에 ${code(s)}의 태스크 ${n}개 이상`,
      en: `${n} or more tasks of ${code(s)} on ${code(h)}`,
    }),
  ],
  [
    /^each\(([^)]+)\)>=(\d+)$/,
    (s, n) => ({ ko: `노드마다 ${code(s)}의 태스크 ${n}개 이상`, en: `${n} or more tasks of ${code(s)} on each node` }),
  ],
  [
    /^even\((.+)\)$/,
    (s) => ({ ko: `${code(s)}의 태스크가 노드에 고르게 배치됨`, en: `The tasks of ${code(s)} are spread evenly` }),
  ],
  [/^idle\((.+)\)$/, (h) => ({ ko: `${code(h)}에 태스크 없음`, en: `${code(h)} has no tasks` })],
  [/^quiet\((.+)\)$/, (s) => ({ ko: `${code(s)}의 태스크가 모두 끝남`, en: `All tasks of ${code(s)} have ended` })],
  [
    /^renewed\((.+)\)$/,
    (h) => ({ ko: `${withParticle(h, subject)} 새 노드로 참가함`, en: `${code(h)} has joined as a new node` }),
  ],
  [/^rerun\(([^)]+)\)>=1$/, (s) => ({ ko: `${withParticle(s, subject)} 다시 실행됨`, en: `${code(s)} has run again` })],
  [
    /^rows\(([^)]+)\)=(\d+)$/,
    (h, n) => ({
      ko: n === '0' ? `노드 목록에 ${withParticle(h, subject)} 없음` : `노드 목록에 ${withParticle(h, subject)} ${n}줄`,
      en: `${code(h)} has ${n === '0' ? 'no rows' : count(n, 'row')} in the list of nodes`,
    }),
  ],
  [
    /^empty\((.+)\)$/,
    (s) => ({ ko: `${code(s)}의 태스크가 0개로 줄어 모두 끝남`, en: `${code(s)} is scaled to 0 and has stopped` }),
  ],
  [
    /^pending\((.+)\)$/,
    (s) => ({ ko: `${code(s)}의 태스크가 노드를 기다림`, en: `A task of ${code(s)} waits for a node` }),
  ],
  [
    /^delayed\((.+)\)$/,
    (s) => ({
      ko: `${code(s)}의 새 태스크가 재시작 대기 중`,
      en: `A new task of ${code(s)} waits for the restart delay`,
    }),
  ],
  [
    /^slots\(([^,]+),(.+)\)(>=)?=?(\d+)$/,
    (s, i, more, n) => ({
      ko: `${code(s)}의 슬롯 ${n}개${more ? ' 이상' : ''}가 ${code(i)} 이미지 사용`,
      en: `${more ? `${n} or more slots` : count(n, 'slot')} of ${code(s)} run ${code(i)}`,
    }),
  ],
  [
    /^atOnce\((.+)\)(>=)?=?(\d+)$/,
    (s, more, n) => ({
      ko: `${code(s)}의 태스크 ${n}개${more ? ' 이상' : ''}가 동시에 실행 중`,
      en: `${more ? `${n} or more tasks` : count(n, 'task')} of ${code(s)} run at once`,
    }),
  ],
  [
    /^locked\((.+)\)$/,
    (h) => ({ ko: `${withParticle(h, subject)} 잠금 해제를 기다림`, en: `${code(h)} waits to be unlocked` }),
  ],
  [/^swarm$/, () => ({ ko: '스웜이 있음', en: 'There is a swarm' })],
  [
    /^changed\((worker|manager)Token\)$/,
    (r) => ({
      ko: `${r === 'worker' ? '워커' : '매니저'} 참가 토큰이 바뀜`,
      en: `The ${r} join token has changed`,
    }),
  ],
];

/** Conditions that must hold once, and conditions that must never hold. */
const phrases = {
  seen: { ko: (what: string) => `${what} 확인`, en: (what: string) => `See ${what}` },
  never: { ko: (what: string) => `${what} 피하기`, en: (what: string) => `Never have ${what}` },
} as const;

/** Conditions that are made of others and have no words of their own. */
const combined: Readonly<
  Record<'both' | 'seen' | 'never' | 'lasting', (parts: string, seconds?: number) => Readonly<Record<Locale, string>>>
> = {
  both: (parts) => ({ ko: parts, en: parts }),
  seen: (parts) => ({ ko: `한 번은 이 상태 만들기: ${parts}`, en: `At some point: ${parts}` }),
  never: (parts) => ({ ko: `이 상태 피하기: ${parts}`, en: `At no point: ${parts}` }),
  lasting: (parts, n = 0) => ({ ko: `${parts} (${n}초 동안 유지)`, en: `${parts} (for ${n} s)` }),
};

/** A check's condition in words, with code between backticks. */
export function condition(
  { name, what, words, combination }: Pick<Predicate, 'name' | 'what' | 'words' | 'combination'>,
  locale: Locale,
): string {
  if (words) return words[locale];
  if (what) return phrases[name.startsWith('never') ? 'never' : 'seen'][locale](what[locale]);
  if (combination && combination.type !== 'steady') {
    const parts = combination.parts.map((part) => condition(part, locale)).join(locale === 'ko' ? ', ' : '; ');
    return combined[combination.type](parts, combination.seconds)[locale];
  }
  for (const [pattern, say] of [...fieldRows, ...stateRows, ...repairRows, ...rows, ...thingRows, ...comparisonRows]) {
    const found = pattern.exec(name);
    if (found) return say(...found.slice(1))[locale];
  }
  return code(name);
}

/** The conditions of a step in words. Several questions are numbered. */
export function conditions(checks: readonly Predicate[], locale: Locale): string[] {
  const questions = checks.filter(({ question }) => question);
  return checks.map((check) =>
    condition(
      questions.length > 1 && check.question ? { name: `ask(${questions.indexOf(check) + 1})` } : check,
      locale,
    ),
  );
}
