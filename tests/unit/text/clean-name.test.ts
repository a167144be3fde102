import { expect, onTestFinished, test, vi } from 'vitest';
import { cleanName } from '../../../src/text/clean-name.ts';

test('without Intl.Segmenter, a shortened name still keeps the marks of its letters', () => {
  vi.stubGlobal('Intl', Object.create(Intl, { Segmenter: { value: undefined } }));
  onTestFinished(() => void vi.unstubAllGlobals());
  expect(cleanName('नमिता', 2)).toBe('नमि');
});
