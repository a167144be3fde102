import { afterEach, expect, test, vi } from 'vitest';
import type { Rehearsal } from '../../../../src/features/rehearsal/model/index.ts';
import { emptyDraft, taskOf, type Draft } from '../../../../src/features/rehearsal/ui/state/draft.ts';
import {
  keepRehearsal,
  keptRehearsal,
  takeHandedOver,
} from '../../../../src/features/rehearsal/ui/state/saved-draft.ts';
import { exampleProject, examples } from '../../../../src/features/rehearsal/ui/state/examples.ts';
import { memoryStorage } from '../../ui/memory-storage.ts';
import { handOverStack } from '../../../../src/ui/storage/handed-over-stack.ts';

const stack = 'services:\n  web:\n    image: nginx:$TAG\n';
const draft: Draft = { ...emptyDraft, name: 'shop', stack, variables: { TAG: '1.27' }, prune: true };
const report = { task: taskOf(draft), rehearsal: { name: 'x'.repeat(2_000) } as Rehearsal, hidden: {} as Rehearsal };

afterEach(() => vi.unstubAllGlobals());

/** Storage for values of this many characters. */
function storageOf(room: number): Storage {
  const storage = memoryStorage();
  const { setItem } = storage;
  storage.setItem = (key, value) => {
    if (value.length > room) throw new DOMException('full', 'QuotaExceededError');
    setItem(key, value);
  };
  vi.stubGlobal('sessionStorage', storage);
  return storage;
}

test('the draft outlives a new release, but the report does not', () => {
  storageOf(Infinity);
  expect(keepRehearsal({ draft, report }, 'one')).toBe(true);
  expect(keptRehearsal('one')).toEqual({ draft, report });
  expect(keptRehearsal('two')).toEqual({ draft });
});

test('without enough room, the report goes first', () => {
  storageOf(1_000);
  expect(keepRehearsal({ draft, report }, '')).toBe(true);
  expect(keptRehearsal('')).toEqual({ draft });
  expect(keepRehearsal({ draft: { ...draft, stack: stack.repeat(100) } }, '')).toBe(false);
  expect(keptRehearsal('')).toBeUndefined();
});

test('an imported swarm is never stored, and neither is its report', () => {
  storageOf(Infinity);
  expect(keepRehearsal({ draft: { ...draft, swarm: '[]' }, report }, '')).toBe(true);
  expect(keptRehearsal('')).toEqual({ draft });
});

test.each(Object.entries(examples))('the example %s is stored whole', (_, example) => {
  storageOf(Infinity);
  keepRehearsal({ draft: { ...emptyDraft, ...example, texts: exampleProject } }, '');
  expect(keptRehearsal('')?.draft).toEqual({ ...emptyDraft, ...example, texts: exampleProject });
});

test('a draft from the former form opens with all its fields', () => {
  const fields = { name: 'shop', stack: stack.replaceAll('\n', '\r\n'), before: 'services: {}', swarm: '[]' };
  const former = { fields, done: { result: { rehearsal: { findings: [] } } }, open: [true], top: -300 };
  storageOf(Infinity).setItem('swarmbox:rehearsal:2', JSON.stringify(former));
  expect(keptRehearsal('')).toEqual({ draft: { ...emptyDraft, ...fields, stack, target: 'imported' } });
  keepRehearsal({ draft }, '');
  expect(keptRehearsal('')).toEqual({ draft });
});

test('the defaults in an older draft are not taken for choices', () => {
  storageOf(Infinity).setItem('swarmbox:rehearsal:3', JSON.stringify({ draft: { name: 'stack', nodes: 3, stack } }));
  expect(keptRehearsal('')).toEqual({ draft: { ...emptyDraft, stack } });
  keepRehearsal({ draft: { ...draft, name: 'stack', nodes: 3 } }, '');
  expect(keptRehearsal('')?.draft).toMatchObject({ name: 'stack', nodes: 3 });
});

test('a file from another page is taken once, and leaves the draft alone', () => {
  storageOf(Infinity);
  keepRehearsal({ draft }, '');
  handOverStack({ name: 'blog', stack: 'services: {}' });
  expect(keptRehearsal('')).toEqual({ draft });
  expect(takeHandedOver()).toEqual({ ...emptyDraft, name: 'blog', stack: 'services: {}' });
  expect(takeHandedOver()).toBeUndefined();
});

test('a page without storage works', () => {
  vi.stubGlobal('sessionStorage', undefined);
  expect(keepRehearsal({ draft, report }, '')).toBe(false);
  expect(keptRehearsal('')).toBeUndefined();
});
