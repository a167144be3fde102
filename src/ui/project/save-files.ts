import type { Lesson } from '../../lessons/model/schema.ts';
import { saveFile } from '../controls/save-file.ts';
import { siteRoot } from '../lab/environment.ts';
import { fill, type Locale } from '../words/index.ts';
import { projectWords } from '../words/sections/project.ts';
import type { ProjectFiles } from './own-files.ts';
import { prepareScriptName } from './prepare-script.ts';

/** Lets the browser save a project's files as a zip file, with a note on how to use them. */
export async function saveProjectFiles(
  { id, title, project }: Lesson,
  files: ProjectFiles,
  locale: Locale,
): Promise<void> {
  const { strToU8, zipSync } = await import('fflate');
  const name = project!.folder!.split('/').at(-1)!;
  const address = siteRoot()?.href.concat(`${document.documentElement.lang}/${id}/`) ?? '';
  const readme = fill(projectWords[locale].files.readme, { title: title[locale], address, script: prepareScriptName });
  const entries = Object.entries({ 'README.txt': readme, ...files }).map(
    ([path, content]) => [`${name}/${path}`, strToU8(content)] as const,
  );
  saveFile(`${name}.zip`, zipSync(Object.fromEntries(entries)), 'application/zip');
}
