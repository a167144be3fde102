import { currentTranslation } from './current-translation.ts';
import type { Locale } from './index.ts';

/**
 * A section whose English side gives way to the page's translation, apart from the strings that a course can't
 * translate. The site's build wraps every section (plugin.ts).
 */
export function translatable<T>(name: string, section: Record<Locale, T>): Record<Locale, T> {
  const merged = new WeakMap<object, T>();
  return {
    ko: section.ko,
    get en() {
      const translated = currentTranslation()?.sections[name] as object | undefined;
      if (!translated) return section.en;
      // Components compare their words by identity.
      if (!merged.has(translated)) merged.set(translated, { ...section.en, ...translated });
      return merged.get(translated)!;
    },
  };
}
