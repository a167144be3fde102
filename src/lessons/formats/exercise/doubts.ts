import { say, type Text } from '../../../i18n/text.ts';
import { nearest } from '../../../text/nearest.ts';
import type { Predicate } from '../../checks/predicate.ts';

/* Checks that pass their proof, but probably don't check what their author meant. */

export const onlyQuestionLeft: Text = {
  ko: '명령을 실행하지 않아도 질문 말고는 모두 맞아요',
  en: 'all but the question hold before the reader has run anything',
};
const neverExists: Text = {
  ko: '이 실습에는 {name} 서비스가 없어요. 혹시 "{meant}" 아닌가요?',
  en: 'this lab never has a service {name}. Did you mean "{meant}"?',
};

/** A check that something doesn't happen always holds if the service's name is misspelled. */
export function misspelledServices({ name: check }: Predicate, services: readonly string[]): Text[] {
  const named = new Set(check.match(/(?<=\b(?:service|tasks)[\w.-]*\()[\w.-]+/g));
  return [...named].flatMap((name) => {
    const meant = services.includes(name) ? undefined : nearest(name, services);
    return meant === undefined ? [] : say(neverExists, { name, meant });
  });
}
