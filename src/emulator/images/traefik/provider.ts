import type { Process } from '../../host/index.ts';
import { second, type Co, type Micros } from '../../sim/index.ts';
import type { Definitions } from './definitions.ts';
import { containers, events, NoAnswer, services } from './discovery.ts';
import { LabelReader, type Provider } from './labels.ts';
import type { Log } from './log.ts';
import type { Settings } from './settings.ts';

/** The longest pause between two attempts to reach the engine. */
const LONGEST = 60 * second;

/** A time as Go writes it, such as `575.705453ms`. */
const goTime = (span: Micros): string =>
  span < second ? `${(span / 1000).toFixed(3).replace(/\.?0+$/, '')}ms` : `${String(span / second)}s`;

/** Whether a version of Traefik agrees on an API version with the engine. Older ones ask for one that Engine 29 rejects. */
function negotiates(version: string): boolean {
  const [major = 0, minor = 0, patch = 0] = version.split('.').map((part) => Number.parseInt(part, 10));
  const number = major * 1e6 + minor * 1e3 + patch;
  return number >= 3_006_001 || (major === 2 && number >= 2_011_031);
}

/** The providers for Docker that are turned on. */
export const dockerProviders = ({ options }: Settings): Provider[] =>
  (['docker', 'swarm'] as const)
    .filter((name) => options.has(`providers.${name}`))
    .map((name) => {
      const own = options.section(`providers.${name}`);
      return { name, swarm: name === 'swarm' || own.flag('swarmMode'), options: own };
    });

/**
 * Reads the labels when Traefik starts, and whenever they may have changed: every 15 s in a swarm, else after a container
 * has started or ended (models Traefik's providers `swarm` and `docker`).
 */
export function* follow(
  self: Process,
  settings: Settings,
  provider: Provider,
  log: Log,
  apply: (definitions: Definitions) => Co<void>,
): Co<void> {
  const { name, swarm, options } = provider;
  const engine = { endpoint: options.text('endpoint'), version: negotiates(settings.version) ? '' : '/v1.24' };
  const configured = options.number(name === 'swarm' ? 'refreshSeconds' : 'swarmModeRefreshSeconds');
  const refresh = configured > 0 ? configured : 15 * second;
  const reader = new LabelReader(self, settings, provider);
  const fields = { providerName: name };
  for (let pause = second / 2; ; pause = Math.min(pause * 1.5, LONGEST))
    try {
      const changes = swarm ? undefined : yield* events(self, engine);
      for (;;) {
        yield* apply(reader.read(yield* (swarm ? services : containers)(self, engine)));
        if (!options.flag('watch')) return;
        if (changes) {
          if ((yield* changes.receive()) === undefined) break;
        } else yield* self.sleep(refresh);
      }
    } catch (error) {
      if (!(error instanceof NoAnswer)) throw error;
      const why = error.message;
      self.space.proxy?.failures.set(name, why);
      const task = /^Cannot connect|is too old/.test(why)
        ? 'Failed to retrieve information of the docker client and server host'
        : `Failed to list ${swarm ? 'services for docker swarm mode' : 'containers for docker'}`;
      yield* log.write({ message: task, error: why, fields });
      const left = Math.round(pause * (0.5 + self.chance.integer('traefik', 'retry', 1_000_000) / 1_000_000));
      yield* log.write({ message: `Provider error, retrying in ${goTime(left)}`, error: why, fields });
      yield* self.sleep(left);
    }
}
