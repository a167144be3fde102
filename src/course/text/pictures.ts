import type { Nodes } from 'mdast';
import type { Folder } from '../files/folder.ts';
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
  const problem = pictureProblem(folder, address, "the lesson's folder");
  if (problem !== undefined) return file.report(node, problem);
  const name = pictureName(address);
  const bytes = Array.from(folder.read(name), (byte) => String.fromCharCode(byte));
  return `data:${mediaTypeOf(name)};base64,${btoa(bytes.join(''))}`;
}

/**
 * Why a picture can't be used; undefined if it can.
 *
 * @param place what messages call the folder
 */
export function pictureProblem(folder: Folder, address: string, place: string): string | undefined {
  const name = nameInFolder(address);
  if (name === undefined) return `Copy the picture "${address}" into ${place}, and refer to it by its name.`;
  if (!mediaTypeOf(name)) return `Save "${address}" as one of: ${Object.keys(mediaTypes).join(', ')}.`;
  const size = folder.sizeOf(name);
  if (size === undefined) return `There is no picture "${address}" in ${place}.`;
  return size > maxBytes ? `"${address}" is larger than ${maxBytes / 1024} KB. Shrink it.` : undefined;
}

/** The file of a picture that has no problem. */
export const pictureName = (address: string): string => nameInFolder(address)!;

export const mediaTypeOf = (name: string): string | undefined =>
  mediaTypes[/\.\w+$/.exec(name)?.[0].toLowerCase() ?? ''];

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
