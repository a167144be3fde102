import { execFileSync, spawnSync } from 'node:child_process';
import * as fs from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { programs } from '../../src/emulator/programs/all.ts';
import { unemulated } from '../../src/emulator/programs/table.ts';

/*
 * Writes the names of the real programs' options to real-options.json. It needs Debian 12 with apt's package lists. The
 * packages are unpacked into a temporary folder, and nothing is installed. Only BusyBox is run, for its help.
 *
 * A name too many only turns "invalid option" into a refusal, so the patterns here err on that side.
 */

const TARGET = 'src/emulator/programs/shared/real-options.json';

const PACKAGES = `adduser apache2-utils apt bash bind9-dnsutils bind9-host bridge-utils bsdextrautils busybox-static
  ca-certificates conntrack coreutils cron curl debianutils diffutils dpkg ethtool findutils firewalld gettext-base git-man
  gpg grep gzip hostname httping inetutils-telnet iproute2 iptables iputils-ping ipvsadm jq kmod ldnsutils less login
  lsb-release lsof manpages mawk mount ncurses-bin net-tools netcat-openbsd openssh-client openssl passwd procps psmisc
  bsdutils sed sudo systemd systemd-sysv sysvinit-utils tar tcpdump traceroute tree ufw util-linux wget`;

const SUBCOMMANDS = {
  git: `add blame branch checkout clone commit config diff fetch init log pull reflog remote reset restore rev-parse
    revert push show stash status switch`,
  openssl: 'base64 dgst genpkey genrsa passwd rand req s_client version x509',
};

/** The manual pages of programs whose options aren't all on a page with their own name. */
const PAGES: Readonly<Record<string, string>> = {
  apt: 'apt apt-get apt-cache',
  awk: 'mawk',
  dpkg: 'dpkg dpkg-query',
  'git blame': 'git-blame git-log',
  'git reflog': 'git-reflog git-log',
  'git show': 'git-show git-log',
  iptables: 'iptables iptables-extensions',
  nc: 'nc_openbsd',
  netcat: 'nc_openbsd',
  'openssl base64': 'openssl-enc',
  telnet: 'inetutils-telnet',
  traceroute: 'traceroute.db',
  which: 'which.debianutils',
};

const DIGITS = '-0 -1 -2 -3 -4 -5 -6 -7 -8 -9';

/** Options that the programs accept, but that their pages leave out or only describe. */
const UNLISTED: Readonly<Record<string, string>> = {
  // Alpine builds BusyBox with more features than Debian.
  'busybox nc': '-b -k -n -o -s -u -v -z',
  'busybox top': '-H -m',
  'busybox wget': '-T -n -t',
  awk: '--version',
  date: '--rfc-822 --uct',
  diff: `${DIGITS} -H -L -P -f --binary ${['old', 'new', 'unchanged'].map((kind) => `--${kind}-line-format --${kind}-group-format`).join(' ')} --changed-group-format`,
  find: '-and -or',
  fold: DIGITS,
  grep: '-u -y',
  gunzip: DIGITS,
  gzip: DIGITS,
  sed: '-b --binary --zero-terminated',
  top: '--batch-mode',
  uniq: DIGITS,
  zcat: DIGITS,
};

/** Words in a page's text that only look like options. */
const NOT_OPTIONS: Readonly<Record<string, string>> = { curl: '--option --no-option -5' };

/** Programs whose long options have a single dash. */
const SINGLE_DASH = /^(openssl|find|ip$|bridge|nslookup)/;

/** A line of a manual page without its markup. */
const plain = (line: string): string =>
  line
    .replace(/\\f(\[\w*\]|\(..|.)|\\[&^|%:/,]|\\s[-+]?\d|"/g, '')
    .replace(/\\-|\\\((hy|mi|en)/g, '-')
    .replace(/(?<=Fl \S+ , )-/, '--')
    .replace(/\bFl\b ?/g, '-')
    .replace(/^\.[A-Za-z]*\s*/, '')
    .trim();

/** Long options count wherever they appear. Letters count in brackets, and in lines that begin with an option. */
function namesIn(lines: readonly string[], singleDash: boolean): string[] {
  return lines.flatMap((line) => {
    const long = [...line.matchAll(/(?<![\w-])--(\[no-?\]-?)?([a-zA-Z\d][\w-]*(?:\.\d)?)/g)].flatMap(([, no, name]) =>
      no ? [`--${name!}`, `--no-${name!}`] : [`--${name!}`],
    );
    const short = singleDash ? /(?<![\w-])-\w[\w-]*/g : /(?<![\w-])-[\w?@#](?![a-z]{2})|^-\w/g;
    const grouped = singleDash ? [] : [...line.matchAll(/\[-(\w+)\]/g)].flatMap(([, letters]) => letters!.split(''));
    return [
      ...long.filter((name) => !name.endsWith('-')),
      ...(/^(\[!\] |\[ ?|\+\|)?-|^Usage/.test(line) ? (line.match(short) ?? []) : []),
      ...grouped.map((letter) => `-${letter}`),
    ];
  });
}

function manualPage(root: string, name: string): string[] {
  const path = ['1', '8', '1ssl']
    .map((section) => join(root, `usr/share/man/man${section.charAt(0)}/${name}.${section}.gz`))
    .find((each) => fs.existsSync(each));
  const text = path === undefined ? '' : gunzipSync(fs.readFileSync(path)).toString();
  const other = /^\.so (?:.*\/)?(.*)\.\d$/m.exec(text)?.[1];
  return other === undefined ? text.split('\n').map(plain) : manualPage(root, other);
}

function optionLists(root: string): Record<string, string> {
  const lists: Record<string, string> = {};
  const add = (command: string, names: readonly string[]): void => {
    const options = names.filter((name) => !NOT_OPTIONS[command]?.split(' ').includes(name));
    if (options.length > 0) lists[command] = [...new Set(options)].sort().join(' ');
  };
  const busybox = join(root, 'bin/busybox');
  const applets = execFileSync(busybox, ['--list'], { encoding: 'utf8' }).split('\n');
  const subcommands = Object.entries(SUBCOMMANDS).flatMap(([name, verbs]) =>
    verbs.split(/\s+/).map((verb) => `${name} ${verb}`),
  );
  // BusyBox's crontab is emulated.
  const refused = Object.values(unemulated)
    .join(' ')
    .split(/\s+/)
    .filter((name) => name !== 'crontab');
  for (const command of [...Object.keys(programs).filter((name) => !refused.includes(name)), ...subcommands].sort()) {
    const pages = (PAGES[command] ?? command.replace(' ', '-')).split(' ').flatMap((page) => manualPage(root, page));
    add(command, [...namesIn(pages, SINGLE_DASH.test(command)), ...(UNLISTED[command]?.split(' ') ?? [])]);
    // Our images with BusyBox have no dpkg.
    if (!applets.includes(command) || command === 'dpkg') continue;
    const { stdout, stderr } = spawnSync(busybox, ['--help', command], { encoding: 'utf8' });
    add(`busybox ${command}`, namesIn((stdout + stderr).split(/\n\s*/), SINGLE_DASH.test(command)));
  }
  return lists;
}

const folder = fs.mkdtempSync(join(tmpdir(), 'swarmbox-options-'));
try {
  execFileSync('apt-get', ['download', '-qq', ...PACKAGES.split(/\s+/)], { cwd: folder });
  for (const archive of fs.readdirSync(folder)) execFileSync('dpkg-deb', ['-x', archive, 'root'], { cwd: folder });
  fs.writeFileSync(TARGET, `${JSON.stringify(optionLists(join(folder, 'root')), undefined, 2)}\n`);
} finally {
  fs.rmSync(folder, { recursive: true });
}
