import type { Input, ScriptLine } from '../lab/index.ts';
import type { Suspect } from '../lab/port.ts';
import type { Micros } from './phase.ts';
import { isByLearner } from './script.ts';
import { hostOf } from '../lab/script/tabs.ts';
import { typedCommands, type ShellReport } from './typed-commands.ts';

/* The moments of a script that a learner can go back to. */

export interface Moment {
  /** The number of script lines before the moment. */
  lineCount: number;
  kind: 'command' | 'action' | 'step';
  /** The command, the action (the type of the input, or a word such as `unplug` or `power.off`), or the step's ID. */
  text: string;
  /** The host; empty for a step. */
  host: string;
  /** The number of requests, if one press of a button made several. */
  times?: number;
  /** The index of the last script line that was typed into a command. */
  lastLine?: number;
  /** When the command's shell had finished the previous one. That is after the first key if the command was typed ahead. */
  promptAt?: Micros;
  /** A command's exit status; undefined while it runs, and if it never ran or finished. */
  exit?: number | undefined;
}

const actions: ReadonlySet<Input['type']> = new Set([
  'file.write',
  'host.add',
  'image.define',
  'power',
  'engine',
  'link',
  'link.quality',
  'disk',
  'clock',
  'registry',
  'request',
  'visitors',
]);

/** The ID of a request that repeats an earlier one without another press of a button. */
export const repeatedRequestId = (first: string, n: number): string => `${first}/${n}`;

/** An input's action, and the host, link or address that it applies to. */
function actionOf(input: Input, next: Input | undefined): Pick<Moment, 'text' | 'host'> {
  if (input.type === 'link' && next?.type === 'link' && next.between[0] === input.between[0])
    return { text: input.cut ? 'unplug' : 'plug', host: input.between[0] };
  if (input.type === 'power') return { text: input.on ? 'power.on' : 'power.off', host: input.host };
  if (input.type === 'engine') return { text: input.running ? 'engine.start' : 'engine.stop', host: input.host };
  if (input.type === 'visitors')
    return { text: input.port ? 'visitors.send' : 'visitors.stop', host: String(input.port ?? '') };
  return { text: input.type, host: placeOf(input) };
}

/**
 * Whether an input came from the same press of a button as those before it: pulling a cable makes one `link` for each
 * other host, and changing a link makes a `link`, a `link.quality`, and another `link` where only one direction is cut.
 */
function isSamePress(press: readonly Input[], input: Input): boolean {
  const last = press.at(-1);
  if (!last || !('between' in last) || !('between' in input)) return false;
  const isLinkOf = (other: Input): boolean => 'between' in other && other.between.join() === input.between.join();
  if (input.type === 'link.quality') return last.type === 'link' && !last.oneWay && isLinkOf(last);
  if (input.oneWay) return last.type === 'link.quality' && isLinkOf(last);
  const isCable =
    last.type === 'link' && !last.oneWay && last.cut === input.cut && last.between[0] === input.between[0];
  return isCable && !press.some(isLinkOf);
}

/** The host, image, link or address that an input names. */
function placeOf(input: Input): string {
  if ('host' in input) return input.host;
  if ('image' in input) return input.image;
  if ('between' in input) return input.between.join(' – ');
  return input.type === 'request' ? input.url : '';
}

/**
 * The moments before each command and each action on the map, and the beginnings of the steps; oldest first.
 * @param reports what the shells reported when the script ran. Without them, commands are guessed from the keys.
 */
export function moments(lines: readonly ScriptLine[], reports?: readonly ShellReport[]): Moment[] {
  let found: Moment[] = [];
  const commands = new Map(typedCommands(lines, reports).map((command) => [command.enterLine, command]));
  let press: Input[] = [];
  /** The latest request, as long as repeats of it may follow. */
  let request: { id: string; moment: Moment } | undefined;
  for (const [i, { input }] of lines.entries()) {
    if (!actions.has(input.type)) press = [];
    if (input.type === 'mark' && input.name.startsWith('step ')) {
      // Ignore actions before the first step, which prepare it. In a challenge, the list would reveal what is broken.
      if (!found.some(({ kind }) => kind === 'step')) found = found.filter(({ kind }) => kind === 'command');
      found.push({ lineCount: i + 1, kind: 'step', text: input.name.slice('step '.length), host: '' });
    } else if (actions.has(input.type) && !isByLearner({ input })) continue;
    else if (
      input.type === 'request' &&
      request &&
      request.moment === found.at(-1) &&
      input.id.startsWith(`${request.id}/`)
    )
      request.moment.times = (request.moment.times ?? 1) + 1;
    else if (actions.has(input.type)) {
      if (isSamePress(press, input)) press.push(input);
      else {
        press = [input];
        found.push({ lineCount: i, kind: 'action', ...actionOf(input, lines[i + 1]?.input) });
        if (input.type === 'request') request = { id: input.id.split('/')[0]!, moment: found.at(-1)! };
      }
    } else if (input.type === 'terminal.input' && commands.has(i)) {
      const { firstLine, lastLine, promptAt, text, exit } = commands.get(i)!;
      found.push({
        lineCount: firstLine,
        kind: 'command',
        text,
        host: hostOf(input.terminal),
        lastLine,
        promptAt,
        exit,
      });
    }
  }
  return found;
}

/** A moment that undo returns to. */
export interface UndoTarget extends Moment {
  /** The number of other commands and actions that are undone with it, because they happened in the meantime. */
  more: number;
}

const lastLineOf = ({ lastLine, lineCount }: Moment): number => lastLine ?? lineCount;

/**
 * The moment before the command or action of this step that got the learner's last input. Undefined if there is nothing
 * to undo. It is never between the keys of one command: that would bring back a command that the learner has
 * interrupted, answered or finished typing.
 */
export function undoTarget(all: readonly Moment[]): UndoTarget | undefined {
  const inStep = all.slice(all.findLastIndex(({ kind }) => kind === 'step') + 1);
  const [latest, ...others] = inStep.sort((a, b) => lastLineOf(b) - lastLineOf(a));
  if (!latest) return undefined;
  let [target, more] = [latest, 0];
  for (const other of others) {
    if (lastLineOf(other) < target.lineCount) break;
    if (other.lineCount < target.lineCount) target = other;
    more++;
  }
  return { ...target, more };
}

/** The moment before the command or action that the emulator was working for. Undefined if that was the page's own. */
export function culpritIn(all: readonly Moment[], { line, command }: Suspect): UndoTarget | undefined {
  const own = all.filter(({ kind }) => kind !== 'step');
  const earlier = own.filter(({ lineCount }) => lineCount <= line);
  // Commands that were typed ahead are in the script before this one begins.
  const firstLine = command?.trim().split('\n')[0];
  const named = firstLine === undefined ? undefined : earlier.findLast(({ text }) => text === firstLine);
  const culprit = named ?? earlier.at(-1);
  return (
    culprit && {
      ...culprit,
      more: own.filter((other) => other !== culprit && lastLineOf(other) >= culprit.lineCount).length,
    }
  );
}
