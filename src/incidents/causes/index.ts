import type { Cause } from '../cause.ts';
import { blockedOverlayPort } from './blocked-overlay-port.ts';
import { brokenDaemonJson } from './broken-daemon-json.ts';
import { diskFullOfLogs } from './disk-full-of-logs.ts';
import { forgottenDrain } from './forgotten-drain.ts';
import { lockedManager } from './locked-manager.ts';
import { lostQuorum } from './lost-quorum.ts';
import { missingRegistryLogin } from './missing-registry-login.ts';
import { mistypedConstraint } from './mistyped-constraint.ts';
import { noRestartAfterExit } from './no-restart-after-exit.ts';
import { oversizedReservation } from './oversized-reservation.ts';
import { pausedContainer } from './paused-container.ts';
import { rejoinedWithoutLabel } from './rejoined-without-label.ts';
import { removedNodeLabel } from './removed-node-label.ts';
import { scaledToZero } from './scaled-to-zero.ts';
import { stoppedEngine } from './stopped-engine.ts';
import { workerLeftSwarm } from './worker-left-swarm.ts';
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
import { cachePassword } from './cache-password.ts';
import { emptyDatabase } from './empty-database.ts';
import { lowMemoryLimit } from './low-memory-limit.ts';
import { missingBindSource } from './missing-bind-source.ts';
import { missingImageTag } from './missing-image-tag.ts';
import { missingVariable } from './missing-variable.ts';
import { mistypedCommand } from './mistyped-command.ts';
import { overwrittenRollback } from './overwritten-rollback.ts';
import { pausedUpdate } from './paused-update.ts';
import { readOnlyRoot } from './read-only-root.ts';
import { renamedSecret } from './renamed-secret.ts';
import { rotatedPassword } from './rotated-password.ts';
import { slowStarter } from './slow-starter.ts';
import { wrongHealthCheck } from './wrong-health-check.ts';
import { blockedGossipPort } from './blocked-gossip-port.ts';
import { exhaustedSubnet } from './exhausted-subnet.ts';
import { duplicateServiceAlias } from './duplicate-service-alias.ts';
import { staleHostsEntry } from './stale-hosts-entry.ts';

export const causes: readonly Cause[] = [
  blockedOverlayPort,
  brokenDaemonJson,
  diskFullOfLogs,
  forgottenDrain,
  lockedManager,
  lostQuorum,
  missingRegistryLogin,
  mistypedConstraint,
  noRestartAfterExit,
  oversizedReservation,
  pausedContainer,
  rejoinedWithoutLabel,
  removedNodeLabel,
  scaledToZero,
  stoppedEngine,
  workerLeftSwarm,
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
  cachePassword,
  emptyDatabase,
  lowMemoryLimit,
  missingBindSource,
  missingImageTag,
  missingVariable,
  mistypedCommand,
  overwrittenRollback,
  pausedUpdate,
  readOnlyRoot,
  renamedSecret,
  rotatedPassword,
  slowStarter,
  wrongHealthCheck,
  blockedGossipPort,
  exhaustedSubnet,
  duplicateServiceAlias,
  staleHostsEntry,
];
