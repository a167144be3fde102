import type { Lab } from '../../lab/index.ts';
import { differencesOf, servicesAsImported, TwinError, twinOf } from '../../twin/index.ts';
import { fail } from '../../cli/options.ts';
import { readText } from '../../cli/read-text.ts';

/** The text of a file that describes a swarm. Any other file ends the program. */
export function readTwin(file: string): string {
  const text = readText(file);
  try {
    twinOf(text);
  } catch (error) {
    if (error instanceof TwinError) return fail(`${file}: ${error.message}`);
    throw error;
  }
  return text;
}

/** Says on standard error how a lab differs from the swarm that it has imported, if any. */
export function printDifferences(lab: Lab): void {
  const { twin } = lab.header;
  if (!twin) return;
  const { same, total, differing } = servicesAsImported(twin, lab.view());
  const others = differing.length > 0 ? ` These don't: ${differing.join(', ')}.` : '';
  const lines = [
    `${same} of ${total} services run as in your swarm.${others}`,
    ...differencesOf(twin).map(({ en }) => `  ${en}`),
  ];
  // The names come from a file, and must not control the terminal.
  process.stderr.write(lines.map((line) => `${line.replace(/\p{Cc}/gu, '?')}\n`).join(''));
}
