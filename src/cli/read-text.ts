import { readFileSync } from 'node:fs';
import { textOfFile } from '../text/text-file.ts';
import { fail } from './options.ts';

/**
 * Reads a text file, which may come from Windows: UTF-8, or UTF-16 with a byte-order mark. Another encoding ends the
 * program with an error.
 */
export function readText(file: string): string {
  try {
    return textOfFile(readFileSync(file));
  } catch (error) {
    return fail(`${file}: ${(error as Error).message}`);
  }
}

/** Reads a JSON file. An invalid one ends the program with an error. */
export function readJson(file: string): unknown {
  const text = readText(file);
  try {
    return JSON.parse(text) as unknown;
  } catch (error) {
    return fail(`${file} isn't valid JSON: ${(error as Error).message.replace(/\s+/g, ' ')}`);
  }
}
