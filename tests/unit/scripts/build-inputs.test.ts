import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { hashOfInputs } from '../../../scripts/build/inputs.ts';
import { writeFiles } from '../../../src/publish/write-site.ts';

const stages = ['toolkit', 'recordings', 'site'] as const;

it.each([
  ['tests/unit/new.test.ts', []],
  ['content/one/en.mdx', ['site']],
  ['content/one/files/.env', ['site']],
  ['docs/design.md', ['site']],
  ['content/pages/glossary/en.mdx', ['toolkit', 'site']],
  ['src/ui/lab/map/map.module.css', ['toolkit', 'site']],
  ['package.json', ['toolkit', 'site']],
  ['content/one/lab.ts', stages],
  ['src/emulator/sim/clock.ts', stages],
  ['package-lock.json', stages],
])('a change to %s outdates %j', (file, expected) => {
  const root = mkdtempSync(join(tmpdir(), 'swarmbox-inputs-'));
  onTestFinished(() => rmSync(root, { recursive: true }));
  writeFiles(root, [[file, 'old']]);
  const before = stages.map((stage) => hashOfInputs(stage, root));
  writeFiles(root, [[file, 'new']]);
  expect(stages.filter((stage, i) => hashOfInputs(stage, root) !== before[i])).toEqual(expected);
});
