/*
 * `npm run build:scorm -- [--separate] [NAME…]`: writes course packages of the built site to `scorm/`, in each language: one for each
 * lesson and challenge, `course` with all lessons, and `challenges` with all challenges. Names choose among these.
 * `--separate` is as in `swarmbox scorm`.
 */
import { existsSync, mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { fail } from '../../src/cli/options.ts';
import { gradingNotice, projectNotices } from '../../src/bin/shared/scorm-contents.ts';
import { loadCourse } from '../../src/course/index.ts';
import { makePackage, type Packed } from '../../src/embed/scorm/package.ts';
import { withRole } from '../../src/lessons/model/roles.ts';
import { asLesson } from '../../src/lessons/model/challenge.ts';
import { locales } from '../../src/ui/words/index.ts';
import { challengeWords } from '../../src/ui/words/sections/challenge.ts';

const embed = 'dist/embed/v1/';
const out = 'scorm/';

if (!existsSync(`${embed}lab.js`)) fail('The site is not built: run npm run build first.');

const course = await loadCourse();
const challenges = course.challenges.map(asLesson);
const packages = new Map<string, readonly Packed[]>([
  ...[...course.lessons, ...challenges].map((lesson) => [lesson.id, [lesson]] as const),
  // With lesson 0 and the projects, the course would reopen for those who have completed it.
  ['course', withRole(course.lessons, 'lesson')],
  ['challenges', challenges],
]);
const separate = process.argv.includes('--separate');
const given = process.argv.slice(2).filter((name) => name !== '--separate');
const names = given.length > 0 ? given : [...packages.keys()];
const unknown = names.find((name) => !packages.has(name));
if (unknown !== undefined) fail(`There is no package "${unknown}". Choose from: ${[...packages.keys()].join(', ')}`);

rmSync(out, { recursive: true, force: true });
mkdirSync(out);
const read = (file: string): Promise<Uint8Array> => readFile(embed + file);
for (const locale of locales)
  for (const name of names) {
    const title = name === 'challenges' ? challengeWords[locale].title : undefined;
    const packed = await makePackage(packages.get(name)!, locale, read, title, separate);
    const file = `${out}${name}-${locale}.zip`;
    writeFileSync(file, packed);
    console.log(`${file}: ${(packed.length / 1e6).toFixed(2)} MB`);
  }
if (names.some((name) => packages.get(name)!.length > 1)) console.log(gradingNotice(separate));
for (const notice of projectNotices(course.lessons.filter(({ id }) => names.includes(id)))) console.log(notice);
