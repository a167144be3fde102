import { asCommand, type Action, type Lesson } from '../../src/lessons/index.ts';
import { commandToSave, fileSavedBy } from '../../src/lessons/model/file-command.ts';
import { startOf } from '../../src/lessons/model/starts.ts';
import { onlyReads } from '../../src/shell/command-effect.ts';
import { fileMutants, lineMutants } from './text-mutants.ts';

/** A solution with one mistake. */
export interface Mutant {
  readonly change: string;
  readonly actions: readonly Action[];
}

/** Reads a file as it was when the step began. */
type FileReader = (host: string, path: string) => string | undefined;

const isWait = (action: Action): boolean => typeof action === 'object' && 'until' in action;

export function titleOf(lesson: Lesson, action: Action): string {
  const command = asCommand(lesson, action);
  if (command) return `${command.host}$ ${command.line.split('\n')[0]}`;
  if (typeof action === 'object' && 'until' in action) return `wait for ${action.until.name}`;
  return JSON.stringify(action, (key, value: unknown) => (key === 'content' ? undefined : value));
}

/** Other actions that someone might take for this one. */
function slipsIn(lesson: Lesson, action: Action, readFile: FileReader): [change: string, action: Action][] {
  const hosts = startOf(lesson.start).hosts.map(({ name }) => name);
  const anotherHost = (host: string): string => hosts.findLast((each) => each !== host) ?? host;
  const command = asCommand(lesson, action);
  if (command) {
    const { host, line } = command;
    const file = fileSavedBy(line);
    if (file)
      return fileMutants(file.content, readFile(host, file.path)).map(({ change, text }) => [
        change,
        { ...command, line: commandToSave({ ...file, content: text }) },
      ]);
    const slips = lineMutants(line).map(({ change, text }): [string, Action] => [change, { ...command, line: text }]);
    // It's easy to stay in the first terminal.
    const wrongHosts = host === hosts[0] || onlyReads(line) ? [] : [hosts[0]!, anotherHost(host)];
    return [...slips, ...wrongHosts.map((other): [string, Action] => [`on ${other}`, { ...command, host: other }])];
  }
  if (typeof action !== 'object' || !('type' in action)) return [];
  if (action.type === 'file.write')
    return fileMutants(action.content, readFile(action.host, action.path)).map(({ change, text }) => [
      change,
      { ...action, content: text },
    ]);
  return 'host' in action ? [[`on ${anotherHost(action.host)}`, { ...action, host: anotherHost(action.host) }]] : [];
}

/** Every way to get a solution wrong in one place, and doing nothing at all. */
export function mutantsOf(lesson: Lesson, solution: readonly Action[], readFile: FileReader): Mutant[] {
  const matters = (action: Action): boolean => {
    const command = asCommand(lesson, action);
    return command ? !onlyReads(command.line) : !isWait(action);
  };
  const mutants = solution.flatMap((action, i): Mutant[] => [
    ...(matters(action) && solution.length > 1
      ? [{ change: `${i + 1}: left out`, actions: solution.toSpliced(i, 1) }]
      : []),
    ...slipsIn(lesson, action, readFile).map(([change, other]) => ({
      change: `${i + 1}: ${change}`,
      actions: solution.with(i, other),
    })),
  ]);
  return [{ change: 'nothing at all', actions: [] }, ...mutants];
}
