import type { ContainerView } from '../../lab/index.ts';
import { callOf } from './call.ts';
import * as is from './definitions/index.ts';
import { met, satisfies, unmet, type Compared, type Comparison, type Predicate } from './predicate.ts';
import type { MountKind } from './shared/lookup.ts';

/*
 * The checks' first names, which `lab.ts` files import and positional checks such as `[conv, web, 2]` use. Don't add to them.
 * Each also keeps the name of its predicate, because the near misses of a `lab.ts` refer to that.
 */

/** @param name `$1` stands for the first argument, and a part in brackets is left out if its argument is missing */
/* @__NO_SIDE_EFFECTS__ */
const alias =
  <Args extends unknown[]>(name: string, create: (...args: Args) => Predicate) =>
  (...args: Args): Predicate => {
    const argument = (position: string): string =>
      String((args[Number(position) - 1] as string | number | undefined) ?? '');
    const parts = name.replace(/\[(.*?\$(\d))\]/g, (_, part: string, position: string) =>
      argument(position) ? part : '',
    );
    return { ...create(...args), name: parts.replace(/\$(\d)/g, (_, position: string) => argument(position)) };
  };

/** A check that takes only its subject's name now takes a fixed value too. */
/* @__NO_SIDE_EFFECTS__ */
const fixed = <Name, const Value>(name: string, create: (name: Name, value: Value) => Predicate, value: Value) =>
  alias(name, (subject: Name) => create(subject, value));

/** A check whose operator and number are now one value. */
/* @__NO_SIDE_EFFECTS__ */
const compared = (name: string, create: (name: string, value: [Comparison, number]) => Predicate) =>
  alias(name, (subject: string, operator: Comparison, n: number) => create(subject, [operator, n]));

/** A check that took the host first. */
/* @__NO_SIDE_EFFECTS__ */
const hostFirst = (name: string, create: (name: string, host: string) => Predicate) =>
  alias(name, (host: string, subject: string) => create(subject, host));

const renamed = (name: string, check: Predicate): Predicate => ({ ...check, name });

export const svc = fixed('svc($1)', is.serviceExists, true);
export const noSvc = fixed('!svc($1)', is.serviceExists, false);
export const mode = alias('mode($1,$2)', is.serviceMode);
export const conv = alias('conv($1[,$2])', (service: string, n?: number) =>
  is.serviceRunning(service, n === undefined ? 'all' : ['=', n]),
);
export const stable = alias('stable($1,$2s)', is.serviceStableFor);
export const empty = fixed('empty($1)', is.serviceScaledToZero, true);
export const img = alias('img($1,$2)', is.serviceImage);
export const upd = alias('upd($1,$2)', (service: string, state: string) =>
  is.serviceUpdate(service, state as 'paused'),
);
export const pub = (service: string, port: string, how: 'ingress' | 'host' = 'ingress'): Predicate =>
  renamed(
    `pub(${service},${port}${how === 'host' ? ',host' : ''})`,
    is.servicePublish(service, port, { 'publish-mode': how }),
  );
export const closed = fixed('closed($1)', is.servicePublish, 'none');
export const has = alias('spec($1,$2 $3=$4)', (service: string, kind: 'label' | 'env', key: string, value: string) =>
  (kind === 'label' ? is.serviceLabel : is.serviceEnv)(service, [key, value]),
);
export const redeployed = fixed('redeployed($1)', is.serviceRedeployed, true);
export const unaltered = fixed('unaltered($1)', is.serviceRedeployed, 'unchanged');
export const up = alias('up($1,$2)', is.stackServices);
export const limited = fixed('limited($1)', is.logRotation, true);
export const noPasswordInEnv = fixed('!env($1,password)', is.passwordInEnv, false);

const settings = {
  replicas: is.replicasSetting,
  'restart.condition': is.restartCondition,
  'restart.delay': is.restartDelay,
  'restart.maxAttempts': is.restartMaxAttempts,
  'update.delay': is.updateDelay,
  'update.parallelism': is.updateParallelism,
  'update.order': is.updateOrder,
  'update.failureAction': is.updateFailureAction,
  'limits.memory': is.memoryLimit,
  'reservations.memory': is.memoryReservation,
  'placement.maxPerNode': is.replicasMaxPerNode,
  'placement.spread': is.placementPreference,
  'endpoint.mode': is.endpointMode,
  'health.command': is.healthCommand,
  image: is.imageSetting,
};
export type SpecField = keyof typeof settings;
export const specFields = Object.keys(settings) as readonly SpecField[];

export function spec(
  service: string,
  field: SpecField,
  operator: Comparison,
  want: string | number | undefined,
): Predicate {
  const value = settings[field].asFlagValue(want) ?? 'unset';
  // Authors write a text without an operator, and the same check must come out.
  const wanted = typeof want === 'string' && operator === '=' ? want : ([operator, want] as const);
  return renamed(`spec(${service},${field}${operator}${value})`, settings[field](service, wanted));
}

export const running = compared('running($1)$2$3', is.tasksRunning);
export const on = alias('on($1,$2)$3$4', (service: string, node: string, operator: Comparison, n: number) =>
  is.tasksRunning(service, [operator, n], { node }),
);
export const bodies = alias('bodies($1,$2)$3$4', (service: string, node: string, operator: Comparison, n: number) =>
  is.taskContainers(service, [operator, n], { node }),
);
export const slots = alias('slots($1,$2)$3$4', (service: string, image: string, operator: Comparison, n: number) =>
  is.tasksSlots(service, [operator, n], { image }),
);
export const quiet = fixed('quiet($1)', is.tasksStopped, true);
export const pending = fixed('pending($1)', is.tasksPending, true);
export const delayed = fixed('delayed($1)', is.tasksRestarting, true);
export const kept = alias('kept($1[,not $2])', (service: string, except?: string) =>
  is.tasksKept(service, true, { except }),
);

const ended = {
  complete: is.tasksComplete,
  failed: is.tasksFailed,
  rejected: is.tasksRejected,
  shutdown: is.tasksShutdown,
};
export const hist = alias('hist($1,$2)>=$3', (service: string, state: keyof typeof ended, n: number) =>
  ended[state](service, n),
);
export const died = alias('died($1,$2)>=$3', (service: string, state: keyof typeof ended, n: number) =>
  ended[state](service, n, { exited: true }),
);

export const each = alias('each($1)>=$2', is.tasksPerActiveNode);
export const even = fixed('even($1)', is.tasksBalanced, true);
export const pinned = fixed('pinned($1)', is.servicePinned, true);
export const moved = fixed('moved($1)', is.tasksMoved, true);
export const only = alias('only($1,$2)', is.serviceConstraint);
export const evicted = fixed('evicted($1)', is.serviceEvicted, true);
export const job = alias('job($1,$2)', is.jobCompleted);
export const atOnce = compared('atOnce($1)$2$3', is.tasksConcurrent);
export const rerun = compared('rerun($1)$2$3', is.jobReruns);
export const healthy = alias('healthy($1)>=$2', is.tasksHealthy);
export const fellIll = alias('fellIll($1)>=$2', is.tasksUnhealthy);
export const probes = alias('probes($1[,$2])', (service: string, path?: string) =>
  is.serviceHealthCheck(service, path ?? true),
);
export const cured = alias('cured($1)', is.tasksReplacedOn);

export const role = alias('role($1,$2)', is.nodeRole);
export const node = alias('node($1,$3)', (host: string, column: 'STATUS' | 'AVAILABILITY', value: string) =>
  column === 'STATUS' ? is.nodeStatus(host, value as 'ready') : is.nodeAvailability(host, value as 'active'),
);
export const label = alias('node($1,label $2=$3)', (host: string, key: string, value: string) =>
  is.nodeLabel(host, [key, value]),
);
export const rows = alias('rows($1)=$2', is.nodeListed);
export const renewed = fixed('renewed($1)', is.nodeRejoined, true);
export const idle = fixed('idle($1)', is.nodeIdle, true);
export const otherLeader = fixed('leader!=$1', is.nodeLeader, false);
export const off = fixed('off($1)', is.hostPower, 'off');
export const halted = fixed('halted($1)', is.hostEngine, 'stopped');
export const locked = fixed('locked($1)', is.hostEngine, 'locked');
export const room = fixed('room($1)', is.hostDiskFull, false);

export const swarm = /* @__PURE__ */ renamed('swarm', is.swarmActive(true));
export const leader = /* @__PURE__ */ renamed('leader', is.swarmLeader(true));
export const noLeader = /* @__PURE__ */ renamed('!leader', is.swarmLeader(false));
export const ready = alias('ready=$1', is.swarmReady);
export const managers = (n: number, operator: Comparison = '='): Predicate =>
  renamed(`mgrs${operator}${n}`, is.swarmManagers([operator, n]));

/** Autolock counts as 1 when it's on and 0 when it's off, so a comparison can also allow both states, or neither. */
function autolock(wanted: Compared): Predicate {
  const [allowsOff, allowsOn] = [satisfies(0, wanted), satisfies(1, wanted)];
  if (allowsOff !== allowsOn) return is.swarmAutolock(allowsOn);
  if (allowsOn) return is.swarmLeader(true);
  const [on, off] = [is.swarmAutolock(true), is.swarmAutolock(false)];
  return { ...is.both(on, off), call: callOf('both', on.call, off.call) };
}

export const cluster = alias('cluster($1$2$3)', (field: 'taskHistory' | 'autolock', operator: Comparison, n: number) =>
  field === 'autolock' ? autolock([operator, n]) : is.taskHistoryLimit([operator, n]),
);

const swarmSettings = {
  workerToken: 'worker-token',
  managerToken: 'manager-token',
  taskHistory: 'task-history-limit',
  autolock: 'autolock',
} as const;
export type ClusterField = keyof typeof swarmSettings;
export const changed = alias('changed($1)', (field: ClusterField) => is.swarmChanged(swarmSettings[field]));

export const net = alias('net($1,$2[,$3])', (network: string, driver: string, subnet?: string) =>
  is.networkAlone(network, { driver, subnet }),
);
export const joined = alias('joined($1,$2)', is.serviceNetwork);
export const vip = alias('vip($1,$2)', is.serviceVipOn);
export const together = alias('together($1,$2)', is.sharesNetworkWith);
export const apart = alias('apart($1,$2)', is.isolatedFrom);
export const sole = fixed('sole($1)', is.serviceUniqueName, true);
export const attached = fixed('attached($1)', is.containerOnOverlay, true);

export function ctr(host: string, container: string, holds?: (container: ContainerView) => boolean): Predicate {
  const check = renamed(`ctr(${host},${container})`, is.containerHost(container, host));
  const missing = unmet(is.containerHost.messages!['noContainer']!, { host, container });
  const matches = (found: ContainerView): boolean => found.host === host && found.name === container && holds!(found);
  return holds
    ? {
        ...check,
        begin:
          () =>
          ({ now }) =>
            Object.values(now.containers).some(matches) ? met : missing,
      }
    : check;
}

export const http = alias('http($1:$2)>=$3', (host: string, port: number, n: number) =>
  is.portAnswered(port, n, { host }),
);
export const httpAny = alias('http(any:$1)>=$2', is.portAnswered);
export const viewed = fixed('viewed($1)', is.openedInBrowser, true);
export const by = alias('by($1)>=$2', is.requestsAnsweredBy);
export const knows = (from: string, name: string, n = 1): Predicate =>
  renamed(`knows(${from},${name})${n === 1 ? '' : `>=${n}`}`, is.requestsAnsweredBy(name, n, { from }));
export const serves = alias('serves($1~$2)', is.requestsResponse);
export const received = alias('received($1,$2~$3)', (from: string, name: string, text: string) =>
  is.requestsResponse(name, text, { from }),
);
export const differ = fixed('differ($1)', is.responsesDiffer, true);
export const detour = fixed('detour($1)', is.throughRoutingMesh, true);
export const measured = alias('measured($1,$2)', (from: string, service: string) =>
  is.everyTaskAnswered(service, true, { from }),
);
export const rang = alias('rang($1,$2)', is.alertFiring);
export const outlasts = alias('outlasts($1)>=$2', (service: string, minutes: number) =>
  is.connectionSurvives(service, minutes * 60),
);
export const lost = fixed('lost($1)=0', is.requestsFailed, 0);
export const turnedAway = fixed('turnedAway($1)', is.requestsRefused, true);
export const released = (service: string, seconds = 3, proxy = service): Predicate =>
  renamed(
    `released(${service},${seconds}s,${proxy})`,
    is.zeroDowntime(service, true, { 'grace-period': seconds, proxy }),
  );
export const underLoad = (service: string, proxy = service): Predicate =>
  renamed(`underLoad(${service},${proxy})`, is.updatedUnderLoad(service, true, { proxy }));
export const behind = (proxy: string, service: string, port = 80, response = ''): Predicate =>
  renamed(`behind(${proxy},${service}:${port}~${response})`, is.forwardsTo(proxy, service, { port, response }));
export const viaVip = alias('viaVip($1,$2)', is.usesVipOf);
export const redirects = fixed('redirects($1)', is.proxyRedirects, true);
export const tellsCaller = alias('tellsCaller($1,$2)', is.passesClientIpTo);

const mounts = { secret: is.mountsSecret, config: is.mountsConfig, volume: is.mountsVolume, bind: is.mountsHostPath };
export const mounted = alias(
  'mounted($1,$2 $3->$4)',
  (service: string, kind: MountKind, source: string, target: string) => mounts[kind](service, source, { target }),
);
export const without = alias('!mounted($1,$2 $3)', (service: string, kind: 'secret' | 'config', source: string) =>
  (kind === 'secret' ? is.withoutSecret : is.withoutConfig)(service, source),
);
export const secret = fixed('secret($1)', is.secretExists, true);
export const noSecret = fixed('!secret($1)', is.secretExists, false);
export const config = alias('config($1[~$2])', (name: string, text: string = '') => is.configContains(name, text));
export const vol = hostFirst('vol($1,$2)', is.volumeHost);
export const inUse = hostFirst('inUse($1,$2)', is.volumeInUseOn);
export const volumes = compared('volumes($1)$2$3', is.volumeHosts);
export const bound = alias('bound($1,$2->$3)', (host: string, source: string, target: string) =>
  is.hostBind(host, source, { target }),
);
export const file = alias('file($1,$2~$3)', (service: string, path: string, text: string) =>
  is.fileContains(path, text, { service }),
);
export const stored = alias('vol($1,$2~$3)', (volume: string, path: string, text: string) =>
  is.fileContains(path, text, { volume }),
);
export const votes = alias('votes($1)>=$2', is.databaseVotes);
export const outlived = fixed('outlived($1)', is.votesSurvived, true);
export const opens = alias('opens($1,$2)', is.databasePassword);
