import type { Terminal } from '../../emulator/host/index.ts';
import { setCause } from '../../emulator/net/index.ts';
import type { Signal } from '../../emulator/sim/index.ts';
import type { Cluster } from '../cluster.ts';
import { commandKey } from '../journeys/command-key.ts';
import type { Terminals } from '../script/inputs.ts';
import type { FromLab } from '../port.ts';

interface Running {
  readonly id: number;
  readonly key: string;
  isRunning: boolean;
}

/**
 * Sends `command` and `command.done` for each command line that is entered in one of a lab's terminals, and makes the
 * command the cause of what its shell starts.
 */
export function reportCommands(cluster: Cluster, terminals: Terminals, output: Signal<FromLab>): void {
  /** For each pseudo-terminal, the lab's terminal that its first command came from, and its running command. */
  const known = new WeakMap<Terminal, { readonly name: string; readonly running?: Running }>();
  let count = 0;
  cluster.shellReports.subscribe((report) => {
    const { name = terminals.sourceOf(report.terminal), running } = known.get(report.terminal) ?? {};
    if (name === undefined) return;
    const at = cluster.clock.now;
    if ('exit' in report) {
      known.set(report.terminal, { name });
      if (!running) return;
      running.isRunning = false;
      output.emit({ type: 'command.done', id: running.id, at, exit: report.exit });
      return;
    }
    const { host, container, command: text, keys } = report;
    const id = count++;
    const command = { id, key: commandKey({ id, terminal: name }), isRunning: true };
    known.set(report.terminal, { name, running: command });
    // Reports are sent from the shell's own coroutine.
    setCause(cluster.clock, { command });
    output.emit({
      type: 'command',
      id,
      at,
      terminal: name,
      host,
      ...(container && { container }),
      text,
      keys,
    });
  });
}
