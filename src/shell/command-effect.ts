import type { DockerCommand } from './docker.ts';
import { afterOptions, invocationsIn, lineRunBy, type Invocation } from './invocations.ts';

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

const dockerChanges = list(
  'build commit connect create demote deploy disconnect down import init join kill leave load login logout pause ' +
    'promote prune pull push remove rename restart rm rmi rollback scale start stop tag unlock unpause up update use',
);

/** Files that only hold what someone wants to read later. */
const scratch = /^\/(dev\/(null|stdout|stderr|tty|tcp\/.*|udp\/.*)$|tmp\/)/;

export const effectOf = (commandLine: string): 'changed' | 'looked' =>
  invocationsIn(commandLine).some(changes) ? 'changed' : 'looked';

const readers = list('cat grep head ls tail');
const dockerReaders = list('events images info inspect logs ls ps services version');

/** Whether a line is certain to leave no trace. This is stricter than `effectOf`: a request or a pause counts as one. */
export const onlyReads = (commandLine: string): boolean =>
  invocationsIn(commandLine).every(
    ({ program, writes, docker }) =>
      writes.length === 0 && (docker ? dockerReaders.has(docker.name.split(' ').at(-1)!) : readers.has(program)),
  );

function changes(invocation: Invocation): boolean {
  const { program, args, writes, docker } = invocation;
  if (writes.some((path) => !scratch.test(path))) return true;
  if (args.includes('--help')) return false;
  if (docker) return dockerCommandChanges(docker);
  // What a script does is unknown, but it's rarely run only to look.
  if (/^(ba|da|a)?sh$/.test(program)) return afterOptions(args).length > 0 && lineRunBy(invocation) === undefined;
  if (/^\.\/|\.sh$/.test(program)) return true;
  return alwaysChanges.has(program) || (patterns.get(program)?.test(args.join(' ')) ?? false);
}

function dockerCommandChanges({ name, operands, process, has }: DockerCommand): boolean {
  const verb = name.split(' ').at(-1)!;
  // A database client that gets its statements from a pipe or a file is usually restoring a backup.
  if (verb === 'exec')
    return has('-i') && !has('-t') && /^(mariadb|mysql|psql)\b(?!.* -\w*[ce] )/.test(process.join(' '));
  // A container that is removed afterwards is a tool for looking, unless its command changes something.
  if (verb === 'run') return !has('--rm');
  if (verb === 'cp') return operands.at(-1)?.includes(':') ?? false;
  return dockerChanges.has(verb) || has('--rotate');
}
