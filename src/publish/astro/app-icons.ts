import { readFileSync } from 'node:fs';
import sharp from 'sharp';
import { appIcons } from '../web-app-manifest.ts';
import { colour } from './link-picture.ts';

/** Draws the icons of the installed site from its favicon. Returns them by their paths. */
export function drawAppIcons(): Promise<[string, Buffer][]> {
  const favicon = readFileSync('public/favicon.svg', 'utf8');
  return Promise.all(
    appIcons.map(async ({ src, size, logo }): Promise<[string, Buffer]> => {
      const [width, margin] = [size * logo, (size * (1 - logo)) / 2];
      const svg = `<svg xmlns="http://www.w3.org/2000/svg" width="${size}" height="${size}">
        <rect width="100%" height="100%" fill="${colour('bg')}"/>
        ${favicon.replace('<svg ', `<svg x="${margin}" y="${margin}" width="${width}" height="${width}" `)}
      </svg>`;
      return [src, await sharp(Buffer.from(svg)).png({ palette: true }).toBuffer()];
    }),
  );
}
