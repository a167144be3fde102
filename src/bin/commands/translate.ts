import { existsSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { DiskFolder } from '../../course/files/disk-folder.ts';
import { CourseFolder } from '../../course/index.ts';
import { Mistakes } from '../../course/mistakes.ts';
import { interfaceFile, languageProblem, openTranslation } from '../../publish/interface/read.ts';
import { interfaceTemplate, withNewStrings } from '../../publish/interface/template.ts';
import { fail, readOptions } from '../../cli/options.ts';
import { requireCourse, unlessMistaken } from '../shared/own-course.ts';

const usage = `usage: swarmbox translate [COURSE] --lang LANG [--update]
  Writes interface.LANG.yaml with all of the interface's strings in English, for you to translate.
  COURSE        the folder that contains course.yaml (default: the current folder)
  --lang LANG   one of the course's languages, such as de or pt-BR
  --update      add the strings that an existing file lacks, as after an upgrade`;

const { positionals, values } = readOptions(usage, {
  allowPositionals: true,
  options: { lang: { type: 'string' }, update: { type: 'boolean' } },
});
const [folder = '.'] = positionals;
const { lang } = values;
if (!lang || positionals.length > 1) fail(usage);
requireCourse(folder);

const { languages } = await unlessMistaken(Promise.resolve().then(() => new CourseFolder(folder).outline()));
const problem = languageProblem(lang, languages);
if (problem !== undefined) fail(problem);
const file = join(folder, interfaceFile(lang));

function write(content: string): void {
  try {
    writeFileSync(file, content);
  } catch (error) {
    fail(`Can't write ${file}: ${(error as Error).message}`);
  }
}

if (!existsSync(file)) {
  write(interfaceTemplate(lang));
  process.stdout.write(`Wrote ${file}. Translate as much of it as you like; the rest stays English.
It applies to your site, but not to embedded labs or SCORM packages.\n`);
} else if (values.update) {
  const mistakes = new Mistakes();
  const { source } = openTranslation(new DiskFolder(folder), lang, mistakes);
  await unlessMistaken(Promise.resolve().then(() => mistakes.throwIfAny()));
  const { text, added } = withNewStrings(source.text);
  if (added > 0) write(text);
  process.stdout.write(`Added ${added} English ${added === 1 ? 'string' : 'strings'} to ${file}.\n`);
} else fail(`${file} already exists. To add the strings that it lacks, pass --update.`);
