import { MemoryFolder } from '../../src/course/files/memory-folder.ts';
import { Mistakes, type Mistake } from '../../src/course/mistakes.ts';
import { readInterfaces } from '../../src/publish/interface/read.ts';
import type { Translation } from '../../src/ui/words/current-translation.ts';

const withLine = ({ line, message }: Mistake): string => `${line}: ${message}`;

/** Reads a translation of the interface, for a course in Korean and one other language. */
export function readInterface(
  content: string | Uint8Array,
  language = 'de',
  name = `interface.${language}.yaml`,
): { translation: Translation | undefined; mistakes: string[]; warnings: string[] } {
  const mistakes = new Mistakes();
  const folder = new MemoryFolder('course', [[name, content]]);
  const { interfaces, warnings } = readInterfaces(folder, ['ko', language], mistakes);
  return {
    translation: interfaces.get(language)?.translation,
    mistakes: mistakes.all.map(withLine),
    warnings: warnings.map(withLine),
  };
}
