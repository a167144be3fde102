import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { DiskCache } from '../../../src/course/files/disk-cache.ts';
import { loadCourse } from '../../../src/course/index.ts';
import { Recorder } from '../../../src/publish/recordings/recorder.ts';
import { challenge, lab, text, writeCourse, type Files } from '../course/sample.ts';

let cache: string;
beforeEach(() => void (cache = mkdtempSync(join(tmpdir(), 'swarmbox-recordings-'))));
afterEach(() => rmSync(cache, { recursive: true }));

/** Records the sample course as a new build would. */
async function build(changes: Files = {}, code = 'one') {
  const folder = writeCourse(changes);
  const recorder = new Recorder(folder.root, new DiskCache(cache, code));
  const recordings = recorder.of(await loadCourse(folder));
  const [outputs, clusters] = [await recordings.outputsOf('scaling'), await recordings.clustersOf('scaling')];
  return { outputs, clusters, played: [...recorder.played] };
}

it('keeps recordings for the next build, also after a change to the words', async () => {
  const first = await build();
  expect(first.played).toEqual(['scaling']);
  expect(first.clusters.get('create')!.hosts).toHaveProperty('swarm-manager');
  expect(await build({ 'scaling/en.mdx': text.replace('<Goal>', '<Goal>Now: ') })).toEqual({ ...first, played: [] });
});

it.each<[string, Files, string?]>([
  ['a command in the text', { 'scaling/en.mdx': text.replace('docker service create', 'docker service create -q') }],
  ['the set-up', { 'scaling/lab.yaml': `${lab}setup: [touch notes]\n` }],
  ["the hosts' files", { 'scaling/files/notes.txt': 'new' }],
  ['the code', {}, 'two'],
])('plays a lesson again after a change to %s', async (_, changes, code) => {
  await build();
  expect((await build(changes, code)).played).toEqual(['scaling']);
});

it('plays a lesson again if its recording is damaged', async () => {
  const first = await build();
  writeFileSync(join(cache, 'scaling'), 'damaged');
  expect(await build()).toEqual(first);
});

it("records a challenge's broken cluster", async () => {
  const folder = writeCourse(challenge());
  const course = await loadCourse(folder);
  const clusters = await new Recorder(folder.root).of(course).clustersOf(course.challenges[0]!.id);
  expect(Object.values(clusters.get('repair')!.swarm!.services)).toMatchObject([{ name: 'shop' }]);
});
