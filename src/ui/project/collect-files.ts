import type { LabController } from '../../client/controller.ts';
import { readFile, readFolder } from '../../client/files.ts';
import type { ProjectFiles } from './own-files.ts';
import { prepareScript, prepareScriptName } from './prepare-script.ts';

/** The most files and subfolders in a project's folder, and the most characters in them. */
export const folderLimits = { entries: 100, characters: 200_000 };

/** Undefined if the run ends before the files have been read. */
type Collected = ProjectFiles | 'too large' | undefined;

/** Reads a folder of the first host. */
export async function readProjectFolder(lab: LabController, folder: string): Promise<Collected> {
  const host = lab.hosts[0]!.name;
  const files = new Map<string, string>();
  const paths = ['/'];
  let size = 0;
  // The list grows as folders are read.
  for (const path of paths) {
    const answer = await (path.endsWith('/')
      ? readFolder(lab, host, folder + path.slice(0, -1))
      : readFile(lab, host, folder + path));
    if (!answer) return undefined;
    if (answer.type === 'folder')
      paths.push(...(answer.names ?? []).filter((name) => name !== '.git/').map((name) => path + name));
    else if (answer.content !== undefined) {
      files.set(path.slice(1), answer.content);
      size += answer.content.length;
    }
    if (paths.length - 1 > folderLimits.entries || size > folderLimits.characters) return 'too large';
  }
  return Object.fromEntries(files);
}

/** The files of a project's folder, and the script that prepares a swarm for them. */
export async function collectFiles(lab: LabController, folder: string): Promise<Collected> {
  const files = await readProjectFolder(lab, folder);
  const view = lab.run?.view;
  if (typeof files !== 'object' || !view?.swarm) return files;
  const scripts = Object.keys(files).flatMap((path) => (files[path]!.startsWith('#!') ? `${folder}/${path}` : []));
  return { ...files, [prepareScriptName]: prepareScript(view, view.swarm, scripts) };
}
