import { globSync, readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { parse } from 'yaml';
import { MemoryFolder } from '../../../src/course/files/memory-folder.ts';
import { Mistakes } from '../../../src/course/mistakes.ts';
import { wrongTaskCount } from '../../../src/lessons/checks/shared/sentences.ts';
import { checkOf } from '../../support/checks.ts';
import { readInterfaces } from '../../../src/publish/interface/read.ts';
import { englishSections } from '../../../src/site/render/interface-strings.ts';
import { interfaceTemplate } from '../../../src/publish/interface/template.ts';
import { checkText } from '../../../src/ui/words/check-text.ts';
import { condition } from '../../../src/ui/words/conditions.ts';
import { readExercise } from '../../../src/lessons/formats/exercise/index.ts';
import { mistakeLine, type MistakeWords } from '../../../src/validation/mistake.ts';
import type { Translation } from '../../../src/ui/words/current-translation.ts';
import { menuWords } from '../../../src/ui/words/sections.ts';
import { translatable } from '../../../src/ui/words/translatable.ts';

function read(
  content: string | Uint8Array,
  name = 'interface.de.yaml',
): { translation?: Translation; mistakes: string[] } {
  const mistakes = new Mistakes();
  const own = readInterfaces(new MemoryFolder('course', [[name, content]]), ['ko', 'de'], mistakes).get('de');
  return { ...own, mistakes: mistakes.all.map(({ line, message }) => `${line}: ${message}`) };
}

function showPageWith(content: string): void {
  const { translation, mistakes } = read(content);
  expect(mistakes).toEqual([]);
  vi.stubGlobal('swarmboxTranslation', translation);
  onTestFinished(() => void vi.unstubAllGlobals());
}

test('a translation replaces English strings, and leaves the others and Korean alone', () => {
  showPageWith('menu:\n  menu: Menü\n  steps:\n');
  const words = translatable('menu', menuWords);
  expect(words.en).toEqual({ ...menuWords.en, menu: 'Menü' });
  expect(words.ko).toEqual(menuWords.ko);
});

test.each([
  [
    'now',
    `condition: { inStack: '{service} gehört zu {stack}' }
check:
  messages: { runningNow: '{service} hat {have} {have|Task|Tasks}, nötig: {want}.' }
  terms: { fewerThan: 'weniger als {value}' }
`,
  ],
  [
    'in version 0.1.0',
    `check:
  messages: { runningNow: '{S} hat {have|Task/Tasks}, nötig: {want}.' }
  terms: { fewerThan: 'weniger als {value}' }
  deployments: { inStack: '\`{S}\` gehört zu \`{stack}\`' }
`,
  ],
])("a check's texts are translated along with the words in them, from a file as it is written %s", (_, file) => {
  showPageWith(file);
  expect(checkText(wrongTaskCount('web', 3, ['<', 2]).message!, 'en')).toBe('`web` hat 3 Tasks, nötig: weniger als 2.');
  expect(condition(checkOf('{ service: web, stack: shop }'), 'en')).toBe('`web` gehört zu `shop`');
  const untranslated = wrongTaskCount('web', 1, ['=', 2]).message!;
  expect(checkText(untranslated, 'en')).toBe(untranslated.en);
});

test('a goal is translated inside one that is not', () => {
  showPageWith("condition: { serviceExists: '{service} existiert', separator: ' und ' }\n");
  expect(condition(checkOf('seen: [{ service: a }, { service: b }]'), 'en')).toBe(
    'At some point: `a` existiert und `b` existiert',
  );
});

test("every sentence of version 0.1.0's checks can still be translated under its key", () => {
  const released = readFileSync('tests/promises/stored/check-sentences-0.1.0.yaml', 'utf8');
  expect(read(released)).toMatchObject({ mistakes: [] });
  expect(read(released).translation?.checks).toEqual({});
  const { checks } = read(released.replaceAll(': "', ': "de ')).translation!;
  const current = read(interfaceTemplate().replaceAll(': "', ': "de ')).translation!.checks;
  const kept = Object.keys(checks).filter((english) => Object.hasOwn(current, english));
  expect(
    Object.keys(checks)
      .filter((english) => !kept.includes(english))
      .sort(),
  ).toEqual(['not {value}', 'the tmpfs', '{parts}']);
  for (const english of kept) expect(checks[english]).toBe(current[english]);
});

test("the mistakes of exercises keep version 0.1.0's keys, and show their translations", () => {
  const released = readFileSync('tests/promises/stored/mistake-sentences-0.1.0.yaml', 'utf8');
  const { translation, mistakes } = read(released.replace(/(?<=^[\w ]+): "/gm, ': "de '));
  expect(mistakes).toEqual([]);
  const words = translation!.sections['mistake'] as MistakeWords;
  const exercise = readExercise('{ "hosts": 99, "run": {} }');
  expect('mistakes' in exercise && exercise.mistakes.map((each) => mistakeLine(each, words))).toEqual([
    'hosts: de de must be a whole number from 1 to 9, not 99',
    'run: de de must be a list, [ … ], not de an object',
  ]);
});

test('a file that translates strings which the interface no longer has still works', () => {
  const { translation, mistakes } = read(
    'mapLayer:\n  network: Netz\ncommon:\n  layers: { ports: Ports }\n  tools: Werkzeuge\n  run: Los\n',
  );
  expect(mistakes).toEqual([]);
  expect(translation?.sections['common']?.['run']).toBe('Los');
});

test('the file to start from has no mistakes, and changes nothing', () => {
  expect(read(interfaceTemplate())).toMatchObject({ mistakes: [] });
  expect(read(interfaceTemplate()).translation).toEqual({ sections: {}, checks: {} });
});

test('a file that Windows has saved works', () => {
  const { translation } = read(Buffer.from('\uFEFFcommon:\r\n  run: Ausführen\r\n', 'utf16le'));
  expect(translation?.sections['common']?.['run']).toBe('Ausführen');
});

test.each([
  ['common:\n  rnu: Los\n', '2: The interface has no string "common.rnu". Did you mean "run"?'],
  [
    'common:\n  constructor: x\n',
    '2: The interface has no string "common.constructor". Check its indentation, or remove it.',
  ],
  ['common:\n  stepNo: Schritt {n}\n', '2: The placeholder {all} is missing. The English is: Step {n} of {all}'],
  [
    'common:\n  runOn: Auf {Host}\n',
    "2: {Host} can't be filled in. Write placeholders as in the English: Run on {host}",
  ],
  ['common:\n  stepsOpen: "{n} {n|a/b}"\n', expect.stringContaining("2: {n|a/b} can't be filled in.")],
  ['common:\n  runOn: {host}\n', '2: "runOn" must be text. Put it in quotes.'],
  ['common: Los\n', '1: "common" must be a mapping, with a "key: text" on each line.'],
  ['common:\n  run: a: b\n', expect.stringMatching(/^2: .*put it in quotes/)],
])('a mistake has its line: %j', (content, mistake) => {
  expect(read(content).mistakes).toEqual([mistake]);
});

test.each([
  ['interface.de.yml', 'Rename this file to interface.de.yaml.'],
  ['interface.fr.yaml', "No lesson has a fr.mdx or fr.md. The course's languages are: ko, de."],
  ['interface.ko.yaml', 'The interface is already in Korean on Korean pages.'],
])('%s would have no effect, which is a mistake', (name, message) => {
  expect(read('', name).mistakes).toEqual([`1: ${message}`]);
});

test('each section has the name by which the build looks it up', async () => {
  const files = globSync(['src/features/*/words/index.ts', 'src/ui/words/sections.ts']);
  const exported = Object.assign({}, ...(await Promise.all(files.map((file) => import(resolve(file))))));
  for (const [name, section] of Object.entries(englishSections))
    expect(exported, name).toMatchObject({ [`${name}Words`]: { en: section } });
});

test('every text in the files of the checks can be translated', () => {
  const template = parse(interfaceTemplate()) as { condition: object; check: { messages: object; terms: object } };
  const offered = [template.condition, template.check.messages, template.check.terms].flatMap(Object.values);
  const sources = globSync('src/lessons/checks/**/*.ts').map((file) => readFileSync(file, 'utf8'));
  const english = [...sources.join('').matchAll(/\btext\(\s*'[^']*\p{Script=Hangul}[^']*',\s*(['"])(.*?)\1/gu)].map(
    ([, , en]) => en,
  );
  expect(english.length).toBeGreaterThan(300);
  expect(english.filter((each) => !offered.includes(each))).toEqual([]);
});
