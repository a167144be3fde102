import { say, type Text } from '../lessons/text.ts';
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
  fails: { ko: '배포하면 문제가 생겨요. 오류가 {n}개 있어요.', en: 'Not safe to deploy: {n|error/errors}.' },
  refused: { ko: 'Docker가 이 배포를 거부해요.', en: 'Docker would refuse this deployment.' },
  warns: { ko: '배포할 수 있지만 경고가 {n}개 있어요.', en: 'OK to deploy, with {n|warning/warnings}.' },
  passes: { ko: '배포해도 좋아요.', en: 'OK to deploy.' },
} satisfies Record<string, Text>;

export function verdictOf({ refusal }: Facts, findings: readonly Finding[]): Verdict {
  const open = findings.filter(({ accepted }) => accepted === undefined);
  const errors = open.filter(({ severity }) => severity === 'error').length;
  const warnings = open.filter(({ severity }) => severity === 'warning').length;
  if (errors > 0)
    return { outcome: 'fails', text: refusal === undefined ? say(texts.fails, { n: errors }) : texts.refused };
  if (warnings > 0) return { outcome: 'warns', text: say(texts.warns, { n: warnings }) };
  return { outcome: 'passes', text: texts.passes };
}
