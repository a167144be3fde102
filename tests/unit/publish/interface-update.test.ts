import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { withNewStrings } from '../../../src/publish/interface/template.ts';
import { englishStrings } from '../../../src/site/render/interface-strings.ts';
import { readInterface } from '../../support/interface.ts';

test('an update adds what a file lacks, and keeps its translations, comments and unknown keys', () => {
  const { text } = withNewStrings('common:\n  # ask Kim\n  goal: Ziel\n  gone: Weg\nmenu:\n');
  expect(text).toContain('  # ask Kim\n  goal: Ziel\n');
  const common = { ...(englishStrings['common'] as object), goal: 'Ziel', gone: 'Weg' };
  expect(parse(text)).toEqual({ ...englishStrings, common });
  expect(withNewStrings(text)).toEqual({ text, added: 0 });
});

test('a file from version 0.1.0 shows the same after an update', () => {
  const old = readFileSync('tests/promises/stored/interface-0.1.0.yaml', 'utf8').replaceAll(/"$/gm, '!"');
  const { text, added } = withNewStrings(old);
  expect(added).toBeGreaterThan(500);
  expect(readInterface(text).translation).toEqual(readInterface(old).translation);
});
