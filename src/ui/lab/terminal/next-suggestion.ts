import { restartsHost, runsUntilStopped } from '../../../blocks/commands.ts';
import type { Moment } from '../../../client/moments.ts';
import { onOneLine } from '../../../shell/command-kind.ts';
import { runsSame } from '../../../shell/same-command.ts';
import { statementsIn } from '../../../shell/simple-commands.ts';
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
 * The index of the suggestion that comes next, as in `unrunCommand`, but a command only counts if it means the same
 * as a suggestion, and went as the lesson intends. An intended failure needs the exact command on the right host. It
 * counts only once, because a step often has the same command again after the repair.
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
  const lines = shown.map(({ line }) => line);
  return unrunCommand(
    lines,
    done.flatMap(({ text }) => linesMeant(text, lines)),
  );
}

/** The shown lines that a typed one stands for. It may have more flags, unless another line has those too. */
function linesMeant(typed: string, lines: readonly string[]): string[] {
  if (lines.some((line) => onOneLine(line) === onOneLine(typed))) return [typed];
  return statementsIn(typed).flatMap((part) => {
    const same = lines.filter((line) => runsSame(part, line));
    return same.find((line) => runsSame(line, part)) ?? same.slice(0, 1);
  });
}
