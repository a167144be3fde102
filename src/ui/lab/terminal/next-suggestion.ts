import { restartsHost, runsUntilStopped } from '../../../blocks/commands.ts';
import type { Moment } from '../../../client/moments.ts';
import { onOneLine } from '../../../shell/command-kind.ts';
import { unrunCommand } from '../../lesson/goal/unrun-command.ts';

export interface Suggestion {
  readonly line: string;
  readonly host: string | undefined;
  /** Whether the lesson means it to fail. */
  readonly fails: boolean;
}

/** The exit status after Ctrl-C. */
const interrupted = 130;

/**
 * The index of the suggestion that comes next, as in `unrunCommand`, but only commands that went as the lesson intends
 * count. An intended failure needs the exact command on the right host. It counts only once, because a step often has
 * the same command again after the repair.
 */
export function nextSuggestion(
  shown: readonly Suggestion[],
  entered: readonly Pick<Moment, 'text' | 'host' | 'exit'>[],
): number | undefined {
  const failuresLeft = new Set(
    shown.filter(({ fails }) => fails).map(({ host, line }) => `${host} ${onOneLine(line)}`),
  );
  const done = entered.filter(({ text, host, exit }) => {
    if (exit === undefined) return runsUntilStopped(text) || restartsHost(text);
    return exit === 0 || exit === interrupted || failuresLeft.delete(`${host} ${onOneLine(text)}`);
  });
  return unrunCommand(
    shown.map(({ line }) => line),
    done.map(({ text }) => text),
  );
}
