import { decodeBase64, encodeBase64 } from './base64.ts';

const hexPairs = Array.from({ length: 256 }, (_, byte) => byte.toString(16).padStart(2, '0'));

/** Hexadecimal digits as a block of text between its two lines. */
export function pem(label: string, hex: string): string {
  const bytes = Uint8Array.from((hex.match(/../g) ?? []).map((pair) => parseInt(pair, 16)));
  const lines = encodeBase64(bytes).match(/.{1,64}/g) ?? [];
  return `-----BEGIN ${label}-----\n${lines.join('\n')}\n-----END ${label}-----\n`;
}

/** The content of each block with a label, as hexadecimal digits. */
export const unpemAll = (label: string, text: string): string[] =>
  [...text.matchAll(new RegExp(`-----BEGIN ${label}-----([^-]+)-----END`, 'g'))].flatMap(([, body = '']) => {
    const bytes = decodeBase64(body);
    return bytes ? [Array.from(bytes, (byte) => hexPairs[byte]).join('')] : [];
  });

/** The content of the first block with a label; undefined if there is none. */
export const unpem = (label: string, text: string): string | undefined => unpemAll(label, text)[0];
