import type { Cause } from '../cause.ts';
import { blockedGossipPort } from './blocked-gossip-port.ts';
import { blockedManagerPort } from './blocked-manager-port.ts';
import { blockedOverlayPort } from './blocked-overlay-port.ts';
import { brokenDaemonJson } from './broken-daemon-json.ts';
import { cachePassword } from './cache-password.ts';
import { containerHoldsHostPort } from './container-holds-host-port.ts';
import { databaseOnAnotherNetwork } from './database-on-another-network.ts';
import { diskFullOfLogs } from './disk-full-of-logs.ts';
import { duplicateServiceAlias } from './duplicate-service-alias.ts';
import { emptyDatabase } from './empty-database.ts';
import { exhaustedSubnet } from './exhausted-subnet.ts';
import { expiredCertificate } from './expired-certificate.ts';
import { forgottenDrain } from './forgotten-drain.ts';
import { hostModeWithoutTask } from './host-mode-without-task.ts';
import { lockedManager } from './locked-manager.ts';
import { lostQuorum } from './lost-quorum.ts';
import { lowMemoryLimit } from './low-memory-limit.ts';
import { missingBindSource } from './missing-bind-source.ts';
import { missingImageTag } from './missing-image-tag.ts';
import { missingRegistryLogin } from './missing-registry-login.ts';
import { missingVariable } from './missing-variable.ts';
import { mistypedCommand } from './mistyped-command.ts';
import { mistypedConstraint } from './mistyped-constraint.ts';
import { noRestartAfterExit } from './no-restart-after-exit.ts';
import { oversizedReservation } from './oversized-reservation.ts';
import { overwrittenRollback } from './overwritten-rollback.ts';
import { pausedContainer } from './paused-container.ts';
import { pausedUpdate } from './paused-update.ts';
import { portTakenByAnotherStack } from './port-taken-by-another-stack.ts';
import { proxySyntaxError } from './proxy-syntax-error.ts';
import { readOnlyRoot } from './read-only-root.ts';
import { rejoinedWithoutLabel } from './rejoined-without-label.ts';
import { removedNodeLabel } from './removed-node-label.ts';
import { renamedSecret } from './renamed-secret.ts';
import { rotatedPassword } from './rotated-password.ts';
import { scaledToZero } from './scaled-to-zero.ts';
import { slowStarter } from './slow-starter.ts';
import { staleHostsEntry } from './stale-hosts-entry.ts';
import { stoppedEngine } from './stopped-engine.ts';
import { unpublishedPort } from './unpublished-port.ts';
import { workerLeftSwarm } from './worker-left-swarm.ts';
import { wrongDatabaseHost } from './wrong-database-host.ts';
import { wrongHealthCheck } from './wrong-health-check.ts';
import { wrongProxyUpstream } from './wrong-proxy-upstream.ts';
import { wrongTargetPort } from './wrong-target-port.ts';

export const causes: readonly Cause[] = [
  blockedGossipPort,
  blockedManagerPort,
  blockedOverlayPort,
  brokenDaemonJson,
  cachePassword,
  containerHoldsHostPort,
  databaseOnAnotherNetwork,
  diskFullOfLogs,
  duplicateServiceAlias,
  emptyDatabase,
  exhaustedSubnet,
  expiredCertificate,
  forgottenDrain,
  hostModeWithoutTask,
  lockedManager,
  lostQuorum,
  lowMemoryLimit,
  missingBindSource,
  missingImageTag,
  missingRegistryLogin,
  missingVariable,
  mistypedCommand,
  mistypedConstraint,
  noRestartAfterExit,
  oversizedReservation,
  overwrittenRollback,
  pausedContainer,
  pausedUpdate,
  portTakenByAnotherStack,
  proxySyntaxError,
  readOnlyRoot,
  rejoinedWithoutLabel,
  removedNodeLabel,
  renamedSecret,
  rotatedPassword,
  scaledToZero,
  slowStarter,
  staleHostsEntry,
  stoppedEngine,
  unpublishedPort,
  workerLeftSwarm,
  wrongDatabaseHost,
  wrongHealthCheck,
  wrongProxyUpstream,
  wrongTargetPort,
];
