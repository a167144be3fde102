import { Errno } from '../../emulator/host/index.ts';
import type { Machine } from '../cluster.ts';
import { filesInArchive } from '../rules/archive.ts';

/** Where people keep backups, and how large one can be. Searching a whole disk at every change would take too long. */
const folders = ['/root', '/backup', '/backups', '/var/backups', '/mnt', '/tmp'];
const mostCharacters = 200_000;

const isBackup = (content: string): boolean =>
  content.length <= mostCharacters && Object.keys(filesInArchive(content)).some((name) => name.includes('raft/wal'));

/** What can't be read has no backups. */
function ifReadable(read: () => string[]): string[] {
  try {
    return read();
  } catch (error) {
    if (error instanceof Errno) return [];
    throw error;
  }
}

/** The paths of a host's archives that hold a manager's data. */
export function swarmBackupsOn({ host }: Machine): string[] {
  const { files } = host.root;
  return folders
    .flatMap((folder) =>
      files.exists(folder) ? ifReadable(() => files.list(folder).map((name) => `${folder}/${name}`)) : [],
    )
    .filter((path) => /\.(tgz|tar|tar\.gz)$/.test(path))
    .flatMap((path) => ifReadable(() => (isBackup(files.readFile(path)) ? [path] : [])));
}
