import { globSync, mkdtempSync, readdirSync, readFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { makeRelease } from '../../../src/publish/offline.ts';
import { readToolkitManifest } from '../../../src/publish/toolkit.ts';
import { writeFiles } from '../../../src/publish/write-site.ts';

const included = [
  '{_astro,embed/v1}/*.{js,css}',
  'en/{first-swarm,service-modes,glossary,menu}/index.html',
  '{search,lessons/en}/*.json',
];

/**
 * Makes a release of a few pages in a temporary folder. All its hashed scripts have other names than in `dist`, and its
 * pages have `<body data-release="next">`.
 */
export async function nextRelease(): Promise<string> {
  const folder = mkdtempSync(join(tmpdir(), 'swarmbox-release-'));
  const hashed = new Set(readdirSync('dist/_astro'));
  const renamed = (text: string): string =>
    text.replace(/(?<=[/"'`])[\w.~-]+\.js\b/g, (name) => (hashed.has(name) ? `next-${name}` : name));
  const files = new Map<string, string>();
  for (const file of globSync(included, { cwd: 'dist' })) {
    const text = renamed(readFileSync(join('dist', file), 'utf8'));
    const changed = file.endsWith('.html') ? text.replace('<body', '<body data-release="next"') : `${text}\n`;
    files.set(renamed(file.replaceAll('\\', '/')), changed);
  }
  writeFiles(folder, files);
  await makeRelease(folder, [...files.keys()], readToolkitManifest().serviceWorker);
  return folder;
}
