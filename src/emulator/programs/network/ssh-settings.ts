import type { Process } from '../../host/index.ts';
import type { Co } from '../../sim/index.ts';
import { wholePattern } from '../../text/pattern.ts';
import { NotEmulated } from '../shared/options.ts';

export const FAILED = 255;

const EMULATED = /^(hostname|user|port|connecttimeout|serveralive(interval|countmax))$/;
/** Settings about keys and prompts, which the hosts of a lab don't need. */
const INERT =
  /^(batchmode|checkhostip|compression|identit\w+|loglevel|\w+authentications?|\w+agent|stricthostkeychecking|userknownhostsfile)$/;

function wordsOf(line: string): [key: string, ...values: string[]] {
  const [key = '', ...values] = line.replace(/(^|\s)#.*/, '').match(/[^\s="]+/g) ?? [];
  return [key.toLowerCase(), ...values];
}

/** The settings for a host, from the command line and then ~/.ssh/config. As in ssh_config(5), the first value wins. */
export function* settingsFor(self: Process, host: string, given: readonly string[]): Co<Map<string, string>> {
  const settings = new Map<string, string>();
  const accept = (line: string): boolean => {
    const [key, value = ''] = wordsOf(line);
    if (!settings.has(key)) settings.set(key, value);
    return EMULATED.test(key) || INERT.test(key);
  };
  for (const line of given) if (!accept(line)) throw new NotEmulated(`-o ${line}`, undefined, FAILED);
  const { files } = self.space;
  const path = `${self.env.get('HOME')}/.ssh/config`;
  let applies = true;
  for (const line of files.exists(path) ? files.readFile(path).split('\n') : []) {
    const [key, ...values] = wordsOf(line);
    if (key === 'host') {
      const matching = values.filter((word) => wholePattern(word.replace(/^!/, '')).test(host));
      applies = matching.length > 0 && !matching.some((word) => word.startsWith('!'));
    } else if (key === 'match' || (key && applies && !accept(line))) {
      applies = key !== 'match';
      yield* self.printError(`${path}: ${line.trim()} is not emulated by Swarmbox and has no effect\n`);
    }
  }
  return settings;
}
