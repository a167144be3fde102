import { readFileSync } from 'node:fs';
import { join, posix } from 'node:path';
import sharp from 'sharp';
import { packageFolder } from '../../cli/package-folder.ts';
import { withPublishedNames } from '../../cli/published-names.ts';
import { manualPath, manualRoot, type Manual, type ManualPage } from '../../ui/render/manual.ts';
import { manualFiles } from './manual-files.ts';
import { renderPage, type Picture } from './render-page.ts';

/** Renders the manual from the Markdown files in `docs/`. */
export async function readManual(): Promise<Manual> {
  const files = manualFiles();
  const addresses = new Map(files.map(({ name, path }) => [path, manualPath(name)])).set('docs/README.md', manualRoot);

  const pictures = new Map<string, Uint8Array<ArrayBuffer>>();
  const picture = async (file: string): Promise<Picture> => {
    const content = readFileSync(join(packageFolder, file));
    const { width, height } = await sharp(content).metadata();
    const src = posix.join(manualRoot, posix.relative('docs', file));
    pictures.set(src, content);
    return { src, width, height };
  };
  const pages: ManualPage[] = [];
  for (const { name, section, path, markdown } of files) {
    const targets = { folder: posix.dirname(path), address: (file: string) => addresses.get(file), picture };
    pages.push({ name, section, ...(await renderPage(withPublishedNames(markdown), targets)) });
  }
  return { pages, pictures };
}
