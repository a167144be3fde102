/* Splits a typed `docker` command into the parts that advice on it refers to. */

/** Management commands of `docker`, whose subcommand is part of the command's name. */
export const managementCommands =
  /^(service|node|swarm|network|volume|secret|config|stack|container|image|system|context)$/;

/** Options without a value. */
const switches =
  /^(-[dqita]+|--(detach|quiet|interactive|tty|all|force|init|read-only|rm|no-healthcheck|no-resolve-image|with-registry-auth|rollback|pretty|no-trunc))$/;

interface DockerCommand {
  /** The command's name, such as `service create` or `ps`. */
  readonly name: string;
  /** Options with their values, and arguments, as they were typed. */
  readonly words: readonly string[];
  /**
   * The indices of the arguments in `words`. For a command that starts a container, only that of the image: the words
   * after it are the container's command.
   */
  readonly arguments: readonly number[];
}

/** Reads the first command of a line that begins with `docker`; undefined for other lines. */
export function dockerCommand(line: string): DockerCommand | undefined {
  const tokens = line.replace(/^sudo +/, '').match(/(?:"[^"]*"|'[^']*'|\$\([^)]*\)|[^\s"';|&])+|[;|&]/g) ?? [];
  const end = tokens.findIndex((token) => /^[;|&]$/.test(token));
  const [program, first = '', second = '', ...rest] = tokens
    .slice(0, end < 0 ? undefined : end)
    .map((word) => word.replace(/^(["'])(.*)\1$/, '$2'));
  if (program !== 'docker') return undefined;
  const grouped = managementCommands.test(first);
  const name = grouped ? `${first} ${second}` : first;
  const words = grouped ? rest : [second, ...rest].filter(Boolean);
  const found: number[] = [];
  // `docker build -t NAME`, but `docker run -t`.
  const isSwitch = (word: string): boolean => switches.test(word) && !(word === '-t' && /build$/.test(name));
  for (let at = 0; at < words.length; at++) {
    const word = words[at]!;
    if (!word.startsWith('-')) found.push(at);
    else if (!word.includes('=') && !isSwitch(word)) at++;
    if (found.length > 0 && /^(service create|run|create|container (run|create))$/.test(name)) break;
  }
  return { name, words, arguments: found };
}
