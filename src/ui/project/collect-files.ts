import type { LabController } from '../../client/controller.ts';
import type { FolderContent, Work } from '../../lab/index.ts';
import { prepareScript, prepareScriptName } from './prepare-script.ts';

/** Reads a folder of the first host, as soon as the lab is ready. Resolves to undefined if the run ends first. */
export const readWork = async (lab: LabController, folder: string): Promise<Work | undefined> =>
  (await lab.requests.arrived()) ? lab.run?.work(folder) : undefined;

export const readProjectFolder = async (lab: LabController, folder: string): Promise<FolderContent | undefined> =>
  (await readWork(lab, folder))?.files;

/** The files of a project's folder, and the script that prepares a swarm for them. */
export function filesIn({ files, view }: Work, folder: string): FolderContent {
  if (files === 'too large' || !view.swarm) return files;
  const scripts = Object.keys(files).flatMap((path) => (files[path]!.startsWith('#!') ? `${folder}/${path}` : []));
  return { ...files, [prepareScriptName]: prepareScript(view, view.swarm, scripts) };
}
