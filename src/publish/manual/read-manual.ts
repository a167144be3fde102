import { readdirSync, readFileSync } from 'node:fs';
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
  const files = readdirSync(folder);
  const names = manualNames.filter((name) => files.includes(`${name}.md`));
  const addresses = new Map(names.map((name) => [`${name}.md`, manualPath(name)]));
  // The site has the same list as a page that can be filtered.
  addresses.set('emulated.md', `/${manualLanguage}/emulated/`);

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
    const markdown = readFileSync(join(folder, `${name}.md`), 'utf8');
    pages.set(name, await renderPage(markdown, { address: (file) => addresses.get(posix.normalize(file)), picture }));
  }
  return { pages, pictures };
}
