/*
 * Reads the arguments of `docker`. The emulator's tables of flags are too large for the pages that need this, so the
 * patterns here only tell which flags take a value. A test compares them with those tables.
 */

export interface DockerCommand {
  /**
   * In its usual spelling, whichever alias was typed: `service ls` for `service list`, and `ps` for `container ls`. Empty
   * if there is none.
   */
  readonly name: string;
  /** Everything after the name. */
  readonly words: readonly string[];
  /** The words that belong to no flag. If it starts a process, the image or container is the only one. */
  readonly operands: readonly string[];
  /** The words after that image or container, which Docker passes on to the process. */
  readonly process: readonly string[];
  /** Each flag as it was spelled, with its value. */
  readonly flags: readonly (readonly [flag: string, value: string])[];
  /** The last value of a flag under any of its names, such as `-p` and `--publish`. A switch has the value `true`. */
  readonly value: (...flags: readonly string[]) => string | undefined;
  /** Whether a flag is given under any of its names, and isn't set to `false`. */
  readonly has: (...flags: readonly string[]) => boolean;
}

/** The commands that have subcommands. */
export const dockerGroup =
  /^(?:build(?:er|x)|compose|config|container|context|image|network|node|plugin|secret|service|stack|swarm|system|volume)$/;

/** Applied in this order. */
const aliases: readonly (readonly [RegExp, string])[] = [
  [/ list$/, ' ls'],
  [/ remove$|(?<=^stack) down$/, ' rm'],
  [/^stack up$/, 'stack deploy'],
  [/^container (?:ls|ps)$/, 'ps'],
  [/^image ls$/, 'images'],
  [/^image rm$/, 'rmi'],
  [/^builder /, 'buildx '],
  [/^buildx b(?:uild)?$/, 'build'],
  [/^(?:container|image) (?!inspect|prune)|^system (?=events|info)/, ''],
];

const startsProcess = /^(?:(?:compose )?(?:run|exec)|(?:service )?create)$/;

/** The flags that take no value. */
const switches = new RegExp(
  '^-[DHLPTdiqstvy]$|^--(?:(?:all|disable|follow|force|ignore|no|quiet|skip|with)(?:-.*)?|' +
    'archive|attachable|autolock|bootstrap|build|check|cluster|compatibility|compress|config-only|debug|detach|details|' +
    'digests|dry-run|environment|grant-all-permissions|help|human|images|include-deps|ingress|init|interactive|internal|' +
    'ipv[46]|latest|load|(?:lock|resolve)-image-digests|oom-kill-disable|(?:remove-)?orphans|password-stdin|pause|pretty|' +
    'print|privileged|profiles|prune|publish-all|push|raw|read-only|rm|rollback|rotate|service-ports|services|short|' +
    'sig-proxy|size|squash|stop|timestamps|tls(?:verify)?|tree|tty|use-api-socket|variables|verbose|version|volumes|wait|yes)$',
);

/** The commands in which a flag is an exception to `switches`, one way or the other. */
const exceptions = new Map(
  Object.entries({
    '-H': /^$/,
    '-a': /^(?!commit|create|run)/,
    '-d': /^(?:network|secret|volume) create$/,
    '-f': /(?:disable|disconnect|leave|logs|prune|rmi?)$/,
    '-i': /^load$/,
    '-l': /^(?:ps|rm)$/,
    '-p': /^commit$/,
    '-s': /(?:kill|restart|stop)$/,
    '-t': /(?:build|down|restart|stop|up)$/,
    '-v': /(?:create|run)$/,
    '--attach': /^start$/,
    '--link': /^rm$/,
    '--no-cache-filter': /^/,
    '--pull': /build$/,
  }),
);

const takesValue = (flag: string, name: string): boolean =>
  switches.test(flag) === (exceptions.get(flag)?.test(name) ?? false);

/** @param args the words after `docker`, without their quotes */
export function parseDocker(args: readonly string[]): DockerCommand {
  const flags: (readonly [flag: string, value: string])[] = [];
  let at = 0;
  /** Reads the flags before the next operand, and returns that. */
  const nextOperand = (name: string): string | undefined => {
    while (/^-./.test(args[at] ?? '')) {
      const word = args[at++]!;
      if (word === '--') break;
      // Short flags can be joined, and the last one's value may follow at once: `-dp80:80`.
      for (let rest = word; rest !== '-';) {
        const [flag] = /^--[^=]*|^-[^]/.exec(rest)!;
        rest = rest.slice(flag.length);
        const hasValue = rest.startsWith('=') || takesValue(flag, name);
        flags.push([flag, hasValue ? (rest ? rest.replace(/^=/, '') : (args[at++] ?? '')) : 'true']);
        rest = hasValue ? '-' : `-${rest}`;
      }
    }
    return args[at++];
  };
  const first = nextOperand('') ?? '';
  const typed = dockerGroup.test(first) ? `${first} ${nextOperand(first) ?? ''}`.trim() : first;
  const name = aliases.reduce((each, [alias, usual]) => each.replace(alias, usual), typed);
  const words = args.slice(at);
  const operands: string[] = [];
  for (let operand; (operand = nextOperand(name)) !== undefined;) {
    operands.push(operand);
    if (startsProcess.test(name)) break;
  }
  const value: DockerCommand['value'] = (...names) => flags.findLast(([flag]) => names.includes(flag))?.[1];
  const has: DockerCommand['has'] = (...names) => (value(...names) ?? 'false') !== 'false';
  return { name, words, operands, process: args.slice(at), flags, value, has };
}

/** Whether a command has one of some names, or belongs to one of some groups. An empty list stands for all. */
export const isOneOf = ({ name }: DockerCommand, names: readonly string[]): boolean =>
  names.length === 0 || names.some((each) => `${name} `.startsWith(`${each} `));
