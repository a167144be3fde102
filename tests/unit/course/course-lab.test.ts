import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { loadCourse, type Course } from '../../../src/course/index.ts';
import { asLesson } from '../../../src/lessons/model/challenge.ts';
import type { Lesson } from '../../../src/lessons/model/schema.ts';
import { headerFor, starts } from '../../../src/lessons/model/starts.ts';
import { challenge, lab, mistakesOf, sample, text, writeCourse, type Files } from './sample.ts';

const outline = (more: string): Files => ({ 'course.yaml': sample['course.yaml'] + more });
const shared = outline(`hosts: [prod-manager, prod-1, spare]
swarm: [prod-manager, prod-1]
images:
  corp.example/shop: { port: 8080 }
  corp.example/api: { port: 3000 }
logins: { corp.example: 'ci:secret' }
`);
const read = (files: Files): Promise<Course> => loadCourse(writeCourse(files, {}));
const hostsOf = (lesson: Lesson): string[] => headerFor(lesson).topology.hosts.map(({ name }) => name);
const filesOf = ({ setup = [] }: Pick<Lesson, 'setup'>): string[] =>
  setup.flatMap((action) =>
    typeof action === 'object' && 'content' in action ? `${action.host}:${action.path} ${action.content}` : [],
  );

test("lessons and challenges get the course's hosts, images and logins", async () => {
  const course = await read({ ...shared, ...challenge() });
  for (const lesson of [course.lessons[0]!, asLesson(course.challenges[0]!)]) {
    const { topology, own } = headerFor(lesson);
    expect(hostsOf(lesson)).toEqual(['prod-manager', 'prod-1', 'spare']);
    expect(topology.swarm).toEqual(['prod-manager', 'prod-1']);
    expect(own).toEqual(course.lab?.own);
    expect(own?.logins).toEqual({ 'corp.example': 'ci:secret' });
  }
});

test('labs have Engine 28 unless the course or the lab chooses 29', async () => {
  const enginesOf = async (course: string, own: string): Promise<unknown[]> => {
    const { lessons, challenges } = await read({
      ...outline(course),
      'scaling/lab.yaml': lab + own,
      ...challenge(own),
    });
    return [lessons[0]!, asLesson(challenges[0]!)].map((lesson) => headerFor(lesson).topology.engine);
  };
  expect(await enginesOf('', '')).toEqual([undefined, undefined]);
  expect(await enginesOf('engine: 29\n', 'hosts: [solo]\n')).toEqual([29, 29]);
  expect(await enginesOf('', 'engine: 29\n')).toEqual([29, 29]);
  expect(await enginesOf('engine: 29\n', 'engine: 28\n')).toEqual([undefined, undefined]);
  expect((await read(outline('engine: 29\n'))).lab?.isStartingPoint).toBe(false);
  await expect(read(outline('engine: 29.7.2\n'))).rejects.toThrow('must be 28 or 29');
});

test("a lab's own hosts replace the course's, and its images are added by name", async () => {
  const own = 'hosts: [solo]\nimages:\n  corp.example/shop: { port: 80 }\n  corp.example/job: {}\n';
  const course = await read({ ...shared, 'scaling/lab.yaml': lab + own, ...challenge(own) });
  for (const lesson of [course.lessons[0]!, asLesson(course.challenges[0]!)]) {
    expect(headerFor(lesson).topology.swarm).toEqual(['solo']);
    expect(lesson.own?.images).toEqual({
      'corp.example/shop': { port: 80 },
      'corp.example/api': { port: 3000 },
      'corp.example/job': {},
    });
  }
});

test("a lesson can keep the course's hosts and start without a swarm", async () => {
  const [lesson] = (await read({ ...shared, 'scaling/lab.yaml': `${lab}swarm: []\n` })).lessons;
  expect([hostsOf(lesson!).length, headerFor(lesson!).topology.swarm]).toEqual([3, undefined]);
});

test("the course's files are on the hosts, unless the lesson has its own version or lacks the host", async () => {
  const files = {
    'course.yaml': `${shared['course.yaml'] as string}files: true\n`,
    'files/shop.yml': '\uFEFFa\r\n',
    'files/notes': 'b',
    'files/prod-1/disk': 'c',
  };
  const course = await read({
    ...files,
    'scaling/files/notes': 'mine',
    ...challenge('hosts: [x]\n'),
  });
  expect(filesOf(course.lessons[0]!)).toEqual([
    'prod-1:/root/disk c',
    'prod-manager:/root/shop.yml a\n',
    'prod-manager:/root/notes mine',
  ]);
  expect(filesOf(course.challenges[0]!)).toEqual(['x:/root/notes b', 'x:/root/shop.yml a\n']);
});

test("a course that sets nothing keeps its labs' headers, down to the order of their fields", async () => {
  const course = await read({ 'scaling/lab.yaml': `${lab}images:\n  app: { startsIn: 3, port: 80 }\n` });
  const { topology, own } = headerFor(course.lessons[0]!);
  expect(course.lab).toBeUndefined();
  expect(JSON.stringify([topology, own])).toBe(
    JSON.stringify([starts.S3, { images: { app: { startsIn: 3, port: 80 } } }]),
  );
});

test('a folder called "files" is left alone unless course.yaml asks for it', async () => {
  expect((await read({ 'files/slides.pdf': '\0' })).lab).toBeUndefined();
  await expect(read(outline('files: true\n'))).rejects.toThrow('Create the folder files/');
});

test('a lesson may be called "files"', async () => {
  const course = await read({ 'files/en.mdx': text, 'files/lab.yaml': lab });
  expect([course.lab, course.lessons.map(({ id }) => id)]).toEqual([undefined, ['scaling', 'files']]);
});

test('a lesson is read again when the course changes its hosts', async () => {
  const folder = writeCourse({}, {});
  await loadCourse(folder);
  writeFileSync(join(folder.root, 'course.yaml'), shared['course.yaml']!);
  expect(hostsOf((await loadCourse(folder)).lessons[0]!)[0]).toBe('prod-manager');
});

test.each([
  ['hosts: [a]\nswarm: [b]\n', 'course.yaml:6: There is no host "b". The hosts are a.'],
  ['images:\n  app:\n    prot: 80\n', 'course.yaml:7: There is no field "prot" here. Did you mean "port"?'],
  ['images:\n  app:\n    port: web\n', 'course.yaml:7: "port" must be a port or a list of ports, not "web".'],
  [
    'images:\n  app:\n    answers:\n      /:\n        status: ok\n',
    'course.yaml:9: "status" must be an HTTP status from 200 to 599, not "ok".',
  ],
  ['images:\n  App: {}\n', 'course.yaml:6: "App" must be a lowercase image name, with or without a tag.'],
  ['logins:\n  corp.example: ci\n', 'course.yaml:6: "corp.example" must be a string like "name:password", not "ci".'],
])('a mistake in the course is reported once, at its line: %j', async (more, mistake) => {
  expect(await mistakesOf(outline(more))).toEqual([mistake]);
});
