import { effect } from '@preact/signals';
import { fill, messages, type Messages } from '../words/index.ts';
import type { Input, View } from '../../lab/index.ts';
import { isCut, type LinkState, type RegistryState } from '../derived/faults.ts';
import { announce } from './announce.ts';
import { input } from './connection.ts';
import { labPage } from './page.ts';
import { runCommand, terminalsHeld } from './terminals.ts';

/*
 * The actions of a host's buttons, and their announcements. Faults are inputs to the lab. Availability is changed by a
 * `docker` command, which is typed into a terminal where the learner can see it.
 */

const millisecond = 1_000;
const hour = 3_600_000_000;
/** The amount by which the buttons change a link or a clock: enough to notice, but the cluster keeps working. */
const [slowLatency, lossShare, clockSkew] = [200 * millisecond, 0.2, -hour];
/** The factor by which a slow registry takes longer. */
const registrySlowness = 10;

/**
 * The learner's actions while a step is being prepared, to carry out later: they could keep the preparation from ever
 * ending.
 */
const held: Input[] = [];

effect(() => {
  if (!terminalsHeld.value) for (const fault of held.splice(0)) input(fault);
});

function change(fault: Input): void {
  if (terminalsHeld.value) held.push(fault);
  else input(fault);
}

function announceFor(host: string, words: (t: Messages) => string): void {
  announce(`${host}: ${words(messages(labPage().locale))}`);
}

export function setPower(host: string, on: boolean): void {
  change({ type: 'power', host, on });
  announceFor(host, (t) => (on ? t.poweredOn : t.poweredOff));
}

export function setEngine(host: string, running: boolean): void {
  change({ type: 'engine', host, running });
  announceFor(host, (t) => (running ? t.engineStarted : t.engineStopped));
}

export function setCable(view: View, host: string, cut: boolean): void {
  for (const name of Object.keys(view.hosts)) {
    // Restoring one host's cable does not restore those of other hosts.
    if (name === host || (!cut && isCut(view, name))) continue;
    change({ type: 'link', between: [host, name], cut });
  }
  announceFor(host, (t) => (cut ? t.unplugged : t.pluggedIn));
}

/** Puts a link into a state, whatever its state before. `oneWay`: nothing that the first host sends arrives. */
export function setLink(from: string, to: string, state: LinkState): void {
  const between = [from, to] as const;
  change({ type: 'link', between, cut: state === 'cut' });
  change({
    type: 'link.quality',
    between,
    latency: state === 'slow' ? slowLatency : 0,
    loss: state === 'lossy' ? lossShare : 0,
  });
  if (state === 'oneWay') change({ type: 'link', between, cut: true, oneWay: true });
  announceFor(`${from} → ${to}`, (t) => t.links[state]);
}

export function setDisk(host: string, full: boolean): void {
  change({ type: 'disk', host, full });
  announceFor(host, (t) => (full ? t.diskFull : t.diskFreed));
}

export function setClock(host: string, wrong: boolean): void {
  change({ type: 'clock', host, skew: wrong ? clockSkew : 0 });
  announceFor(host, (t) => (wrong ? t.clockBehind : t.clockRight));
}

export function setRegistry(state: RegistryState): void {
  change({ type: 'registry', reachable: state !== 'cut', slowness: state === 'slow' ? registrySlowness : 1 });
  const t = messages(labPage().locale);
  announce(fill(t.registryState, { state: { good: t.registryGood, cut: t.registryCut, slow: t.registrySlow }[state] }));
}

export function setAvailability(view: View, host: string, availability: 'active' | 'drain'): void {
  const leader = view.swarm?.nodes[view.swarm.leader ?? '']?.hostname;
  // Without a leader, any manager prints the error.
  const manager = leader ?? Object.values(view.hosts).find(({ swarm }) => swarm.manager)?.name;
  runCommand(manager ?? host, `docker node update --availability ${availability} ${host}`);
}
