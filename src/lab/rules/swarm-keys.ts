import { Chance } from '../../emulator/sim/index.ts';
import { joinToken, unlockKey } from '../../emulator/swarm/ca/tokens.ts';

/** How many swarms, root CAs or unlock keys one host is likely to make. */
const mostDraws = 20;

/** A join token for each root CA, and the unlock keys, that some hosts of a lab would make. */
export const swarmKeysOf = (seed: string, hosts: readonly string[]): string[] =>
  hosts.flatMap((host) => {
    const chance = new Chance(`${seed}/${host}`);
    return Array.from({ length: mostDraws }, () => [joinToken(chance, 'worker'), unlockKey(chance)]).flat();
  });
