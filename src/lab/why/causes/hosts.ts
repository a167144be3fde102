import { SETTINGS_FILE } from '../../../emulator/engine/settings.ts';
import { second } from '../../../emulator/sim/index.ts';
import { allOf, lastMomentOf, type Cause } from '../cause.ts';
import type { Entry } from '../entries.ts';
import { firewallsBetween } from './firewall.ts';
import { byInput, fileChange, isWithin, skipSince } from './inputs.ts';
import { seconds, type Past } from '../past.ts';
import { programSettings, whoSet } from './settings.ts';

/* What's wrong with a host, or between two. Each function returns all causes that are enough by themselves. */

const swarmFolder = '/var/lib/docker/swarm';

export function whyOff(past: Past, host: string): Cause[] {
  const power = past.last('power', host);
  return power?.isOn === false ? [byInput(past, power, 'host.off', { host })] : [];
}

const damageTo = (past: Past, host: string): Cause[] =>
  fileChange(past, host, ({ path }) => isWithin(path, swarmFolder));

/** Why a host that is on again didn't start its engine. */
function whyNotBooted(past: Past, host: string): Cause[] {
  const boot = past.last('power', host);
  const setting =
    boot?.isOn &&
    past
      .at(boot)
      .all('unit', host)
      .findLast(({ id }) => id === 'docker.service');
  return setting && !setting.enabled ? [byInput(past, setting, 'engine.disabled', { host })] : [];
}

/** A host that's still booting counts as off. */
export function whyEngineDown(past: Past, host: string): Cause[] {
  const engine = past.last('engine', host);
  const cut = past.all('power', host).findLast(({ isOn }) => !isOn);
  const off =
    cut && cut.order > (engine?.order ?? 0)
      ? [allOf([...whyNotBooted(past, host), ...whyOff(past.at(cut), host)])]
      : [];
  if (!engine || engine.state === 'running') return off;
  if (engine.state === 'stopped') return [...off, byInput(past, engine, 'engine.stopped', { host })];
  const edits =
    engine.state === 'damaged'
      ? damageTo(past, host)
      : fileChange(past, host, ({ path }) => path === SETTINGS_FILE || /systemd.*docker/.test(path));
  return [...off, past.at(engine).event(`engine.${engine.state}`, { host }, edits, { quote: engine.error })];
}

/** Why a host doesn't act as a node: the one with this ID, or else whichever it last was. */
export function whyAbsent(past: Past, host: string, nodeId?: string): Cause[] {
  const last = past.all('membership', host).findLast((entry) => !nodeId || entry.nodeId === nodeId);
  const engine = whyEngineDown(past, host);
  if (!last || last.state === 'member') return engine;
  if (last.state === 'left' || last.state === 'locked')
    return [byInput(past, last, `node.${last.state}`, { host }), ...engine];
  const then = past.at(last);
  const causes = last.state === 'damaged' ? damageTo(then, host) : whyExpired(then, host);
  return [then.event(`node.${last.state}`, { host }, causes, { quote: last.error }), ...engine];
}

function whyExpired(past: Past, host: string): Cause[] {
  const clock = past.inputs('clock').findLast(({ line }) => line.input.host === host);
  if (clock?.line.input.skew) return [byInput(past, clock, 'input.clock', { host })];
  const offline = whyEngineDown(past.earlier(second), host);
  return [...offline, ...skipSince(past, lastMomentOf(offline.slice(0, 1))?.at ?? 0)];
}

/** The times since an entry that a host lost its power or its engine. */
export function interruptionsSince(past: Past, host: string, since: Entry): Cause[] {
  const stops = [
    ...past.all('power', host).filter(({ isOn }) => !isOn),
    ...past.all('engine', host).filter(({ state }) => state === 'stopped'),
  ];
  return stops
    .filter(({ order }) => order > since.order)
    .sort((a, b) => a.order - b.order)
    .map((stop) => byInput(past, stop, stop.kind === 'power' ? 'host.off' : 'engine.stopped', { host }));
}

const covers = (
  { between: [a, b], oneWay }: { between: readonly [string, string]; oneWay?: boolean },
  from: string,
  to: string,
): boolean => (a === from && b === to) || (!oneWay && a === to && b === from);

/** The faults of one direction of a link. */
export function linkFaults(past: Past, from: string, to: string): Cause[] {
  const cut = past.inputs('link').findLast(({ line }) => covers(line.input, from, to));
  const quality = past.inputs('link.quality').findLast(({ line }) => covers(line.input, from, to));
  const ends = ([host, other]: readonly [string, string]) => ({ host, other });
  if (cut?.line.input.cut) return [byInput(past, cut, 'input.cut', ends(cut.line.input.between))];
  if (!quality) return [];
  const { between, loss, latency } = quality.line.input;
  if (loss > 0) return [byInput(past, quality, 'input.lossy', { ...ends(between), percent: Math.round(100 * loss) })];
  return latency >= second / 2
    ? [byInput(past, quality, 'input.slow', { ...ends(between), seconds: seconds(latency) })]
    : [];
}

export function smallMtu(past: Past, from: string, to: string): Cause[] {
  const entry = past.inputs('link.quality').findLast(({ line: { input } }) => input.mtu && covers(input, from, to));
  const mtu = entry?.line.input.mtu ?? Infinity;
  return entry && mtu < 1500 ? [byInput(past, entry, 'input.mtu', { host: from, other: to, mtu })] : [];
}

/** Why one host can't talk to a port of another, even if both are up. */
export const whySeparated = (
  past: Past,
  from: string,
  to: string,
  port: number,
  protocol: 'tcp' | 'udp' = 'tcp',
): Cause[] =>
  from === to
    ? []
    : [
        ...linkFaults(past, from, to),
        ...linkFaults(past, to, from),
        ...firewallsBetween(past, from, to, port, protocol),
      ];

export function whyDiskFull(past: Past, host: string): Cause[] {
  const fault = past.inputs('disk').findLast(({ line }) => line.input.host === host);
  if (fault?.line.input.full) return [byInput(past, fault, 'host.disk-full', { host })];
  const flood = past.last('disk-filled', host);
  if (!flood || flood.order < (fault?.order ?? 0)) return [];
  const then = past.at(flood);
  return [
    then.event(
      'host.log-flood',
      { host, container: past.containerName(flood.containerId) },
      whoStarted(then, flood.containerId),
    ),
  ];
}

/** The spec that a container runs with, or the command that started a standalone one. */
export function whoStarted(past: Past, containerId: string): Cause[] {
  const [container] = past.all('container', containerId);
  const task = past.taskIn(containerId);
  if (task) return whoSet(past.atCreationOf(task), task.serviceId, programSettings);
  return container
    ? [byInput(past, container, 'container.started', { host: container.host, container: container.name })]
    : [];
}

export function registryOutage(past: Past): Cause[] {
  const entry = past.inputs('registry').at(-1);
  return entry && !entry.line.input.reachable ? [byInput(past, entry, 'input.registry', {})] : [];
}
