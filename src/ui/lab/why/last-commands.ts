import { computed, signal } from '@preact/signals';
import type { LabController } from '../../../client/controller.ts';
import type { Micros } from '../../../client/phase.ts';
import { hostOf } from '../../../lab/script/tabs.ts';

export interface LastCommand {
  /** As in the lab's `command` messages. */
  readonly id: number;
  readonly terminal?: string;
  readonly at: Micros;
  readonly text: string;
  /** The host whose terminal it was typed in. */
  readonly host: string;
  /** The host name of the container whose shell ran it. */
  readonly container?: string;
  readonly exit?: number;
  readonly endedAt?: Micros;
  /** Whether Ctrl-C was pressed while it ran. Some programs then exit with 0. */
  readonly isInterrupted?: boolean;
}

/** Follows the latest command in each host's terminal, which may run inside `ssh` or a container. */
export class LastCommands {
  readonly #byHost = signal<ReadonlyMap<string, LastCommand>>(new Map());
  readonly hasAny = computed(() => this.#byHost.value.size > 0);

  constructor(lab: LabController) {
    lab.eachRun((run) => {
      const commands = new Map<string, LastCommand>();
      const publish = (): void => void (this.#byHost.value = new Map(commands));
      publish();
      run.on('ready', publish);
      run.on('line', ({ input }) => {
        if (input.type !== 'terminal.input' || !input.data.includes('\x03')) return;
        const host = hostOf(input.terminal);
        const command = commands.get(host);
        if (command && command.exit === undefined) commands.set(host, { ...command, isInterrupted: true });
      });
      run.on('message', (message) => {
        if (message.type === 'command')
          commands.set(hostOf(message.terminal), { ...message, host: hostOf(message.terminal) });
        else if (message.type !== 'command.done') return;
        else
          for (const [host, each] of commands)
            if (each.id === message.id) commands.set(host, { ...each, exit: message.exit, endedAt: message.at });
        if (!lab.isReplaying) publish();
      });
    });
  }

  /** The latest of all. */
  get latest(): LastCommand | undefined {
    return [...this.#byHost.value.values()].sort((a, b) => a.id - b.id).at(-1);
  }

  on(host: string): LastCommand | undefined {
    return this.#byHost.value.get(host);
  }
}
