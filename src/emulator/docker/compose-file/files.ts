import type { Co } from '../../sim/index.ts';
import { Failure } from '../failure.ts';
import { readInput } from '../local-files.ts';
import type { Call } from '../command.ts';
import type { Source } from './load.ts';
import { parseYaml } from '../../text/yaml/decode.ts';
import { isDict } from '../../text/yaml/value.ts';

/** The files of `--compose-file`, and the base directory for relative paths. Throws Failure or Error. */
export function* sourcesOf(call: Call): Co<{ sources: Source[]; directory: string }> {
  const paths = call.flags.all('compose-file');
  const [first] = paths;
  if (first === undefined) throw new Failure('Specify a Compose file (with --compose-file)');
  const onStdin = first === '-' && paths.length === 1;
  const directory = call.self.resolve(onStdin ? '.' : `${first}/..`);
  const sources: Source[] = [];
  for (const name of paths) {
    const content = parseYaml(yield* readInput(call.self, name));
    if (!isDict(content)) throw new Failure('top-level object must be a mapping');
    sources.push({ name, content });
  }
  return { sources, directory };
}
