import { existsSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { CourseFolder } from '../../course/index.ts';
import { interfaceFile, languageProblem } from '../../publish/interface/read.ts';
import { interfaceTemplate } from '../../publish/interface/template.ts';
import { fail, readOptions } from '../../cli/options.ts';
import { requireCourse, unlessMistaken } from '../shared/own-course.ts';

const usage = `usage: swarmbox translate [COURSE] --lang LANG
  Writes interface.LANG.yaml with all of the interface's strings in English, for you to translate.
  COURSE        the folder that contains course.yaml (default: the current folder)
  --lang LANG   one of the course's languages, such as de or pt-BR`;

const { positionals, values } = readOptions(usage, { allowPositionals: true, options: { lang: { type: 'string' } } });
const [folder = '.'] = positionals;
const { lang } = values;
if (!lang || positionals.length > 1) fail(usage);
requireCourse(folder);

const { languages } = await unlessMistaken(Promise.resolve().then(() => new CourseFolder(folder).outline()));
const problem = languageProblem(lang, languages);
if (problem !== undefined) fail(problem);
const file = join(folder, interfaceFile(lang));
if (existsSync(file)) fail(`${file} already exists. To get a fresh copy, move it out of the course first.`);
try {
  writeFileSync(file, interfaceTemplate(lang));
} catch (error) {
  fail(`Can't write ${file}: ${(error as Error).message}`);
}
process.stdout.write(`Wrote ${file}. Translate as much of it as you like; the rest stays English.\n`);
