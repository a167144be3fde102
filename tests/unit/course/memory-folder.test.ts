import { expect, test } from 'vitest';
import { readLessonFolder } from '../../../src/course/read/lesson-folder.ts';
import { MemoryFolder } from '../../../src/course/files/memory-folder.ts';
import { lab, text, writeCourse } from './sample.ts';

const read = (files: Record<string, string | Uint8Array>) =>
  readLessonFolder(new MemoryFolder('scaling', Object.entries(files)), { number: 1 });

test('a lesson in memory is read like the same lesson on disk', () => {
  const files = {
    'en.mdx': `\uFEFF${text.replace('One copy', '![A map](./img/../img/map.PNG) One copy').replaceAll('\n', '\r\n')}`,
    'lab.yaml': lab,
    'img/map.PNG': Uint8Array.of(137, 80, 0, 255),
    'files/app/stack.yml': 'services: {}\n',
    'files/swarm-worker1/note.txt': '안녕\n',
    'files/app/.DS_Store': Uint8Array.of(0),
  };
  const onDisk = writeCourse(
    Object.fromEntries(Object.entries(files).map(([name, each]) => [`scaling/${name}`, each])),
  );
  const { data, documents } = read(files);
  expect(onDisk.lesson('scaling')).toMatchObject({ data, documents });
  expect(data.setup).toHaveLength(2);
  expect(JSON.stringify(documents.en)).toContain('data:image/png;base64,iVAA/w==');
});

test('mistakes name the file and line', () => {
  expect(() => read({ 'en.mdx': text })).toThrow('lab.yaml:1: This file is missing.');
  expect(() => read({ 'en.mdx': text, 'lab.yaml': lab.replace('checks', 'check') })).toThrow(/^lab\.yaml:4: /m);
});
