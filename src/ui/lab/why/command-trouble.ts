import { isBusy } from '../terminal/notices/advice.ts';
import type { View } from '../../../lab/index.ts';
import type { Micros } from '../../../client/phase.ts';
import { invocationsIn, type Invocation } from '../../../shell/invocations.ts';
import { statementsIn } from '../../../shell/simple-commands.ts';
import type { LastCommand } from './last-commands.ts';
import { aboutCommand } from './subjects.ts';

/** Commands that are meant to go on until they're stopped, or to take their time. */
const longRunning =
  /^(watch|for|sleep|less|more)\b|\bcreate .* -$|swarm unlock$|\blogs\b.* (-\w*f\w*|--follow)( |$)|^nc .*-\w*l/;

/** Commands that wait for the cluster, and the seconds after which that's unusual. */
const waiting = [
  [/^docker (service|stack|swarm|node|network|secret|config|pull|push|info)\b/, 12],
  [/^(curl|wget|nc|nslookup|dig) /, 4],
] as const;

const plainText = ({ program, args, docker }: Invocation): string =>
  (docker ? ['docker', docker.name, ...docker.words] : [program, ...args]).join(' ');

/** The shell's own codes, for a program that is missing, interrupted or suspended. */
const selfEvident: ReadonlySet<number> = new Set([126, 127, 130, 148]);
/** The exit code of `timeout`. */
const timedOut = 124;

/** What makes a command worth asking about, if anything does. */
export function troubleOf(
  { text, at, exit, isInterrupted }: Omit<LastCommand, 'host'>,
  now: Micros,
): 'failed' | 'waiting' | 'interrupted' | undefined {
  const invocations = invocationsIn(text);
  const has = (pattern: RegExp): boolean => invocations.some((each) => pattern.test(plainText(each)));
  const isLoop = statementsIn(text).some((statement) => /^(while|until) /.test(statement));
  const patience = isLoop || has(longRunning) ? undefined : waiting.find(([pattern]) => has(pattern))?.[1];
  if (exit === undefined) return patience && now - at >= patience * 1_000_000 ? 'waiting' : undefined;
  if (isInterrupted || exit === timedOut) return patience ? 'interrupted' : undefined;
  const last = invocations.findLast(({ depth }) => depth === 0)?.program ?? '';
  const meansNo = exit === 1 && /^(grep|diff|cmp|test|\[+)$/.test(last);
  return exit === 0 || selfEvident.has(exit) || meansNo ? undefined : 'failed';
}

/** A command as the subject of a question, if it has failed or hangs. */
export function commandSubject(command: LastCommand, view: View | undefined) {
  // A command never reports its end if its host loses power.
  const isRunning = command.exit === undefined && isBusy(view, command.host);
  const trouble = troubleOf(command, isRunning ? view!.clock.now : command.at);
  return trouble && { trouble, ...aboutCommand(command) };
}
