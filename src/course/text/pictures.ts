import { readFileSync, statSync } from 'node:fs';
import { dirname, extname, isAbsolute, relative, resolve } from 'node:path';
import type { Nodes } from 'mdast';
import type { MdxFile } from './mdx-file.ts';

const mediaTypes: Readonly<Record<string, string>> = {
  '.svg': 'image/svg+xml',
  '.png': 'image/png',
  '.jpg': 'image/jpeg',
  '.jpeg': 'image/jpeg',
  '.gif': 'image/gif',
  '.webp': 'image/webp',
};

/** Pictures are part of the page, so that they also work offline, in embeds and in SCORM packages. */
const maxBytes = 300 * 1024;

/** A picture beside the text as a `data:` URL; undefined after a mistake. */
export function pictureUrl(file: MdxFile, node: Nodes, address: string): string | undefined {
  const folder = dirname(file.source.path);
  const path = resolve(folder, address.replaceAll('%20', ' ').replaceAll('\\', '/'));
  const inside = relative(folder, path);
  if (/^[a-z]+:/i.test(address) || inside.startsWith('..') || isAbsolute(inside))
    return file.report(node, `Copy the picture "${address}" into the lesson's folder, and refer to it by its name.`);
  const type = mediaTypes[extname(path).toLowerCase()];
  if (!type) return file.report(node, `Save "${address}" as one of: ${Object.keys(mediaTypes).join(', ')}.`);
  const stat = statSync(path, { throwIfNoEntry: false });
  if (!stat?.isFile()) return file.report(node, `There is no picture "${address}" in the lesson's folder.`);
  if (stat.size > maxBytes) return file.report(node, `"${address}" is larger than ${maxBytes / 1024} KB. Shrink it.`);
  return `data:${type};base64,${readFileSync(path, 'base64')}`;
}
