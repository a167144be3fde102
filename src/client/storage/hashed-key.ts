import { sha256 } from '../../emulator/sim/digest.ts';

/** A storage key that doesn't show its parts, such as an email address, to the next user of a shared browser. */
export const hashedKey = (prefix: string, parts: readonly string[]): string =>
  prefix + sha256(new TextEncoder().encode(JSON.stringify(parts)));
