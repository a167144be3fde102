import { existsSync, statSync, writeFileSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { basename, join, resolve } from 'node:path';
import { makePackage, packedExercise, type Packed } from '../embed/scorm/package.ts';
import { exerciseFiles, proveExercise } from './exercise-files.ts';
import { fail, readOptions } from './options.ts';
import { readText } from './read-text.ts';
import { siteFolder } from './site-folder.ts';

const usage = `usage: scorm FILE.json|FOLDER [OUT.zip]
  Makes a course package (SCORM 1.2) of an exercise for <swarm-lab>, or of all exercises in a folder.
  --title TEXT   the course's title; by default the folder's name, or the title of the only exercise
  --lang ko|en   the language of the lab around your texts; by default that of the exercise, or English
  --help         prints this
  Exits with 1 and writes nothing if \`swarmbox prove\` rejects an exercise.`;

const options = { lang: { type: 'string' }, title: { type: 'string' } } as const;
const { positionals, values } = readOptions(usage, { allowPositionals: true, options });
const [from, out = `${basename(resolve(from ?? '')).replace(/\.json$/i, '')}.zip`] = positionals;
if (from === undefined || positionals.length > 2) fail(usage);
if (!/\.zip$/i.test(out)) fail(`The package must be named OUT.zip, not ${out}`);
const { lang } = values;
if (lang !== undefined && lang !== 'ko' && lang !== 'en') fail(`--lang must be ko or en, not ${JSON.stringify(lang)}`);
if (values.title?.trim() === '') fail('--title must not be empty');
if (!existsSync(from)) fail(`There is no ${from}`);
const folder = resolve(out, '..');
if (!statSync(folder, { throwIfNoEntry: false })?.isDirectory()) fail(`There is no folder ${folder}`);

const exercises: Packed[] = [];
for (const file of exerciseFiles(from)) {
  const json = readText(file);
  if (await proveExercise(file, json))
    exercises.push(packedExercise(json, basename(file).replace(/\.json$/i, ''), exercises));
  else process.exitCode = 1;
}
if (process.exitCode !== 1) {
  const embed = join(siteFolder, 'embed/v1');
  if (!existsSync(join(embed, 'lab.js'))) fail(`The site is not built (${siteFolder}): run npm run build.`);
  const own = exercises.map(({ exercise }) => (JSON.parse(exercise!) as { lang?: string }).lang);
  const locale = lang ?? (own.every((each) => each?.startsWith('ko')) ? 'ko' : 'en');
  const read = (file: string): Promise<Uint8Array> => readFile(join(embed, file));
  const title = values.title ?? (exercises.length > 1 ? basename(resolve(from)) : undefined);
  writeFileSync(out, await makePackage(exercises, locale, read, title));
  process.stdout.write(`${out}: ${exercises.map((exercise) => exercise.title[locale]).join(', ')}\n`);
}
