import type { Netns } from '../../net/index.ts';
import { lazyDirectory, treeOf, type Directory, type Disk, type Inode } from '../files/inode.ts';
import { hostNetworkOnly, perContainer, perMachine, perNetwork, type SysctlTable } from './sysctl-defaults.ts';
import { Errno } from '../errno.ts';
import type { Tree } from '../files/file-types.ts';
import type { FileSystem, KernelParameters } from '../types.ts';

/** The values that were changed in one namespace, by name. */
type Changes = Map<string, string>;

const interfaces = ['all', 'default', 'eth0', 'lo'];

/** Parameters that only report something. */
const reporting = /^kernel\.(hostname|osrelease|ostype)$|available_|conntrack_count$|mc_forwarding$/;
/** Parameters that a container's network namespace shows, but only the host's may change. */
const setByHost = /nf_conntrack_(max|buckets|expect_max)$/;

const isNumbers = (text: string): boolean => /^-?\d+(\s+-?\d+)*$/.test(text);

/** The default of a parameter; undefined if the table does not have it. */
function defaultIn(table: SysctlTable, name: string): string | undefined {
  const [, folder = '', last = ''] = /^(.*)\.([^.]+)$/.exec(name) ?? [];
  const pattern = folder.replace(/\.conf\.(.*)/, (_, device: string) =>
    interfaces.includes(device) ? '.conf.*' : '.conf',
  );
  if (!Object.hasOwn(table, pattern) || !/^[\w-]+$/.test(last)) return undefined;
  const entry = new RegExp(`(?<!\\S)${last}(?:=(\\S*))?(?!\\S)`).exec(table[pattern] ?? '');
  return entry ? (entry[1]?.replaceAll(';', '\t') ?? '0') : undefined;
}

const namesIn = (table: SysctlTable): string[] =>
  Object.entries(table).flatMap(([pattern, entries]) =>
    (pattern.endsWith('*') ? interfaces.map((device) => pattern.replace('*', device)) : [pattern]).flatMap((folder) =>
      entries.split(/\s+/).map((entry) => `${folder}.${entry.replace(/=.*/, '')}`),
    ),
  );

/** The kernel parameters that the host or a container sees. */
export class Sysctls implements KernelParameters {
  readonly #disk: Disk;
  readonly #facts: () => Readonly<Record<string, string>>;
  readonly #own: Changes;
  readonly #plug: () => Netns;

  /**
   * @param facts parameters that report the state of the system
   * @param own the changes that belong neither to the machine nor to the network namespace
   */
  constructor(disk: Disk, facts: () => Readonly<Record<string, string>>, plug: () => Netns, own: Changes = new Map()) {
    this.#disk = disk;
    this.#facts = facts;
    this.#plug = plug;
    this.#own = own;
  }

  inNetwork(plug: Netns): Sysctls {
    return new Sysctls(this.#disk, this.#facts, () => plug, this.#own);
  }

  get #network(): Changes {
    return this.#plug().sysctls;
  }

  get #machine(): Changes {
    return this.#plug().root.sysctls;
  }

  get #hasHostNetwork(): boolean {
    return this.#network === this.#machine;
  }

  get #scopes(): (readonly [SysctlTable, Changes])[] {
    return [
      [perNetwork, this.#network],
      [perContainer, this.#own],
      [perMachine, this.#machine],
      ...(this.#hasHostNetwork ? [[hostNetworkOnly, this.#machine] as const] : []),
    ];
  }

  get names(): string[] {
    return [...Object.keys(this.#facts()), ...this.#scopes.flatMap(([table]) => namesIn(table))].sort();
  }

  get(name: string): string | undefined {
    if (name === 'net.netfilter.nf_conntrack_count') return 'not emulated by Swarmbox; use conntrack -C';
    for (const [table, changes] of this.#scopes) {
      const usual = defaultIn(table, name);
      if (usual !== undefined) return changes.get(name) ?? usual;
    }
    const facts = this.#facts();
    return Object.hasOwn(facts, name) ? facts[name] : undefined;
  }

  #isWritable(name: string): boolean {
    return !reporting.test(name) && (this.#hasHostNetwork || !setByHost.test(name));
  }

  set(name: string, value: string): void {
    const before = this.get(name);
    if (before === undefined)
      throw new Errno(this.names.some((other) => other.startsWith(`${name}.`)) ? 'EISDIR' : 'ENOENT');
    if (!this.#isWritable(name)) throw new Errno('EACCES');
    let text = value.trim();
    if (text === '') return;
    if (isNumbers(before)) {
      if (!isNumbers(text)) throw new Errno('EINVAL');
      // The kernel ignores surplus numbers, and keeps those that are left out.
      const given = text.split(/\s+/);
      text = before
        .split('\t')
        .map((old, i) => given[i] ?? old)
        .join('\t');
    }
    this.#scopes.find(([table]) => defaultIn(table, name) !== undefined)?.[1].set(name, text);
    if (text !== before && /ip_forward$|bridge-nf/.test(name)) this.#plug().announceChange();
  }

  /** Restores the defaults, then applies the configuration files as systemd-sysctl does at boot. */
  boot(files: FileSystem): void {
    this.#own.clear();
    this.#machine.clear();
    for (const path of sysctlFiles(files))
      for (const [name, value] of sysctlSettings(files.readFile(path)))
        try {
          this.set(name, value);
        } catch (error) {
          if (!(error instanceof Errno)) throw error;
        }
  }

  tree(): Tree {
    return treeOf(this.#directory('', () => this.names));
  }

  /** Few containers ever look into /proc/sys, so each directory is filled when it is first read. */
  #directory(prefix: string, all: () => readonly string[]): Directory {
    return lazyDirectory(this.#disk, 0o555, () => {
      const names = all().filter((name) => name.startsWith(prefix));
      const children = new Set(names.map((name) => name.slice(prefix.length).replace(/\..*/, '')));
      const node = (name: string): Inode =>
        names.includes(name) ? this.#file(name) : this.#directory(`${name}.`, () => names);
      return new Map([...children].map((child) => [child, node(prefix + child)]));
    });
  }

  #file(name: string): Inode {
    const content = (): string => `${this.get(name)}\n`;
    return this.#isWritable(name)
      ? this.#disk.make({ kind: 'generated', content, store: (text: string) => this.set(name, text) }, 0o644)
      : this.#disk.make({ kind: 'generated', content });
  }
}

/** The configuration files of kernel parameters, in the order in which they are applied. */
export function sysctlFiles(files: FileSystem): string[] {
  const folder = '/etc/sysctl.d';
  const names = files.exists(folder) && files.stat(folder).kind === 'directory' ? files.list(folder) : [];
  return [
    ...names.filter((name) => name.endsWith('.conf')).map((name) => `${folder}/${name}`),
    '/etc/sysctl.conf',
  ].filter((path) => files.exists(path) && files.stat(path).kind === 'file');
}

/** The `name = value` lines of a configuration file. */
export const sysctlSettings = (text: string): (readonly [name: string, value: string])[] =>
  [...text.matchAll(/^[ \t]*-?([^#;=\s]+)[ \t]*=(.*)$/gm)].map(([, name = '', value = '']) => [
    name.replaceAll('/', '.'),
    value.trim(),
  ]);
