import { say, type Text } from '../../../lessons/model/text.ts';
import { kinds } from './findings/kinds.ts';
import type { Facts, Finding, Verdict } from './types.ts';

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
    en: 'Not safe to deploy: {headline}, and {n|more error/more errors}.',
  },
  refused: { ko: 'Docker가 이 배포를 거부해요.', en: 'Docker would refuse this deployment.' },
  untried: {
    ko: '리허설에서는 Docker가 배포를 거부해서 더 확인하지 못했어요.',
    en: "Couldn't be checked: Docker refused the deployment in the rehearsal.",
  },
  doubtful: {
    ko: '오류는 없지만 리허설에서 뜨지 않은 서비스가 있어요: {names}.',
    en: "No errors found, but {names} didn't come up in the rehearsal.",
  },
  warns: { ko: '배포할 수 있지만 경고가 {n}개 있어요.', en: 'OK to deploy, with {n|warning/warnings}.' },
  passes: { ko: '배포해도 좋아요.', en: 'OK to deploy.' },
} satisfies Record<string, Text>;

/** @param findings the most severe first */
export function verdictOf({ refusal, notUp, unchecked = [] }: Facts, findings: readonly Finding[]): Verdict {
  const open = findings.filter(({ accepted }) => accepted === undefined);
  const [worst, ...others] = open.filter(({ severity }) => severity === 'error');
  const warnings = open.filter(({ severity }) => severity === 'warning');
  if (worst) {
    const { headline = worst.what, isRefusal } = kinds.get(worst.kind) ?? {};
    const values = { headline: say(headline, { S: worst.service ?? '' }), n: others.length };
    return {
      outcome: 'fails',
      text: isRefusal ? texts.refused : say(others.length > 0 ? texts.failsMore : texts.fails, values),
    };
  }
  if (refusal !== undefined) return { outcome: 'warns', text: texts.untried };
  const isDoubtful = ({ service }: { readonly service: string }): boolean =>
    warnings.some((each) => each.service === service && kinds.get(each.kind)?.isFailure);
  const names = [...notUp.filter(isDoubtful), ...unchecked].map(({ service }) => service);
  const outcome = warnings.length > 0 ? 'warns' : 'passes';
  if (names.length > 0)
    return {
      outcome,
      text: say(texts.doubtful, { names: names.length > 3 ? `${names.slice(0, 3).join(', ')} …` : names.join(', ') }),
    };
  return { outcome, text: warnings.length > 0 ? say(texts.warns, { n: warnings.length }) : texts.passes };
}
