import { opensEditor, restartsHost, runsUntilStopped } from '../../blocks/commands.ts';
import { readCommands } from '../../blocks/shell-block.ts';
import type { ActionData } from '../../lessons/formats/data.ts';
import { allNodes, type DocumentNode } from '../../lessons/model/document.ts';
import type { ShellCommand, ShownBlock } from '../../lessons/model/schema.ts';
import type { DockerCommand } from '../../shell/docker.ts';
import { quoted } from '../../shell/shell-word.ts';
import type { LessonText } from '../text/lesson-text.ts';
import { dockerCommandsIn, leadingDocker } from '../../shell/invocations.ts';
import { statementsIn } from '../../shell/simple-commands.ts';

/* The commands that a lesson's text shows, as the solutions of its steps and as cases for its proof. */

const assignment = /^(?:export +\w+=.*|\w+=(?:"[^"]*"|'[^']*'|\$\(.*\)|[^\s"'])*)$/;

/** The parts of a command that change its shell, unless repeating them would create something again. */
function shellChanges(line: string): string[] {
  if (assignment.test(line)) return /\b(?:create|run)\b/.test(line) ? [] : [line];
  return /[\n(]/.test(line) ? [] : statementsIn(line).filter((part) => /^cd(?: [^|]*)?$/.test(part));
}

/** By host, the commands that have changed its shell. The first host has no name. */
type ShellHistory = ReadonlyMap<string | undefined, readonly string[]>;

export interface ShownStep {
  /** Its Run buttons and named files. The introduction and the recap count as parts of the steps beside them. */
  readonly blocks: readonly ShownBlock[];
  /** What the earlier steps have done to each host's shell. */
  readonly shells: ShellHistory;
  /** The hosts whose shells the previous step has changed. */
  readonly changedHosts: readonly (string | undefined)[];
}

export const missingRun = 'The solution leaves out this block. If its commands are needed, begin it with "sh run".';

/** What each step shows, by its ID. */
export function shownBlocks({ file, steps, document }: LessonText): Map<string, ShownStep> {
  const changes = new Map<string | undefined, string[]>();
  const blocksIn = (part: ShownBlock['part'], nodes: readonly DocumentNode[]): ShownBlock[] =>
    allNodes(nodes).flatMap((node): ShownBlock | [] => {
      const { line = 1, fails = false, isOptional = false, isInContainer = false } = file.facts.get(node) ?? {};
      const place = { part, file: file.source.name, line };
      if ('file' in node && node.file !== undefined) return { ...place, path: node.file };
      if (node.type === 'listing' && part === 'body' && !file.isMarkdown && file.facts.has(node))
        return readCommands(node.text, false).length > 0 ? { ...place, lacksRun: true } : [];
      if (node.type !== 'command') return [];
      const { host } = node;
      const earlier = changes.get(host) ?? [];
      if (part === 'body' && !isInContainer) changes.set(host, [...earlier, ...shellChanges(node.line)]);
      const command = {
        ...(host && { host }),
        line: node.line,
        ...(earlier.length > 0 && { prelude: earlier.join('\n') }),
      };
      return { ...place, command, fails, isOptional, isInContainer };
    });
  let shells: ShellHistory = new Map();
  return new Map(
    [...steps.values()].map(({ id, hintNodes, document: { body, afterwards } }, i) => {
      const changedHosts = [...changes.keys()].filter(
        (host) => changes.get(host)!.length > (shells.get(host)?.length ?? 0),
      );
      shells = new Map(changes);
      const blocks = [
        ...blocksIn('aside', [...(i === 0 ? document.introduction : []), ...hintNodes]),
        ...blocksIn('body', body),
        ...blocksIn('afterwards', [...afterwards, ...(i === steps.size - 1 ? document.recap : [])]),
      ];
      return [id, { blocks, shells, changedHosts }];
    }),
  );
}

/**
 * Gives someone who jumps to a step the directory and the variables that its text relies on. Open terminals don't notice.
 * A solution needs its `prelude` too: each of its commands gets a new shell, which isn't interactive and so reads no
 * `.bashrc`, and may rely on a `cd` earlier in the same step.
 */
export const shellSetup = ({ shells, changedHosts }: ShownStep, firstHost: string): ActionData[] =>
  changedHosts
    .filter((host) => !host?.startsWith('@'))
    .map((host) => ({
      type: 'file.write',
      host: host ?? firstHost,
      path: '/root/.bashrc',
      content: `${shells.get(host)!.join('\n')}\n`,
    }));

/** Runs the commands of a solution as if they were typed into the terminals that the earlier steps have left. */
export function inLearnersShell(
  solution: readonly ActionData[],
  { shells }: ShownStep,
  firstHost: string,
): ActionData[] {
  const changes = new Map(shells);
  return solution.map((action) => {
    const command = typeof action === 'string' ? { line: action } : action;
    if (!('line' in command)) return action;
    const host = 'host' in command && command.host !== firstHost ? command.host : undefined;
    const earlier = changes.get(host) ?? [];
    changes.set(host, [...earlier, ...shellChanges(command.line)]);
    return earlier.length > 0 ? { ...command, prelude: earlier.join('\n') } : action;
  });
}

/** The registry, and the lab's `NAME:PASSWORD` for it, if a command asks for that password. */
export function loginAskedBy(
  docker: DockerCommand | undefined,
  logins: Readonly<Record<string, string>>,
): [registry: string, login: string] | undefined {
  if (docker?.name !== 'login' || docker.has('-p', '--password', '--password-stdin')) return undefined;
  return Object.entries(logins).find(([registry]) => docker.operands[0]?.split('/').includes(registry));
}

/** Nobody is there to type a password, so it's taken from the lab's logins. */
function withPassword(line: string, logins: Readonly<Record<string, string>>): string {
  const [registry, login = ''] = loginAskedBy(leadingDocker(line), logins) ?? [];
  const [name, password] = login.split(/:(.*)/).map(quoted);
  return registry === undefined ? line : `docker login ${registry} -u ${name} -p ${password}`;
}

const asAction = (command: ShellCommand): ActionData => ((command.host ?? command.prelude) ? command : command.line);

/** A line that begins with a variable doesn't count, because `timeout` can't stand before that. */
const mayWait = (line: string): boolean =>
  /^(?:sudo|ssh) /.test(line) ||
  (line.startsWith('docker ') &&
    /^(?:service (?:create|update|scale|rollback)|stack .*|swarm ca)$/.test(leadingDocker(line)!.name));

/** Whether Swarm goes on working after a command has returned. */
const takesTime = ({ name, has }: DockerCommand): boolean =>
  /^(?:stack (?:deploy|rm)|swarm leave|node (?:update|promote|demote))$/.test(name) ||
  (name.startsWith('service ') && has('-d', '--detach'));

/**
 * A step's default solution: the commands before `<Afterwards>`.
 * @param isWrittenAsSolution whether their author meant them to run unattended, as in a step of MDX that has checks
 * @param hasChecks without them, nothing else waits for the swarm, and no learner sees the solution
 */
export function solutionOf(
  blocks: readonly ShownBlock[],
  isWrittenAsSolution: boolean,
  hasChecks: boolean,
  logins: Readonly<Record<string, string>> = {},
): ActionData[] {
  return blocks.flatMap((block) => {
    if (block.part !== 'body' || !('command' in block)) return [];
    const { isInContainer } = block;
    const line = isWrittenAsSolution ? block.command.line : withPassword(block.command.line, logins);
    const command = { ...block.command, line };
    if (!isWrittenAsSolution && (isInContainer || runsUntilStopped(line) || opensEditor(line) || restartsHost(line)))
      return [];
    if (hasChecks) return asAction(command);
    // A service that never converges would keep the later steps from opening.
    const limited = mayWait(line) ? { ...command, line: `timeout 120 ${line}` } : command;
    return [asAction(limited), ...(dockerCommandsIn(line).some(takesTime) ? ['sleep 20'] : [])];
  });
}
