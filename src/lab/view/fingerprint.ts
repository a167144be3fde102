import { mix } from '../../emulator/sim/chance.ts';

/** A short hash, with which a check can recognize a secret's value without having it. White space around it is ignored. */
export const fingerprintOf = (value: string): number => mix('secret', value.trim())[0];
