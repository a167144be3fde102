import type { Cause } from '../cause.ts';
import { blockedGossipPort } from './blocked-gossip-port.ts';
import { blockedManagerPort } from './blocked-manager-port.ts';
import { blockedOverlayPort } from './blocked-overlay-port.ts';
import { brokenDaemonJson } from './broken-daemon-json.ts';
import { cachePassword } from './cache-password.ts';
import { checksumOffload } from './checksum-offload.ts';
import { conflictingDropIn } from './conflicting-drop-in.ts';
import { containerHoldsHostPort } from './container-holds-host-port.ts';
import { damagedRaftLog } from './damaged-raft-log.ts';
import { databaseOnAnotherNetwork } from './database-on-another-network.ts';
import { deletedRecords } from './deleted-records.ts';
import { diskFullOfLogs } from './disk-full-of-logs.ts';
import { dockerUserRule } from './docker-user-rule.ts';
import { driftedProxyConfig } from './drifted-proxy-config.ts';
import { duplicateServiceAlias } from './duplicate-service-alias.ts';
import { emptyDatabase } from './empty-database.ts';
import { exhaustedSubnet } from './exhausted-subnet.ts';
import { expiredCertificate } from './expired-certificate.ts';
import { expiredNodeCertificate } from './expired-node-certificate.ts';
import { forgottenCanary } from './forgotten-canary.ts';
import { forgottenDrain } from './forgotten-drain.ts';
import { hostModeWithoutTask } from './host-mode-without-task.ts';
import { idleConnections } from './idle-connections.ts';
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
import { overlayMtu } from './overlay-mtu.ts';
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
import { secondDatabase } from './second-database.ts';
import { sessionFolderOwner } from './session-folder-owner.ts';
import { slowStarter } from './slow-starter.ts';
import { staleHostsEntry } from './stale-hosts-entry.ts';
import { stalePasswordFile } from './stale-password-file.ts';
import { stoppedEngine } from './stopped-engine.ts';
import { undeployedPassword } from './undeployed-password.ts';
import { unpublishedPort } from './unpublished-port.ts';
import { workerLeftSwarm } from './worker-left-swarm.ts';
import { wrongDatabaseHost } from './wrong-database-host.ts';
import { wrongHealthCheck } from './wrong-health-check.ts';
import { wrongProxyUpstream } from './wrong-proxy-upstream.ts';
import { wrongTargetPort } from './wrong-target-port.ts';

export const causesOfVersion1: readonly Cause[] = [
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

/** Spotting these takes proofreading rather than a diagnosis. */
const typos = [missingImageTag, mistypedCommand, mistypedConstraint, proxySyntaxError];

export const causesOfVersion2: readonly Cause[] = [
  ...causesOfVersion1.filter((cause) => !typos.includes(cause)),
  checksumOffload,
  conflictingDropIn,
  damagedRaftLog,
  deletedRecords,
  dockerUserRule,
  driftedProxyConfig,
  expiredNodeCertificate,
  forgottenCanary,
  idleConnections,
  overlayMtu,
  secondDatabase,
  sessionFolderOwner,
  stalePasswordFile,
  undeployedPassword,
];
