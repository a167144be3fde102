import { applied, merging } from '../fixes/edit.ts';
import { NotEditable, spliced, YamlFile } from '../fixes/yaml-edit.ts';

/** A stack file with part of one merged into it; undefined if either is invalid, or other parts would be affected. */
export function withLines(text: string, lines: string): string | undefined {
  try {
    const [file, { data: part }] = [new YamlFile(text), new YamlFile(lines)];
    if (typeof part !== 'object' || part === null) return undefined;
    return spliced(text, file.splicesFor(merging(part).reduce(applied, file.data)));
  } catch (error) {
    if (error instanceof NotEditable) return undefined;
    throw error;
  }
}
