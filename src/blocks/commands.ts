import type { Block, BlockCommand, BlockFile } from './page.ts';

/* What the text of a command, and of its sample, tells about it. */

/** The blocks of a page, or of several pages in order. Code blocks without a button are undefined. */
export type Page = readonly (Block | undefined)[];

export const commandsOf = (page: Page): BlockCommand[] => page.flatMap((block) => block?.commands ?? []);

export const filesOf = (page: Page): BlockFile[] => [...page, ...commandsOf(page)].flatMap((each) => each?.file ?? []);

/** A command without its continuation lines. */
export const joined = (text: string): string => text.replace(/[ \t]*\\\n\s*/g, ' ');

/** The arguments of a command that begins with `docker`; empty for any other. */
export const dockerArguments = (text: string): string =>
  /^(?:\w+=\S* +)*(?:sudo +)?docker +([^]*)/.exec(joined(text))?.[1]?.replace(/ +/g, ' ') ?? '';

export const createsSwarm = (text: string): boolean =>
  /\bdocker +swarm +init\b(?!.*--force-new-cluster)/.test(joined(text));
export const joinsSwarm = (text: string): boolean => /\bdocker +swarm +join(?![\w-])/.test(joined(text));

export const leavesSwarm = (text: string): boolean => /\bdocker +swarm +leave\b/.test(joined(text));

export const isList = (text: string): boolean => /^\w+ (?:ls|list)\b/.test(dockerArguments(text));

export const restartsHost = (text: string): boolean => /(?<![^\s;&'"])(?:reboot|shutdown -r)(?![\w-])/.test(text);

const forManagers =
  /\bdocker +(?:service|node|stack|secret|config|swarm +(?:join-token|update|ca|unlock-key)|network +create .*\boverlay)\b(?!.*--help)/;

export const needsManager = (text: string): boolean => forManagers.test(joined(text).split('\n')[0]!);

/** The name or address that `ssh`, or a tool for virtual machines, connects to. */
export const loginTarget = (text: string): string | undefined =>
  /^(?:sudo +)?(?:(?:docker-machine +|vagrant +)?ssh|multipass +(?:shell|exec))(?: +-[ilopF] *\S+| +-\w+)* +(?:\S+@)?([\w.-]+)(?!\S)/.exec(
    text,
  )?.[1];

const endless = [
  /\b(?:logs|tail|journalctl)\b.* (?:-\w*f|--follow)\b/,
  /^(?:sudo +)?(?:watch|top|less|more)\b|\| *(?:less|more)\b/,
  /^(?:docker (?:container )?(?:exec|run) .*)?\bping\b(?!.* -\w*[cw])/,
  /\bdocker (?:system |container )?(?:events|attach|stats(?!.*--no-stream))\b/,
  /\bdocker (?:container )?run\b(?!.* (?:-\w*d|--detach)\b)/,
  /\bdocker (?:container )?exec .*(?:-\w*i|--interactive)\b/,
  /\bdocker[ -]compose\b.* up\b(?!.* (?:-d|--detach)\b)/,
  /^while (?:true|:|sleep)/,
  /^(?:sudo +)?(?:openssl s_(?:client|server)\b(?!.*<)|tcpdump\b(?!.* -\w*c)|nc -\w*l)/,
];

/** Whether a command is meant to run until the reader stops it. */
export const runsUntilStopped = (text: string): boolean => endless.some((pattern) => pattern.test(joined(text)));

/** Whether such a command has got going. One that connects to a server may be waiting for that instead. */
export const hasStarted = (text: string, output: string): boolean =>
  !/\bopenssl s_client\b/.test(text) ||
  /\bCONNECTED\b|^depth=\d|CONNECTION ESTABLISHED/m.test(output) ||
  text.includes('|');

export const opensEditor = (text: string): boolean => /^(?:sudo +)?(?:vim?|nano)(?: |$)/.test(text);

/** Whether the page shows the command failing, or never finishing. */
export const showsFailure = ({ sample }: BlockCommand): boolean =>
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
