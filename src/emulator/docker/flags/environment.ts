import type { Co } from '../../sim/index.ts';
import { Failure } from '../failure.ts';
import { readLocalFile } from '../local-files.ts';
import type { Call } from '../command.ts';

/**
 * The environment from `--env-file`, then `--env`. `K` alone takes the value from the client's environment; if that has
 * none, a line of a file is dropped, but a flag is kept. Models docker/cli opts.ReadKVEnvStrings.
 */
export function* environment(call: Call): Co<string[]> {
  const lines: string[] = [];
  for (const path of call.flags.all('env-file')) lines.push(...(yield* readPairs(call, path)));
  return [...lines, ...given(call, 'env')];
}

/** The variables of a flag. Those without a value get it from the client's environment. */
export const given = (call: Call, flag: string): string[] => call.flags.all(flag).map((pair) => valued(call, pair));

function valued({ self }: Call, pair: string): string {
  const own = pair.includes('=') ? undefined : self.env.get(pair);
  return own === undefined ? pair : `${pair}=${own}`;
}

/** Removes earlier values of a name, but keeps equal pairs (makeEnv of service create). */
export function overridden(env: readonly string[]): string[] {
  return env.reduce<string[]>((list, pair) => {
    const name = `${pair.split('=')[0]}=`;
    return [...list.filter((earlier) => earlier === pair || !earlier.startsWith(name)), pair];
  }, []);
}

/**
 * The `key=value` pairs of an env or label file. A name alone gets its value from the client's environment, or is
 * dropped. Models docker/cli pkg/kvfile.
 */
export function* readPairs(call: Call, path: string): Co<string[]> {
  const invalid = (why: string): Failure => new Failure(`invalid env file (${path}): ${why}`);
  const pairs: string[] = [];
  for (const line of yield* readLines(call, path)) {
    const [key = ''] = line.split('=', 1);
    if (key === '') throw invalid(`no variable name on line '${line}'`);
    if (/[ \t]/.test(key)) throw invalid(`variable '${key}' contains whitespaces`);
    const own = call.self.env.get(key);
    if (line !== key) pairs.push(line);
    else if (own !== undefined) pairs.push(`${key}=${own}`);
  }
  return pairs;
}

/** The lines of an env or label file, without leading white space, comments and empty lines. */
function* readLines({ self }: Call, path: string): Co<string[]> {
  const text = yield* readLocalFile(self, path);
  const lines = text
    .replace(/^\ufeff/, '')
    .split('\n')
    .map((line) => line.replace(/\r$/, '').trimStart());
  return lines.filter((line) => line !== '' && !line.startsWith('#'));
}
