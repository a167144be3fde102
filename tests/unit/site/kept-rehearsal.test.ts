import { afterEach, expect, test, vi } from 'vitest';
import { cureOf, rehearse } from '../../../src/rehearsal/index.ts';
import { rehearsalText } from '../../../src/site/derived/rehearsal-text.ts';
import { keepRehearsal, keptRehearsal, type KeptRehearsal } from '../../../src/site/state/kept-rehearsal.ts';
import { memoryStorage } from './memory-storage.ts';

const text = 'services:\n  web:\n    image: nginx:1.27\n    container_name: a\n';
const files = [{ name: 'shop.yml', text }];
const rehearsal = await rehearse({ name: 'shop', stack: { files }, onlyChanges: true });
const done = { task: { name: 'shop', files }, result: { rehearsal, cure: cureOf(rehearsal.findings) } };
const kept: KeptRehearsal = {
  fields: { name: 'shop', stack: text, before: '', swarm: '' },
  done,
  open: [false, true],
  top: -300,
};

afterEach(() => vi.unstubAllGlobals());

/** Storage for this many characters. */
function storageOf(room: number): void {
  const storage = memoryStorage();
  const { setItem } = storage;
  storage.setItem = (key, value) => {
    if (value.length > room) throw new DOMException('full', 'QuotaExceededError');
    setItem(key, value);
  };
  vi.stubGlobal('sessionStorage', storage);
}

test('a rehearsal is kept as it is, or without what does not fit', () => {
  const sizeOf = (value: unknown): number => JSON.stringify(value).length;
  const labs = sizeOf(rehearsal.scripts);
  storageOf(sizeOf(kept));
  keepRehearsal(kept);
  expect(keptRehearsal()).toEqual(JSON.parse(JSON.stringify(kept)));
  storageOf(sizeOf(kept) - labs + 2);
  keepRehearsal(kept);
  expect(keptRehearsal()?.done?.result.rehearsal).toMatchObject({ scripts: {}, name: 'shop' });
  storageOf(1_000);
  keepRehearsal(kept);
  expect(keptRehearsal()).toEqual({ ...kept, done: undefined });
});

test('what does not fit at all replaces what was kept before, and an empty form keeps nothing', () => {
  storageOf(1_000);
  keepRehearsal({ ...kept, done: undefined });
  expect(keptRehearsal()?.fields.stack).toBe(text);
  keepRehearsal({ ...kept, fields: { ...kept.fields, stack: 'a'.repeat(2_000) } });
  expect(keptRehearsal()).toBeUndefined();
  keepRehearsal({ ...kept, fields: { ...kept.fields, stack: '' }, done: undefined });
  expect(keptRehearsal()).toBeUndefined();
});

test('a page without storage works', () => {
  vi.stubGlobal('sessionStorage', undefined);
  keepRehearsal(kept);
  expect(keptRehearsal()).toBeUndefined();
});

test('the file with all cures comes with the commands that it needs', () => {
  const cure = { lines: 'version: "3.8"', commands: ['sed -i.old 1s/3.3/3.8/ shop.yml'] };
  const findings = [...rehearsal.findings, ...rehearsal.findings];
  const report = rehearsalText({ ...done, result: { rehearsal: { ...rehearsal, findings }, cure } }, 'en');
  expect(report.split('## Everything that helps')[1]).toContain(cure.commands[0]);
});

test('a report is saved as Markdown, in the language of the page', () => {
  const english = rehearsalText(done, 'en');
  expect(english).toMatch(/^# Rehearsal of shop\n\n/);
  expect(english).toContain('1. Line 4: `container_name: …`\n\n   ');
  expect(english).toContain('## What changes\n');
  expect(english).toContain('- **web** is made');
  expect(rehearsalText(done, 'ko')).toContain('- **web** 새로 만들어져요');
});
