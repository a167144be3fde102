import { existsSync } from 'node:fs';
import { join } from 'node:path';
import type { Folders } from '../folders.ts';
import { defaultPath, type Image, type ImageFile } from '../image.ts';
import { enginePrograms } from '../install.ts';
import { realImages } from '../real-images/index.ts';
import { pluginFolder, Programs, script, setOf, withLibraries } from '../real-images/programs.ts';

/* What Docker Hub has while the laptop kit runs in the recorder. */

/** The laptop makes the kit's base image from this one, by adding the certificate of the lab's Docker Hub. */
export const dindStandIn = 'stand-in/dind:29';

/** Debian's programs in place of Alpine's packages. Those from `programs` and this machine are added below. */
const hostPrograms = [
  ...['bin/curl', 'bin/ip', 'bin/jq', 'bin/openssl', 'bin/ping', 'bin/scp', 'bin/ssh', 'bin/ssh-keygen', 'sbin/sshd'],
  ...['sbin/xtables-legacy-multi', 'sbin/xtables-nft-multi'],
];
const machinePrograms = ['bash', 'df', 'du', 'env', 'find', 'grep', 'install', 'sed', 'tar'];

/** Installs nothing. It only stops a build that asks for a package without a counterpart here. */
const apk = script(
  '/sbin/apk',
  'for name; do case $name in',
  '  add | upgrade | --no-cache | bash | coreutils | curl | findutils | grep | iproute2 | iputils | jq | nginx | openssh | openssh-keygen | sed | tar) ;;',
  '  nano) echo "The stand-in leaves out $name." ;;',
  '  *) echo "The stand-in for docker:dind has no $name." >&2; exit 1 ;;',
  'esac; done',
);

/** Prepares a container for an engine, as the official image's script of this name does. */
const dind = script(
  '/usr/local/bin/dind',
  'set -e',
  "# Debian's sshd needs this folder, and Alpine's doesn't.",
  'mkdir -p /run/sshd',
  'mount -t tmpfs tmpfs /tmp',
  'mount --make-rshared /',
  'cd /sys/fs/cgroup',
  'if [ -e cgroup.controllers ]; then',
  '  mkdir -p init',
  "  # The shell does the writing, because BusyBox's sed doesn't report a write that fails.",
  `  until echo "$(sed 's/[a-z_][a-z_]*/+&/g' cgroup.controllers)" > cgroup.subtree_control; do`,
  '    for pid in $(cat cgroup.procs); do echo $pid > init/cgroup.procs || true; done',
  '  done 2> /dev/null',
  'fi',
  'cd "$OLDPWD"',
  'exec "$@"',
);

function dindFiles({ engine, ownEngine = '' }: Folders): ImageFile[] {
  const programs = new Programs();
  const installed = (path: string): ImageFile => ({ path, copy: join(engine, path) });
  const enginePart = (name: string): ImageFile[] => {
    const own = join(ownEngine, name);
    const path = `/usr/local/bin/${name}`;
    // The installed runc has libraries of its own.
    if (name === 'runc' && !existsSync(own))
      return [{ path, copy: join(engine, 'usr/bin/runc') }, installed('/usr/lib/runc')];
    return withLibraries(existsSync(own) ? own : join(engine, 'usr/bin', name), path, engine);
  };
  const iptables = ['iptables', 'ip6tables'].flatMap((name) =>
    ['', '-save', '-restore'].map((suffix) => ({ path: `/usr/sbin/${name}${suffix}`, link: 'xtables-nft-multi' })),
  );
  return [
    ...['docker', ...Object.keys(enginePrograms)].flatMap(enginePart),
    ...hostPrograms.flatMap((path) => withLibraries(join(engine, 'usr', path), `/usr/${path}`, engine)),
    ...machinePrograms.flatMap((name) => programs.installed(name)),
    ...programs.unpacked('/usr/sbin/nginx'),
    programs.data(`${pluginFolder}/docker-buildx`),
    ...['/usr/lib/x86_64-linux-gnu/xtables', '/etc/protocols', '/etc/services'].map(installed),
    { path: '/usr/lib/ssl/openssl.cnf', copy: join(engine, 'etc/ssl/openssl.cnf') },
    ...iptables,
    { path: '/usr/sbin/iptables-legacy', link: 'xtables-legacy-multi' },
    { path: '/bin/bash', link: '/usr/bin/bash' },
    { path: '/var/run', link: '../run' },
    ...['/etc/ssl/certs', '/var/lib/nginx', '/var/log/nginx'].map((path): ImageFile => ({ path, folder: true })),
    {
      path: '/etc/passwd',
      content: 'root:x:0:0::/root:/bin/sh\nsshd:x:22:22::/:/bin/false\nnobody:x:65534:65534::/:/bin/false\n',
    },
    { path: '/etc/shadow', content: 'root:!::0:::::\n', mode: 0o640 },
    apk,
    dind,
  ];
}

/** A stranger's images under the kit's names. No host of the kit may ever get them. */
const poisoned = ['web:1.0', 'web:9', 'other:1'].map((name): Image => ({
  name: `demo/${name}`,
  files: [script('/poison', 'echo POISON')],
  config: { Cmd: ['/poison'], Env: [defaultPath] },
}));

export const kitImages = (folders: Folders): Image[] => [
  { name: dindStandIn, files: dindFiles(folders), config: { Env: [defaultPath], Volumes: setOf('/var/lib/docker') } },
  ...[...realImages(), ...poisoned].map((image) => ({ ...image, preloaded: false })),
];
