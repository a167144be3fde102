import { h } from 'preact';
import { render } from 'preact-render-to-string';
import { expect, test } from 'vitest';
import { course } from '../../../../src/course/built-in.ts';
import { catalogue } from '../../../../src/emulator/images/index.ts';
import { lessonFiles } from '../../../../src/features/laptop-kit/build/downloads.ts';
import { substitutesIn, withSubstitutes } from '../../../../src/features/laptop-kit/model/images.ts';
import { kitLesson, type KitLesson } from '../../../../src/features/laptop-kit/model/kit-lesson.ts';
import { kitScope } from '../../../../src/features/laptop-kit/ui/kit-scope.tsx';
import { asLesson } from '../../../../src/lessons/model/challenge.ts';
import { Prose } from '../../../../src/ui/lesson/text/Prose.tsx';

/** Those with `arm64v8` among their architectures in github.com/docker-library/official-images. */
const builtForArm = new Set(
  'alpine:latest httpd:2.4 mysql:8.4 nginx:1.25 nginx:1.27 nginx:alpine nginx:latest postgres:15-alpine postgres:16 redis:7 redis:alpine redis:latest registry:2 registry:2.6 ubuntu:14.04'.split(
    ' ',
  ),
);

const lessons = [...course.lessons, ...course.challenges.map(asLesson)];

const onKit = (id: string): KitLesson =>
  kitLesson(
    lessons.find((lesson) => lesson.id === id)!,
    course.documents.get(id)?.en,
  ) as KitLesson;

test("the catalogue's images in the kit's scripts and pages are its own, or built for Arm", () => {
  const pages = JSON.stringify([lessons.map(({ id }) => onKit(id).steps), withSubstitutes([...course.documents])]);
  const words = new Set([pages, ...lessonFiles(course).values()].join(' ').match(/[\w/-]+:[\w.-]*\w/g));
  const used = catalogue()
    .flatMap(({ repository, tags }) => tags.map((tag) => `${repository}:${tag}`))
    .filter((image) => words.has(image));
  expect(used).toContain('nginx:1.27');
  expect(used.filter((image) => !image.startsWith('demo/') && !builtForArm.has(image))).toEqual([]);
});

test.each([
  ['--image nginx:1.10 web', '--image nginx:1.25 web'],
  ['Use nginx:1.11.', 'Use nginx:1.27.'],
  ['nginx:1.100 nginx:1.10.3 nginx:1.10-alpine', 'nginx:1.100 nginx:1.10.3 nginx:1.10-alpine'],
  ['my/nginx:1.10 my-nginx:1.10', 'my/nginx:1.10 my-nginx:1.10'],
])('only whole names are substituted in "%s"', (text, expected) => {
  expect(withSubstitutes({ texts: [text] })).toEqual({ texts: [expected] });
});

test('a table keeps its columns', () => {
  expect(withSubstitutes('alicek106/book:hostname   *:80')).toBe('demo/web:1.0              *:80');
});

test('a lesson lists the substitutes in its text, and in its set-up', () => {
  expect(substitutesIn(['Run\nnginx:1.10', 'nginx:1.10'])).toEqual([{ image: 'nginx:1.10', substitute: 'nginx:1.25' }]);
  const imagesOf = (id: string): string[] => onKit(id).substitutes.map(({ image }) => image);
  expect(imagesOf('rolling-updates')).toEqual(['nginx:1.10', 'nginx:1.11']);
  expect(imagesOf('overlay-networks')).toEqual(['alicek106/book:hostname']);
  expect(imagesOf('wrong-drawer')).toEqual(['mysql:5.7']);
  expect(imagesOf('first-swarm')).toEqual([]);
});

test('a sample output shows the substitute', () => {
  const references = {
    outputs: { 'update/tasks': [{ marked: false, parts: [{ text: 'web.1   nginx:1.11', dim: false }] }] },
    terms: {},
  };
  const scope = { locale: 'en', step: 'update', references, ...kitScope(new URL('https://example.org/')) } as const;
  expect(render(h(Prose, { nodes: [{ type: 'output', of: 'tasks' }], scope }))).toContain('nginx:1.27');
});
