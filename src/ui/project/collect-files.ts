import type { LabController } from '../../client/controller.ts';
import { readFile, readFolder } from '../../client/files.ts';
import type { ProjectFiles } from './own-files.ts';
import { prepareScript, prepareScriptName } from './prepare-script.ts';

/** The most files and subfolders in a project's folder, and the most characters in them. */
export const folderLimits = { entries: 100, characters: 200_000 };

/** Reads a folder of the first host, and adds the script that prepares a swarm. Undefined if the run ends first. */
export async function collectFiles(
  lab: LabController,
  folder: string,
): Promise<ProjectFiles | 'too large' | undefined> {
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
  const view = lab.run?.view;
  const scripts = [...files].flatMap(([path, content]) => (content.startsWith('#!') ? `${folder}/${path}` : []));
  if (view?.swarm) files.set(prepareScriptName, prepareScript(view, view.swarm, scripts));
  return Object.fromEntries(files);
}
