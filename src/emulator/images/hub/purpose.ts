import type { Process } from '../../host/index.ts';
import type { Ports } from './ports.ts';
import type { Caller } from './probe.ts';

/* Guesses what a program that isn't emulated is being run for, from its command line and its ancestors. */

/** The process that the engine has started: the container's first one, a health check, or that of `docker exec`. */
function rootOf(self: Process): Process {
  const parent = self.pid === 1 ? undefined : self.space.processes.get(self.ppid);
  return parent ? rootOf(parent) : self;
}

export const isOfFirst = (self: Process): boolean => rootOf(self).pid === 1;

const hasShellAsParent = ({ space, ppid }: Process): boolean =>
  /(^|\/)(ba|da|a)?sh$/.test(space.processes.get(ppid)?.argv[0] ?? '');

/** @param healthCheck the command of the container's health check; undefined in a built image, where we can't see it */
export function callerOf(self: Process, healthCheck: string | undefined): Caller {
  const root = rootOf(self);
  if (root.stdin.terminal) return 'user';
  if (root.pid === 1) return hasShellAsParent(self) ? 'start script' : 'user';
  if (healthCheck === undefined) return 'health check';
  const line = root.argv.join(' ');
  // A shell or an interpreter may come before the command, and `exec` leaves only a part of it.
  const isCheck = (healthCheck !== '' && line.endsWith(healthCheck)) || healthCheck.includes(`exec ${root.argv[0]} `);
  return isCheck ? 'health check' : 'user';
}

/** Steps of a start script that end by themselves, and prepare the server after them. */
const preparing =
  /(^|[\s:/_-])(migrat\w*|upgrade|install|enable|build|compile|collectstatic|seed\w*|init\w*|setup|prepare|deploy|generate|test|lint|wait\w*|create\w*|cache|clear|link|optimize|version|download|sync|push)([\s:/_.-]|$)/;

export const isPreparing = (self: Process): boolean => hasShellAsParent(self) && preparing.test(self.argv.join(' '));

/** Words with which commands start something that keeps running. */
const lasting =
  /(^|[\s:/_.-])(\w*serve\w*|start\w*|run|dev|web|app|api|main|index|work\w*|daemon|agent|listen|watch|proxy|tunnel|consume\w*|beat|scheduler?|cron\w*|master|standalone|foreground|\w+corn|puma|sidekiq|fpm|jar|supervisord)([\s:/_.-]|$)/i;

/** Other subcommands that servers have for a single job. */
const brief = /^(list|validate|fmt|adapt|hash-password|keygen|backup|restore|export|import|dump)$/;

/**
 * Whether a command that was given to a container does one job and exits, rather than starting its server.
 *
 * @param usual the image's own entrypoint and command
 */
export function isOneOff(command: readonly string[], usual: readonly string[], ports: Ports): boolean {
  const [first = '-'] = command;
  if (first.startsWith('-') || command.every((word) => usual.includes(word))) return false;
  const leading = command.filter((_, i) => !command.slice(0, i + 1).some((word) => word.startsWith('-')));
  if (leading.slice(1).some((word) => brief.test(word) || (!word.includes('/') && preparing.test(word)))) return true;
  return ports.any && !lasting.test(command.join(' '));
}
