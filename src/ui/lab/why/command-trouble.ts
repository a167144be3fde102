import type { Micros } from '../../../client/phase.ts';
import { simpleCommands } from '../../../shell/simple-commands.ts';
import type { LastCommand } from './last-commands.ts';

/** Commands that are meant to go on until they're stopped, or to take their time. */
const longRunning =
  /^(sudo )?(watch|while|until|for|sleep|less|more)\b|\bcreate .* -$|swarm unlock$|\blogs\b.* (-\w*f\w*|--follow)( |$)|\bnc .*-\w*l/;

/** Commands that wait for the cluster, and the seconds after which that's unusual. */
const waiting = [
  [/(^| )docker (-\S+ (\S+ )?)*(service|stack|swarm|node|network|secret|config|pull|push|info)( |$)/, 12],
  [/(^| )(curl|wget|nc|nslookup|dig) /, 4],
] as const;

/** The shell's own codes, for a program that is missing, interrupted or suspended. */
const selfEvident: ReadonlySet<number> = new Set([126, 127, 130, 148]);
/** The exit code of `timeout`. */
const timedOut = 124;

/** What makes a command worth asking about, if anything does. */
export function troubleOf(
  { text, at, exit, isInterrupted }: LastCommand,
  now: Micros,
): 'failed' | 'waiting' | 'interrupted' | undefined {
  const parts = simpleCommands(text).map(({ words }) => words.join(' '));
  const has = (pattern: RegExp): boolean => parts.some((part) => pattern.test(part));
  const patience = has(longRunning) ? undefined : waiting.find(([pattern]) => has(pattern))?.[1];
  if (exit === undefined) return patience && now - at >= patience * 1_000_000 ? 'waiting' : undefined;
  if (isInterrupted || exit === timedOut) return patience ? 'interrupted' : undefined;
  const meansNo = exit === 1 && /^(grep|diff|cmp|test|\[+) /.test(parts.at(-1)!);
  return exit === 0 || selfEvident.has(exit) || meansNo ? undefined : 'failed';
}
