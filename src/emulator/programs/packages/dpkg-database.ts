import type { FileSystem, Process } from '../../host/index.ts';
import { packageList } from '../../host/packages.ts';
import { millisecond, type Co } from '../../sim/index.ts';
import type { Catalogue, Package } from './catalogue.ts';
import { hasProgramOf, installPrograms, programPaths } from './install.ts';
import { logAction } from './logs.ts';

/* dpkg's part of an installation: its output, and the files in which Debian lists installed packages. */

const INFO = '/var/lib/dpkg/info';
/** From this number of packages on, apt numbers the archives that it passes to dpkg. */
const NUMBERED = 5;

/** The names of installed packages and of those that they require. */
export function installedOn(files: FileSystem, known: Catalogue): ReadonlySet<string> {
  const listed = files.exists(INFO) ? files.list(INFO).map((file) => file.replace(/\.list$/, '')) : [];
  // Several packages have a `docker` program. One that came with the system is from Docker's own.
  const came = [...known.values()].filter(({ name }) => name !== 'docker.io' && hasProgramOf(files, name));
  return new Set([...listed, ...came.flatMap(({ name, needs }) => [name, ...needs])]);
}

/** The fields of each package in dpkg's list, as text. */
export const listedPackages = (files: FileSystem): string[] =>
  files.exists(packageList) ? files.readFile(packageList).split('\n\n').filter(Boolean) : [];

/** Changes the list of packages that have been installed in addition to the system's own. */
function updateList(files: FileSystem, gone: readonly Package[], added: readonly string[]): void {
  const left = listedPackages(files).filter(
    (fields) => !gone.some(({ name }) => fields.startsWith(`Package: ${name}\n`)),
  );
  files.writeFile(packageList, [...left, ...added].map((fields) => `${fields}\n\n`).join(''), { parents: true });
}

const fieldsOf = ({ name, version, installed }: Package, wish: 'install' | 'hold' = 'install'): string =>
  `Package: ${name}\nStatus: ${wish} ok installed\nInstalled-Size: ${installed / 1000}\nArchitecture: amd64\nVersion: ${version}`;

/** Notes whether an installed package keeps its version when others are upgraded. */
export const hold = (files: FileSystem, installed: Package, held: boolean): void =>
  updateList(files, [installed], [fieldsOf(installed, held ? 'hold' : 'install')]);

/** Installing Docker's engine restarts it. */
function* restartOf({ host, space }: Process, { name }: Package): Co<void> {
  const service = host.services.get(name === 'docker-ce' ? 'docker' : '');
  if (!service || space.base !== host.root) return;
  yield* host.detached(service.stop());
  yield* host.detached(service.start());
}

function* readDatabase(self: Process): Co<void> {
  const { files } = self.space;
  const count = 6_090 + (files.exists(INFO) ? files.list(INFO).length * 17 : 0);
  const steps = Array.from({ length: 20 }, (_, n) => `(Reading database ... ${String((n + 1) * 5)}%`);
  const end = self.stdout.terminal ? '\r' : '\n';
  yield* self.print(
    ['(Reading database ... ', ...steps].join(end) +
      `${end}(Reading database ... ${String(count)} files and directories currently installed.)\n`,
  );
}

/** @param present the versions of the packages that are installed already */
export function* dpkgInstall(
  self: Process,
  packages: readonly Package[],
  present: ReadonlyMap<string, string>,
): Co<void> {
  const { files } = self.space;
  if (!files.exists('/usr/bin/apt-extracttemplates') && self.space.base !== self.host.root)
    yield* self.printError('debconf: delaying package configuration, since apt-utils is not installed\n');
  const width = String(packages.length - 1).length;
  for (const [n, { name, version }] of packages.entries()) {
    const old = present.get(name);
    if (old === undefined) yield* self.print(`Selecting previously unselected package ${name}.\n`);
    if (n === 0) yield* readDatabase(self);
    const number = packages.length < NUMBERED ? '' : `${String(n).padStart(width, '0')}-`;
    const file = `${number}${name}_${version.replace(':', '%3a')}_amd64.deb`;
    yield* self.print(
      `Preparing to unpack .../${file} ...\nUnpacking ${name} (${version})${old === undefined ? '' : ` over (${old})`} ...\n`,
    );
    logAction(self, old === undefined ? 'install' : 'upgrade', packages[n]!, old);
    yield* self.sleep(25 * millisecond);
    // All versions have the same programs.
    if (old !== undefined) continue;
    const added = installPrograms(self, name);
    files.writeFile(`${INFO}/${name}.list`, added.map((path) => `${path}\n`).join(''), { parents: true });
  }
  updateList(
    files,
    packages,
    packages.map((each) => fieldsOf(each)),
  );
  for (const each of packages) {
    yield* self.print(`Setting up ${each.name} (${each.version}) ...\n`);
    logAction(self, 'configure', each);
    yield* self.sleep(15 * millisecond);
    yield* restartOf(self, each);
  }
  if (packages.some(({ name }) => name.startsWith('lib')))
    yield* self.print('Processing triggers for libc-bin (2.36-9+deb12u14) ...\n');
}

export function* dpkgRemove(self: Process, packages: readonly Package[]): Co<void> {
  const { files } = self.space;
  yield* readDatabase(self);
  for (const each of packages) {
    const { name, version } = each;
    yield* self.print(`Removing ${name} (${version}) ...\n`);
    const list = `${INFO}/${name}.list`;
    const paths = files.exists(list) ? files.readFile(list).split('\n').filter(Boolean) : programPaths(name);
    for (const path of [...paths, list]) if (files.exists(path)) files.remove(path);
    updateList(files, [each], []);
    logAction(self, 'remove', each);
    yield* self.sleep(30 * millisecond);
  }
}
