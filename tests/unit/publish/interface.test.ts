import { globSync, readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { parse } from 'yaml';
import { wrongTaskCount } from '../../../src/lessons/checks/shared/sentences.ts';
import { checkOf } from '../../support/checks.ts';
import { readInterface as read } from '../../support/interface.ts';
import { englishSections } from '../../../src/site/render/interface-strings.ts';
import { interfaceTemplate } from '../../../src/publish/interface/template.ts';
import { checkText } from '../../../src/ui/words/check-text.ts';
import { condition } from '../../../src/ui/words/conditions.ts';
import { homeWords } from '../../../src/ui/words/sections/home.ts';
import { menuWords } from '../../../src/ui/words/sections/menu.ts';
import { translatable } from '../../../src/ui/words/translatable.ts';

function showPageWith(content: string): void {
  const { translation, mistakes, warnings } = read(content);
  expect([...mistakes, ...warnings]).toEqual([]);
  vi.stubGlobal('swarmboxTranslation', translation);
  onTestFinished(() => void vi.unstubAllGlobals());
}

test('a translation replaces English strings, and leaves the others and Korean alone', () => {
  showPageWith('menu:\n  menu: Menü\n  steps:\n');
  const words = translatable('menu', menuWords);
  expect(words.en).toEqual({ ...menuWords.en, menu: 'Menü' });
  expect(words.ko).toEqual(menuWords.ko);
});

test("a translated section keeps the strings that a course can't translate", () => {
  showPageWith("home:\n  begin: 'Lektion {n} beginnen'\n");
  expect(translatable('home', homeWords).en).toEqual({ ...homeWords.en, begin: 'Lektion {n} beginnen' });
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

test('the file to start from has no mistakes, and changes nothing', () => {
  expect(read(interfaceTemplate('de'))).toEqual({
    mistakes: [],
    warnings: [],
    translation: { sections: {}, checks: {} },
  });
});

test('a whole translation fits, even if each letter takes three bytes', () => {
  expect(read(`# ${'ก'.repeat(interfaceTemplate('de').length)}`).mistakes).toEqual([]);
});

test('a file that Windows has saved works', () => {
  const { translation } = read(Buffer.from('\uFEFFcommon:\r\n  run: Ausführen\r\n', 'utf16le'));
  expect(translation?.sections['common']?.['run']).toBe('Ausführen');
});

test.each([
  ['rnu: Los', 'This version of Swarmbox has no string "common.rnu". Did you mean "run"?'],
  [
    'constructor: x',
    'This version of Swarmbox has no string "common.constructor". Remove it, or check its indentation.',
  ],
  [
    'stepNo: Schritt {n}',
    '"common.stepNo" stays English. The placeholder {all} is missing. The English is: Step {n} of {all}',
  ],
  [
    'runOn: Auf {Host}',
    `"common.runOn" stays English. {Host} can't be filled in. Write placeholders as in the English: Run on {host}`,
  ],
  ['stepsOpen: "{n} {n|a/b}"', `"common.stepsOpen" stays English. {n|a/b} can't be filled in.`],
  ['runOn: {host}', '"common.runOn" stays English. It must be a single text, in quotes.'],
  ['stepNo: ステップ｛n｝／｛all｝', '"common.stepNo" stays English. It has full-width braces.'],
  ['forward: Weiter', '"common.forward" stays English. It must be a mapping, with keys such as "'],
])('%j gets a warning with its line, and the rest of the file works', (line, warning) => {
  const { translation, mistakes, warnings } = read(`common:\n  ${line}\n  close: Schließen\n`);
  expect(mistakes).toEqual([]);
  expect(warnings).toEqual([expect.stringContaining(`2: ${warning}`)]);
  expect(translation?.sections).toEqual({ common: { ...englishSections['common'], close: 'Schließen' } });
});

test.each([
  ['Los\n', '1: This file must be a mapping, with a "key: text" on each line.'],
  ['common:\n  run: a: b\n', expect.stringMatching(/^2: .*put it in quotes/)],
])('a mistake has its line: %j', (content, mistake) => {
  expect(read(content).mistakes).toEqual([mistake]);
});

test.each([
  ['interface.de.yml', 'Rename this file to interface.de.yaml.'],
  ['interface.fr.yaml', "No lesson has a fr.mdx or fr.md. The course's languages are: ko, de."],
  ['interface.ko.yaml', 'The interface is already in Korean on Korean pages.'],
])('%s would have no effect, which is a mistake', (name, message) => {
  expect(read('', 'de', name).mistakes).toEqual([`1: ${message}`]);
});

test('each section has the name by which the build looks it up', async () => {
  const files = globSync(['src/features/*/words/index.ts', 'src/ui/words/sections/*.ts']);
  const exported = Object.assign({}, ...(await Promise.all(files.map((file) => import(resolve(file))))));
  for (const [name, section] of Object.entries(englishSections))
    expect(exported, name).toMatchObject({ [`${name}Words`]: { en: section } });
});

test('every text in the files of the checks can be translated', () => {
  const template = parse(interfaceTemplate('de')) as { condition: object; check: { messages: object; terms: object } };
  const offered = [template.condition, template.check.messages, template.check.terms].flatMap(Object.values);
  const sources = globSync('src/lessons/checks/**/*.ts').map((file) => readFileSync(file, 'utf8'));
  const english = [...sources.join('').matchAll(/\btext\(\s*'[^']*\p{Script=Hangul}[^']*',\s*(['"])(.*?)\1/gu)].map(
    ([, , en]) => en,
  );
  expect(english.length).toBeGreaterThan(300);
  expect(english.filter((each) => !offered.includes(each))).toEqual([]);
});
