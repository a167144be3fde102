import { globSync, readFileSync } from 'node:fs';

export const glob = (pattern: string): string[] => globSync(pattern).map((path) => path.replaceAll('\\', '/'));

/** The test files below a folder whose text matches. Test runners only learn a file's tags by loading all that it imports. */
export const testFilesWith = (text: RegExp, folder = 'tests'): string[] =>
  glob(`${folder}/**/*.test.ts`)
    .filter((file) => text.test(readFileSync(file, 'utf8')))
    .sort();
