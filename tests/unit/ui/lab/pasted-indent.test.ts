import { expect, test } from 'vitest';
import { replacedBlanks } from '../../../../src/ui/lab/editor/pasted-indent.ts';

test.each([
  { before: '    ', pasted: '    deploy:\n      replicas: 2', blanks: 4 },
  { before: '      ', pasted: '    deploy:', blanks: 6 },
  // The text was selected from its first letter on.
  { before: '    ', pasted: 'deploy:\n      replicas: 2', blanks: 0 },
  { before: '    image: ', pasted: ' nginx', blanks: 0 },
  { before: '', pasted: '    deploy:', blanks: 0 },
  { before: '    ', pasted: '  ', blanks: 0 },
])('$pasted after "$before" replaces $blanks blanks', ({ before, pasted, blanks }) => {
  expect(replacedBlanks(before, pasted)).toBe(blanks);
});
