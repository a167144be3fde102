import { join } from 'node:path';
import { expect, test } from 'vitest';
import { loadCourse } from '../../../src/course/index.ts';
import { proveLesson } from '../../../src/course/prove.ts';
import { lab, text, writeCourse, type Files } from './sample.ts';

async function prove(changes: Files): Promise<void> {
  const folder = writeCourse(changes);
  await proveLesson((await loadCourse(folder)).lessons[0]!, join(folder.root, 'scaling'));
}

test('a lesson whose commands solve its steps passes', async () => {
  await expect(prove({})).resolves.toBeUndefined();
});

test('a step that is solved on arrival fails', async () => {
  const setup = 'setup:\n  - docker service create -d --name web --replicas 2 nginx\n';
  await expect(prove({ 'scaling/lab.yaml': lab + setup })).rejects.toThrow(
    /lab\.yaml:4: step "create", checks: all hold before/,
  );
});

test('a step that its commands leave unsolved fails, with their error', async () => {
  await expect(prove({ 'scaling/en.mdx': text.replace('--replicas 2', '--replica 2') })).rejects.toThrow(
    /lab\.yaml:3: step "create", solution action 1: exit 125: unknown flag: --replica\n.*lab\.yaml:4: .*does not exist/,
  );
});

test('a set-up that fails is reported at its line', async () => {
  await expect(prove({ 'scaling/lab.yaml': `${lab}setup:\n  - docker node rm nobody\n` })).rejects.toThrow(
    /lab\.yaml:10: setup action 1: exit 1: .*nobody/,
  );
});
