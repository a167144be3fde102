import { type Folder } from '../files/folder.ts';
import type { Mistakes } from '../mistakes.ts';
import { SourceFile } from '../files/source-file.ts';
import { YamlFile } from '../files/yaml-file.ts';
import { ActionReader } from './actions.ts';
import { CheckReader } from './checks.ts';
import { HostFiles } from './host-files.ts';

/** A `lab.yaml` or `tests.yaml`, with the readers for what is in it. */
export interface LabFile {
  readonly yaml: YamlFile;
  readonly checks: CheckReader;
  readonly actions: ActionReader;
  readonly files: HostFiles;
}

export const openYaml = (folder: Folder, name: string, mistakes: Mistakes): YamlFile =>
  new YamlFile(new SourceFile(folder, name, mistakes));

/** A lesson may do without `lab.yaml`, or have one with nothing in it yet. */
export function openOptionalYaml(folder: Folder, name: string, mistakes: Mistakes): YamlFile {
  const source = new SourceFile(folder, name, mistakes, { isOptional: true });
  return new YamlFile(source, /^\s*[^\s#]/m.test(source.text) ? source.text : '{}');
}

export function labFile(
  yaml: YamlFile,
  folder: Folder,
  hosts: readonly string[],
  mistakes: Mistakes,
  edition?: string,
): LabFile {
  const checks = new CheckReader(yaml, hosts, edition);
  const files = new HostFiles(folder, mistakes);
  return { yaml, checks, files, actions: new ActionReader(yaml, hosts, files) };
}
