import { restartsHost, runsUntilStopped } from '../../../blocks/commands.ts';
import type { Moment } from '../../../client/moments.ts';
import { effectOf } from '../../../shell/command-effect.ts';
import { onOneLine } from '../../../shell/command-kind.ts';
import { isSwarmWide, runsSame } from '../../../shell/same-command.ts';
import { statementsIn } from '../../../shell/simple-commands.ts';
import { longestShown, unrunCommand } from '../../lesson/goal/unrun-command.ts';

export interface Suggestion {
  readonly line: string;
  readonly host: string | undefined;
  /** Whether the lesson means it to fail. */
  readonly fails: boolean;
}

/** The exit status after Ctrl-C. */
const interrupted = 130;

type Entered = Pick<Moment, 'text' | 'host' | 'exit'>;

/** The index of the suggestion that comes next, as in `unrunCommand`. */
export const nextSuggestion = (shown: readonly Suggestion[], entered: readonly Entered[]): number | undefined =>
  unrunCommand(
    shown.map(({ line }) => line),
    linesRun(shown, entered).map(({ line }) => line),
  );

/** The indexes of the suggestions that have made their change. One that only looks is worth running again. */
export function spentSuggestions(shown: readonly Suggestion[], entered: readonly Entered[]): Set<number> {
  const spent = new Set<number>();
  for (const ran of linesRun(shown, entered)) {
    const index = shown.findIndex(
      ({ line, host }, i) =>
        !spent.has(i) && onOneLine(line) === onOneLine(ran.line) && (host === ran.host || isSwarmWide(line)),
    );
    if (index >= 0 && effectOf(ran.line) === 'changed') spent.add(index);
  }
  return spent;
}

/**
 * The suggested lines that have run, and where. A command only counts if it means the same as a suggestion, and went as
 * the lesson intends. An intended failure needs the exact command on the right host. It counts only once, because a step
 * often has the same command again after the repair.
 */
function linesRun(shown: readonly Suggestion[], entered: readonly Entered[]): Omit<Suggestion, 'fails'>[] {
  const failuresLeft = new Set(
    shown.filter(({ fails }) => fails).map(({ host, line }) => `${host} ${onOneLine(line)}`),
  );
  const done = entered.filter(({ text, host, exit }) => {
    if (exit === undefined) return runsUntilStopped(text) || restartsHost(text);
    return exit === 0 || exit === interrupted || failuresLeft.delete(`${host} ${onOneLine(text)}`);
  });
  const lines = shown.map(({ line }) => line);
  return done.flatMap(({ text, host }) => linesMeant(text, lines).map((line) => ({ line, host })));
}

/** The shown lines that a typed one stands for. It may have more flags, unless another line has those too. */
function linesMeant(typed: string, lines: readonly string[]): string[] {
  if (lines.some((line) => onOneLine(line) === onOneLine(typed))) return [typed];
  return statementsIn(typed.slice(0, longestShown)).flatMap((part) => {
    const same = lines.filter((line) => runsSame(part, line));
    return same.find((line) => runsSame(line, part)) ?? same.slice(0, 1);
  });
}
