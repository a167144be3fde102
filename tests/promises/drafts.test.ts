import { expect, test } from 'vitest';
import type { KeyValueStore } from '../../src/client/storage/backend.ts';
import { StoredDraft } from '../../src/client/storage/stored-draft.ts';
import { exerciseIn, serialize } from '../../src/features/workshop/ui/editor/draft.ts';
import { draftKey, moveExercises, readStoredDraft } from '../../src/features/workshop/ui/editor/migrate.ts';

/* The workshop's drafts as version 1 stored them. */

const storeOf = (entries: Map<string, string>): KeyValueStore => ({
  keys: () => [...entries.keys()],
  get: (key) => entries.get(key),
  set: (key, value) => void entries.set(key, value),
  delete: (key) => void entries.delete(key),
});

const lessonWith = (yaml: string): string => serialize({ id: 'mine', files: new Map([['lab.yaml', yaml]]) });
const exercise = '{"title":"Mine","steps":[{"title":"a","checks":[["conv","shop",6]],"solution":["ls"]}]}';

test.each([
  ['no lesson', [], ['Mine', '{ cut']],
  ['a lesson', [[draftKey, lessonWith('')]], [undefined, 'Mine', '{ cut']],
] as const)('exercises join the other drafts of an author who has %s', async (_, lesson, expected) => {
  const entries = new Map([...lesson, ['swarmbox:workshop', exercise], ['earlier/swarmbox:workshop/5', '{ cut']]);
  expect(await moveExercises(storeOf(entries))).toBe(true);
  expect(await moveExercises(storeOf(entries))).toBe(false);
  const stored = new StoredDraft(storeOf(entries), draftKey);
  await stored.settled;
  const drafts = [stored.text!, ...stored.earlier.value.map(({ text }) => text)];
  expect(drafts.map((text) => exerciseIn(readStoredDraft(text)!))).toEqual(
    expected.map((each): unknown =>
      each === 'Mine' ? (expect.stringContaining('{ "service": "shop", "running": 6 }') as unknown) : each,
    ),
  );
});

test('an exercise stays where it is if the storage refuses its new form', async () => {
  const entries = new Map([['swarmbox:workshop', exercise]]);
  const set: KeyValueStore['set'] = (key, value) => {
    if (value.length > exercise.length) throw new Error('full');
    entries.set(key, value);
  };
  await moveExercises({ ...storeOf(entries), set });
  expect([...entries]).toEqual([['swarmbox:workshop', exercise]]);
});

test("a lesson's positional checks become named ones, and the rest of its YAML stays as it was typed", () => {
  const yaml = (...checks: string[]): string => `swarm: [leader]  # one host
setup:
  - until: ${checks[0]}
steps:
  up:
    checks:
      - ${checks[1]} # two
      - seen: ${checks[2]}
      - [seen, [svc, web], its birth]
      - ${checks[3]}
    solution: [swarm]
`;
  const before = yaml('[svc, web]', "[running, web, '>=', 2]", '[pending, web]', '- svc\n        - db');
  expect(readStoredDraft(lessonWith(before))!.files.get('lab.yaml')).toBe(
    yaml('{ service: web }', '{ tasks: web, running: ">= 2" }', '{ tasks: web, pending: true }', '{ service: db }'),
  );
});
