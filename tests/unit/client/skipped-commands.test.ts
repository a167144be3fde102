// @module-tag slow
import { afterAll, expect, test } from 'vitest';
import { readLessonFolder } from '../../../src/course/read/lesson-folder.ts';
import { MemoryFolder } from '../../../src/course/files/memory-folder.ts';
import { fullBuilder } from '../../../src/lessons/formats/full-builder.ts';
import { eventually, Page, stopEmulator } from '../../support/lesson-page/page.ts';
import { commandsOfStep } from '../../../src/lessons/model/document.ts';
import { CommandQueue } from '../../../src/ui/lab/terminal/command-queue.ts';

afterAll(stopEmulator);

const steps = {
  look: 'docker node ls',
  web: 'docker service create -d --name web nginx',
  api: 'docker service create -d --name api nginx',
  remove: 'docker service rm web',
};
const text = Object.entries(steps).map(([id, line]) => `## ${id}\n~~~sh\n${line}\n~~~\n`);
const folder = new MemoryFolder('notes', [
  ['en.md', text.join('')],
  ['lab.yaml', 'steps: { remove: { checks: [{ service: web, exists: false }] } }'],
]);
const lesson = fullBuilder().lesson(readLessonFolder(folder, { number: 1 }).data);

async function pressThrough(...ids: string[]): Promise<Page> {
  const page = new Page(lesson);
  await page.reaches('look');
  for (const id of ids) {
    page.runner.next();
    await page.reaches(id);
  }
  return page;
}

test('commands that only look are not missed', async () => {
  expect((await pressThrough('web')).runner.skipped.value).toBeUndefined();
});

test("a command can be made up for in other words, but not by another step's", async () => {
  const page = await pressThrough('web', 'api');
  page.terminals.runCommand(page.host, steps.api);
  await eventually(() => expect(JSON.stringify(page.view.swarm)).toContain('"api"'));
  expect(page.runner.skipped.value?.step.id).toBe('web');
  page.terminals.runCommand(page.host, 'docker service create --name=web nginx');
  await eventually(() => expect(page.runner.skipped.value).toBeUndefined());
});

test("skipping meets no goal, and preparing the cluster keeps the learner's own", async () => {
  const page = await pressThrough('web', 'api', 'remove');
  await page.types('sleep 3; echo mine$((1+1))', 'mine2');
  expect(page.runner.progress.isSolved('remove')).toBe(false);
  page.runner.prepareSkipped();
  await page.reaches('remove');
  expect(page.runner.skipped.value).toBeUndefined();
  expect(await page.earlierLabs()).toHaveLength(1);
  page.terminals.runCommand(page.host, steps.remove);
  await eventually(() => expect(page.runner.progress.isSolved('remove')).toBe(true));
});

test('an offer that was declined stays away after a reload', async () => {
  let page = await pressThrough('web', 'api');
  await page.types('echo mine$((1+1))', 'mine2');
  page.runner.ignoreSkipped();
  await eventually(() => expect(page.runner.skipped.value).toBeUndefined());
  page = await page.reload();
  await page.reaches('api');
  expect(page.runner.skipped.value).toBeUndefined();
});

test('someone who presses every button is offered nothing', async () => {
  const commands = [
    'docker swarm init --advertise-addr eth0',
    'mkdir a && cd a',
    "cat > b <<'EOF'\nc: d\nEOF",
    'docker service create -d \\\n  nginx # one',
  ];
  const notes = `## A\n~~~yaml title="e/f.yml"\ng: h\n~~~\n\n~~~sh\n${commands.join('\n')}\n~~~\n\nOn the worker:\n\n~~~sh\ndocker swarm join --token <TOKEN> swarm-manager:2377\n~~~\n\n## B\nText.`;
  const { data, documents } = readLessonFolder(new MemoryFolder('notes', [['en.md', notes]]), { number: 1 });
  const page = new Page(fullBuilder().lesson(data));
  const queue = new CommandQueue(page.lab, page.terminals);
  await page.reaches('a');
  page.runner.next();
  await page.reaches('b');
  expect(page.runner.skipped.value).toBeDefined();
  for (const command of commandsOfStep(documents.en.steps[0]!)) queue.add({ host: page.host, ...command });
  await eventually(() => expect(page.runner.skipped.value).toBeUndefined());
});
