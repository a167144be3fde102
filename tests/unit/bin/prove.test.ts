// @module-tag slow
import { spawnSync } from 'node:child_process';
import { join, resolve } from 'node:path';
import { expect, test } from 'vitest';
import { targetOf } from '../../../src/bin/shared/prove-course.ts';
import { challenge, lab, text, writeCourse } from '../course/sample.ts';

function prove(cwd: string, ...args: string[]): [number | null, string] {
  const { status, stdout } = spawnSync(process.execPath, [resolve('src/bin/swarmbox.ts'), 'prove', ...args], { cwd });
  return [status, String(stdout)];
}

const passed = [0, 'scaling: every step starts unsolved and can be solved\n'];

test('without a path, it proves the course in the current folder', () => {
  expect(prove(writeCourse().root)).toEqual(passed);
});

test("one lesson is proven despite other lessons' mistakes, which are never run", () => {
  const { root } = writeCourse({
    'scaling/en.mdx': text.replace('One copy', '[One](../misspelled/#create) copy'),
    'misspelled/en.mdx': text,
    'misspelled/lab.yaml': lab.replace('running', 'runing'),
    'misnamed/en.mdx': text,
    'misnamed/lab.yml': lab,
    'linked/en.mdx': text.replace('One copy', '[One](../nowhere/) copy'),
    'linked/lab.yaml': lab,
    'code/en.mdx': text,
    'code/lab.ts': 'process.exit(9);',
  });
  expect(prove(root, 'scaling/en.mdx')).toEqual(passed);
  expect(prove(root, 'linked')).toEqual([1, expect.stringMatching(/^linked.en\.mdx:6: The link [^\n]*\n$/)]);
});

test('a file stands for the lesson or course that it is in, unless it is an exercise', () => {
  const { root } = writeCourse({
    ...challenge(),
    'scaling/files/a/b.yml': '',
    'scaling/a.json': '',
    'more/a.json': '',
  });
  const paths = ['course.yaml', 'scaling/files/a/b.yml', 'challenges/gone/lab.yaml', 'scaling/a.json', 'more'];
  expect(paths.map((path) => targetOf(join(root, path)))).toEqual([
    { root },
    { root, only: join(root, 'scaling') },
    { root, only: join(root, 'challenges/gone') },
    undefined,
    undefined,
  ]);
});

test.each(['notes', 'notes/README.md', 'site/page.md'])('says how to make a lesson of %s', (path) => {
  const { root } = writeCourse({
    'course.yaml': undefined,
    'notes/README.md': '# Notes',
    'site/page.md': '',
    'site/api.mdx': '<Tabs>',
  });
  const { stderr } = spawnSync(process.execPath, [resolve('src/bin/swarmbox.ts'), 'prove', path], { cwd: root });
  expect(String(stderr)).toContain('name it after its language, such as en.md');
});
