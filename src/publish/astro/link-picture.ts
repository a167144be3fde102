import { readFileSync } from 'node:fs';
import sharp from 'sharp';
import { linkPicture } from '../../ui/render/link-picture.ts';

/*
 * The picture that other sites show beside a link to a page: the logo above a swarm. The name is drawn as outlines,
 * because text would look different with the fonts of each machine that builds it.
 */

/** The tasks on each host, as the numbers of their services' colours. */
const hosts = [
  [1, 1, 4],
  [1, 5, 4],
  [1, 5, 6],
] as const;

const logo = readFileSync('public/favicon.svg', 'utf8');
const wordmark = readFileSync('src/publish/astro/wordmark.svg', 'utf8');
const tokens = readFileSync('src/ui/styles/tokens.css', 'utf8');

/** The light theme's value, which is the first in the style sheet. */
export const colour = (name: string): string => new RegExp(`--${name}: (#\\w+)`).exec(tokens)![1]!;

function host(tasks: (typeof hosts)[number], index: number): string {
  const hexagons = tasks.map(
    (service, i) =>
      `<path transform="translate(${24 + i * 88} 62) scale(2.6)" fill="${colour(`svc-${service}`)}" d="M9 1.5h14L30.5 14 23 26.5H9L1.5 14z"/>`,
  );
  return `<g transform="translate(${90 + index * 350} 360)">
    <rect width="320" height="160" rx="12" fill="${colour('surface')}" stroke="${colour('line-strong')}" stroke-width="2"/>
    <path d="M24 32h150" stroke="${colour('line')}" stroke-width="12" stroke-linecap="round"/>
    <circle cx="290" cy="32" r="9" fill="${colour('st-running')}"/>
    ${hexagons.join('')}
  </g>`;
}

export function drawLinkPicture({ hasName = true } = {}): Promise<Buffer> {
  const { width, height } = linkPicture;
  const name = wordmark.replace('<svg ', `<svg x="400" y="130" width="640" height="120" fill="${colour('ink')}" `);
  const svg = `<svg xmlns="http://www.w3.org/2000/svg" width="${width}" height="${height}">
    <rect width="100%" height="100%" fill="${colour('bg')}"/>
    ${logo.replace('<svg ', `<svg x="${hasName ? 150 : 490}" y="80" width="220" height="220" `)}
    ${hasName ? name : ''}
    ${hosts.map(host).join('')}
  </svg>`;
  return sharp(Buffer.from(svg)).png({ palette: true, effort: 4 }).toBuffer();
}
