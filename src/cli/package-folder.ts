import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';

/** The folder with package.json. It's two above this file, both here and in the package, where this file is in lib/esm. */
export const packageFolder = fileURLToPath(new URL('../../', import.meta.url));

/** The release's name, such as `1.0.0`. The emulator and the stored formats have versions of their own. */
export const packageVersion = (): string =>
  (JSON.parse(readFileSync(join(packageFolder, 'package.json'), 'utf8')) as { version: string }).version;
