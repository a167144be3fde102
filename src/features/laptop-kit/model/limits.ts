import { withParts } from '../../../lessons/checks/predicate.ts';
import { asCommand } from '../../../lessons/model/actions.ts';
import type { Action, Lesson, Step } from '../../../lessons/model/schema.ts';
import { afterOptions, invocationsIn, type Invocation } from '../../../shell/invocations.ts';
import { waitFor } from './conditions.ts';
import { secondsSlept } from './operations.ts';

/* What lessons can do in the emulator, but not on the kit. */

export type Limit =
  | { readonly kind: 'program'; readonly program: string }
  /** `fault`: one that only the emulator can inject. `wait`: for a condition that no command can test. */
  | { readonly kind: 'fault' | 'disk' | 'time' | 'wait' | 'images' };

/** The emulator's hosts have these because they're whole Debian servers. The kit's hosts are containers. */
const missingPrograms = new Set(
  (
    'add-apt-repository apt apt-cache apt-get apt-key apt-mark dpkg firewall-cmd halt hostnamectl journalctl poweroff ' +
    'reboot service shutdown timedatectl ufw'
  ).split(' '),
);

/** All that `kit/host/systemctl` can do. */
const engineControls = /^((start|stop) docker( docker\.socket)?|restart docker)$/;

/** In seconds. The emulator fast-forwards through longer pauses, and nobody would sit through them. */
const longestPause = 120;

const isMissing = ({ program, args }: Invocation): boolean =>
  program === 'systemctl' ? !engineControls.test(args.join(' ')) : missingPrograms.has(program);

/** The programs that a line runs on hosts, rather than in containers. */
function onHosts(line: string): Invocation[] {
  let container = Infinity;
  return invocationsIn(line).filter(({ depth, docker }) => {
    if (depth > container) return false;
    container = docker?.process.length ? depth : Infinity;
    return true;
  });
}

/**
 * The first program of a command line that the kit lacks.
 * @param files the lesson's files by their paths, which the line may run as scripts
 */
export function missingProgram(line: string, files: ReadonlyMap<string, string> = new Map()): string | undefined {
  return onHosts(line)
    .map((invocation) => {
      if (isMissing(invocation)) return invocation.program;
      const { program, args } = invocation;
      const path = (program === 'sh' || program === 'bash' ? afterOptions(args)[0] : program) ?? '';
      const script = files.get(path.replace(/^(?!\/)(\.\/)?/, '/root/'));
      return script === undefined ? undefined : missingProgram(script);
    })
    .find((program) => program !== undefined);
}

/** Why the kit can't perform an action; undefined if it can, even if only by other means. */
export function limitOfAction(lesson: Lesson, action: Action, files?: ReadonlyMap<string, string>): Limit | undefined {
  if (typeof action === 'string' || 'line' in action) {
    const { line } = asCommand(lesson, action)!;
    if ((secondsSlept(line) ?? 0) > longestPause) return { kind: 'time' };
    const program = missingProgram(line, files);
    return program === undefined ? undefined : { kind: 'program', program };
  }
  if ('until' in action) return waitFor(action.until) ? undefined : { kind: 'wait' };
  switch (action.type) {
    case 'file.write':
    case 'request':
    case 'visitors':
    case 'drill.request':
    case 'power':
    case 'engine':
      return undefined;
    case 'link':
      return action.oneWay ? { kind: 'fault' } : undefined;
    case 'disk':
      return { kind: 'disk' };
    case 'skip':
      return { kind: 'time' };
    case 'image.define':
      return { kind: 'images' };
    default:
      return { kind: 'fault' };
  }
}

export const isWait = (action: Action): boolean => typeof action === 'object' && 'until' in action;

/** Why a step needs the emulator. A `fault` comes last, because it's the only limit that leaves the commands working. */
export function limitOfStep(lesson: Lesson, step: Step, files: ReadonlyMap<string, string>): Limit | undefined {
  if (step.checks.flatMap(withParts).some(({ call }) => call?.kind === 'host.disk-full')) return { kind: 'disk' };
  // A learner sees for themselves when to go on, so the solution's waits don't matter.
  const actions = [...(step.setup ?? []), ...step.solution.filter((action) => !isWait(action))];
  const limits = actions.flatMap((action) => limitOfAction(lesson, action, files) ?? []);
  return limits.find(({ kind }) => kind !== 'fault') ?? limits[0];
}
