import { say, text, type Text, type Values } from '../../../i18n/text.ts';
import type { ServiceView, View } from '../../../lab/index.ts';
import { hasSameLetters } from '../../../text/nearest.ts';
import { sentence, unmet, type Compared, type Comparison, type Judgement } from '../predicate.ts';
import { serviceNamed, servicesOf } from './lookup.ts';

/** The messages that checks of several topics give. */
export const sharedMessages = {
  missing: text('{service} 서비스가 없어요.', "There's no service named {service}."),
  serviceMisnamed: text(
    '서비스 이름이 {have|이에요/예요}. {service|이어야/여야} 해요.',
    'The service is named {have}, but it should be {service}.',
  ),
  noNode: text('{host|이/가} 아직 스웜에 참가하지 않았어요.', "{host} hasn't joined the swarm yet."),
  noLeader: text('지금은 스웜에 리더가 없어요.', 'The swarm has no leader right now.'),
  desired: text(
    '{service}의 태스크가 {have}개로 설정돼 있어요. {n}개여야 해요.',
    '{service} is set to run {have} {have|task|tasks}, but it should run {n}.',
  ),
  running: text(
    '{service}의 태스크 {n}개 중 {have}개가 실행 중이에요.',
    '{have} of {n} {service} tasks {have|is|are} running.',
  ),
  noneRunning: text('실행 중인 {service} 태스크가 없어요.', 'No {service} task is running.'),
  runningNow: text(
    '{service}의 태스크 {have}개가 실행 중이에요. {want|이어야/여야} 해요.',
    '{service} is running {have} {have|task|tasks}, but it should run {want}.',
  ),
  onHost: text(
    '{host}에서 실행 중인 {service} 태스크가 {have}개예요. {want|이어야/여야} 해요.',
    '{host} runs {have} {service} {have|task|tasks}, but it should run {want}.',
  ),
  noneOnHost: text('{host}에서 실행 중인 {service} 태스크가 없어요.', 'No {service} task is running on {host}.'),
  alive: text('{service}에 아직 끝나지 않은 태스크가 있어요.', "{service} still has a task that hasn't stopped."),
  notUpdated: text('{service|을/를} 아직 업데이트하지 않았어요.', "{service} hasn't been updated yet."),
  releasing: text('{service}의 업데이트가 아직 끝나지 않았어요.', "{service}'s update hasn't finished yet."),
  rollingBack: text('{service|을/를} 롤백하는 중이에요.', '{service} is still rolling back.'),
  updatePaused: text('{service}의 업데이트가 중간에 멈춰 있어요.', "{service}'s update has paused partway through."),
  rollbackPaused: text('{service}의 롤백이 중간에 멈춰 있어요.', "{service}'s rollback has paused partway through."),
  answeredBy: text(
    '지금까지 {service}의 태스크 {answering}개가 응답했어요. {n}개가 응답해야 해요.',
    'So far, {answering} {service} {answering|task has|tasks have} answered, and you need {n}.',
  ),
  noneAnswered: text('요청에 응답한 {service} 태스크가 아직 없어요.', 'No {service} task has answered a request yet.'),
  unknown: text('{service}에서 {name|을/를} 호출할 수 없어요.', "{service} can't reach {name}."),
};

export const sharedTerms = {
  exactly: text('{value}', '{value}'),
  anythingBut: text('{value} 이외의 값', 'anything but {value}'),
  lessThan: text('{value} 미만', 'less than {value}'),
  fewerThan: text('{value} 미만', 'fewer than {value}'),
  atMost: text('{value} 이하', 'at most {value}'),
  moreThan: text('{value} 초과', 'more than {value}'),
  atLeast: text('{value} 이상', 'at least {value}'),
  labelNamed: text('`{key}` 라벨', 'label `{key}`'),
};

const bounds: Readonly<Record<Comparison, Text>> = {
  '=': sharedTerms.exactly,
  '!=': sharedTerms.anythingBut,
  '<': sharedTerms.lessThan,
  '<=': sharedTerms.atMost,
  '>': sharedTerms.moreThan,
  '>=': sharedTerms.atLeast,
};

/** A string that a sentence shows as it is, and not as code. */
export const plain = (word: string): Text => text(word, word);

/** A state as Docker's tables print it. */
export const capitalized = (state: string): string => state.charAt(0).toUpperCase() + state.slice(1);

/** The values that a comparison accepts, such as "at least 10s". */
export const boundOf = ([operator, value]: Compared<string | number>): Text => say(bounds[operator], { value });

/** The same with the value as code. */
export const wantedValue = ([operator, value]: Compared<string | number>): Text => boundOf([operator, `\`${value}\``]);

/**
 * The numbers that a comparison accepts, such as "at least 2".
 * @param counter the Korean word that follows the number
 */
export function wantedCount([operator, n]: Compared, counter = '개'): Text {
  const template = operator === '<' ? sharedTerms.fewerThan : bounds[operator];
  return say(template, { value: text(`${n}${counter}`, String(n)) });
}

/** The goal for a comparison. Common operators have a wording of their own, with `{n}`, and `other` has `{bound}`. */
export function countGoal(
  wanted: Compared,
  wordings: { readonly [Operator in Comparison]?: Text | false } & { readonly other: Text },
  values: Values = {},
): Text {
  return sentence(wordings[wanted[0]] || wordings.other, { ...values, n: wanted[1], bound: boundOf(wanted) });
}

/** The service doesn't exist. If the learner has only got the case or a separator of its name wrong, it says so. */
export function missingService(now: View, service: string): Judgement {
  const have = servicesOf(now).find(({ name }) => hasSameLetters(name, service))?.name;
  return have ? unmet(sharedMessages.serviceMisnamed, { service, have }) : unmet(sharedMessages.missing, { service });
}

/** A judge that says so while the service is missing. */
export const withService =
  (service: string, judge: (found: ServiceView, now: View) => Judgement) =>
  (now: View): Judgement => {
    const found = serviceNamed(now, service);
    return found ? judge(found, now) : missingService(now, service);
  };

/** The service doesn't run the right number of tasks. */
export function wrongTaskCount(service: string, have: number, wanted: Compared): Judgement {
  const [operator, n] = wanted;
  if (have === 0 && n < 2 && operator !== '<') return unmet(sharedMessages.noneRunning, { service });
  // "1 of 3" only makes sense if 3 would do.
  if (have < n && (operator === '=' || operator === '>=')) return unmet(sharedMessages.running, { service, have, n });
  return unmet(sharedMessages.runningNow, { service, have, want: wantedCount(wanted) });
}

/** A host doesn't run the right number of the service's tasks. */
export const wrongCountOnHost = (service: string, host: string, have: number, wanted: Compared): Judgement =>
  unmet(have === 0 ? sharedMessages.noneOnHost : sharedMessages.onHost, {
    service,
    host,
    have,
    want: wantedCount(wanted),
  });

/** Too few different tasks of the service have answered. */
export const tooFewAnswered = (service: string, answering: number, n: number): Judgement =>
  unmet(answering === 0 ? sharedMessages.noneAnswered : sharedMessages.answeredBy, { service, answering, n });

const unfinished: Readonly<Record<string, Text>> = {
  paused: sharedMessages.updatePaused,
  rollback_started: sharedMessages.rollingBack,
  rollback_paused: sharedMessages.rollbackPaused,
};

/** The service's update has this state, and isn't over. */
export const unfinishedUpdate = (service: string, state: string): Judgement =>
  unmet(unfinished[state] ?? sharedMessages.releasing, { service });

/** Text on one line, to go between backticks. */
export function excerpt(whole: string, length = 120): string {
  const line = whole
    .slice(0, 20 * length)
    .replace(/[\s\x00-\x1f]+/g, ' ')
    .trim();
  return line.length > length ? `${line.slice(0, length)}…` : line;
}
