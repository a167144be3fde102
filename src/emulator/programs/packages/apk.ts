import type { FileSystem, Process, Program } from '../../host/index.ts';
import { millisecond, type Co } from '../../sim/index.ts';
import { strftime } from '../../text/strftime.ts';
import { NotEmulated, program, readOptions } from '../shared/options.ts';
import { alpine } from './alpine.ts';
import { FEW_PACKAGES, withNeeds } from './catalogue.ts';
import { installPrograms, warnOfUnemulated } from './install.ts';
import { fetchTime, reachesMirror } from './mirror.ts';
import { alpineRepositories } from './sources.ts';

const DB = '/lib/apk/db/installed';

const CACHE = '/var/cache/apk';

/** The number of packages of a new Alpine system, and their size in bytes. */
const FRESH = { count: 16, size: 7_800_000 };

interface Entry {
  readonly name: string;
  readonly version: string;
  readonly paths: readonly string[];
  /** For a virtual package, the packages that are only installed for the sake of virtual ones. */
  readonly members: readonly string[];
}

function installed(files: FileSystem): Entry[] {
  if (!files.exists(DB)) return [];
  const blocks = files.readFile(DB).split('\n\n').filter(Boolean);
  return blocks.map((block) => {
    const values = (key: string): string[] =>
      block.split('\n').flatMap((line) => (line.startsWith(`${key}:`) ? [line.slice(2)] : []));
    return {
      name: values('P')[0] ?? '',
      version: values('V')[0] ?? '',
      paths: values('F').map((path) => `/${path}`),
      members: values('D'),
    };
  });
}

function save(files: FileSystem, entries: readonly Entry[]): void {
  const block = ({ name, version, paths, members }: Entry): string => {
    const lists = [...members.map((member) => `D:${member}`), ...paths.map((path) => `F:${path.slice(1)}`)];
    return [`P:${name}`, `V:${version}`, `I:${alpine.get(name)?.installed ?? 0}`, ...lists].join('\n');
  };
  files.writeFile(DB, entries.map((entry) => `${block(entry)}\n\n`).join(''), { parents: true });
}

function summary(files: FileSystem): string {
  const all = installed(files);
  const size = all.reduce((sum, { name }) => sum + (alpine.get(name)?.installed ?? 0), FRESH.size);
  return `OK: ${String(Math.ceil(size / 1_048_576))} MiB in ${String(FRESH.count + all.length)} packages\n`;
}

interface Call {
  readonly self: Process;
  readonly quiet: boolean;
  readonly names: readonly string[];
  /** `update`: download the indexes again. `cacheless`: do not keep them. */
  readonly update: boolean;
  readonly cacheless: boolean;
  /** The name of a virtual package, under which `add` groups the others. */
  readonly virtual: string | undefined;
}

/**
 * Downloads the indexes of the repositories, unless they are already there. Returns false if the repositories cannot be
 * reached.
 */
function* fetchIndexes({ self, update, cacheless, quiet }: Call): Co<boolean> {
  const { files } = self.space;
  let reached = true;
  for (const [n, url] of alpineRepositories.entries()) {
    const kept = `${CACHE}/APKINDEX.${n === 0 ? '1f4a9c3e' : '7b2c80d1'}.tar.gz`;
    if (files.exists(kept) && !update && !cacheless) continue;
    const index = `${url}/x86_64/APKINDEX.tar.gz`;
    if (!quiet) yield* self.print(`fetch ${index}\n`);
    if (reachesMirror(self)) {
      yield* self.sleep(fetchTime(n === 0 ? 500_000 : 2_200_000));
      if (!cacheless) files.writeFile(kept, '', { parents: true });
    } else {
      yield* self.sleep(5_000 * millisecond);
      yield* self.printError(`WARNING: fetching ${index}: temporary error (try again later)\n`);
      reached = false;
    }
  }
  return reached;
}

/** `name`, `name=1.2`, `name>1`, `name@edge`. */
const withoutVersion = (word: string): string => word.replace(/[=<>~@].*/, '');

function* reportMissing(self: Process, missing: readonly string[]): Co<number> {
  const lines = missing.map((name) => `  ${name} (no such package):\n    required by: world[${name}]\n`);
  if (missing.some((name) => !alpine.get(name))) lines.push(`${FEW_PACKAGES}\n`);
  yield* self.printError(`ERROR: unable to select packages:\n${lines.join('')}`);
  return missing.length;
}

function* add(call: Call): Co<number> {
  const { self, quiet, virtual } = call;
  const { files } = self.space;
  const reached = yield* fetchIndexes(call);
  const names = call.names.map(withoutVersion);
  const has = new Set(installed(files).map(({ name }) => name));
  const missing = names.filter((name) => !has.has(name) && (!reached || !alpine.has(name)));
  if (missing.length > 0) return yield* reportMissing(self, missing);
  const wanted = names.flatMap((name) => alpine.get(name) ?? []);
  const fresh = withNeeds(wanted, alpine, has);
  const steps = virtual === undefined ? fresh : [...fresh, virtual];
  for (const [n, each] of fresh.entries()) {
    yield* self.sleep(fetchTime(each.size));
    if (!quiet) yield* self.print(`${step(n, steps)} Installing ${each.name} (${each.version})\n`);
    save(files, [
      ...installed(files),
      { name: each.name, version: each.version, paths: installPrograms(self, each.name), members: [] },
    ]);
    yield* self.sleep(8 * millisecond);
  }
  const all = installed(files);
  const isGrouped = (name: string): boolean => all.some(({ members }) => members.includes(name));
  if (virtual !== undefined) {
    const version = strftime('%Y%m%d.%H%M%S', self.clock.now);
    const members = wanted
      .flatMap(({ name, needs }) => [name, ...needs])
      .filter((name) => !has.has(name) || isGrouped(name));
    if (!quiet) yield* self.print(`${step(fresh.length, steps)} Installing ${virtual} (${version})\n`);
    save(files, [...all.filter(({ name }) => name !== virtual), { name: virtual, version, paths: [], members }]);
  } else if (names.some(isGrouped))
    save(
      files,
      all.map((entry) => ({ ...entry, members: entry.members.filter((name) => !names.includes(name)) })),
    );
  yield* finish(call, fresh.length > 0);
  yield* warnOfUnemulated(
    self,
    names.filter((name) => !has.has(name)),
    quiet,
  );
  return 0;
}

const step = (n: number, all: readonly unknown[]): string =>
  `(${String(n + 1).padStart(String(all.length).length)}/${String(all.length)})`;

function* finish({ self, quiet }: Call, changed: boolean): Co<void> {
  if (quiet) return;
  if (changed) yield* self.print('Executing busybox-1.37.0-r19.trigger\n');
  yield* self.print(summary(self.space.files));
}

function* remove(call: Call): Co<number> {
  const { self, quiet } = call;
  const { files } = self.space;
  const all = installed(files);
  const named = call.names.map(withoutVersion);
  const removed = all.filter(({ name }) => named.includes(name));
  const rest = all.filter(
    ({ name }) => !named.includes(name) && !removed.some(({ members }) => members.includes(name)),
  );
  // Packages that only the removed ones needed are removed too.
  const needsOf = ({ name, members }: Entry): readonly string[] => alpine.get(name)?.needs ?? members;
  const needed = new Set(rest.flatMap(needsOf));
  const orphans = new Set(removed.flatMap(needsOf));
  const gone = all.filter(({ name }) => named.includes(name) || (orphans.has(name) && !needed.has(name))).reverse();
  for (const [n, { name, version, paths }] of gone.entries()) {
    if (!quiet) yield* self.print(`${step(n, gone)} Purging ${name} (${version})\n`);
    for (const path of paths) if (files.exists(path)) files.remove(path);
    yield* self.sleep(4 * millisecond);
  }
  save(
    files,
    all.filter((entry) => !gone.includes(entry)),
  );
  yield* finish(call, gone.length > 0);
  return 0;
}

function* update(call: Call): Co<number> {
  const { self } = call;
  if (!(yield* fetchIndexes({ ...call, update: true }))) {
    yield* self.print('2 unavailable, 0 stale; 16 distinct packages available\n');
    return 2;
  }
  yield* self.print(
    `v3.22.2-103-g7c4ef1f3ea8 [${alpineRepositories[0] ?? ''}]\nv3.22.2-108-g2f1d6bf3c2a [${alpineRepositories[1] ?? ''}]\nOK: 26327 distinct packages available\n`,
  );
  return 0;
}

const verbs: Readonly<Record<string, (call: Call) => Co<number>>> = {
  add,
  del: remove,
  update,
  *upgrade(call) {
    yield* fetchIndexes(call);
    yield* finish(call, false);
    return 0;
  },
  *info({ self }) {
    yield* self.print(
      installed(self.space.files)
        .map(({ name }) => `${name}\n`)
        .join(''),
    );
    return 0;
  },
};

/** Alpine's package manager. `DB` lists the installed packages, with the paths that they installed. */
export const main: Program = program(function* (self) {
  const { has, value, operands } = yield* readOptions(self, 'q|quiet U|update|update-cache no-cache t|virtual=', {
    // There is no progress bar, and each package has one version and no configuration.
    inert: 'no-progress u|upgrade a|available purge',
  });
  const [verb = '', ...names] = operands;
  if (verb === 'info' && names.length > 0) throw new NotEmulated('info about a package');
  const act = verbs[verb];
  if (!act) {
    if (verb === '')
      yield* self.print(
        'apk-tools 2.14.9, compiled for x86_64.\n\nusage: apk [<OPTIONS>...] COMMAND [<ARGUMENTS>...]\n',
      );
    else yield* self.printError(`apk ${verb} is not emulated by Swarmbox.\n`);
    return 1;
  }
  if (self.user.uid !== 0) {
    yield* self.printError(
      'ERROR: Unable to lock database: Permission denied\nERROR: Failed to open apk database: Permission denied\n',
    );
    return 99;
  }
  return yield* act({
    self,
    names,
    quiet: has('q'),
    update: has('U'),
    cacheless: has('no-cache'),
    virtual: value('t'),
  });
});
