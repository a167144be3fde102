import { unzipSync } from 'fflate';
import { expect, test } from 'vitest';
import { findApi } from '../../../src/embed/scorm/find-api.ts';
import { identifierOf } from '../../../src/embed/scorm/names.ts';
import { makePackage, packedExercise, type Packed } from '../../../src/embed/scorm/package.ts';
import { readProgress, scoreOf, stepToOpen, timespan, writeProgress } from '../../../src/embed/scorm/progress.ts';
import { readExercise, type Exercise } from '../../../src/lessons/formats/exercise/index.ts';
import { readLesson } from '../../support/content.ts';

const steps = ['a', 'b', 'c', 'd'];

test('progress of the first release is read whole, and unknown steps are left out', () => {
  expect(readProgress('1 a c gone', steps)).toEqual({ solved: ['a', 'c'], shown: [] });
  expect(readProgress('', steps)).toEqual({ solved: [], shown: [] });
});

test('a step whose solution was shown counts half', () => {
  const progress = { solved: ['a', 'b'], shown: ['b'] };
  expect(readProgress(writeProgress(progress), steps)).toEqual(progress);
  expect(scoreOf(progress, steps)).toBe(38);
  expect(scoreOf({ solved: steps, shown: [] }, steps)).toBe(100);
});

test('a learner goes on at the open step, or behind it if it is solved', () => {
  const after = (place: string, ...solved: string[]): string | undefined =>
    stepToOpen(place, { solved, shown: [] }, steps);
  expect(after('b', 'a')).toBe('b');
  expect(after('b', 'a', 'b')).toBe('c');
  expect(after('d', 'a', 'd')).toBe('b');
  expect(after('d', ...steps)).toBe('d');
  expect(after('')).toBeUndefined();
});

test('the time of a session is written as SCORM 1.2 wants it', () => {
  expect([0, 3_723_450, 1e12].map(timespan)).toEqual(['0000:00:00.00', '0001:02:03.45', '9999:00:00.00']);
});

test('the learning system is found around the page, its opener and the opener of its window', () => {
  const page = (more: object = {}): Window => {
    const made: Record<string, unknown> = { opener: null, ...more };
    made['parent'] ??= made;
    made['top'] ??= made['parent'];
    return made as unknown as Window;
  };
  const API = {};
  const system = page({ API });
  expect(findApi(page({ parent: system }))).toBe(API);
  expect(findApi(page({ opener: page({ parent: system }) }))).toBe(API);
  expect(findApi(page({ parent: page({ opener: system }) }))).toBe(API);
  expect(findApi(page())).toBeUndefined();
});

const json = JSON.stringify({ title: 'Scale', steps: [{ title: 'Read' }, { title: 'Look', text: 'Look.' }] });

const read = (file: string): Promise<Uint8Array> => Promise.resolve(new TextEncoder().encode(`"worker":"x" ${file}`));

/** The files of a package, as texts. */
async function unpacked(lessons: readonly Packed[], title?: string, separate = true): Promise<Record<string, string>> {
  const files = unzipSync(await makePackage(lessons, 'en', read, title, separate));
  return Object.fromEntries(Object.entries(files).map(([name, bytes]) => [name, new TextDecoder().decode(bytes)]));
}

test('a package of exercises has a page for each, and every file that it names', async () => {
  const both = [packedExercise(json, 'Scale up!'), packedExercise(json, '확장')];
  const files = unzipSync(await makePackage(both, 'en', read, 'Mine & yours'));
  const list = new TextDecoder().decode(files['imsmanifest.xml']);
  const named = [...list.matchAll(/<file href="([^"]+)"/g)].map(([, file]) => file!);
  expect(named.filter((file) => !(file in files))).toEqual([]);
  const frame = ['embed/v1/en/index.html', 'embed/v1/exercise.js'];
  expect(named).toEqual(expect.arrayContaining(['scale-up.html', 'exercise.html', ...frame]));
  expect(list).toContain('<title>Mine &amp; yours</title>');
  expect(new TextDecoder().decode(files['scale-up.html'])).toMatch(/"unchecked":\["step-1","step-2"\].*#exercise=1/);
});

test('several lessons are one activity by default, and their pages lead to each other', async () => {
  const files = await unpacked([packedExercise(json, 'a'), packedExercise(json, 'b')], 'Mine', false);
  expect(files['imsmanifest.xml']!.match(/scormtype="sco" href="[^"]*"/g)).toEqual([
    'scormtype="sco" href="index.html"',
  ]);
  expect(files['a.html']).toContain('<a href="b.html">Next: Scale</a>');
});

test('every exercise gets a page of its own, whatever its file is called', async () => {
  const all: Packed[] = [];
  for (const name of ['index', 'a-4', 'a', 'A']) all.push(packedExercise(json, name, all));
  const files = await unpacked(all, 'Mine');
  expect(all.map(({ id }) => id)).toEqual(['index', 'a-4', 'a', 'a-5']);
  expect(files['index.html']).toContain('url=index_.html');
  expect(files['index_.html']).toContain('<iframe');
});

test('each course has an identifier of its own, and no title breaks the manifest or a page', async () => {
  const odd = packedExercise(JSON.stringify({ title: 'Say\u0008"hi"\ud800' }), 'odd');
  const files = await unpacked([odd], 'Ops\u0000101');
  expect(files['imsmanifest.xml']).toMatch(/"swarmbox-ops-101-en".*<title>Ops 101<.*<title>Say &quot;hi&quot;</s);
  expect(files['odd.html']).toContain('<iframe title="Say &quot;hi&quot;" ');
  expect(identifierOf('운영')).not.toBe(identifierOf('배포'));
});

test('a lesson’s package contains its text', async () => {
  const files = await unpacked([{ ...(readExercise(json) as Exercise).lesson, id: 'nodes' }]);
  expect(files['imsmanifest.xml']).toMatch(/"swarmbox-nodes-en".*<file href="embed\/v1\/texts\/nodes.js"/s);
});

test('a challenge is an activity that is named as one, and has no file of text', async () => {
  const { lesson } = readExercise(json) as Exercise;
  const files = await unpacked([
    { ...lesson, id: 'nodes' },
    { ...lesson, id: 'ghosts', kind: 'challenge', number: 7 },
  ]);
  expect(files['imsmanifest.xml']).toMatch(/"item-nodes".*<title>Scale<.*"item-ghosts".*<title>Challenge 7 · Scale</s);
  expect(Object.keys(files).filter((name) => name.includes('ghosts'))).toEqual([
    'embed/v1/lessons/ghosts.js',
    'embed/v1/en/ghosts/index.html',
    'ghosts.html',
  ]);
});

test('only a project’s page says to come back to the same browser', async () => {
  const files = await unpacked([await readLesson('shop-servers'), await readLesson('jobs')]);
  expect(files['shop-servers.html']).toContain('come back to it');
  expect(files['jobs.html']).not.toContain('come back to it');
});

test('an exercise with mistakes gives no package', () => {
  expect(() => packedExercise('{ "hosts": 99 }', 'a')).toThrow('hosts: must be a whole number from 1 to 9, not 99');
});
