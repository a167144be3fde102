/*
 * Functions for texts with bytes that are not UTF-8 (see utf8.ts). They are in this file because the prompt does not
 * need them.
 */

const lone = /[\ud800-\udfff]/gu;

export const isHigh = (unit: number): boolean => unit >= 0xd800 && unit < 0xdc00;
export const isLow = (unit: number): boolean => unit >= 0xdc00 && unit < 0xe000;
export const isEscape = (unit: number): boolean => unit >= 0xdc80 && unit < 0xdd00;

/** The number of bytes that a text represents. */
export function utf8Length(text: string): number {
  let bytes = text.length;
  if (!/\P{ASCII}/u.test(text)) return bytes;
  for (let i = 0; i < text.length; i++) {
    const unit = text.charCodeAt(i);
    if (unit < 0x80 || isEscape(unit)) continue;
    // A pair of surrogates represents four bytes in two units.
    if (isHigh(unit) && isLow(text.charCodeAt(i + 1))) i++;
    bytes += unit < 0x800 ? 1 : 2;
  }
  return bytes;
}

/** A text as people see it: invalid bytes become U+FFFD. */
export const readable = (text: string): string => text.replace(lone, '\ufffd');
