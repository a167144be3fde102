import { z } from 'zod';
import { localeOf, type Language, type Text } from '../../i18n/text.ts';

export const text = z.union(
  [z.string().min(1), z.record(z.string(), z.string().min(1))],
  'must be text, or { en: …, ko: … }.',
);
export type TextEntry = z.infer<typeof text>;

/** A text in a YAML file, in both languages of the interface. For `edition`, see `parseTexts`. */
export function textOf(entry: TextEntry, edition: string | undefined): Text {
  if (typeof entry === 'string') return { ko: entry, en: entry };
  const pick = (language: Language): string =>
    (edition !== undefined && localeOf(edition) === language ? entry[edition] : undefined) ??
    entry[language] ??
    entry['en'] ??
    Object.values(entry)[0] ??
    '';
  return { ko: pick('ko'), en: pick('en') };
}
