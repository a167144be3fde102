import type { Micros } from '../../../client/phase.ts';
import { hostOf } from '../../../lab/script/tabs.ts';
import type { LabPage } from '../lab-page.ts';
import type { PinnedLine } from '../terminal/screen/screen.ts';

export interface CommandMark {
  /** As in the lab's `command` messages. */
  readonly id: number;
  readonly command: string;
  /** The host of its terminal, and the one on which it ran. */
  readonly tab: string;
  readonly host: string;
  readonly from: Micros;
  /** Infinite while it runs. */
  until: Micros;
  /** Undefined if its terminal had no screen yet. */
  readonly line: PinnedLine | undefined;
}

/** xterm moves every marker for each line that it drops. */
const kept = 100;

/** Notes when each command ran, and where it is in its terminal. Returns the latest ones, which it keeps up to date. */
export function markCommands({ lab, terminals }: Pick<LabPage, 'lab' | 'terminals'>): readonly CommandMark[] {
  const marks: CommandMark[] = [];
  const drop = (count: number): void => marks.splice(0, count).forEach(({ line }) => line?.remove());
  lab.eachRun((run) => {
    drop(marks.length);
    run.on('message', (message) => {
      if (message.type === 'command') {
        const { id, text: command, terminal, host, at: from } = message;
        const tab = hostOf(terminal);
        marks.push({ id, command, tab, host, from, until: Infinity, line: terminals.screenOf(tab)?.pinLineAbove() });
        drop(marks.length - kept);
      } else if (message.type === 'command.done') {
        const mark = marks.findLast(({ id }) => id === message.id);
        if (mark) mark.until = message.at;
      }
    });
  });
  return marks;
}
