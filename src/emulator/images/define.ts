import type { ImageConfig, ImageDefinition, ImageUse, TreeSource } from '../host/index.ts';
import { alpine, busybox, debian } from '../programs/index.ts';
import { parseRfc3339 } from '../sim/index.ts';
import { withHelp } from './shared/about.ts';
import { withOptionsChecked } from './shared/checked-entrypoint.ts';

const path = 'PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin';

const procps = 'ps top free kill pkill pgrep uptime watch sysctl';

/** Programs of an image in addition to those of Debian's slim system. */
const additions: Readonly<Record<string, string>> = {
  'alicek106/book': `curl ping ip ifconfig route netstat arp ${procps}`,
  ubuntu: procps,
  'ubuntu:14.04': `${procps} ping ifconfig route netstat arp ip vi less sudo`,
};

/** Folders into which people mount files. A file that is mounted on the folder itself fails the container. */
const emptyFolders: Readonly<Record<string, readonly string[]>> = {
  httpd: ['/usr/local/apache2/htdocs'],
  postgres: ['/docker-entrypoint-initdb.d'],
  mysql: ['/docker-entrypoint-initdb.d', '/etc/mysql/conf.d'],
  mariadb: ['/docker-entrypoint-initdb.d', '/etc/mysql/conf.d'],
};

/** The files of Debian and Ubuntu in /root, which contain only comments and settings for login shells. */
const startFiles: TreeSource = {
  '/root/.bashrc': '# ~/.bashrc: executed by bash(1) for non-login shells.\n',
  '/root/.profile': '# ~/.profile: executed by Bourne-compatible login shells.\n',
};

/** An image's base: its programs, and the size and command of its first layer. */
const bases = {
  debian: { files: debian, createdBy: '/bin/sh -c #(nop) ADD file:rootfs.tar.xz in / ' },
  alpine: { files: alpine, createdBy: 'ADD alpine-minirootfs-x86_64.tar.gz / # buildkit' },
  busybox: { files: busybox, createdBy: 'BusyBox 1.37.0 (glibc), Debian 13' },
  scratch: { files: (_also?: readonly string[]): TreeSource => ({}), createdBy: 'COPY / / # buildkit' },
} as const;

export interface ImageOptions {
  tags: readonly string[];
  base: keyof typeof bases;
  /** RFC 3339. */
  created: string;
  /** Bytes of each layer, the base first. */
  layers: readonly number[];
  /** Tells the added layers from those of another tag with the same sizes and command. */
  content?: string;
  config: ImageConfig;
  files?: TreeSource | ((use: ImageUse | undefined) => TreeSource);
  /** A user that the image adds, with its ID, and a group of the same name. */
  user?: readonly [name: string, id: number];
  /** The image's users are unknown: the one that a container names is created. */
  anyUser?: boolean;
}

/** Creates an image on one of the bases. */
export function image(
  repository: string,
  { tags, base, created, layers, content, config, files, user, anyUser }: ImageOptions,
): ImageDefinition {
  const { files: system, createdBy } = bases[base];
  const { Env = [] } = config;
  const command = config.Cmd
    ? `CMD [${config.Cmd.map((word) => JSON.stringify(word)).join(' ')}]`
    : 'COPY / / # buildkit';
  let baseFiles: TreeSource | undefined;
  return {
    repository,
    tags,
    created: parseRfc3339(created) ?? 0,
    size: layers.reduce((sum, size) => sum + size, 0),
    layers: layers.map((size, i) =>
      i === 0 ? { size, createdBy } : { size, createdBy: command, ...(content === undefined ? {} : { content }) },
    ),
    config: { ...config, Env: /^PATH/.test(Env[0] ?? '') ? Env : [path, ...Env] },
    files: (use) => {
      baseFiles ??= {
        ...(base === 'debian' ? startFiles : {}),
        ...Object.fromEntries((emptyFolders[repository] ?? []).map((folder) => [folder, { directory: true }])),
        ...system((additions[`${repository}:${tags[0] ?? ''}`] ?? additions[repository])?.split(' ')),
      };
      const own = withOptionsChecked(config, typeof files === 'function' ? files(use) : files);
      const tree = { ...baseFiles, ...withHelp(config, own) };
      const add = ([name, id]: NonNullable<ImageOptions['user']>): void => {
        const line = (path: string, text: string): void => {
          tree[path] = `${(tree[path] as string | undefined) ?? ''}${name}:x:${id}:${text}\n`;
        };
        line('/etc/passwd', `${id}::/home/${name}:/bin/sh`);
        line('/etc/group', '');
      };
      if (user) add(user);
      const [named = ''] = use?.user.split(':') ?? [];
      const isThere = /^\d*$/.test(named) || new RegExp(`^${named}:`, 'm').test(tree['/etc/passwd'] as string);
      if (anyUser && !isThere) add([named, 1000]);
      return tree;
    },
  };
}
