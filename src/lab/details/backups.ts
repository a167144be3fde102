import { Errno } from '../../emulator/host/index.ts';
import type { Machine } from '../cluster.ts';
import { filesInArchive } from '../rules/archive.ts';

/** Where people keep backups. Searching a whole disk at every change would take too long. */
const folders = ['/root', '/backup', '/backups', '/var/backups', '/mnt', '/tmp'];

/** The paths of a host's archives that hold a manager's data. */
export function swarmBackupsOn({ host }: Machine): string[] {
  const { files } = host.root;
  const isBackup = (path: string): boolean =>
    /\.(tgz|tar|tar\.gz)$/.test(path) &&
    Object.keys(filesInArchive(files.readFile(path))).some((name) => name.includes('raft/wal'));
  return folders.flatMap((folder) => {
    try {
      return files.exists(folder)
        ? files
            .list(folder)
            .map((name) => `${folder}/${name}`)
            .filter(isBackup)
        : [];
    } catch (error) {
      if (error instanceof Errno) return [];
      throw error;
    }
  });
}
