import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { repositoryAddress, type RepositoryField } from './repository.ts';

/** The folder with package.json. It's two above this file, both here and in the package, where this file is in lib/esm. */
export const packageFolder = fileURLToPath(new URL('../../', import.meta.url));

interface Manifest {
  readonly name: string;
  readonly version: string;
  readonly repository?: RepositoryField;
}

const manifest = (): Manifest => JSON.parse(readFileSync(join(packageFolder, 'package.json'), 'utf8')) as Manifest;

/** The release's name, such as `1.0.0`. The emulator and the stored formats have versions of their own. */
export const packageVersion = (): string => manifest().version;

/** It may have a scope. The command is `swarmbox` in any case. */
export const packageName = (): string => manifest().name;

/** The repository's web page, if package.json names one. */
export const packageRepository = (): string | undefined => repositoryAddress(manifest().repository);
