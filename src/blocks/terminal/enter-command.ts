import type { Micros } from '../../emulator/sim/index.ts';
import { hasStarted, runsUntilStopped } from '../commands.ts';
import type { Ending } from '../outcome.ts';
import { second } from '../../lab/time.ts';
import type { Typist } from './typist.ts';
import { until, wait, type RunnerLab, type Waiting } from './waiting.ts';

/** Enters one line, and waits for the next prompt. It returns an ending only if it had to stop the command. */
export type EnterLine = (line: string) => Waiting<Ending | undefined>;

/** Enters a command line by line, for as long as the shell asks for more. */
export function* enterCommand(text: string, typist: Typist, enterLine: EnterLine): Waiting<Ending> {
  const { shell } = typist;
  const commandsBefore = shell.commands;
  for (const line of text.split('\n')) {
    const ending = yield* enterLine(line);
    if (ending) return ending;
    if (!shell.isContinuing) break;
  }
  if (shell.isContinuing) {
    typist.interrupt();
    yield* until(() => typist.hasAnswered);
    return { outcome: 'incomplete', output: '' };
  }
  const { output, exit = 0 } = shell;
  if (shell.commands > commandsBefore) return { exit, output };
  // The reader has discarded the line, or else the shell has refused it.
  return output === '' ? { outcome: 'stopped', output } : { exit: 1, output };
}

/** The time for which an unattended command runs if it would go on forever, or asks a question. */
const watchingTime = 10 * second;

const confirmation = /\[y\/n\]$/i;
const question = /(?:\(y(?:es)?\/n\S*|(?:password|username|passphrase|key)[^\n]{0,40}:)$/i;

/** Whether a command that is still running waits for an answer. */
export const isAsking = (output: string): boolean => confirmation.test(output) || question.test(output);

/**
 * Enters the lines of a command with nobody there to answer it, or to stop it.
 * @param unlockKey the last one that Docker has printed
 */
export const unattended = (
  text: string,
  typist: Typist,
  lab: RunnerLab,
  timeout: Micros,
  unlockKey?: string,
): EnterLine =>
  function* (line) {
    const hasAnswered = (): boolean => typist.hasAnswered;
    typist.enter(line);
    yield* wait(lab, Math.min(watchingTime, timeout), hasAnswered);
    if (hasAnswered()) return undefined;
    // Docker asks before it prunes, and a reader would agree.
    if (confirmation.test(typist.shell.output)) typist.enter('y');
    const unlocks = unlockKey !== undefined && typist.shell.output.endsWith('unlock key:');
    if (unlocks) typist.enter(unlockKey);
    const asks = !unlocks && question.test(typist.shell.output);
    if (!lab.view().hosts[typist.tab]!.powered) return { outcome: 'passed', output: '' };
    const isEndless = runsUntilStopped(text);
    if (!asks && !isEndless) yield* wait(lab, timeout - watchingTime, hasAnswered);
    if (hasAnswered()) return undefined;
    const { output } = typist.shell;
    for (const stop of ['interrupt', 'endInput', 'reopen'] as const) {
      if (!hasAnswered()) typist[stop]();
      yield* wait(lab, watchingTime, hasAnswered);
    }
    if (asks) return { outcome: 'asks', output };
    return isEndless && hasStarted(text, output) ? { outcome: 'passed', output } : { output };
  };
