import { expect, test } from 'vitest';
import { definitions } from '../../../../src/lessons/checks/catalog.ts';
import { readExercise } from '../../../../src/lessons/formats/exercise/index.ts';
import { mistakeLine, type Mistake, type Path } from '../../../../src/validation/mistake.ts';
import {
  checkChoices,
  checkInWords,
  fieldsOf,
  sampleOf,
} from '../../../../src/features/workshop/ui/form/check-choices.ts';
import {
  actionsFrom,
  changed,
  draftFrom,
  linesOf,
  mistakesAt,
  moved,
  splitActions,
  textIn,
  tidied,
  withText,
  written,
} from '../../../../src/features/workshop/ui/form/json-edits.ts';
import { withoutCheck, withQuestion, withWords } from '../../../../src/features/workshop/ui/form/goal-edits.ts';
import { mistakeInForm, placeInWords } from '../../../../src/features/workshop/ui/form/places.ts';
import { workshopWords } from '../../../../src/features/workshop/words/index.ts';

const hosts = ['swarm-manager', 'swarm-worker1'];

test('every check begins without a mistake, on one host too, and is offered in words of both languages', () => {
  for (const locale of ['ko', 'en'] as const) {
    const offered = checkChoices(locale).flatMap(([, all]) => all.map(({ words }) => words));
    for (const { kind } of definitions) {
      expect(offered, kind).toContain(checkInWords(sampleOf(kind, hosts), hosts, locale) ?? kind);
      expect(checkInWords(sampleOf(kind, ['a']), ['a'], locale), kind).toBeDefined();
      expect(fieldsOf(sampleOf(kind, hosts))?.kind).toBe(kind);
    }
  }
});

test('a check has a field for each value that it has or could have, and keeps its name when it changes', () => {
  const check = { tasks: 'shop', running: '>= 2' };
  const fields = fieldsOf(check)!.fields.map(({ path, isOptional }) => `${path.join('.')}${isOptional ? '?' : ''}`);
  expect(fields).toEqual(expect.arrayContaining(['tasks', 'running', 'node?', 'for?']));
  expect(fieldsOf({ swarm: { ready: 3 } })!.fields[0]).toMatchObject({ path: ['swarm', 'ready'], value: 3 });
  expect(fieldsOf({ seen: check })).toBeUndefined();
  expect(sampleOf('tasks.pending', hosts, check)).toEqual({ tasks: 'shop', pending: true });
});

test('a change keeps what the form does not know, in its order', () => {
  const draft = { title: 'a', images: { x: {} }, steps: [{ title: 'b', goal: 'c' }, { title: 'd' }] };
  expect(JSON.stringify(changed(draft, ['steps', 0, 'title'], 'B'))).toBe(
    '{"title":"a","images":{"x":{}},"steps":[{"title":"B","goal":"c"},{"title":"d"}]}',
  );
  expect(changed(draft, ['steps', 0], undefined)).toEqual({ ...draft, steps: [{ title: 'd' }] });
  expect(changed({ title: 'a' }, ['title'], undefined)).toEqual({});
  expect(changed({}, ['steps', 0, 'checks', 0], ['swarm'])).toEqual({ steps: [{ checks: [['swarm']] }] });
});

test('actions are lines, whatever they are', () => {
  const actions = ['docker ps', { until: { service: 'web' } }, 'cat <<E\na\nE', '{ echo a; }', '"x" -v'];
  expect(linesOf(actions).split('\n')).toHaveLength(actions.length);
  expect(actionsFrom(linesOf(actions))).toEqual(actions);
  expect(linesOf(actionsFrom('docker ps\n'))).toBe('docker ps\n');
});

test('a backslash at the end of a line continues the command, as in a shell', () => {
  const long = 'docker service create \\\n  --name web \\\n  nginx';
  expect(actionsFrom(`${long}\necho \\\\\nls`)).toEqual([long, 'echo \\\\', 'ls']);
  // The field shows what was typed, at each key.
  for (let i = 1; i <= long.length; i++) expect(linesOf(actionsFrom(long.slice(0, i)))).toBe(long.slice(0, i));
  expect(tidied(`\n${long.replaceAll('\\', '\\ ')}\n\n`)).toBe(long);
  expect(actionsFrom(linesOf(['echo \\', 'ls']))).toEqual(['echo \\', 'ls']);
});

test('the files at the start of a list are set apart, and steps can be moved', () => {
  const file = { file: '/a', content: '' };
  expect(splitActions([file, 'ls', file, null])).toEqual({ files: [file], others: ['ls', file, null] });
  expect(splitActions([file])).toEqual({ files: [file], others: [] });
  expect(moved(['a', 'b', 'c'], 2, 1)).toEqual(['a', 'c', 'b']);
});

test('a text for two languages keeps the other one', () => {
  expect(textIn({ ko: '가', en: 'a' }, 'ko')).toBe('가');
  expect(withText({ ko: '가', en: 'a' }, 'en', 'b')).toEqual({ ko: '가', en: 'b' });
  expect(withText('a', 'en', 'b')).toBe('b');
});

test('the JSON is written so that it can be read, and reads as the same', () => {
  const value = { hosts: 3, steps: [{ title: 'a', checks: [{ service: 'shop' }], solution: ['ls'], setup: [] }] };
  expect(written(value)).toContain('        { "service": "shop" }\n      ],\n      "solution": ["ls"],');
  expect(draftFrom(written(value))).toEqual(value);
  expect(draftFrom('{')).toBeUndefined();
});

test('a mistake stands at its field and at those around it', () => {
  const read = readExercise(
    JSON.stringify({ hosts: 99, steps: [{ title: 'a', checks: [{ service: 'web', mode: 1 }], solution: ['ls'] }] }),
  );
  const mistakes = 'mistakes' in read ? read.mistakes : [];
  const at = (place: string): string[] => mistakesAt(mistakes, place).map((each) => mistakeLine(each));
  expect(at('hosts')).toEqual(['hosts: must be a whole number from 1 to 9, not 99']);
  expect(at('steps[0].checks[0]')).toEqual([expect.stringMatching(/^steps\[0\].checks\[0\].mode: must be one of/)]);
  expect(at('steps[0]')).toEqual(at('steps[0].checks[0]'));
  expect(at('steps[0].check')).toEqual([]);
});

test('places are told in words', () => {
  const wrong = (...path: Path): Mistake => ({ path, code: 'others.reservedName' });
  const placeOf = (mistake: Mistake): string => mistakeInForm(mistake, 'en').replace(": can't be used as a name", '');
  expect(placeInWords('steps[0].solution[1]', workshopWords.en)).toBe('Step 1, solution, item 2');
  expect(placeOf(wrong('steps', 0, 'checks', 1, 'running'))).toBe('Step 1, condition 2, running');
  expect(placeOf(wrong('steps', 2, 'id'))).toBe('Step 3, id');
  expect(placeOf(wrong('images', 'shop'))).toBe('images["shop"]');
  expect(placeOf(wrong())).toBe('exercise');
  expect(placeOf({ ...wrong(), position: { line: 1, column: 3 } })).toBe('line 1, column 3');
  expect(placeInWords('setup[0]', workshopWords.ko)).toBe('준비 명령, 1번째');
  expect(mistakeInForm(wrong('setup', 0), 'ko')).toBe('준비 명령, 1번째: 이름으로 쓸 수 없는 단어예요');
});

test('a check takes its words or its question with it', () => {
  const question = { question: 'a', options: { a: 'a', b: 'b' }, answer: 'a', reason: 'b' };
  const plain = { title: 'a', checks: [{ service: 'web' }], solution: ['ls'] };
  const step = withQuestion(withQuestion(withWords(plain, 0, 'It is up'), question), question);
  expect(readExercise(written({ steps: [step] }))).toMatchObject({
    lesson: { steps: [{ checks: [{ words: { en: 'It is up' } }, { question: {} }, { question: {} }] }] },
  });
  expect(withWords(withoutCheck(withoutCheck(step, 1), 1), 0, undefined)).toEqual(plain);
});
