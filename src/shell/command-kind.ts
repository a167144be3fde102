/** What a line does, without its flags and values: `docker service ps`, `curl`. */
export function kindOf(line: string): string {
  const docker = /\bdocker (?:--context[ =]\S+ )?([a-z]+)(?: ([a-z][a-z-]*))?/.exec(line);
  if (!docker) return line.trim().split(/\s/)[0]!;
  const [, command, subcommand] = docker;
  const hasSubcommands = /^(service|stack|swarm|node|network|volume|secret|config|context|system)$/.test(command!);
  return hasSubcommands ? `docker ${command} ${subcommand}` : `docker ${command}`;
}

export const onOneLine = (line: string): string => line.replace(/(\\\s|\s)+/g, ' ').trim();
