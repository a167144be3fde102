import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

/*
 * A file in cases/ begins with a script that prepares an empty directory. Each `$ ` line after it runs in a new one, and
 * is followed by what Debian 12 printed. record.ts fills that in.
 */

export interface Cases {
  readonly path: string;
  readonly setup: string;
  readonly cases: readonly { readonly line: string; readonly output: string }[];
}

const folder = join(import.meta.dirname, 'cases');

export const allCases: readonly Cases[] = readdirSync(folder).map((name) => {
  const path = join(folder, name);
  const [setup = '', ...blocks] = readFileSync(path, 'utf8').split(/^\$ /m);
  const cases = blocks.map((block) => {
    const [line = '', output = ''] = block.split(/\n(.*)/s);
    return { line, output };
  });
  return { path, setup, cases };
});

export const scriptOf = (setup: string, line: string): string => `exec 2>&1\n${setup}${line}\necho "[$?]"`;

/** Hides git's object IDs, which the emulator computes differently. */
export const comparable = (output: string): string => output.replace(/\b([\da-f]{40}|[\da-f]{7,8})\b/g, 'ID');
