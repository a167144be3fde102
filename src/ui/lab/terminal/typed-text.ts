/** The text that keys would type: without deleted letters, arrows and other control keys. */
export const typedText = (keys: string): string =>
  [...keys.replaceAll(/\x1b\[[\d;]*.|[\x00-\x0c\x0e-\x1f]/g, '')].reduce(
    (text, key) => (key === '\x7f' ? text.replace(/.$/u, '') : text + key.replace('\r', '\n')),
    '',
  );
