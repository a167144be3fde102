import type { Cause } from '../../emulator/net/types.ts';
import { commandKey } from '../journeys/command-key.ts';
import type { Lab } from '../lab.ts';
import type { Suspect } from '../port.ts';

/** The most changes between commands that are reported in a real second. After that, the latest command is the suspect. */
const changesPerSecond = 50;

/**
 * Reports whom a lab works for, before it does the work: a worker that hangs can't be asked. That isn't always the latest
 * command, because an earlier one may still be running in the background.
 */
export function reportSuspects(lab: Lab, report: (suspect: Suspect) => void): void {
  const commands = new Map<string, Suspect>();
  let latest: Suspect | undefined;
  let reported: Suspect | undefined;
  let changes = { since: 0, count: 0 };
  const blame = (suspect: Suspect | undefined): void => {
    if (suspect && suspect !== reported) report((reported = suspect));
  };
  lab.output.subscribe((message) => {
    if (message.type === 'command') {
      commands.set(commandKey(message), (latest = { line: lab.lineCount - 1, command: message.text }));
      blame(latest);
    } else if (message.type === 'script.line' && !/^(terminal\.|mark$)/.test(message.line.input.type))
      blame((latest = { line: lab.lineCount - 1 }));
  });
  lab.cluster.clock.context.onResume = (cause: Cause | undefined) => {
    const suspect = (cause?.command && commands.get(cause.command.key)) ?? latest;
    if (suspect === reported) return;
    const now = performance.now();
    if (now - changes.since > 1000) changes = { since: now, count: 0 };
    blame(++changes.count > changesPerSecond ? latest : suspect);
  };
}
