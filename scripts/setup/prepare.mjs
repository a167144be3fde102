/*
 * npm and Yarn 1 run this after every install in a checkout, where it does nothing, and before an install from a git
 * address, where it builds the package. In the second case, the user's folder is another one. `npm pack`, pnpm and Yarn
 * 2 and newer run `prepack`.
 */
import { relative } from 'node:path';

const { INIT_CWD = '.' } = process.env;
if (relative('.', INIT_CWD).startsWith('..')) await import('../build/package.mjs');
