import { runsDocker } from '../../../shell/invocations.ts';

/** An error that Docker found in a YAML file. */
export interface YamlFault {
  /** Counted from 1, as Docker does. */
  line: number;
  /** Docker's message. */
  message: string;
}

interface Command {
  host: string;
  command: string;
  output: string;
}

/** Whether a command names a file, in whatever directory it runs. */
export function namesFile(command: string, path: string): boolean {
  const name = path.slice(path.lastIndexOf('/') + 1);
  return command.split(/[\s='"]+/).some((word) => word.slice(word.lastIndexOf('/') + 1) === name);
}

/** The error that the last command with this file reported for one of its lines; undefined where it reported none. */
export function yamlFault(file: { host: string; path: string }, ran: readonly Command[]): YamlFault | undefined {
  const last = ran.findLast(
    ({ host, command }) => host === file.host && runsDocker(command) && namesFile(command, file.path),
  );
  // A key that stands twice is reported below `yaml: unmarshal errors:`.
  const [, message, line] = /((?:yaml: )?\bline (\d+): .*)/.exec(last?.output ?? '') ?? [];
  return message === undefined ? undefined : { line: Number(line), message };
}
