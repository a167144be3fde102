import type { Input, View } from '../../lab/index.ts';
import { hostAt, hostBefore, hostBeside, hostRunning } from './places.ts';
import { startOf } from './starts.ts';
import type { Action, Command, Lesson, ShellCommand, Wait } from './schema.ts';

/** The host for commands that name none. */
export function firstHost(lesson: Lesson): string {
  return startOf(lesson.start).hosts[0]?.name ?? '';
}

/** An action as a command with its host; undefined when it is not a command. */
export function asCommand(lesson: Lesson, action: Action): (Required<Command> & ShellCommand) | undefined {
  const host = firstHost(lesson);
  if (typeof action === 'string') return { host, line: action };
  return 'line' in action ? { host, ...action } : undefined;
}

const placeholders: Readonly<Record<string, (view: View) => string | undefined>> = {
  'worker-token': (view) => view.swarm?.workerToken,
  'manager-token': (view) => view.swarm?.managerToken,
};

const tokenSlot = /\{((?:worker|manager)-token)\}/g;
const nodeSlot = /\{(node|before|other):([\w-]+)\}/g;
const nodePlaces = {
  node: { find: hostRunning, shown: '<NODE>' },
  before: { find: hostBefore, shown: '<OLD-NODE>' },
  other: { find: hostBeside, shown: '<OTHER-NODE>' },
} as const;
type NodePlace = keyof typeof nodePlaces;

/**
 * Replaces the placeholders of a line with values from the lab: `{worker-token}` and `{manager-token}`, `{node:web}` (the
 * host that runs the service web), `{before:web}` (the host that ran it before) and `{other:web}` (a host to which it could
 * move). Unknown values stay placeholders.
 */
export function fillLine(line: string, view: View): string {
  return line
    .replace(tokenSlot, (whole, name: string) => placeholders[name]?.(view) ?? whole)
    .replace(nodeSlot, (whole, place: NodePlace, service: string) => nodePlaces[place].find(service, view) ?? whole);
}

/** Whether a line needs a join token that the lab doesn't have yet. */
export const lacksToken = (line: string, view: View): boolean => fillLine(line, view).search(tokenSlot) >= 0;

/** A line as the page shows it before the lab runs: placeholders are replaced with sample values. */
export function shownLine(line: string): string {
  return line.replace(tokenSlot, 'SWMTKN-1-…').replace(nodeSlot, (_, place: NodePlace) => nodePlaces[place].shown);
}

/**
 * The lab input that performs an action.
 * @param id names the execution when the action is a command
 */
export function asInput(lesson: Lesson, action: Exclude<Action, Wait>, view: View, id: string): Input {
  const command = asCommand(lesson, action);
  if (!command) return action as Input;
  const host = hostAt(command.host, view) ?? firstHost(lesson);
  const { prelude, line } = command;
  return { type: 'exec', id, host, command: fillLine(prelude === undefined ? line : `${prelude}\n${line}`, view) };
}
