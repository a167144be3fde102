import type { Process } from '../../host/index.ts';
import { second, type Micros } from '../../sim/index.ts';
import type { Directive } from './config.ts';
import { Upstream } from './upstream.ts';

/** The time to live of the answers of Docker's name server. */
const DOCKER_TTL = 600 * second;

const seconds: Readonly<Record<string, number>> = { '': 1, s: 1, m: 60, h: 3600, d: 86_400 };

/** How long a `resolver` keeps an answer. As in nginx, `valid=0` means that the name server decides. */
function validityOf({ args }: Directive): Micros {
  const spans = [...(args.find((word) => word.startsWith('valid=')) ?? '').matchAll(/(\d+)([smhd]?)/g)];
  return spans.reduce((sum, [, count, unit = '']) => sum + Number(count) * seconds[unit]! * second, 0) || DOCKER_TTL;
}

/** The answers that a configuration's `resolver` directives remember, each on its own (recording 224). */
export class Resolvers {
  readonly #kept = new Map<Directive, Map<string, { readonly upstream: Upstream; readonly until: Micros }>>();

  /** The servers behind a name; undefined if it doesn't exist, which isn't remembered. */
  resolve({ space, clock, host }: Process, resolver: Directive | undefined, name: string, port: number) {
    const key = `${name}:${port}`;
    const known = resolver && this.#kept.get(resolver)?.get(key);
    if (known && clock.now < known.until) return known.upstream;
    const addresses = space.lookup(name);
    const upstream =
      addresses && new Upstream(addresses.map((address) => ({ address, port, weight: 1, isBackup: false })));
    if (upstream && resolver && !host.olderRules?.has('servers are lenient')) {
      if (!this.#kept.has(resolver)) this.#kept.set(resolver, new Map());
      this.#kept.get(resolver)!.set(key, { upstream, until: clock.now + validityOf(resolver) });
    }
    return upstream;
  }
}
