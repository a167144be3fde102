import { say, type Language, type Text } from '../../../i18n/text.ts';

const words = {
  clean: { en: 'clean', ko: '부작용 없음' },
  one: { en: '1 side effect', ko: '부작용 1건' },
  several: { en: '{n} side effects', ko: '부작용 {n}건' },
} as const satisfies Readonly<Record<string, Text>>;

/**
 * Adds to a result whether the repair was clean: "Resolved in 2:08 · 4 side effects".
 * @param sideEffects undefined if the incident wasn't resolved, or the repair hasn't been checked for any
 */
export function withQuality(result: string, sideEffects: number | undefined, language: Language): string {
  if (sideEffects === undefined) return result;
  const quality = [words.clean, words.one][sideEffects] ?? say(words.several, { n: sideEffects });
  return `${result} · ${quality[language]}`;
}
