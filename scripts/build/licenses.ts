import { existsSync, globSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

/**
 * The package in an import statement or in an import of a style sheet. Types, Node's own modules and files do not
 * match.
 */
const imported = /^(?:(?:import(?! type)|export|\}).* from |@import |import )'((?:@[\w.-]+\/)?[\w.-]+)(?:\/[^']*)?'/gm;

/**
 * Packages that build the site. Its pages contain only a few lines of them, and packages that they need are not
 * distributed.
 */
const builders = ['astro', 'rolldown', 'sharp', 'vite'];

interface Manifest {
  name: string;
  version: string;
  license?: string;
  dependencies?: Record<string, string>;
}

/** The packages whose code users receive: those that the sources import, and their dependencies. */
function shipped(): Map<string, Manifest> {
  const found = new Map<string, Manifest>();
  const add = (name: string): void => {
    const file = join('node_modules', name, 'package.json');
    if (found.has(name) || !existsSync(file)) return;
    const manifest = JSON.parse(readFileSync(file, 'utf8')) as Manifest;
    found.set(name, manifest);
    if (!builders.includes(name)) Object.keys(manifest.dependencies ?? {}).forEach(add);
  };
  for (const file of globSync('src/**/*.{ts,tsx,astro,css}'))
    for (const [, name = ''] of readFileSync(file, 'utf8').matchAll(imported)) if (!name.startsWith('.')) add(name);
  return found;
}

function licenseOf({ name }: Manifest): string {
  const folder = join('node_modules', name);
  return readdirSync(folder, { withFileTypes: true })
    .filter((entry) => entry.isFile() && /^(licen[cs]e|copying|notice|thirdpartynotices)\b/i.test(entry.name))
    .map((entry) => readFileSync(join(folder, entry.name), 'utf8').trim())
    .join('\n\n');
}

/** The licences of all distributed packages in one text, as the licences require. */
export function licenses(): string {
  return [...shipped().values()]
    .sort((a, b) => (a.name < b.name ? -1 : 1))
    .map((each) => `${each.name} ${each.version} (${each.license ?? 'see below'})\n\n${licenseOf(each)}\n`)
    .join(`\n${'-'.repeat(80)}\n\n`);
}
