// @module-tag slow
import { afterAll, expect, test } from 'vitest';
import { stateless } from '../../../../src/lessons/checks/predicate.ts';
import type { Lesson } from '../../../../src/lessons/index.ts';
import { Transcript } from '../../../../src/ui/lab/terminal/transcript.ts';
import { OwnFiles } from '../../../../src/ui/project/own-files.ts';
import { TestedWork } from '../../../../src/ui/project/tested-work.ts';
import { SafeStore } from '../../../../src/ui/storage/safe-store.ts';
import { eventually, Page, stopEmulator } from '../../../support/lesson-page/page.ts';

afterAll(stopEmulator);

const text = { en: '', ko: '' };
const folder = '/root/shop';
const hasService = stateless('service', (view) => ({ met: Object.keys(view.swarm?.services ?? {}).length > 0 }));
const project: Lesson = {
  ...{ id: 'project', number: 1, title: text, minutes: 5, start: 'S3', project: { folder } },
  setup: ['mkdir shop; echo good > shop/stack.yml'],
  steps: [{ id: 'build', title: text, goal: text, hint: text, solution: [], checks: [hasService] }],
};

async function follow(page: Page) {
  const { lab, terminals, runner: lesson, store } = page;
  const ownFiles = new OwnFiles(lesson.lesson, new SafeStore(store.values));
  const tested = new TestedWork(
    { lab, lesson, ownFiles, transcript: new Transcript(lab, terminals) },
    lesson.lesson.project!.folder,
  );
  await page.reaches('build');
  return { page, tested, passed: () => ownFiles.passed?.['stack.yml'] };
}

test('a change in the terminal outdates the results, and leaves the files that passed alone', async () => {
  const { page, tested, passed } = await follow(new Page(project));
  await page.types('docker service create -d --name web nginx; echo $((6*7))', '42');
  await eventually(() => expect(passed()).toBe('good\n'));
  await eventually(() => expect(tested.changes.value?.files).toBe(false));
  await page.types('sed -i s/good/bad/ shop/stack.yml; cat shop/stack.yml', '\nbad');
  await eventually(() => expect(tested.changes.value?.files).toBe(true));
  expect(passed()).toBe('good\n');
  await page.types('echo good > shop/stack.yml; echo $((7*8))', '56');
  await eventually(() => expect(tested.changes.value?.files).toBe(false));
  await page.types('rm shop/stack.yml; echo $((8*9))', '72');

  const reopened = await follow(await page.reload());
  await eventually(() => expect(reopened.tested.changes.value?.files).toBe(true));
  expect(reopened.passed()).toBe('good\n');
});

test('a change to the cluster outdates the results, even after a reload, but looking at it does not', async () => {
  const { page, tested, passed } = await follow(new Page(project));
  await page.types('docker service create -d --name web nginx; echo $((6*7))', '42');
  await eventually(() => expect(passed()).toBe('good\n'));
  await page.types('docker service ls; docker node ls; echo bad > shop/stack.yml; echo $((7*8))', '56');
  await eventually(() => expect(tested.changes.value?.files).toBe(true));
  expect(tested.changes.value?.cluster).toBe(false);
  await page.types('docker node promote swarm-worker1', 'promoted');
  await eventually(() => expect(tested.changes.value?.cluster).toBe(true));
  page.timeline.undo();
  await eventually(() => expect(tested.changes.value?.cluster).toBe(false));
  await page.types('docker node update --label-add size=small swarm-worker1; echo $((8*9))', '72');
  await eventually(() => expect(tested.changes.value?.cluster).toBe(true));

  const reopened = await follow(await page.reload());
  await eventually(() => expect(reopened.tested.changes.value?.cluster).toBe(true));
});

test('a project without a folder follows its cluster, and keeps no files', async () => {
  const { page, tested, passed } = await follow(new Page({ ...project, project: {} }));
  await page.types('docker service create -d --name web nginx; echo $((6*7))', '42');
  await eventually(() => expect(page.runner.progress.isSolved('build')).toBe(true));
  await page.types('ssh swarm-manager docker node promote swarm-worker1', 'promoted');
  await eventually(() => expect(tested.changes.value?.cluster).toBe(true));
  expect([tested.changes.value?.files, passed()]).toEqual([undefined, undefined]);
});

test('a reload changes no answer, whatever the commands look like', async () => {
  const scripts = [
    'echo "echo bad > shop/stack.yml; docker node update --label-add a=b swarm-worker1" > change.sh',
    'echo "echo good > shop/stack.yml; docker node update --label-rm a swarm-worker1" > restore.sh',
  ];
  let { page, tested } = await follow(new Page({ ...project, setup: [...project.setup!, ...scripts] }));
  await page.types('docker service create -d --name web nginx; echo $((6*7))', '42');
  for (const [command, prints, isChanged] of [
    ['. change.sh; echo $((7*8))', '\n56', true],
    ['sh restore.sh; echo $((8*9))', '\n72', false],
  ] as const) {
    await eventually(() => expect(tested.changes.value).toEqual({ files: !isChanged, cluster: !isChanged }));
    await page.types(command, prints);
    await eventually(() => expect(tested.changes.value).toEqual({ files: isChanged, cluster: isChanged }));
    ({ page, tested } = await follow(await page.reload()));
    await eventually(() => expect(tested.changes.value).toEqual({ files: isChanged, cluster: isChanged }));
  }
});
