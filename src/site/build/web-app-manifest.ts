import { mkdir, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import sharp from 'sharp';
import { colour } from './link-picture.ts';

/* What browsers need to install the site as an app. */

/** `logo` is the share of the icon's width that the logo takes. Systems cut a maskable icon to their own shape. */
const icons = [
  { src: 'icons/192.png', size: 192, logo: 0.8, purpose: 'any' },
  { src: 'icons/512.png', size: 512, logo: 0.8, purpose: 'any' },
  { src: 'icons/maskable.png', size: 512, logo: 0.6, purpose: 'maskable' },
] as const;

/**
 * The tags for a page's head. iOS takes its icon from a link instead of the manifest.
 *
 * @param root the way from the page to the site's first folder: `../../`
 */
export const manifestLinks = (root: string): string =>
  `<link rel="manifest" href="${root}manifest.webmanifest" crossorigin="use-credentials">` +
  `<link rel="apple-touch-icon" href="${root}${icons[0].src}">`;

/** Writes the web app manifest into a built site, and draws its icons from the site's favicon. */
export async function writeManifest(folder: string): Promise<void> {
  const favicon = await readFile(join(folder, 'favicon.svg'), 'utf8');
  await mkdir(join(folder, 'icons'), { recursive: true });
  for (const { src, size, logo } of icons) {
    const [width, margin] = [size * logo, (size * (1 - logo)) / 2];
    const svg = `<svg xmlns="http://www.w3.org/2000/svg" width="${size}" height="${size}">
      <rect width="100%" height="100%" fill="${colour('bg')}"/>
      ${favicon.replace('<svg ', `<svg x="${margin}" y="${margin}" width="${width}" height="${width}" `)}
    </svg>`;
    await sharp(Buffer.from(svg)).png({ palette: true }).toFile(join(folder, src));
  }
  // Without an `id`, the start address identifies the app, so copies of the site in two folders are two apps.
  const manifest = {
    name: 'Swarmbox',
    description: 'Learn Docker Swarm in your browser. 브라우저에서 배우는 Docker Swarm.',
    start_url: './',
    scope: './',
    display: 'standalone',
    background_color: colour('bg'),
    theme_color: colour('accent'),
    icons: icons.map(({ src, size, purpose }) => ({ src, sizes: `${size}x${size}`, type: 'image/png', purpose })),
  };
  await writeFile(join(folder, 'manifest.webmanifest'), JSON.stringify(manifest));
}
