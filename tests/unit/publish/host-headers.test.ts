import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { addHostHeaders } from '../../../src/publish/host-headers.ts';
import { OutputFolder } from '../../../src/publish/output-folder.ts';

test('a site gets rules for its host, unless the author has their own', () => {
  const folder = mkdtempSync(join(tmpdir(), 'swarmbox-out-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const file = join(folder, '_headers');
  addHostHeaders(folder);
  expect(readFileSync(file, 'utf8')).toContain('immutable');

  writeFileSync(file, '# mine');
  expect(new OutputFolder(folder).problem).toBeUndefined();
  addHostHeaders(folder);
  expect(readFileSync(file, 'utf8')).toBe('# mine');
});
