import { languages, say, type Text } from '../../../i18n/text.ts';
import { nearest } from '../../../text/nearest.ts';
import type { Predicate } from '../../checks/predicate.ts';
import type { Step } from '../../model/schema.ts';

/* Checks that the solution meets, but that a reader would also meet without doing what the author asks. */

export const onlyQuestionLeft: Text = {
  ko: '명령을 실행하지 않아도 질문 말고는 모두 맞아요. 풀이가 바꾸는 것을 확인하는 조건을 추가하세요',
  en: 'all but the question hold before the reader has run anything. Add a check for what the solution changes',
};
const neverExists: Text = {
  ko: '이 실습에는 {name} 서비스가 없어요. 혹시 "{meant}" 아닌가요? 이름이 맞다면 이 단계의 목표에도 적어 주세요',
  en: 'this lab never has a service {name}. Did you mean "{meant}"? If the name is right, mention it in the step\'s goal',
};

/**
 * A check that something doesn't happen always holds if the service's name is misspelled. A name in the step's goal is
 * meant as it's written: it may be one that the reader must not use.
 * @param services all that have existed in the lab
 */
export function misspelledServices({ name: check }: Predicate, { goal }: Step, services: readonly string[]): Text[] {
  const named = new Set(check.match(/(?<=\b(?:service|tasks)[\w.-]*\()[\w.-]+/g));
  const inGoal = languages.flatMap((language) => goal[language].match(/[\w.-]*\w/g) ?? []);
  return [...named].flatMap((name) => {
    const meant = services.includes(name) || inGoal.includes(name) ? undefined : nearest(name, services);
    return meant === undefined ? [] : say(neverExists, { name, meant });
  });
}
