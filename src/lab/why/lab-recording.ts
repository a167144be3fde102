import type { Netns, Table } from '../../emulator/net/index.ts';
import type { Cluster, Machine, Recorder } from '../cluster.ts';
import type { Lab } from '../lab.ts';
import { stepsOf, type Recorded } from './entries.ts';
import { withTag } from './causes/images.ts';
import { Recording } from './recording.ts';

/** The characters that are kept from the end of a command's output. */
const keptOutput = 1000;

const copyOf = (table: Table | undefined): Table =>
  new Map([...(table ?? [])].map(([name, chain]) => [name, { ...chain, rules: [...chain.rules] }]));

/** The lines typed into a terminal since its last command began. Several may be waiting behind a slow one. */
class UnreadKeys {
  readonly #lines: { text: string; seq: number }[] = [];
  #unfinished = '';
  #lastEnter = 0;

  add(data: string, seq: number): void {
    const lines = (this.#unfinished + data).split(/[\r\n]/);
    this.#unfinished = lines.pop()!;
    for (const text of lines) this.#lines.push({ text, seq: (this.#lastEnter = seq) });
  }

  /** The input that ended the keys which a shell has read. */
  read(keys: string): number {
    const last = keys.split(/[\r\n]/).at(-2);
    const index = last ? this.#lines.findIndex(({ text }) => text.endsWith(last)) : -1;
    return this.#lines.splice(0, index < 0 ? Infinity : index + 1).at(-1)?.seq ?? this.#lastEnter;
  }
}

/** A recording that also notes what a lab announces anyway: power cuts, engine events, commands and requests. */
export class LabRecording extends Recording implements Recorder {
  /** The inputs that a counterfactual leaves out. */
  omitted: readonly number[] = [];

  get omitsCommand(): boolean {
    return this.current?.kind === 'typed' && this.omitted.includes(this.current.seq);
  }

  watch({ clock, fabric, machines, hostAdded, powerChanged }: Cluster): void {
    this.clock = clock;
    let requests = 0;
    hostAdded.subscribe((machine) => this.#watchMachine(machine));
    powerChanged.subscribe(({ name, powered }) => this.add({ kind: 'power', about: name, isOn: powered }));
    fabric.exchanged.subscribe(({ to, port }) => {
      // Some programs report a request after it has ended.
      const { current } = this;
      const call =
        current?.kind === 'call'
          ? current
          : stepsOf(current, 'call').findLast((each) => each.to === to && each.port === port);
      this.add({ kind: 'request', about: 'view', requestId: requests++ }, call);
    });
    fabric.changed.subscribe(() => {
      for (const { host } of machines.values()) this.#noteRules(host.plug);
    });
  }

  watchCommands({ output }: Lab): void {
    const keyboards = new Map<string, UnreadKeys>();
    const running = new Map<number, { terminal: string; printed: string; isInterrupted?: true }>();
    const finish = (commandId: number | string, exit: number, printed: string, isInterrupted = false): void =>
      void this.add({
        kind: 'finished',
        about: 'script',
        commandId,
        exit,
        output: printed.slice(-keptOutput),
        isInterrupted,
      });
    output.subscribe((message) => {
      if (message.type === 'script.line') {
        const { input, seq } = message.line;
        if (input.type !== 'terminal.input') return;
        if (!keyboards.has(input.terminal)) keyboards.set(input.terminal, new UnreadKeys());
        keyboards.get(input.terminal)!.add(input.data, seq);
        for (const command of running.values())
          if (command.terminal === input.terminal && input.data.includes('\x03')) command.isInterrupted = true;
      } else if (message.type === 'command') {
        const { id: commandId, host, text, terminal } = message;
        const typed: Recorded = {
          kind: 'typed',
          about: 'script',
          commandId,
          host,
          text,
          seq: keyboards.get(terminal)?.read(message.keys) ?? 0,
        };
        running.set(commandId, { terminal, printed: '' });
        this.begin(typed);
      } else if (message.type === 'terminal.output') {
        for (const command of running.values())
          if (command.terminal === message.terminal)
            command.printed = (command.printed + message.data).slice(-keptOutput);
      } else if (message.type === 'command.done') {
        const { printed = '', isInterrupted } = running.get(message.id) ?? {};
        finish(message.id, message.exit, printed, isInterrupted);
        running.delete(message.id);
      } else if (message.type === 'exec.done') finish(message.id, message.exit, message.stderr || message.stdout);
    });
  }

  #watchMachine({ host, engine }: Machine): void {
    this.owners.set(host.root.files, host.name);
    engine.daemon.events.subscribe(({ Action, Actor: { ID: about, Attributes } }) => {
      if (Action === 'die') this.add({ kind: 'died', about, exit: Number(Attributes['exitCode']) });
      else if (Action === 'oom') this.add({ kind: 'oom', about });
      else if (Action === 'push') this.add({ kind: 'pushed', about: withTag(about) });
      else if (Action === 'tag')
        this.add({ kind: 'tagged', about: withTag(Attributes['name']), host: host.name, imageId: about });
    });
  }

  /** Keeps each version of a firewall, so that a packet can be tried against earlier ones. */
  #noteRules({ name: about, netfilter, sysctls }: Netns): void {
    const { raw, mangle, filter } = netfilter.tables;
    const forwards = sysctls.get('net.ipv4.ip_forward') !== '0';
    const chains = [raw, mangle, filter].flatMap((table) => [...(table ?? [])]);
    const digest = [
      forwards,
      ...chains.flatMap(([name, { policy, rules }]) => [name, policy, ...rules.map(({ text }) => text)]),
    ].join();
    if (this.entries('rules', about).at(-1)?.digest === digest) return;
    this.add({
      kind: 'rules',
      about,
      forwards,
      digest,
      tables: { raw: copyOf(raw), mangle: copyOf(mangle), filter: copyOf(filter) },
    });
  }
}
