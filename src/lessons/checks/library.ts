/* Every predicate, under the name that calls use. */

export { evicted, only } from '../predicates/allowed.ts';
export { ask } from '../predicates/ask.ts';
export { backedUp } from '../predicates/backup.ts';
export { changed, cluster } from '../predicates/cluster.ts';
export { inStack, pushed, stackDeployed, workersTakeTasks } from '../predicates/deployments.ts';
export { config, file, noPasswordInEnv, noSecret, secret, stored, without } from '../predicates/files.ts';
export { fellIll, healthy, probes } from '../predicates/health.ts';
export { atOnce, rerun } from '../predicates/jobs.ts';
export { limited, room } from '../predicates/logs.ts';
export { idle, renewed, rows } from '../predicates/members.ts';
export {
  confirmed,
  halted,
  label,
  leader,
  locked,
  managers,
  noLeader,
  node,
  off,
  otherLeader,
  ready,
  role,
  swarm,
} from '../predicates/nodes.ts';
export { delayed, pending } from '../predicates/pending.ts';
export { moved, pinned } from '../predicates/pinned.ts';
export { each, even, on } from '../predicates/placement.ts';
export { hostFile, runs } from '../predicates/probes.ts';
export { behind, redirects, tellsCaller, viaVip } from '../predicates/proxies.ts';
export { released, underLoad } from '../predicates/releases.ts';
export {
  allReady,
  enough,
  everywhere,
  oddManagers,
  oneImage,
  open,
  resolves,
  sameServices,
  steady,
  updateOver,
  works,
} from '../predicates/repairs.ts';
export {
  detour,
  httpAny,
  knows,
  measured,
  outlasts,
  rang,
  received,
  serves,
  viewed,
} from '../predicates/request-paths.ts';
export { by, differ, http } from '../predicates/requests.ts';
export { lost, turnedAway } from '../predicates/port-requests.ts';
export { attached, bound, ctr, inUse, joined, mounted, net, sole, vip, vol, volumes } from '../predicates/resources.ts';
export { conv, empty, img, job, mode, noSvc, pub, svc, upd } from '../predicates/services.ts';
export { bodies, both, quiet, running, slots } from '../predicates/slots.ts';
export { has, spec } from '../predicates/spec.ts';
export { apart, closed, redeployed, together, unaltered, up } from '../predicates/stacks.ts';
export { cured, died, hist, kept, lasting, never, seen, stable } from '../predicates/time.ts';
export { alive, stoppedManagers, upgraded } from '../predicates/upgrades.ts';
export { opens, outlived, votes } from '../predicates/votes.ts';
export { worded } from '../predicates/worded.ts';
