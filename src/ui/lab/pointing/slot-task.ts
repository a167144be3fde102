import { hasEnded } from '../../../client/history/phases.ts';
import type { TaskView } from '../../../lab/index.ts';
import { isHeader } from '../../../lessons/model/table.ts';
import { dockerCommandsIn, invocationsIn } from '../../../shell/invocations.ts';
import type { Directory } from './directory.ts';
import { wordsIn, type Output } from './output.ts';

/* All tasks of a slot have the same name. Where a line has no ID, the time and the other lines tell them apart. */

export const only = <T>(items: readonly T[]): T | undefined => (items.length === 1 ? items[0] : undefined);

/** The task that a name such as `web.3` stood for when a line was printed. Undefined if it could have been another. */
export function slotTask(name: string, output: Output, at: number, directory: Directory): TaskView | undefined {
  const { lines, command, isCommand, from, until } = output;
  const hostIn = (line: string): string | undefined =>
    wordsIn(line).find((word) => directory.named(word).some(({ thing }) => thing.kind === 'node'));
  const host = isCommand ? undefined : hostIn(lines[at]!);
  const tasks = directory
    .tasksNamed(name)
    .filter((task) => task.createdAt <= until && (host === undefined || directory.hostOf(task) === host));
  const listings = isCommand ? [] : dockerCommandsIn(command, 'service ps', 'stack ps', 'node ps');
  const isTable = lines.some((line) => isHeader(line) && /\bSTATE\b/.test(line));
  if (listings.length === 0 && !isTable) return currentTask(tasks, from);

  const filters = listings.flatMap(({ flags }) => flags.filter(([flag]) => flag === '-f' || flag === '--filter'));
  if (filters.length === 1 && filters[0]![1] === 'desired-state=running') return currentTask(tasks, from);

  // Docker lists the tasks of a slot from the newest to the oldest.
  const rows = [...lines.keys()].filter((i) => wordsIn(lines[i]!).includes(name) && hostIn(lines[i]!) === host);
  const programs = invocationsIn(command).map(({ program }) => program);
  const isReordered = listings.length > 1 || programs.some((program) => /^(?:sort|tac|shuf|for)$/.test(program));
  if (isReordered) return only(tasks);
  const beginsWithNewest =
    filters.length === 0 &&
    listings[0]?.name !== 'node ps' &&
    programs.length === 1 &&
    tasks.every(({ createdAt }) => createdAt <= from);
  const task = beginsWithNewest || rows.length === tasks.length ? tasks[rows.indexOf(at)] : undefined;
  // `\_` marks a task that was replaced. A lesson's sample may show one that the learner's lab never had.
  return task === directory.tasksNamed(name)[0] && lines[at]!.includes('\\_') ? undefined : task;
}

function currentTask(tasks: readonly TaskView[], from: Output['from']): TaskView | undefined {
  const alive = tasks.filter((task) => !hasEnded(task) || task.since >= from);
  // A task on a lost node never ends. One that is still wanted has been the slot's own ever since it was created.
  return (
    only(alive) ?? only(alive.filter(({ desiredState, createdAt }) => desiredState === 'running' && createdAt <= from))
  );
}
