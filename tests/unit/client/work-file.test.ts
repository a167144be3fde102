// @module-tag slow
import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { afterEach, expect, test } from 'vitest';
import type { LabStore } from '../../../src/client/storage/lab-store.ts';
import { NamedLabs } from '../../../src/features/playground/model/named-labs.ts';
import { progressKey } from '../../../src/client/storage/progress-store.ts';
import { solutionKey, type SavedLab } from '../../../src/client/storage/saved-lab.ts';
import { exportWork, importWork, ownerOfWork } from '../../../src/client/storage/work-file.ts';
import { headerOf, topologyOf, type Input } from '../../../src/lab/index.ts';
import { newProgress, withHint, withStep, type Progress } from '../../../src/lessons/model/progress.ts';
import { fillDatabase, keysIn, newBrowser, restoreBrowser } from './browser-storage.ts';

afterEach(restoreBrowser);

const header = headerOf(topologyOf({ nodes: 1, managers: 1, swarm: true }), 'nodes');
const second = 1_000_000;
const keys = (data: string): Input => ({ type: 'terminal.input', terminal: 'tab:swarm-manager', data });

const mark = (name: string): Input => ({ type: 'mark', name });

function labWith(saved: number, inputs: readonly Input[]): SavedLab {
  const all: Input[] = [mark('step one'), mark('step two'), ...inputs];
  const lines = all.map((input, seq) => ({ at: header.start + seq * second, seq, input }));
  return { header, lines, now: header.start + (lines.length + 60) * second, saved };
}

const lab = (saved: number, typed: string): SavedLab => labWith(saved, [keys(typed)]);
const typedIn = (found: SavedLab | undefined): string[] =>
  (found?.lines ?? []).flatMap(({ input }) => (input.type === 'terminal.input' ? input.data : []));
const typedEarlier = async (store: LabStore): Promise<string[]> =>
  (await store.earlierLabs('nodes')).flatMap((earlier) => typedIn(earlier.lab));
const storedProgress = (): Progress => JSON.parse(localStorage.getItem(progressKey('nodes'))!) as Progress;

/** Switches to a new browser that has this work. */
async function browserWith(labs: Record<string, SavedLab>, progress?: Progress): Promise<LabStore> {
  const store = newBrowser();
  if (progress) localStorage.setItem(progressKey(progress.lesson), JSON.stringify(progress));
  for (const [key, each] of Object.entries(labs)) await store.update((all) => all.put(key, each));
  return store;
}

async function fileOf(store: LabStore): Promise<string> {
  const { text, skipped } = await exportWork(store);
  expect(skipped).toEqual([]);
  return text;
}

test('all work moves to another browser in one file', async () => {
  const labs = { nodes: lab(5, '한글\r'), 'earlier/nodes/4': lab(4, 'before\r') };
  const from = await browserWith(labs, withStep(newProgress('nodes'), 'one', 'solved'));
  localStorage.setItem('starlight-theme', 'dark');
  for (const key of ['class', 'classes', 'people', 'profile'])
    localStorage.setItem(`swarmbox:${key}`, '{"token":"secret"}');
  const file = await fileOf(from);
  expect(file).not.toContain('secret');

  const to = newBrowser();
  // Windows programs save files with a byte-order mark and their own line ends.
  expect(await importWork(to, `\ufeff${file.replaceAll('\n', '\r\n')}`)).toEqual({
    labs: 1,
    lessons: 1,
    rivals: 0,
    skipped: [],
  });
  expect(storedProgress().steps).toEqual({ one: 'solved' });
  expect(localStorage.getItem('starlight-theme')).toBe('dark');
  expect(typedIn(await to.load('nodes'))).toEqual(['한글\r']);
  expect(await typedEarlier(to)).toEqual(['before\r']);
  // Importing the same file again changes nothing.
  await importWork(to, file);
  expect(await keysIn(to)).toHaveLength(2);
});

test.each([
  ['newer', 9, 'theirs', 'ours'],
  ['older', 1, 'ours', 'theirs'],
])('if both have a lab and the file’s is %s, the newer opens and the other stays', async (_, saved, opens, stays) => {
  const theirs = { ...withHint(withStep(newProgress('nodes'), 'one', 'solved'), 'two', 1), at: 'two' };
  const ours = { ...withStep(withStep(newProgress('nodes'), 'one', 'begun'), 'two', 'shown'), at: 'one' };
  const file = await fileOf(await browserWith({ nodes: lab(saved, 'theirs') }, theirs));
  const to = await browserWith({ nodes: lab(5, 'ours') }, ours);
  await importWork(to, file);
  expect(typedIn(await to.load('nodes'))).toEqual([opens]);
  expect(await typedEarlier(to)).toEqual([stays]);
  expect(storedProgress()).toMatchObject({
    steps: { one: 'solved', two: 'shown' },
    hints: { two: 1 },
    at: 'two',
  });
});

test('an older lab that has solved further steps opens, at its own step, and open tabs hear of it', async () => {
  const solved = labWith(1, [keys('theirs'), { type: 'mark', name: 'goal two' }, { type: 'mark', name: 'step three' }]);
  const file = await fileOf(await browserWith({ nodes: solved }, withStep(newProgress('nodes'), 'two', 'solved')));
  const to = await browserWith({ nodes: lab(5, 'ours') }, withStep(newProgress('nodes'), 'two', 'begun'));
  const told: string[] = [];
  await importWork(to, file, '', { postMessage: (name) => told.push(name) });
  expect([typedIn(await to.load('nodes')), await typedEarlier(to)]).toEqual([['theirs'], ['ours']]);
  expect([storedProgress().at, told]).toEqual(['three', ['nodes']]);
});

test.each([
  ['is at an earlier step', [keys('ours'), mark('step three'), mark('step four')], [keys('theirs')], 'four'],
  [
    'has solved a step that was skipped here',
    [mark('step three'), keys('ours')],
    [keys('theirs'), mark('goal two')],
    'three',
  ],
  ['has yet to solve the step', [keys('ours'), mark('goal two')], [keys('theirs')], 'two'],
  [
    'has less of the same work',
    [keys('theirs'), keys('ours')],
    [keys('theirs'), { type: 'terminal.close', terminal: 't' }],
    'two',
  ],
  ['is of a revision with other steps', [mark('step new'), keys('ours')], [mark('step old'), keys('theirs')], 'new'],
] satisfies [string, Input[], Input[], string][])(
  'a newer lab that %s moves nobody back',
  async (_, ours, theirs, at) => {
    const file = await fileOf(await browserWith({ nodes: labWith(9, theirs) }, { ...newProgress('nodes'), at: 'two' }));
    const to = await browserWith({ nodes: labWith(5, ours) }, { ...newProgress('nodes'), at });
    expect(await importWork(to, file)).toMatchObject({ rivals: 1 });
    expect([await to.load('nodes'), storedProgress().at]).toEqual([labWith(5, ours), at]);
    expect(await typedEarlier(to)).toEqual(['theirs']);
  },
);

test.each([
  ['four', undefined, 'four'],
  ['two', ['theirs'], 'three'],
])('without a lab, a learner at step %s only moves forward', async (at, typed, next) => {
  const theirs = labWith(9, [keys('theirs'), mark('step three')]);
  const file = await fileOf(await browserWith({ nodes: theirs }, { ...newProgress('nodes'), at: 'three' }));
  const to = await browserWith({}, { ...newProgress('nodes'), at });
  await importWork(to, file);
  const opened = await to.load('nodes');
  expect([opened && typedIn(opened), storedProgress().at]).toEqual([typed, next]);
  expect(await typedEarlier(to)).toEqual(typed ? [] : ['theirs']);
});

test('a named lab whose name means another lab here gets a number, only once', async () => {
  const theirs = { 'start Mine': lab(1, 'a'), 'lab Mine': lab(9, 'theirs'), 'earlier/lab Mine/2': lab(2, 'b') };
  const file = await fileOf(await browserWith(theirs));
  const to = await browserWith({ 'start Mine': lab(1, 'c'), 'lab Mine': lab(5, 'ours') });
  for (let i = 0; i < 2; i++) await importWork(to, file);
  expect(await keysIn(to)).toEqual(['earlier/lab Mine 2/2', 'lab Mine', 'lab Mine 2', 'start Mine', 'start Mine 2']);
  expect(typedIn(await to.load('lab Mine'))).toEqual(['ours']);
});

test.each([
  ['a file of something else', () => '{"name":"x"}', 'other'],
  ['no JSON', () => 'hello', 'other'],
  ['a file that ends early', (file: string) => file.slice(0, -40), 'damaged'],
  ['a later format', (file: string) => file.replace('"swarmbox": 1', '"swarmbox": 2'), 'newer'],
])('%s is refused, and nothing changes', async (_, change, fault) => {
  const file = await fileOf(await browserWith({ nodes: lab(5, 'ls\r') }, newProgress('nodes')));
  const to = newBrowser();
  await expect(importWork(to, change(file))).rejects.toMatchObject({ fault });
  expect(await keysIn(to)).toEqual([]);
  expect(localStorage).toHaveLength(0);
});

test('a damaged lab is skipped and named, and the rest is imported', async () => {
  const file = await fileOf(await browserWith({ nodes: lab(5, 'a'), stacks: lab(5, 'b') }, newProgress('nodes')));
  const to = newBrowser();
  const result = await importWork(to, file.replace(/("lab": ".{21})./, '$1!'));
  expect(result).toMatchObject({ labs: 1, lessons: 1, skipped: [{ name: 'nodes' }] });
  expect(await keysIn(to)).toEqual(['stacks']);
});

test.each([0, 1])('an import with room for %i of 2 labs reports full storage, and deletes nothing', async (room) => {
  const file = await fileOf(await browserWith({ nodes: lab(9, 'theirs') }));
  const to = await browserWith({ nodes: lab(5, 'ours') });
  fillDatabase(room);
  expect(await importWork(to, file)).toMatchObject({
    labs: 0,
    skipped: [{ name: 'nodes', cause: { problem: 'full' } }],
  });
  expect(await keysIn(to)).toEqual(['nodes']);
  expect(typedIn(await to.load('nodes'))).toEqual(['ours']);
});

/** A file with 600 kB of text that looks random, so that it hardly compresses. */
function largeFile(name: string): Input {
  const content = createHash('shake256', { outputLength: 450_000 }).update(name).digest('base64');
  return { type: 'file.write', host: 'swarm-manager', path: `/root/${name}`, content };
}

test.each([
  ['two large files', () => [largeFile('a'), largeFile('b')]],
  ['more than 20,000 inputs', () => Array.from({ length: 20_001 }, (_, i) => keys(`echo ${i}\r`))],
])('a lab with %s is exported and imported whole', async (_, inputs) => {
  const large = labWith(5, inputs());
  const file = await fileOf(await browserWith({ nodes: large }));
  const to = newBrowser();
  expect(await importWork(to, file)).toMatchObject({ labs: 1, skipped: [] });
  expect(await to.load('nodes')).toEqual(large);
});

test('a file of an earlier release is imported whole', async () => {
  // Commit 8a87251 wrote this file. Learners keep such files, so never regenerate it.
  const file = readFileSync(new URL('earlier-work-file.json', import.meta.url), 'utf8');
  const to = newBrowser();
  expect(await importWork(to, file)).toEqual({ labs: 2, lessons: 1, rivals: 0, skipped: [] });
  expect(storedProgress().steps).toEqual({ one: 'solved' });
  expect(localStorage.getItem('starlight-theme')).toBe('dark');
  expect(typedIn(await to.load('nodes'))).toEqual(['echo 한글\r']);
  expect(await typedEarlier(to)).toEqual(['echo earlier\r']);
  expect(typedIn(await to.load(solutionKey('nodes', 'one')))).toEqual(['echo solved\r']);
  const named = new NamedLabs(to);
  expect(await named.list()).toMatchObject([{ name: 'Mine', saved: 7 }]);
  expect(typedIn(await named.startOf('Mine'))).toEqual(['echo start\r']);
  expect(typedIn(await to.load('lab Mine'))).toEqual(['echo mine\r']);
});

test('work can only be imported into the course that it came from', async () => {
  const { text } = await exportWork(await browserWith({ nodes: lab(1, 'ls') }), 'course:mine:');
  await expect(importWork(newBrowser(), text)).rejects.toMatchObject({ fault: 'other' });
  await expect(importWork(newBrowser(), text, 'course:yours:')).rejects.toMatchObject({ fault: 'other' });
  expect(await importWork(newBrowser(), text, 'course:mine:')).toMatchObject({ labs: 1 });
});

test("a file says whose work it has, unless that is the browser's owner", async () => {
  const store = await browserWith({ nodes: lab(5, 'ls\r') });
  expect(ownerOfWork((await exportWork(store, '', 'José')).text)).toBe('José');
  expect(ownerOfWork(await fileOf(store))).toBeUndefined();
});
