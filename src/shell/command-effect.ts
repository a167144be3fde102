import { simpleCommands } from './simple-commands.ts';

/* Whether a command line is meant to change something, judged by its text. Programs that aren't listed only look. */

const list = (names: string): Set<string> => new Set(names.split(' '));

const alwaysChanges = list(
  'addgroup adduser chmod chown chpasswd cp deluser groupadd gunzip halt install iptables-restore kill killall ln mkdir mv passwd pkill ' +
    'poweroff reboot rm rmdir scp shutdown touch truncate umount update-ca-certificates useradd userdel usermod',
);

/** Programs that change something if their arguments, joined by spaces, match. */
const changesWith: Readonly<Record<string, RegExp>> = {
  'apk apt apt-get dnf yum': /(^| )(add|autoremove|clean|del|install|purge|remove|upgrade)( |$)/,
  crontab: /^(?!-l)./,
  date: /(^| )(-s|--set)/,
  dd: /(^| )of=(?!\/dev\/null)/,
  curl: /(^| )(-\w*X ?|--request[ =])(POST|PUT|PATCH|DELETE)/i,
  ethtool: /(^| )(-K|--(features|offload))( |$)/,
  'conntrack ipvsadm': /(^| )(-[DF]|--set)( |$)/,
  find: /(^| )(-delete|-exec rm)( |$)/,
  'firewall-cmd': /--(add|remove|set|reload)/,
  git: /^(-C \S+ )?(checkout|clone|commit|merge|pull|reset|restore|revert|switch)/,
  'hostnamectl timedatectl': /(^| )set-/,
  ifconfig: /^\S+ \S/,
  'ip route': /(^| )(add|change|del|delete|flush|replace|set)( |$)/,
  iptables: /(^| )(-[ADFINPRX]|--(append|delete|delete-chain|flush|insert|new-chain|policy|replace))( |$)/,
  journalctl: /--vacuum/,
  mount: /(^| )[^-]/,
  'mariadb mysql psql': /\b(alter|create|delete|drop|grant|insert|truncate|update) /i,
  nginx: /(^| )-s /,
  openssl: /(^| )-(key)?out /,
  'redis-cli': /(^| )(set|del|flushall|flushdb|shutdown)( |$)/i,
  sed: /(^| )(-[a-zA-Z]*i|--in-place)/,
  'service systemctl':
    /(^| )(daemon-reload|disable|edit|enable|kill|mask|poweroff|reboot|reload|restart|revert|start|stop|unmask)( |$)/,
  sysctl: /=|(^| )(-p|--system)/,
  tar: /^-?[a-z]*x|(^| )(-[a-z]*x|--extract)/,
  tee: /(^| )(?!-|\/tmp\/|\/dev\/)\S/,
  ufw: /(^| )(allow|default|delete|deny|disable|enable|insert|limit|reject|reload|reset)( |$)/,
};
const patterns = new Map(
  Object.entries(changesWith).flatMap(([names, pattern]) => names.split(' ').map((name) => [name, pattern] as const)),
);

const dockerGroups = list(
  'builder compose config container context image network node plugin secret service stack swarm system volume',
);
const dockerChanges = list(
  'build commit connect create demote deploy disconnect down import init join kill leave load login logout pause ' +
    'promote prune pull push remove rename restart rm rmi rollback scale start stop tag unlock unpause up update use',
);

/** Words that stand before a command, each with its options that take a value. */
const prefixes: Readonly<Record<string, RegExp | undefined>> = {
  ...Object.fromEntries(
    [...list('! { do elif else if then until while busybox command exec nohup time')].map((word) => [word, undefined]),
  ),
  env: /^-u$/,
  nsenter: /^(-t|--target)$/,
  sudo: /^-[ug]$/,
  timeout: /^-[sk]$/,
  xargs: /^-[ILnPd]$/,
};

/** Files that only hold what someone wants to read later. */
const scratch = /^\/(dev\/(null|stdout|stderr|tty|tcp\/.*|udp\/.*)$|tmp\/)/;
/** How deep commands within commands are followed. */
const deepest = 8;

export const effectOf = (commandLine: string): 'changed' | 'looked' =>
  lineChanges(commandLine, 0) ? 'changed' : 'looked';

/** With and without its substitutions, which would otherwise cut `docker exec $(…) rm FILE` in two. */
const commandsIn = (text: string) => [...new Set([text, text.replace(/\$\([^()]*\)/g, '_')])].flatMap(simpleCommands);

const lineChanges = (text: string, depth: number): boolean =>
  commandsIn(text).some(({ words, writes }) => writes.some((path) => !scratch.test(path)) || changes(words, depth));

/** The words from the first one that is neither an option nor an option's value. */
function operands(words: readonly string[], takesValue?: RegExp): readonly string[] {
  let index = 0;
  while (words[index]?.startsWith('-')) index += takesValue?.test(words[index]!) ? 2 : 1;
  return words.slice(index);
}

function changes(words: readonly string[], outerDepth: number): boolean {
  const depth = outerDepth + 1;
  const start = words.findIndex((word) => !/^\w+=/.test(word));
  const [path, ...args] = start < 0 ? [] : words.slice(start);
  if (path === undefined || depth > deepest || args.includes('--help')) return false;
  const name = path.slice(path.lastIndexOf('/') + 1);
  if (Object.hasOwn(prefixes, name))
    return changes(operands(args, prefixes[name]).slice(name === 'timeout' ? 1 : 0), depth);
  if (name === 'docker') return dockerCommandChanges(args, depth);
  if (name === 'docker-compose') return dockerCommandChanges(['compose', ...args], depth);
  if (name === 'ssh')
    return lineChanges(
      operands(args, /^-[ilop]$/)
        .slice(1)
        .join(' '),
      depth,
    );
  if (name === 'watch' || name === 'eval') return lineChanges(operands(args, /^(-n|--interval)$/).join(' '), depth);
  if (/^(ba|da|a)?sh$/.test(name)) {
    const [first] = operands(args);
    // What a script does is unknown, but it's rarely run only to look.
    return first !== undefined && (!args.some((arg) => /^-\w*c$/.test(arg)) || lineChanges(first, depth));
  }
  if (path.startsWith('./') || name.endsWith('.sh')) return true;
  return alwaysChanges.has(name) || (patterns.get(name)?.test(args.join(' ')) ?? false);
}

function dockerCommandChanges(args: readonly string[], depth: number): boolean {
  const [first = '', ...others] = operands(args, /^(-[Hcl]|--(host|context|config|log-level))$/);
  const [verb = '', ...rest] = dockerGroups.has(first)
    ? operands(others, /^(-[fp]|--(file|project-name|env-file))$/)
    : [first, ...others];
  if (verb === 'exec') {
    const command = operands(rest, /^(-[euw]|--(env|user|workdir))$/).slice(1);
    // A database client that gets its statements from a pipe or a file is usually restoring a backup.
    const restores = rest[0] === '-i' && /^(mariadb|mysql|psql)\b(?!.* -\w*[ce] )/.test(command.join(' '));
    return restores || changes(command, depth);
  }
  // A container that is removed afterwards is a tool for looking, unless its command changes something.
  if (verb === 'run') return !rest.includes('--rm') || changes(operands(rest, runOptionWithValue).slice(1), depth);
  if (verb === 'cp') return rest.at(-1)?.includes(':') ?? false;
  return dockerChanges.has(verb) || rest.includes('--rotate');
}

const runOptionWithValue = /^(-[ehlmpuvw]|--(?!(rm|init|interactive|tty|detach|privileged|read-only)$)[a-z-]+)$/;
