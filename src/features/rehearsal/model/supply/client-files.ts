import { mix } from '../../../../emulator/sim/index.ts';
import { runCommand, type Lab } from '../../../../lab/index.ts';
import { absolute, cleanPath } from '../../../../lab/rules/compose-project.ts';
import type { Plain } from '../../../../lab/script/guards.ts';
import { quoted } from '../../../../shell/shell-word.ts';
import { entriesIn, textsIn } from '../resolved.ts';
import type { Beside } from './beside.ts';
import { filesOf, folder, write } from './files.ts';

/* The files that `docker stack deploy` itself reads. They decide what is deployed, so none is ever made up. */

export interface ClientFile {
  readonly kind: 'env_file' | 'config' | 'secret';
  /** As `Beside` takes it: `conf/site.conf`, `../.env` or `/etc/shop/key`. */
  readonly name: string;
  /** Its absolute path in a lab. */
  readonly path: string;
  /** The keys that lead to the place where a stack file names it. */
  readonly keys: readonly string[];
}

function clientFile(kind: ClientFile['kind'], written: string, keys: readonly string[]): ClientFile {
  const path = absolute(folder, written);
  return {
    kind,
    path,
    keys,
    name: path.startsWith(`${folder}/`) ? path.slice(folder.length + 1) : cleanPath(written),
  };
}

/**
 * Each file once, under its first use. Docker reads the env files of all stack files, but only the last definition of a
 * config or secret.
 *
 * @param contents the stack files, with their variables filled in
 */
export function clientFilesOf(contents: readonly Plain[]): ClientFile[] {
  const envFiles = entriesIn(contents, 'services').flatMap(([service, { env_file: paths }]) =>
    textsIn(paths).map((path) => clientFile('env_file', path, ['services', service, 'env_file', path])),
  );
  const others = (['secret', 'config'] as const).flatMap((kind) =>
    [...new Map(entriesIn(contents, `${kind}s`))].flatMap(([key, { file, external, driver }]) =>
      typeof file === 'string' && !external && !driver ? clientFile(kind, file, [`${kind}s`, key, 'file']) : [],
    ),
  );
  return [...envFiles, ...others].filter(
    ({ path }, i, all) => path !== '/dev/null' && all.findIndex((each) => each.path === path) === i,
  );
}

/** Docker refuses a secret of this many bytes or more, and an empty one. */
const tooLarge = 500 * 1024;

/** A hash in place of a secret's content, so that no script contains it. Docker refuses it if it refuses the original. */
const hashed = (content: string): string =>
  content && `secret-${mix(content).join('')}`.padEnd(content.length < tooLarge ? 0 : tooLarge);

/** Writes these files over those of an earlier version, and returns the ones that are missing. */
export async function writeClientFiles(
  lab: Lab,
  manager: string,
  files: readonly ClientFile[],
  beside: Beside,
): Promise<ClientFile[]> {
  const missing: ClientFile[] = [];
  for (const file of files) {
    const found = beside.file(file.name);
    if (found)
      await write(lab, file.path, file.kind === 'secret' ? hashed(found.content) : found.content, found.mode, true);
    else missing.push(file);
  }
  for (const { path } of missing)
    if (filesOf(lab, manager)?.exists(path)) await runCommand(lab, manager, `rm -f ${quoted(path)}`);
  return missing;
}
