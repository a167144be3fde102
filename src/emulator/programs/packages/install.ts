import type { FileSystem, Process, Program } from '../../host/index.ts';
import { lazy } from '../../sim/index.ts';
import { installable } from '../installable.ts';
import { contents } from './contents.ts';

/* Installs the programs of packages on a disk. */

const notEmulated = lazy(() => import('../not-emulated.ts'), 'main');

/** bash is copied from the machine, which always contains it. */
const programOf = ({ host }: Process, name: string): Program =>
  (name === 'bash' ? host.root.files.program('/bin/bash') : installable[name]) ?? notEmulated;

const placeOf = (name: string): string =>
  name === 'bash'
    ? '/bin/bash'
    : name.startsWith('/')
      ? name
      : `/usr/${name.startsWith('sbin/') ? name : `bin/${name}`}`;

/** The paths of a package's programs. */
export const programPaths = (name: string): string[] => contents[name]?.split(' ').map(placeOf) ?? [];

/** Whether a package's main program exists. It may belong to the image. */
export const hasProgramOf = (files: FileSystem, name: string): boolean => {
  const [first] = programPaths(name);
  return first !== undefined && files.exists(first);
};

/** Installs a package's programs. Returns the paths that did not exist before. */
export function installPrograms(self: Process, name: string): string[] {
  const { files } = self.space;
  const paths = programPaths(name);
  const added = paths.filter((path) => !files.exists(path));
  for (const path of paths) {
    const program = programOf(self, path.slice(path.lastIndexOf('/') + 1));
    // An image may have a program that works.
    if (program !== notEmulated || added.includes(path)) files.writeProgram(path, program);
  }
  return added;
}
