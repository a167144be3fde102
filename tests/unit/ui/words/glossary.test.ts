import { expect, test } from 'vitest';
import { glossary, termNamed } from '../../../../src/ui/words/glossary.ts';
import { taughtIn } from '../../../../src/site/reference/taught-terms.ts';
import { course } from '../../../../src/course/built-in.ts';
import { allNodes, type LessonDocument } from '../../../../src/lessons/model/document.ts';
import { stepDocument } from '../step-document.ts';

const termsIn = ({ introduction, steps, recap }: LessonDocument): string[] =>
  allNodes([...introduction, ...steps.flatMap(({ body, afterwards }) => [...body, ...afterwards]), ...recap]).flatMap(
    (node) => (node.type === 'term' ? node.id : []),
  );

const pages = [...course.documents].flatMap(([id, texts]) =>
  Object.entries(texts).map(([language, text]) => ({ path: `${id}/${language}`, terms: termsIn(text) })),
);

test('the glossary has every term that the lessons link', () => {
  for (const { path, terms } of pages) for (const id of terms) expect(() => termNamed(id), path).not.toThrow();
});

test('a page links each term once: its meaning has an ID', () => {
  for (const { path, terms } of pages) expect(new Set(terms).size, path).toBe(terms.length);
});

test('the glossary has each term and each part once', () => {
  const ids = glossary.flatMap(({ id, terms }) => [id, ...terms.map((term) => term.id)]);
  expect(new Set(ids).size).toBe(ids.length);
});

test('every term leads to the step that introduces it, in both languages', () => {
  for (const locale of ['ko', 'en'] as const) {
    const taught = taughtIn(course.lessons.map(({ id }) => [id, course.documents.get(id)![locale]] as const));
    const terms = glossary.flatMap((part) => part.terms.map(({ id }) => id));
    expect(terms.filter((id) => !taught.has(id))).toEqual([]);
  }
});

test('a term belongs to the first step that marks it', () => {
  const step = (id: string, ...terms: string[]) =>
    stepDocument(
      id,
      terms.map((term) => ({ type: 'term', id: term, children: ['word'] })),
    );
  const taught = taughtIn([
    ['one', { steps: [step('a', 'node'), step('b', 'task')] }],
    ['two', { steps: [step('a', 'task', 'slot')] }],
  ]);
  expect(taught.get('task')).toEqual({ lesson: 'one', step: 'b' });
  expect(taught.get('slot')).toEqual({ lesson: 'two', step: 'a' });
});
