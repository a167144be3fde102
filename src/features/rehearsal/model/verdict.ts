import { say, type Text } from '../../../i18n/text.ts';
import { joined, type Context } from './findings/context.ts';
import { kinds } from './findings/kinds.ts';
import { failuresOf } from './report/requests.ts';
import { selectionOf, servicesIn, shortList } from './report/selection.ts';
import type { Facts, Finding, Severity, RehearsalVerdict } from './types.ts';

/*
 * The four rules of the verdict:
 *
 * 1. A file that Docker accepts passes when it's compared with itself.
 * 2. A guess never causes a failure. The finding says what would settle it.
 * 3. The change that introduces a risk of losing or corrupting data fails, and so does one in which the risk
 *    strikes. On a first deployment, everything is new.
 * 4. "OK" never stands beside a finding that says otherwise, or rests on something that the rehearsal supplied.
 *
 * They only apply if the rehearsal has every file that the deployment reads. Otherwise there's no verdict.
 */

/** Rule 1: no finding is new then. The same text can still change a service, through an env file. */
export const isUnchanged = ({ files, running, facts }: Context): boolean =>
  files.length === running?.files.length &&
  files.every(({ text }, i) => text === running.files[i]?.text) &&
  facts.changes.every(({ fields }) => fields.length === 0);

/** Rules 2 and 3. An old risk counts like a new one if it strikes in this deployment. */
export function severityOf(level: Severity, facts: Record<'isNew' | 'isGuess' | 'happensNow', boolean>): Severity {
  if (level === 'risk' || !(facts.isNew || facts.happensNow)) return 'risk';
  return facts.isGuess ? 'warning' : level;
}

/**
 * Whether a finding fails the run.
 *
 * @param level `warning` also fails on warnings, and `any` on serious risks too
 */
export function failsOn(
  { severity, weight, accepted }: Finding,
  level: 'error' | 'warning' | 'any' = 'error',
): boolean {
  if (accepted !== undefined) return false;
  if (severity === 'risk') return level === 'any' && weight === 'serious';
  return severity === 'error' || level !== 'error';
}

const texts = {
  fails: { ko: '배포하면 안 돼요. {headline}.', en: 'Not safe to deploy: {headline}.' },
  failsMore: {
    ko: '배포하면 안 돼요. {headline}. 오류가 {n}개 더 있어요.',
    en: 'Not safe to deploy: {headline}, and {n} {n|more error|more errors}.',
  },
  refused: { ko: 'Docker가 이 배포를 거부해요.', en: 'Docker would refuse this deployment.' },
  missing: { ko: '확인하지 못했어요. 필요한 파일이 없어요: {names}', en: 'Not checked: {names} {n|is|are} missing.' },
  untried: {
    ko: '리허설에서는 Docker가 배포를 거부해서 더 확인하지 못했어요.',
    en: "Couldn't be checked: Docker refused the deployment in the rehearsal.",
  },
  data: {
    ko: '배포하기 전에 확인하세요. {names}의 데이터가 위험할 수 있어요.',
    en: 'Check before you deploy: the data of {names} may be at risk.',
  },
  localImage: {
    ko: '배포하기 전에 확인하세요. {names}의 이미지가 빌드한 머신에만 있어요.',
    en: 'Check before you deploy: the image of {names} exists only where it was built.',
  },
  noRoutes: {
    ko: '배포하기 전에 확인하세요. {names}의 Traefik이 이 엔진에서는 라우트를 하나도 찾지 못해요.',
    en: 'Check before you deploy: in {names}, Traefik finds no routes on this engine.',
  },
  warns: { ko: '배포하기 전에 경고 {n}개를 확인하세요.', en: 'Check {n} {n|warning|warnings} before you deploy.' },
  doubtful: {
    ko: '오류는 없지만 확인하지 못한 서비스가 있어요: {names}.',
    en: "No errors found, but {names} couldn't be checked.",
  },
  thisUpdate: { ko: '이번 업데이트', en: 'this update' },
  nextRelease: { ko: '다음 릴리스', en: 'the next release' },
  down: { ko: '{release} 중에 {down} 서비스가 멈춰요.', en: 'During {release}, {down} {n|goes|go} down.' },
  lost: {
    ko: '{release} 중에 {services} 서비스로 가는 요청 {asked}개 중 {lost}개가 실패해요.',
    en: 'During {release}, {lost} of {asked} requests to {services} {lost|fails|fail}.',
  },
  downAndLost: {
    ko: '{release} 중에 {down} 서비스가 멈추고, {services} 서비스로 가는 요청 {asked}개 중 {lost}개가 실패해요.',
    en: 'During {release}, {down} {n|goes|go} down, and {lost} of {asked} requests to {services} {lost|fails|fail}.',
  },
  known: {
    ko: '새로 생기는 문제는 없지만 기존 위험이 {n}개 남아 있어요.',
    en: 'No new problems, but {n} {n|known risk remains|known risks remain}.',
  },
  guessed: {
    ko: '리허설의 추측이 맞다면 오류는 없어요.',
    en: "No errors found, provided that the rehearsal's guesses are right.",
  },
  unsure: { ko: '오류는 찾지 못했어요.', en: 'No errors found.' },
  passes: { ko: '배포해도 좋아요.', en: 'OK to deploy.' },
} satisfies Record<string, Text>;

const isInterruption = ({ kind }: Finding): boolean => kinds.get(kind)?.topic === 'interruption';

/** What the release costs the services that these findings are about. */
function interruptionOf({ release }: Facts, findings: readonly Finding[]): Text | undefined {
  const names = findings.filter(isInterruption).map(({ service }) => service);
  const affected = (release?.services ?? []).filter(({ service }) => names.includes(service));
  const [down, requests] = [affected.filter(({ fewest }) => fewest === 0), failuresOf(affected)];
  if (affected.length === 0) return undefined;
  return say(down.length === 0 ? texts.lost : requests.lost === 0 ? texts.down : texts.downAndLost, {
    ...requests,
    release: release?.isNext ? texts.nextRelease : texts.thisUpdate,
    down: { ko: servicesIn(down), en: servicesIn(down).replace(/, (?=\S+$)/, ' and ') },
    n: down.length,
  });
}

/** Rule 4: the sentence is about the worst that the report contains. */
function sentenceOf(facts: Facts, findings: readonly Finding[], hasGuessed: boolean): Text {
  const { refusal, notUp, unchecked = [], missingFiles } = facts;
  if (missingFiles)
    return say(texts.missing, { names: shortList(missingFiles.map(({ path }) => path)), n: missingFiles.length });
  const { shown, more, existing, general, accepted } = selectionOf({ findings });
  const caused = [...shown, ...more];
  const [[worst] = [], ...others] = caused.filter(([{ severity }]) => severity === 'error');
  if (worst) {
    const { headline = worst.what, topic } = kinds.get(worst.kind) ?? {};
    const values = { headline: say(headline, { service: worst.service ?? '' }), n: others.length };
    return topic === 'refusal' ? texts.refused : say(others.length > 0 ? texts.failsMore : texts.fails, values);
  }
  if (refusal !== undefined) return texts.untried;
  const about = (topic: string, some: readonly Finding[]) =>
    some.filter(({ kind, severity }) => severity === 'warning' && kinds.get(kind)?.topic === topic);
  const naming = (text: Text, some: readonly { service?: string }[]) =>
    some[0] && say(text, { names: servicesIn(some) });
  const counting = (text: Text, { length: n }: readonly unknown[]) => (n > 0 ? say(text, { n }) : undefined);
  const isUnsure = ({ severity, kind, guess }: Finding) => severity !== 'risk' || guess || kind === 'unset-variable';
  const doubt = naming(texts.doubtful, [...notUp, ...unchecked, ...about('failure', general.flat())]);
  const ofKind = (name: string, some: readonly Finding[]) => some.filter(({ kind }) => kind === name);
  const warning =
    naming(texts.data, about('data', shown[0] ?? [])) ??
    naming(texts.noRoutes, ofKind('old-client', caused.flat())) ??
    naming(texts.localImage, ofKind('local-image', caused.flat())) ??
    (caused.flat().every(isInterruption) ? doubt : undefined) ??
    counting(texts.warns, caused);
  if (warning) return joined(warning, interruptionOf(facts, caused.flat()));
  return (
    counting(texts.known, [...existing, ...accepted]) ??
    (hasGuessed ? texts.guessed : undefined) ??
    (findings.some((each) => isUnsure(each) || kinds.get(each.kind)?.topic === 'data') ? texts.unsure : texts.passes)
  );
}

/**
 * @param findings the most severe first
 * @param hasGuessed whether the rehearsal has supplied something that the deployment needs
 */
export function verdictOf(facts: Facts, findings: readonly Finding[], hasGuessed = false): RehearsalVerdict {
  const has = (level: 'error' | 'warning'): boolean => findings.some((finding) => failsOn(finding, level));
  const outcome = has('error') ? 'fails' : has('warning') || facts.refusal !== undefined ? 'warns' : 'passes';
  const isAccepted = findings.some(
    ({ kind, accepted }) => accepted !== undefined && kinds.get(kind)?.topic === 'refusal',
  );
  // A refusal that is no error rests on a guess, and nothing after it was tried.
  const isUntried = facts.refusal !== undefined && outcome !== 'fails' && !isAccepted;
  return {
    outcome: facts.missingFiles || isUntried ? 'unchecked' : outcome,
    text: sentenceOf(facts, findings, hasGuessed),
  };
}
