import { expect, test } from 'vitest';
import { fill, fillPlain, languages } from '../../../src/i18n/text.ts';
import { frameWords } from '../../../src/ui/embedded/frame-page.ts';
import { embedWords } from '../../../src/ui/words/sections.ts';

test.each(languages)("a poster's words in %s need no more than fillPlain", (language) => {
  for (const word of [...frameWords, 'hosts', 'steps', 'minutes'] as const)
    for (const n of [0, 1, 2]) {
      const [template, values] = [embedWords[language][word], { n, name: '{n} $&' }];
      expect(fillPlain(template, values)).toBe(fill(template, values, language));
    }
});
