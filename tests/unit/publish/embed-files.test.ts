import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { embedFiles, type Selection } from '../../../src/publish/embeds/embed-files.ts';
import { writeFiles } from '../../../src/publish/write-site.ts';

const frame = `<script type="application/json" id="frame">{"lessons":["nodes","jobs"],"files":{"version":"0a0a0a0a","worker":"_astro/w.js"}}</script>
<a href="../../../en/" target="_blank" data-site>Swarmbox</a>`;
const shared = ['embed.js', 'diagrams/data.js', 'en/index.html', 'ko/index.html'];
const ofLesson = (id: string): string[] =>
  [
    'en/#/index.html',
    'ko/#/index.html',
    'en/#/try/index.html',
    'experiments/#/try/0.js',
    'lessons/#.js',
    'texts/#.js',
    'texts/ko/#.js',
  ].map((file) => file.replace('#', id));
const incidents = ['incident.js', 'en/on-call/index.html'];

const site = mkdtempSync(join(tmpdir(), 'embed-files-'));
const built = [...shared, ...ofLesson('nodes'), ...ofLesson('jobs'), ...incidents, 'tools.js'];
writeFiles(site, [
  ['licenses.txt', ''],
  ...built.map((file) => [`embed/v1/${file}`, file.endsWith('.html') ? frame : ''] as const),
]);
afterAll(() => rmSync(site, { recursive: true }));

const names = (selection: Selection): string[] => [...embedFiles(selection, undefined, site).keys()].sort();
const text = (selection: Selection, file: string): string =>
  embedFiles(selection, undefined, site).get(file)!().toString();

it.each([
  [undefined, [...ofLesson('nodes'), ...ofLesson('jobs'), ...incidents]],
  [['jobs'], ofLesson('jobs')],
  [['on-call'], incidents],
  [[], []],
])('for the lessons %j, has their files and those that all labs need', (lessons, expected) => {
  expect(names({ lessons })).toEqual([...shared, 'licenses.txt', ...expected].sort());
});

it('with one language, leaves out the other and tells the element', () => {
  expect(names({ languages: ['en'] })).toEqual(names({}).filter((file) => !file.includes('ko/')));
  expect(text({ languages: ['en'] }, 'embed.js')).toBe('self.swarmboxLocale="en";');
  expect(text({}, 'embed.js')).toBe('');
});

it('has frames that refer to nothing outside the copy', () => {
  expect(text({ lessons: ['jobs'] }, 'en/index.html')).toBe(
    '<script type="application/json" id="frame">{"lessons":["nodes","jobs"],"files":{"version":"0a0a0a0a","worker":""},"omitted":["nodes"]}</script>\nSwarmbox',
  );
});

it("puts a site's own lesson in the place of ours, and gives all frames one version", () => {
  const page = frame.replace('"lessons":["nodes","jobs"]', '"lesson":"jobs","text":"if asked"');
  const own = new Map([['en/jobs/index.html', Buffer.from(page.replace('0a0a0a0a', '1b1b1b1b'))]]);
  const files = embedFiles({}, { files: own, labs: ['jobs'] }, site);
  expect([...files.keys()].filter((file) => file.includes('jobs'))).toEqual([...own.keys()]);
  const [ofOwn, ofOurs] = ['jobs', 'nodes'].map((id) => String(files.get(`en/${id}/index.html`)!()));
  expect(ofOwn).toContain('"text":"always"');
  expect(ofOwn).toContain(/"version":"(?!0a0a0a0a)\w+"/.exec(ofOurs!)![0]);
});

it.each([
  [{ lessons: ['node'] }, 'There is no lesson "node". Did you mean "nodes"?'],
  [{ languages: ['japanese'] }, 'There is no language "japanese". Choose from: en, ko'],
  [{ languages: [] }, 'Name at least one language'],
])('refuses %j', (selection, message) => expect(() => names(selection)).toThrow(message));
