import { globSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { course } from '../../../src/course/built-in.ts';
import { allRevisions } from '../../../src/lessons/model/revisions.ts';
import { Edition } from '../../../src/ui/render/edition.ts';
import publishedSteps from './published-steps.json' with { type: 'json' };

/** In the order of their numbers in hand-in codes, beginning with 1: learners have such codes. A new lesson follows. */
const numbered =
  'first-swarm services-and-tasks service-modes self-healing node-failure rebalancing rolling-updates failed-updates ' +
  'health-checks secrets configs volumes ingress overlay-networks service-discovery nodes placement stacks jobs quorum ' +
  'operations voting-app stack-data network-faults delivery front-door upgrades watching containers ' +
  'shop-servers shop-releases shop-orders shop-payments shop-vacation shop-production compose-to-swarm';

test('a hand-in code goes on naming its lesson, wherever that is in the course', () => {
  const byNumber = course.lessons.toSorted((a, b) => a.number - b.number);
  const released = numbered.split(' ').map((id, i) => ({ id, number: i + 1 }));
  expect(byNumber.slice(0, released.length)).toMatchObject(released);
  expect(new Set(byNumber.map(({ number }) => number)).size).toBe(byNumber.length);
});

test('a lesson keeps every list of steps that was published as one of its revisions', () => {
  // If this fails, see "Changing a published lesson" in docs/reference/lessons.md, and append the new list to the JSON file.
  const revisions = course.lessons.map((lesson) => [lesson.id, allRevisions(lesson).map((steps) => steps.join(' '))]);
  expect(Object.fromEntries(revisions)).toMatchObject(publishedSteps);
});

test('lesson 0 and the projects leave the numbers that readers know as they are', () => {
  const edition = new Edition(course, 'en');
  const ids = ['containers', 'first-swarm', 'shop-servers', 'self-healing', 'shop-production', 'voting-app'];
  expect(ids.map((id) => edition.labelOf(edition.lesson(id))).join()).toBe(
    'Lesson 0,Lesson 1,Project 1,Lesson 4,Project 6,Lesson 28',
  );
});

test('course.yaml gives every lesson its place', () => {
  expect(course.parts.map(({ title }) => title.en)).not.toContain('New lessons');
});

test('no lesson has text for learners in TypeScript', () => {
  const files = globSync('content/**/lab.ts').filter((file) => /[가-힣]|\ben:/.test(readFileSync(file, 'utf8')));
  expect(files).toEqual([]);
});
