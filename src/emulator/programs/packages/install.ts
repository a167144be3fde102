import type { FileSystem, Process, Program } from '../../host/index.ts';
import { lazy, type Co } from '../../sim/index.ts';
import { installable } from '../installable.ts';
import { unemulated } from '../table.ts';
import { contents, servers } from './contents.ts';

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

const refusing = new Set(Object.values(unemulated).join(' ').split(/\s+/));

/** Whether the main program of a package would only say that it isn't emulated. */
function isRefused(self: Process, name: string): boolean {
  const main = programPaths(name)[0]?.split('/').pop();
  return main !== undefined && main !== 'docker' && (refusing.has(main) || programOf(self, main) === notEmulated);
}

/**
 * Says which of the packages that have just been installed won't work.
 *
 * @param isQuiet leaves out the programs that will say so themselves
 */
export function* warnOfUnemulated(self: Process, names: readonly string[], isQuiet = false): Co<void> {
  const idle = names.filter((name) => servers.has(name));
  const refused = names.filter((name) => !servers.has(name) && isRefused(self, name));
  for (const name of idle)
    yield* self.printError(
      `The package ${name} is not emulated by Swarmbox, so it has no service and nothing listens. Run servers from their images.\n`,
    );
  if (refused.length > 0 && !isQuiet)
    yield* self.printError(`Swarmbox installs these packages, but can't run their programs: ${refused.join(' ')}\n`);
}
