import { globSync, mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join, relative } from 'node:path';
import type { Plugin } from 'vite';
import { namesScript } from '../../src/ui/styles/build/css-module.ts';

/* Declares the classes of each CSS module for TypeScript, which finds them through `rootDirs`. They aren't committed. */

const folder = '.astro/styles';

function declare(file: string): void {
  const target = join(folder, file.replace(/\.css$/, '.d.css.ts'));
  mkdirSync(dirname(target), { recursive: true });
  writeFileSync(target, `${namesScript(file).replaceAll(/ = .*;/g, ': string;')}export {};\n`);
}

function declareAll(): void {
  rmSync(folder, { recursive: true, force: true });
  for (const file of globSync('src/**/*.module.css')) declare(file);
}

/** Writes the declarations when a build or the development server starts, and when a sheet is saved. */
export const styleTypes = (): Plugin => ({
  name: 'swarmbox:style-types',
  applyToEnvironment: ({ name }) => name === 'client',
  buildStart: declareAll,
  hotUpdate({ type, file }) {
    if (type !== 'delete' && file.endsWith('.module.css')) declare(relative('.', file));
  },
});

if (import.meta.main) declareAll();
