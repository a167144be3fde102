import { execFileSync } from 'node:child_process';
import * as fs from 'node:fs';
import { dirname, join } from 'node:path';
import type { Folders } from './folders.ts';
import { engineProblem } from './requirements.ts';
import { withRun } from './run.ts';

/*
 * Downloads Debian's packages and unpacks them into one folder, whose usr/ is laid over /usr while recording. Nothing is
 * installed on the machine, and apt works on a private copy of its state.
 */

const machineSuite = 'bookworm';
const hostPackages = [
  ...['conntrack', 'ethtool', 'ipvsadm', 'lsof', 'net-tools', 'tcpdump'],
  ...['busybox-static', 'curl', 'docker-registry', 'iproute2', 'iptables', 'iputils-ping', 'jq', 'kmod', 'netbase'],
  ...['openssh-client', 'openssh-server', 'openssl', 'patchelf', 'procps', 'systemd', 'user-mode-linux'],
];

/** Debian 12 has only Engine 20.10. */
const engineSuite = 'forky';
const enginePackages = ['docker.io', 'containerd', 'runc', 'tini-static', 'libc6', 'libseccomp2'];
export const enginePrograms = {
  dockerd: 'sbin/dockerd',
  'docker-proxy': 'sbin/docker-proxy',
  'docker-init': 'bin/tini-static',
  containerd: 'bin/containerd',
  'containerd-shim-runc-v2': 'bin/containerd-shim-runc-v2',
  runc: 'sbin/runc',
};

/** runc needs a newer C library than Debian 12 has, so it gets a private one. */
const runcLibraries = ['ld-linux-x86-64.so.2', 'libc.so.6', 'libseccomp.so.2'];
const runcLibraryFolder = '/usr/lib/runc';

export interface Source {
  uri: string;
  suite: string;
}

export function install(folders: Folders): Promise<void> {
  return withRun(folders.runs, ({ folder }) => {
    const format = ['--no-release-info', '--format', '$(REPO_URI) $(RELEASE) $(COMPONENT)'];
    const sources = debianSources(execFileSync('apt-get', ['indextargets', ...format], { encoding: 'utf8' }));
    const mirror = sources.find(({ suite }) => suite === machineSuite)?.uri;
    if (mirror === undefined) throw new Error(`Installing needs Debian 12, but apt has no source for ${machineSuite}.`);

    const root = unpack(join(folder, 'hosts'), sources, ['install', '--download-only', '--reinstall', ...hostPackages]);
    const newer = unpack(
      join(folder, 'engine'),
      [{ uri: mirror, suite: engineSuite }],
      ['download', ...enginePackages],
    );
    addEngine(root, newer);
    const problem = engineProblem(root);
    if (problem !== undefined) throw new Error(`Debian ${engineSuite} no longer has a suitable engine. ${problem}`);
    if (fs.readdirSync(folders.runs).length > 1) throw new Error('A recording is using the engine. Try again later.');
    if (fs.existsSync(folders.engine)) fs.renameSync(folders.engine, join(folder, 'previous'));
    fs.renameSync(root, folders.engine);
  });
}

/** Picks Debian's own repositories from lines of the form `URI SUITE COMPONENT`. */
export function debianSources(targets: string): Source[] {
  return [...new Set(targets.split('\n'))].flatMap((line) => {
    const [uri = '', suite = '', component] = line.split(' ');
    return component === 'main' && new RegExp(`^${machineSuite}(-updates|-security)?$`).test(suite)
      ? { uri, suite }
      : [];
  });
}

/** Runs an apt-get command that downloads packages, unpacks them, and returns the folder with their files. */
function unpack(folder: string, sources: readonly Source[], command: readonly string[]): string {
  const [archives, root] = [join(folder, 'archives'), join(folder, 'root')];
  for (const name of ['archives/partial', 'lists/partial', 'none'])
    fs.mkdirSync(join(folder, name), { recursive: true });
  const keyring = '[signed-by=/usr/share/keyrings/debian-archive-keyring.gpg]';
  const list = sources.map(({ uri, suite }) => `deb ${keyring} ${uri} ${suite} main\n`);
  fs.writeFileSync(join(folder, 'sources.list'), list.join(''));
  const options = [
    `Dir::Etc::SourceList=${folder}/sources.list`,
    `Dir::Etc::SourceParts=${folder}/none`,
    `Dir::State::Lists=${folder}/lists`,
    `Dir::State::extended_states=${folder}/extended_states`,
    `Dir::Cache=${folder}`,
    `Dir::Cache::Archives=${archives}`,
    'APT::Install-Recommends=false',
    'APT::Sandbox::User=root',
    'Debug::NoLocking=true',
  ].flatMap((option) => ['-o', option]);
  console.log(`Downloading packages of Debian ${sources[0]!.suite}`);
  for (const args of [['update', '--error-on=any'], command])
    execFileSync('apt-get', ['-qq', ...options, ...args], { cwd: archives, stdio: ['ignore', 'ignore', 'inherit'] });

  // Some packages still use /bin, /lib and /sbin, which are links into /usr.
  for (const name of ['bin', 'lib', 'sbin']) {
    fs.mkdirSync(join(root, 'usr', name), { recursive: true });
    fs.symlinkSync(`usr/${name}`, join(root, name));
  }
  for (const name of fs.readdirSync(archives).filter((file) => file.endsWith('.deb'))) {
    const input = execFileSync('dpkg-deb', ['--fsys-tarfile', join(archives, name)], { maxBuffer: Infinity });
    execFileSync('tar', ['-x', '--keep-directory-symlink', '--ignore-zeros', '-C', root], { input });
  }
  return root;
}

function addEngine(root: string, unpacked: string): void {
  const copy = (from: string, to: string): void => {
    fs.mkdirSync(dirname(join(root, to)), { recursive: true });
    fs.copyFileSync(join(unpacked, 'usr', from), join(root, to));
  };
  for (const [name, path] of Object.entries(enginePrograms)) copy(path, `usr/bin/${name}`);
  for (const name of runcLibraries) copy(`lib/x86_64-linux-gnu/${name}`, `${runcLibraryFolder}/${name}`);
  execFileSync(join(root, 'usr/bin/patchelf'), [
    ...['--set-interpreter', `${runcLibraryFolder}/${runcLibraries[0]!}`],
    ...['--set-rpath', runcLibraryFolder],
    join(root, 'usr/bin/runc'),
  ]);
  // /usr/sbin comes first on the PATH, and the machine may have an engine of its own there.
  for (const name of Object.keys(enginePrograms)) fs.symlinkSync(`../bin/${name}`, join(root, 'usr/sbin', name));
}
