import { expect, test } from 'vitest';
import { signatures } from '../../../../src/lessons/checks/reading/positional.ts';
import { readExercise } from '../../../../src/lessons/formats/exercise/index.ts';
import { mistakeLine, type Mistake, type Path } from '../../../../src/validation/mistake.ts';
import { checkChoices, checkInWords, sampleOf } from '../../../../src/features/workshop/ui/exercise/check-choices.ts';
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
} from '../../../../src/features/workshop/ui/exercise/draft.ts';
import { mistakeInForm, placeInWords } from '../../../../src/features/workshop/ui/exercise/places.ts';
import { workshopWords } from '../../../../src/features/workshop/words/index.ts';

const hosts = ['swarm-manager', 'swarm-worker1'];

test('every check but a question and those of other checks is offered, in words of both languages', () => {
  const names = (['ko', 'en'] as const).map((locale) => {
    const all = Object.values(checkChoices(locale)).flat();
    for (const { name, words } of all) expect(words, name).not.toMatch(new RegExp(`^!?${name}\\b(?=[(=]|$)`));
    return all.map(({ name }) => name);
  });
  expect(names[0]).toEqual(names[1]);
  const others = Object.keys(signatures).filter((name) => !names[0]!.includes(name));
  expect(others.sort()).toEqual(['ask', 'both', 'confirmed', 'lasting', 'never', 'seen']);
});

test('a check that is chosen begins without a mistake, on one host too', () => {
  for (const { name } of Object.values(checkChoices('en')).flat())
    for (const all of [hosts, hosts.slice(0, 1)])
      expect(checkInWords(sampleOf(name, all), all, 'en'), name).toBeDefined();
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
  const actions = ['docker ps', { until: ['svc', 'web'] }, 'cat <<E\na\nE', '{ echo a; }', '"x" -v'];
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
  const value = { hosts: 3, steps: [{ title: 'a', checks: [['conv', 'shop', 6]], setup: [] }] };
  expect(written(value)).toContain('      "checks": [["conv", "shop", 6]],');
  expect(draftFrom(written(value))).toEqual(value);
  expect(draftFrom('{')).toBeUndefined();
});

test('a mistake stands at its field and at those around it', () => {
  const read = readExercise(JSON.stringify({ hosts: 99, steps: [{ title: 'a', checks: [['img', 'web']] }] }));
  const mistakes = 'mistakes' in read ? read.mistakes : [];
  const at = (place: string): string[] => mistakesAt(mistakes, place).map((each) => mistakeLine(each));
  expect(at('hosts')).toEqual(['hosts: must be a whole number from 1 to 9, not 99']);
  expect(at('steps[0].checks[0]')).toEqual(['steps[0].checks[0]: must be written as [img, name, text]']);
  expect(at('steps[0]')).toEqual(at('steps[0].checks[0]'));
  expect(at('steps[0].check')).toEqual([]);
});

test('places are told in words', () => {
  const wrong = (...path: Path): Mistake => ({ path, code: 'others.unknownCheck', values: { name: 'x' } });
  const placeOf = (mistake: Mistake): string => mistakeInForm(mistake, 'en').replace(': there is no check x', '');
  expect(placeInWords('steps[0].solution[1]', workshopWords.en)).toBe('Step 1, solution, item 2');
  expect(placeOf(wrong('steps', 0, 'checks', 1, 2))).toBe('Step 1, condition 2, value 2');
  expect(placeOf(wrong('steps', 2, 'id'))).toBe('Step 3, id');
  expect(placeOf(wrong('images', 'shop'))).toBe('images["shop"]');
  expect(placeOf(wrong())).toBe('exercise');
  expect(placeOf({ ...wrong(), position: { line: 1, column: 3 } })).toBe('line 1, column 3');
  expect(placeInWords('setup[0]', workshopWords.ko)).toBe('준비 명령, 1번째');
  expect(mistakeInForm(wrong('setup', 0), 'ko')).toBe('준비 명령, 1번째: x 조건은 없어요');
});

test('named checks survive edits of the form', () => {
  const checks = [
    { service: 'web', running: 2 },
    { check: { node: 'swarm-worker1', availability: 'drain' }, text: 'x' },
  ];
  const solution = ['docker ps', { until: { service: 'web', running: 2 } }];
  const step = { title: 'a', checks, solution };
  const draft = draftFrom(`\uFEFF${JSON.stringify({ steps: [step] })}`);
  const retyped = changed(draft, ['steps', 0, 'solution'], actionsFrom(linesOf(solution)));
  const source = written(changed(retyped, ['steps', 0, 'checks', 2], sampleOf('conv', hosts)));
  expect(JSON.parse(source)).toEqual({ steps: [{ ...step, checks: [...checks, sampleOf('conv', hosts)] }] });
  expect(readExercise(source)).not.toHaveProperty('mistakes');
});
