import type { Service } from '../types.ts';

/** A service that only has a state and does nothing. */
export function standIn(name: string, unitFile: string): Service {
  let active = false;
  return {
    name,
    unitFile,
    get active() {
      return active;
    },
    *start() {
      active = true;
      return 0;
    },
    *stop() {
      active = false;
    },
    powerLost: () => {
      active = false;
    },
  };
}
