import type { Cause } from '../cause.ts';
import { blockedOverlayPort } from './blocked-overlay-port.ts';
import { forgottenDrain } from './forgotten-drain.ts';
import { wrongDatabaseHost } from './wrong-database-host.ts';
import { expiredCertificate } from './expired-certificate.ts';
import { blockedManagerPort } from './blocked-manager-port.ts';
import { portTakenByAnotherStack } from './port-taken-by-another-stack.ts';
import { wrongTargetPort } from './wrong-target-port.ts';
import { unpublishedPort } from './unpublished-port.ts';
import { hostModeWithoutTask } from './host-mode-without-task.ts';
import { databaseOnAnotherNetwork } from './database-on-another-network.ts';
import { wrongProxyUpstream } from './wrong-proxy-upstream.ts';
import { proxySyntaxError } from './proxy-syntax-error.ts';
import { containerHoldsHostPort } from './container-holds-host-port.ts';

export const causes: readonly Cause[] = [
  blockedOverlayPort,
  forgottenDrain,
  wrongDatabaseHost,
  expiredCertificate,
  blockedManagerPort,
  portTakenByAnotherStack,
  wrongTargetPort,
  unpublishedPort,
  hostModeWithoutTask,
  databaseOnAnotherNetwork,
  wrongProxyUpstream,
  proxySyntaxError,
  containerHoldsHostPort,
];
