import type { Cause } from '../cause.ts';
import { blockedOverlayPort } from './blocked-overlay-port.ts';
import { forgottenDrain } from './forgotten-drain.ts';
import { wrongDatabaseHost } from './wrong-database-host.ts';

export const causes: readonly Cause[] = [
  blockedOverlayPort,
  forgottenDrain,
  wrongDatabaseHost,
];
