import { utf8Length } from '../../sim/index.ts';
import { decodeUtf8, encodeUtf8 } from '../../sim/utf8.ts';
import { gunzip, isGzip } from './gzip.ts';

/** A file in a tar archive in ustar format, as `docker cp` and `docker export` send it. */
export interface ArchiveEntry {
  /** The relative path, without a slash at its end. */
  readonly name: string;
  readonly kind: 'file' | 'directory' | 'symlink';
  /** Permission bits. */
  readonly mode: number;
  readonly uid: number;
  readonly gid: number;
  /** Seconds since 1970. */
  readonly mtime: number;
  /** The content of a file. */
  readonly content: string;
  /** The target of a symlink. */
  readonly target: string;
}

/** A file that belongs to root and has no date. */
export const fileEntry = (name: string, content: string): ArchiveEntry => ({
  name,
  kind: 'file',
  mode: 0o644,
  uid: 0,
  gid: 0,
  mtime: 0,
  content,
  target: '',
});

const block = 512;
const types = { file: '0', symlink: '2', directory: '5' } as const;

const octal = (value: number, digits: number): string => value.toString(8).padStart(digits, '0');
const padding = (size: number): string => '\0'.repeat((block - (size % block)) % block);

/** A text padded or cut to `width` bytes. */
function field(text: string, width: number): string {
  let kept = text;
  while (utf8Length(kept) > width) kept = kept.slice(0, -1);
  return kept + '\0'.repeat(width - utf8Length(kept));
}

/** Splits a long name at a slash into the two fields for it. */
function splitName(name: string): [name: string, prefix: string] {
  if (utf8Length(name) <= 100) return [name, ''];
  for (let at = name.indexOf('/'); at >= 0; at = name.indexOf('/', at + 1))
    if (at < name.length - 1 && utf8Length(name.slice(at + 1)) <= 100) return [name.slice(at + 1), name.slice(0, at)];
  return [name, ''];
}

function header(entry: ArchiveEntry, size: number, ownerNames: boolean): string {
  const [name, prefix] = splitName(entry.name + (entry.kind === 'directory' ? '/' : ''));
  const lead =
    field(name, 100) +
    `${octal(entry.mode, 7)}\0${octal(entry.uid, 7)}\0${octal(entry.gid, 7)}\0` +
    `${octal(size, 11)}\0${octal(entry.mtime, 11)}\0`;
  const tail =
    types[entry.kind] +
    field(entry.target, 100) +
    'ustar\x0000' +
    field(ownerNames && entry.uid === 0 ? 'root' : '', 32) +
    field(ownerNames && entry.gid === 0 ? 'root' : '', 32) +
    `${octal(0, 7)}\0${octal(0, 7)}\0${field(prefix, 155)}`;
  const sum = [...encodeUtf8(`${lead}        ${tail}`)].reduce((total, byte) => total + byte, 0);
  return field(`${lead}${octal(sum, 6)}\0 ${tail}`, block);
}

/** An archive as the text that represents its bytes. Without `ownerNames`, it has only the numeric IDs of owners. */
export function packArchive(entries: readonly ArchiveEntry[], { ownerNames = true } = {}): string {
  const parts = entries.map((entry) => {
    const size = entry.kind === 'file' ? utf8Length(entry.content) : 0;
    return header(entry, size, ownerNames) + (entry.kind === 'file' ? entry.content + padding(size) : '');
  });
  return `${parts.join('')}${'\0'.repeat(2 * block)}`;
}

/** Fields for the next entry from an extended header (POSIX pax): `27 path=a/long/name`. */
const paxFields = (text: string): [string, string][] =>
  [...text.matchAll(/^\d+ ([^=]+)=(.*)$/gm)].map(([, key = '', value = '']) => [key, value]);

/** The entries of an archive, compressed with gzip or not; undefined for other text. */
export function unpackArchive(text: string): ArchiveEntry[] | undefined {
  if (isGzip(text)) {
    const inner = gunzip(text);
    return inner === undefined || isGzip(inner) ? undefined : unpackArchive(inner);
  }
  const bytes = encodeUtf8(text);
  const entries: ArchiveEntry[] = [];
  let extended = new Map<string, string>();
  for (let at = 0; at + block <= bytes.length && bytes[at] !== 0;) {
    const text = (from: number, width: number): string =>
      decodeUtf8(bytes.subarray(at + from, at + from + width)).replace(/\0[^]*$/, '');
    const number = (from: number, width: number): number => parseInt(text(from, width).trim() || '0', 8);
    const magic = text(257, 6);
    const size = number(124, 12);
    if (!magic.startsWith('ustar') || Number.isNaN(size)) return undefined;
    const content = decodeUtf8(bytes.subarray(at + block, at + block + size));
    const type = text(156, 1);
    if (type === 'x') extended = new Map(paxFields(content));
    // GNU tar's own headers for long names and long targets.
    else if (type === 'L' || type === 'K')
      extended.set(type === 'L' ? 'path' : 'linkpath', content.replace(/\0[^]*$/, ''));
    else {
      const prefix = magic === 'ustar' ? text(345, 155) : '';
      const name = extended.get('path') ?? (prefix === '' ? '' : `${prefix}/`) + text(0, 100);
      const target = extended.get('linkpath') ?? text(157, 100);
      // A hard link is another name of a file that is earlier in the archive.
      const linked = type === '1' ? entries.find((entry) => entry.name === target) : undefined;
      const kind = ({ '0': 'file', '': 'file', '1': 'file', '2': 'symlink', '5': 'directory' } as const)[type];
      if (kind)
        entries.push({
          name: name.replace(/\/+$/, ''),
          kind,
          mode: number(100, 8) & 0o7777,
          uid: number(108, 8),
          gid: number(116, 8),
          mtime: number(136, 12),
          content: linked?.content ?? content,
          target: kind === 'symlink' ? target : '',
        });
      extended = new Map();
    }
    at += block + Math.ceil(size / block) * block;
  }
  return entries;
}
