import type { Terminal } from '../../emulator/host/index.ts';
import type { Signal } from '../../emulator/sim/index.ts';
import type { Cluster } from '../cluster.ts';
import type { Terminals } from '../script/inputs.ts';
import type { FromLab } from '../port.ts';

/** Sends `command` and `command.done` for each command line that is entered in one of a lab's terminals. */
export function reportCommands(cluster: Cluster, terminals: Terminals, output: Signal<FromLab>): void {
  /** For each pseudo-terminal, the lab's terminal that its first command came from, and its running command. */
  const known = new WeakMap<Terminal, { readonly name: string; readonly running?: number }>();
  let count = 0;
  cluster.shellReports.subscribe((report) => {
    const { name = terminals.sourceOf(report.terminal), running } = known.get(report.terminal) ?? {};
    if (name === undefined) return;
    const at = cluster.clock.now;
    if ('exit' in report) {
      known.set(report.terminal, { name });
      if (running !== undefined) output.emit({ type: 'command.done', id: running, at, exit: report.exit });
      return;
    }
    const { host, container, command: text, keys } = report;
    known.set(report.terminal, { name, running: count });
    output.emit({
      type: 'command',
      id: count++,
      at,
      terminal: name,
      host,
      ...(container && { container }),
      text,
      keys,
    });
  });
}
