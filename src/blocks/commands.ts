import { dockerCommandsIn, leadingDocker, runsDocker, programOf } from '../shell/invocations.ts';
import type { DockerCommand } from '../shell/docker.ts';
import type { Block, BlockCommand, BlockFile } from './page.ts';

/* What the text of a command, and of its sample, tells about it. */

/** The blocks of a page, or of several pages in order. Code blocks without a button are undefined. */
export type Page = readonly (Block | undefined)[];

export const commandsOf = (page: Page): BlockCommand[] => page.flatMap((block) => block?.commands ?? []);

export const filesOf = (page: Page): BlockFile[] => [...page, ...commandsOf(page)].flatMap((each) => each?.file ?? []);

/** A command without its continuation lines. */
export const joined = (text: string): string => text.replace(/[ \t]*\\\n\s*/g, ' ');

export const createsSwarm = (text: string): boolean =>
  dockerCommandsIn(text, 'swarm init').some(({ has }) => !has('--force-new-cluster'));

export const joinsSwarm = (text: string): boolean => runsDocker(text, 'swarm join');

export const leavesSwarm = (text: string): boolean => runsDocker(text, 'swarm leave');

/** Whether a command is `docker swarm leave` without `--force`, which only a worker can run. */
export const leavesAsWorker = (text: string): boolean => leadingDocker(text, 'swarm leave')?.words.length === 0;

export const isList = (text: string): boolean => leadingDocker(text)?.name.endsWith(' ls') ?? false;

export const restartsHost = (text: string): boolean => /(?<![^\s;&'"])(?:reboot|shutdown -r)(?![\w-])/.test(text);

const forManagers = /^(?:service|node|stack|secret|config|swarm (?:join-token|update|ca|unlock-key))\b/;

export const needsManager = (text: string): boolean =>
  dockerCommandsIn(joined(text).split('\n')[0]!).some(
    ({ name, value }) => forManagers.test(name) || (name === 'network create' && value('-d', '--driver') === 'overlay'),
  );

/** The name or address that `ssh`, or a tool for virtual machines, connects to. */
export const loginTarget = (text: string): string | undefined =>
  /^(?:sudo +)?(?:(?:docker-machine +|vagrant +)?ssh|multipass +(?:shell|exec))(?: +-[ilopF] *\S+| +-\w+)* +(?:\S+@)?([\w.-]+)(?!\S)/.exec(
    text,
  )?.[1];

const endless = [
  /\b(?:logs|tail|journalctl)\b.* (?:-\w*f|--follow)\b/,
  /^(?:sudo +)?(?:watch|top|less|more)\b|\| *(?:less|more)\b/,
  /^ping\b(?!.* -\w*[cw])/,
  /^while (?:true|:|sleep)/,
  /^(?:sudo +)?(?:openssl s_(?:client|server)\b(?!.*<)|tcpdump\b(?!.* -\w*c)|nc -\w*l)/,
];

function staysAttached({ name, process, has }: DockerCommand): boolean {
  if (has('-d', '--detach', '--no-stream')) return false;
  if (name === 'exec') return has('-i', '--interactive') || /\bping\b(?!.* -\w*[cw])/.test(process.join(' '));
  return /^(?:attach|compose up|events|run|stats)$/.test(name);
}

/** Whether a command is meant to run until the reader stops it. */
export const runsUntilStopped = (text: string): boolean =>
  endless.some((pattern) => pattern.test(joined(text))) || dockerCommandsIn(text).some(staysAttached);

/** Whether such a command has got going. One that connects to a server may be waiting for that instead. */
export const hasStarted = (text: string, output: string): boolean =>
  !/\bopenssl s_client\b/.test(text) ||
  /\bCONNECTED\b|^depth=\d|CONNECTION ESTABLISHED/m.test(output) ||
  text.includes('|');

export const opensEditor = (text: string): boolean => /^(?:vim?|nano)$/.test(programOf(text));

/** Whether the page shows the command failing, or never finishing. */
export const showsFailure = ({ sample }: Pick<BlockCommand, 'sample'>): boolean =>
  sample.some((line) =>
    /\bError\b|^error|^\S+: .*(?:not found|[Nn]o such|denied|refused|can't)|^curl: \(|^no such |no suitable node|rollback:|update paused|\^C/.test(
      line,
    ),
  );

/** Whether a command only repeats the one before it, to show its output. */
export function isTranscript(command: BlockCommand, page: Page): boolean {
  const all = commandsOf(page);
  const before = all[all.indexOf(command) - 1];
  return command.sample.length > 0 && before?.sample.length === 0 && joined(before.text) === joined(command.text);
}
