import { existsSync, statSync, writeFileSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { basename, extname, join, resolve } from 'node:path';
import { isSingleLesson } from '../../course/read/single-lesson.ts';
import { CourseTooLargeError, makePackage, packedExercise, type Packed } from '../../embed/scorm/package.ts';
import { exerciseFiles, proveExercise } from '../shared/exercise-files.ts';
import { fail, readOptions } from '../../cli/options.ts';
import { ProgressLine } from '../../cli/progress-line.ts';
import { uninterrupted } from '../../cli/uninterrupted.ts';
import { gradingNotice } from '../shared/scorm-contents.ts';
import { readText } from '../../cli/read-text.ts';
import { siteFolder } from '../../publish/toolkit.ts';

const usage = `usage: swarmbox scorm COURSE|COURSE/LESSON|FILE.json|FOLDER [OUT.zip]
  Creates a SCORM 1.2 package from a course, one of its lessons, a <swarm-lab> exercise, or a folder of exercises.
  --out FILE     another way to name OUT.zip
  --title TEXT   the package's title (default: that of the course, lesson or exercise, or the folder's name)
  --lang LANG    for a course or lesson, the language to package (default: English, or else its first language)
                 for exercises, the interface language, ko or en (default: the exercises' language, or English)
  --challenges   for a course, add its challenges after the lessons
  --separate     make each lesson an activity with its own score (default: one activity, with their average)
  --help         show this help
  A package's interface is in English or Korean: a course's interface.LANG.yaml doesn't apply.
  If \`swarmbox prove\` rejects the course or an exercise, writes nothing and exits with status 1.`;

const options = {
  out: { type: 'string' },
  lang: { type: 'string' },
  title: { type: 'string' },
  challenges: { type: 'boolean' },
  separate: { type: 'boolean' },
} as const;
const { positionals, values } = readOptions(usage, { allowPositionals: true, options });
const [from, out = values.out ?? `${basename(resolve(from ?? '')).replace(/\.json$/i, '')}.zip`] = positionals;
if (from === undefined || positionals.length > 2) fail(usage);
if (!/\.zip$/i.test(out)) fail(`The output file must end in .zip, but you gave ${out}`);
if (values.title?.trim() === '') fail('--title must not be empty');
// A lesson that a course includes from ours has no folder.
const mayBeIncluded = !existsSync(from) && !extname(from) && existsSync(join(from, '../course.yaml'));
if (!existsSync(from) && !mayBeIncluded) fail(`${from} doesn't exist`);
const folder = resolve(out, '..');
if (!statSync(folder, { throwIfNoEntry: false })?.isDirectory()) fail(`The folder ${folder} doesn't exist`);

const progress = new ProgressLine();

async function packExercises(path: string): Promise<{ zip: Uint8Array; titles: string[] } | undefined> {
  const { lang, challenges } = values;
  if (challenges) fail(`--challenges needs a course, but ${path} has no course.yaml`);
  if (lang !== undefined && lang !== 'ko' && lang !== 'en')
    fail(`--lang must be ko or en, not ${JSON.stringify(lang)}`);
  const files = exerciseFiles(path);
  const exercises: Packed[] = [];
  for (const [done, file] of files.entries()) {
    progress.show(`Proving ${basename(file)}`, { done, total: files.length });
    const json = readText(file);
    if (await proveExercise(file, json))
      exercises.push(packedExercise(json, basename(file).replace(/\.json$/i, ''), exercises));
  }
  if (exercises.length < files.length) return undefined;
  const embed = join(siteFolder, 'embed/v1');
  if (!existsSync(join(embed, 'lab.js')))
    fail(`The site hasn't been built yet (${siteFolder}). Run npm run build first.`);
  const own = exercises.map(({ exercise }) => (JSON.parse(exercise!) as { lang?: string }).lang);
  const locale = lang ?? (own.every((each) => each?.startsWith('ko')) ? 'ko' : 'en');
  const read = (file: string): Promise<Uint8Array> => readFile(join(embed, file));
  const title = values.title ?? (exercises.length > 1 ? basename(resolve(path)) : undefined);
  progress.show('Making the package');
  return {
    zip: await makePackage(exercises, locale, read, title, values.separate),
    titles: exercises.map((each) => each.title[locale]),
  };
}

const isCourse =
  mayBeIncluded || ['course.yaml', 'lab.yaml'].some((name) => existsSync(join(from, name))) || isSingleLesson(from);
const packing = isCourse
  ? (await import('../shared/scorm-course.ts')).packCourse(from, values, progress)
  : packExercises(from);
const packed = await packing.catch((error: unknown) => {
  if (error instanceof CourseTooLargeError) fail(error.message);
  throw error;
});
progress.clear();
if (packed) {
  await uninterrupted(() => writeFileSync(out, packed.zip));
  process.stdout.write(`${out}: ${packed.titles.join(', ')}\n`);
  if (packed.titles.length > 1) process.stderr.write(`${gradingNotice(values.separate)}\n`);
} else process.exitCode = 1;
