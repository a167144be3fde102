import { strToU8, unzipSync, zipSync } from 'fflate';
import { expect, test } from 'vitest';
import { loadCourse } from '../../../../src/course/index.ts';
import { exportCourse, labFilesOf, openFiles } from '../../../../src/features/workshop/ui/editor/archive.ts';
import { exerciseIn, withFile, type Draft } from '../../../../src/features/workshop/ui/editor/draft.ts';
import { exampleIn } from '../../../../src/features/workshop/ui/editor/example.ts';
import { writeCourse } from '../../course/sample.ts';

const example = exampleIn('en');
const bytesOf = (content: string | Uint8Array): Uint8Array =>
  typeof content === 'string' ? strToU8(content) : content;
const file = (name: string, content: string | Uint8Array): File => new File([new Uint8Array(bytesOf(content))], name);
const zipOf = (files: Record<string, string | Uint8Array>): Uint8Array =>
  zipSync(Object.fromEntries(Object.entries(files).map(([name, content]) => [name, bytesOf(content)])));
const lessonAt = (folder: string): Record<string, string | Uint8Array> =>
  Object.fromEntries([...example.files].map(([name, content]) => [folder + name, content]));

async function draftsIn(...files: File[]): Promise<Draft[]> {
  const opened = await openFiles(files);
  return 'lessons' in opened ? opened.lessons.map(({ open }) => open()) : [];
}

test('an export is a course that the command line reads, and opens again as the same draft', async () => {
  const draft = {
    ...withFile(withFile(example, 'map.png', Uint8Array.of(137, 0)), 'files/메모.txt', '안녕'),
    id: '101',
  };
  const zip = exportCourse(draft, 'Scaling: "up" #1');
  const files = Object.entries(unzipSync(zip)).map(
    ([name, bytes]) => [name.replace('101-course/', ''), bytes] as const,
  );
  const course = await loadCourse(
    writeCourse({ 'scaling/en.mdx': undefined, 'scaling/lab.yaml': undefined, ...Object.fromEntries(files) }),
  );
  expect(course.lessons.map(({ id }) => id)).toEqual(['101']);
  expect(course.title.en).toBe('Scaling: "up" #1');
  expect(await draftsIn(file('a.zip', zip))).toEqual([draft]);
});

test('a zip from Windows or macOS opens like a clean one', async () => {
  const fromWindows = [...example.files].map(([name, text]): [string, Uint8Array] => [
    `Scale the Shop/${name}`.replaceAll('/', '\\'),
    Buffer.from(`\uFEFF${(text as string).replaceAll('\n', '\r\n')}`, name === 'lab.yaml' ? 'utf16le' : 'utf8'),
  ]);
  expect(await draftsIn(file('a.ZIP', zipOf(Object.fromEntries(fromWindows))))).toEqual([example]);
  const fromMac = { ...lessonAt(''), 'files/.DS_Store': '\0', '__MACOSX/._en.mdx': '\0', '__MACOSX/._lab.yaml': '\0' };
  expect(await draftsIn(file('scale-the-shop.zip', zipOf(fromMac)))).toEqual([example]);
});

test("a course's lessons are offered, without its challenges and packages", async () => {
  const folders = ['c/two/', 'c/one/', 'c/challenges/broken/', 'c/node_modules/swarmbox/examples/limits/'];
  const zip = zipOf(Object.assign({}, ...folders.map(lessonAt)) as Record<string, string>);
  expect((await draftsIn(file('c.zip', zip))).map(({ id }) => id)).toEqual(['one', 'two']);
});

test('single files are a lesson if they have a text and lab.yaml, and are added to the draft otherwise', async () => {
  const files = [...example.files].map(([name, content]) => file(name.replace('files/', ''), content));
  expect(await draftsIn(...files, file('course.yaml', ''))).toEqual([{ ...example, id: 'my-lesson' }]);
  expect(await openFiles([file('db.yml', '\uFEFFa\r\n')])).toEqual({ files: new Map([['files/db.yml', 'a\n']]) });
});

const whole = zipOf(lessonAt('a/'));
const many = Object.fromEntries(Array.from({ length: 100 }, (_, i) => [`files/${i}`, '']));
test.each([
  ['notZip', [file('a.zip', '<html>')]],
  ['notZip', [file('a.zip', '')]],
  ['damaged', [file('a.zip', whole.slice(0, 200))]],
  ['noLesson', [file('a.zip', zipOf({ 'README.md': '' }))]],
  ['zipNotAlone', [file('a.zip', whole), file('en.mdx', '')]],
  ['badName', [file('a.zip', zipOf({ ...lessonAt(''), 'files/../../x': '' }))]],
  ['fileTooLarge', [file('a.zip', zipOf({ ...lessonAt(''), 'files/x': new Uint8Array(600_000) }))]],
  ['fileTooLarge', [file('en.mdx', new Uint8Array(600_000))]],
  ['lessonTooLarge', [file('a.zip', zipOf({ ...lessonAt(''), ...many }))]],
  ['notText', [file('ko.mdx', Uint8Array.of(0xbe, 0xc8, 0xb3, 0xe7))]],
])('refusal %#: %s', async (reason, files) => {
  await expect(draftsIn(...files)).rejects.toMatchObject({ reason });
});

test('an exercise opens as a draft in the present notation, and any other JSON is a file for the lesson', async () => {
  const [draft] = await draftsIn(file('scale.json', '{ "steps": [{ "checks": [["svc", "web"]] }] }'));
  expect(JSON.parse(exerciseIn(draft!)!)).toEqual({ steps: [{ checks: [{ service: 'web' }] }] });
  expect(await openFiles([file('daemon.json', '{}')])).toEqual({ files: new Map([['files/daemon.json', '{}']]) });
});

test('opens a lab file with its translation, and exports the same files', async () => {
  const picked = (...names: string[]) => openFiles(names.map((name) => new File(['# A\n\n```yaml lab\n```\n'], name)));
  const opened = await picked('scale.lab.md', 'scale.ko.lab.md');
  const draft = 'lessons' in opened ? opened.lessons[0]!.open() : undefined;
  expect([draft?.id, [...draft!.files.keys()]]).toEqual(['scale', ['en.md', 'ko.md']]);
  expect(labFilesOf(draft!)?.map(([name]) => name)).toEqual(['scale.lab.md', 'scale.ko.lab.md']);
  await expect(picked('a.lab.md', 'b.lab.md')).rejects.toMatchObject({ reason: 'severalLabs' });
});
