import { expect, test } from 'vitest';
import type { Comparison } from '../../../../src/features/rehearsal/model/convert/compare/index.ts';
import { text } from '../../../../src/i18n/text.ts';
import type { Report } from '../../../../src/features/rehearsal/ui/state/saved-draft.ts';
import { RehearsalSession } from '../../../../src/features/rehearsal/ui/state/session.ts';
import { headlineOf } from '../../../../src/features/rehearsal/ui/Verdict.tsx';
import { rehearsalWords } from '../../../../src/features/rehearsal/words/index.ts';

test.each<[Comparison['verdict'], string, string]>([
  ['same', 'passes', 'passes'],
  ['fault', 'passes', 'warns'],
  ['fault', 'fails', 'fails'],
  ['loses-data', 'passes', 'fails'],
])('a comparison that says %s makes a rehearsal that %s one that %s', (verdict, rehearsed, outcome) => {
  const session = new RehearsalSession(() => () => undefined);
  const rehearsal = { verdict: { outcome: rehearsed, text: text('결과', 'Result') }, upAfter: 1 };
  session.report.value = { rehearsal } as Report;
  session.comparison.value = { verdict, summary: text('차이', 'Differences'), differences: [] };
  expect(headlineOf(session, 'en', rehearsalWords.en).outcome).toBe(outcome);
});
