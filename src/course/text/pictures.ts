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
  const { folder } = file.source;
  const name = nameInFolder(address);
  if (name === undefined)
    return file.report(node, `Copy the picture "${address}" into the lesson's folder, and refer to it by its name.`);
  const type = mediaTypes[/\.\w+$/.exec(name)?.[0].toLowerCase() ?? ''];
  if (!type) return file.report(node, `Save "${address}" as one of: ${Object.keys(mediaTypes).join(', ')}.`);
  const size = folder.sizeOf(name);
  if (size === undefined) return file.report(node, `There is no picture "${address}" in the lesson's folder.`);
  if (size > maxBytes) return file.report(node, `"${address}" is larger than ${maxBytes / 1024} KB. Shrink it.`);
  return `data:${type};base64,${btoa(Array.from(folder.read(name), (byte) => String.fromCharCode(byte)).join(''))}`;
}

/** The file that an address refers to; undefined if it leads out of the lesson's folder. */
function nameInFolder(address: string): string | undefined {
  if (/^([a-z]+:|[/\\])/i.test(address)) return undefined;
  const parts: string[] = [];
  for (const part of address.replaceAll('%20', ' ').split(/[/\\]/)) {
    if (part === '..' && parts.pop() === undefined) return undefined;
    if (!['', '.', '..'].includes(part)) parts.push(part);
  }
  return parts.join('/');
}
