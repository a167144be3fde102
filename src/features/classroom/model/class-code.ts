import { latinKeys } from '../../../text/keyboard.ts';

/** A code as it is typed: with capitals, blanks, full-width letters, or the keyboard set to Korean. */
export const codeFrom = (typed: string): string =>
  latinKeys(typed.normalize('NFKC'))
    .toLowerCase()
    .replaceAll(/[^a-z\d]+/g, '-')
    .replace(/^([a-z]+)-?([a-z]+)-?(\d\d)$/, '$1-$2-$3')
    .replaceAll(/^-|-$/g, '');
