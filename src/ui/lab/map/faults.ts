import type { LabController } from '../../../client/controller.ts';
import type { CommandQueue } from '../terminal/command-queue.ts';
import type { View } from '../../../lab/index.ts';
import { hour, millisecond } from '../../../lab/time.ts';
import { isCut, type LinkState, type RegistryState } from './model/faults.ts';
import { fill, type Messages } from '../../words/index.ts';
import type { Announcer } from '../accessibility/announcer.ts';

/** The amount by which the buttons change a link or a clock: enough to notice, but the cluster keeps working. */
const [slowLatency, lossShare, clockSkew] = [200 * millisecond, 0.2, -hour];
/** The factor by which a slow registry takes longer. */
const registrySlowness = 10;

/** The actions of the buttons on the map, and their announcements. */
export class Faults {
  readonly #lab: LabController;
  readonly #commands: CommandQueue;
  readonly #announcer: Announcer;
  readonly #t: () => Messages;

  constructor(lab: LabController, commands: CommandQueue, announcer: Announcer, t: () => Messages) {
    this.#lab = lab;
    this.#commands = commands;
    this.#announcer = announcer;
    this.#t = t;
  }

  setPower(host: string, on: boolean): void {
    this.#lab.send({ type: 'power', host, on });
    this.#announce(host, (t) => (on ? t.poweredOn : t.poweredOff));
  }

  setEngine(host: string, running: boolean): void {
    this.#lab.send({ type: 'engine', host, running });
    this.#announce(host, (t) => (running ? t.engineStarted : t.engineStopped));
  }

  setCable(view: View, host: string, cut: boolean): void {
    for (const name of Object.keys(view.hosts)) {
      // Restoring one host's cable does not restore those of other hosts.
      if (name === host || (!cut && isCut(view, name))) continue;
      this.#lab.send({ type: 'link', between: [host, name], cut });
    }
    this.#announce(host, (t) => (cut ? t.unplugged : t.pluggedIn));
  }

  /** Puts a link into a state, whatever its state before. `oneWay`: nothing that the first host sends arrives. */
  setLink(from: string, to: string, state: LinkState): void {
    const between = [from, to] as const;
    this.#lab.send({ type: 'link', between, cut: state === 'cut' });
    this.#lab.send({
      type: 'link.quality',
      between,
      latency: state === 'slow' ? slowLatency : 0,
      loss: state === 'lossy' ? lossShare : 0,
    });
    if (state === 'oneWay') this.#lab.send({ type: 'link', between, cut: true, oneWay: true });
    this.#announce(`${from} → ${to}`, (t) => t.links[state]);
  }

  setDisk(host: string, full: boolean): void {
    this.#lab.send({ type: 'disk', host, full });
    this.#announce(host, (t) => (full ? t.diskFull : t.diskFreed));
  }

  setClock(host: string, wrong: boolean): void {
    this.#lab.send({ type: 'clock', host, skew: wrong ? clockSkew : 0 });
    this.#announce(host, (t) => (wrong ? t.clockBehind : t.clockRight));
  }

  setRegistry(state: RegistryState): void {
    this.#lab.send({ type: 'registry', reachable: state !== 'cut', slowness: state === 'slow' ? registrySlowness : 1 });
    const t = this.#t();
    const word = { good: t.registryGood, cut: t.registryCut, slow: t.registrySlow }[state];
    this.#announcer.say(fill(t.registryState, { state: word }));
  }

  /** Types the `docker` command into a terminal, where the learner can see it. */
  setAvailability(view: View, host: string, availability: 'active' | 'drain'): void {
    const leader = view.swarm?.nodes[view.swarm.leader ?? '']?.hostname;
    // Without a leader, any manager prints the error.
    const manager = leader ?? Object.values(view.hosts).find(({ swarm }) => swarm.manager)?.name;
    this.#commands.add({ host: manager ?? host, line: `docker node update --availability ${availability} ${host}` });
  }

  #announce(subject: string, words: (t: Messages) => string): void {
    this.#announcer.say(`${subject}: ${words(this.#t())}`);
  }
}
