import { globSync, readFileSync } from 'node:fs';
import { join, posix } from 'node:path';
import sharp from 'sharp';
import {
  manualLanguage,
  manualNames,
  manualPath,
  manualRoot,
  type Manual,
  type ManualPage,
} from '../../ui/render/manual.ts';
import { renderPage, type Picture } from './render-page.ts';

/** Renders the manual from the Markdown files in a folder. */
export async function readManual(folder = 'docs'): Promise<Manual> {
  const paths = globSync('**/*.md', { cwd: folder }).map((path) => path.replaceAll('\\', '/'));
  const files = new Map(paths.map((path) => [posix.basename(path, '.md'), path]));
  const names = manualNames.filter((name) => files.has(name));
  const addresses = new Map(names.map((name) => [files.get(name), manualPath(name)]));
  // The site has the same list as a page that can be filtered.
  addresses.set(files.get('emulated'), `/${manualLanguage}/emulated/`);

  const pictures = new Map<string, Uint8Array<ArrayBuffer>>();
  const picture = async (file: string): Promise<Picture> => {
    const content = readFileSync(join(folder, file));
    const { width, height } = await sharp(content).metadata();
    const src = posix.join(manualRoot, file);
    pictures.set(src, content);
    return { src, width, height };
  };
  const pages = new Map<string, ManualPage>();
  for (const name of names) {
    const path = files.get(name)!;
    const targets = { folder: posix.dirname(path), address: (file: string) => addresses.get(file), picture };
    pages.set(name, await renderPage(readFileSync(join(folder, path), 'utf8'), targets));
  }
  return { pages, pictures };
}
