import { readFileSync } from 'node:fs';
import { registerHooks } from 'node:module';

/** One rule of the emulator, broken by changing its source. */
export interface PlantedFault {
  /** The rule that no longer holds. */
  rule: string;
  /** Below `src/emulator`. */
  file: string;
  /** A text that occurs once in the file, and its replacement. */
  from: string;
  to: string;
}

const query = /\?fault=(\d+)$/;

function brokenSource({ file, from, to }: PlantedFault): string {
  const source = readFileSync(new URL(`../../src/emulator/${file}`, import.meta.url), 'utf8');
  if (source.split(from).length !== 2) throw new Error(`${file} does not have this once: ${from}`);
  return source.replace(from, () => to);
}

/**
 * From now on, `?fault=3` in a module's address loads the module and all its imports with the fault at index 3.
 * @throws Error if a fault no longer fits its file
 */
export function plant(faults: readonly PlantedFault[]): void {
  const sources = faults.map(brokenSource);
  registerHooks({
    resolve(specifier, context, next) {
      const resolved = next(specifier, context);
      const [mark] = query.exec(context.parentURL ?? '') ?? [];
      const own =
        resolved.url.startsWith('file:') && !resolved.url.includes('/node_modules/') && !query.test(resolved.url);
      return mark && own ? { ...resolved, url: resolved.url + mark } : resolved;
    },
    load(url, context, next) {
      const loaded = next(url, context);
      const index = Number(query.exec(url)?.[1]);
      const isBroken = faults[index] && url.includes(`/src/emulator/${faults[index].file}?`);
      return isBroken ? { ...loaded, source: sources[index] } : loaded;
    },
  });
}
