import { fileURLToPath } from 'node:url';

/** The folder with package.json. It's two above this file, both here and in the package, where this file is in lib/esm. */
export const packageFolder = fileURLToPath(new URL('../../', import.meta.url));
