import { existsSync } from 'node:fs';
import { join } from 'node:path';
import type { Mistakes } from '../mistakes.ts';
import { SourceFile } from '../source-file.ts';
import { YamlFile } from '../yaml-file.ts';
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

export const openYaml = (folder: string, name: string, mistakes: Mistakes): YamlFile =>
  new YamlFile(new SourceFile(join(folder, name), mistakes));

/** The path of a folder's `lab.ts`; undefined if it has none. */
export const logicPath = (folder: string): string | undefined =>
  existsSync(join(folder, 'lab.ts')) ? join(folder, 'lab.ts') : undefined;

export function labFile(yaml: YamlFile, folder: string, hosts: readonly string[], mistakes: Mistakes): LabFile {
  const checks = new CheckReader(yaml, hosts, logicPath(folder) !== undefined);
  const files = new HostFiles(folder, mistakes);
  return { yaml, checks, files, actions: new ActionReader(yaml, hosts, checks, files) };
}
