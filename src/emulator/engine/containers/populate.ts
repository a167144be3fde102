import { ApiError } from '../../api/index.ts';
import { Errno, type FileSystem, type Stat } from '../../host/index.ts';
import type { Daemon } from '../daemon.ts';
import type { Container, ContainerMount } from './container.ts';
import { copyAccess, copyTree } from './files.ts';
import { mergedPath } from './mounts.ts';

const staging = '/.populate';

/** What the image has at a path, if anything. Throws ApiError 500 if the path leads through a file. */
function statOf(files: FileSystem, container: Container, path: string): Stat | undefined {
  try {
    return files.stat(path);
  } catch (error) {
    if (!(error instanceof Errno)) throw error;
    if (error.code === 'ENOTDIR') throw new ApiError(500, `lstat ${mergedPath(container, path)}: not a directory`);
    return undefined;
  }
}

/**
 * Gives each empty volume the files, owner and mode of the image's folder at its target, once for each container
 * (recording 201).
 *
 * @throws ApiError 500 if the image has a file there
 */
export function populateVolumes({ host }: Daemon, container: Container, mounts: readonly ContainerMount[]): void {
  const due = mounts.filter(({ populate }) => populate);
  if (due.length === 0) return;
  const { files } = host.createSpace({ id: container.id, hostname: '', root: container.root, hostNetwork: true });
  for (const mount of due) {
    const target = mount.point.Destination;
    const folder = statOf(files, container, target);
    if (folder && folder.kind !== 'directory')
      throw new ApiError(500, `source ${mergedPath(container, target)} is not directory`);
    if (folder) {
      // The folder is listed before the staging directory is created: if the target is a link to the root, the staging
      // directory would otherwise be copied into itself.
      const names = files.list(target);
      files.mount({ ...mount.device, target: staging, readOnly: false, tree: mount.tree() });
      if (files.list(staging).length === 0) {
        for (const name of names) copyTree(files, `${target}/${name}`, files, `${staging}/${name}`);
        if (!host.olderRules?.has('containers are lenient')) copyAccess(folder, files, staging);
      }
      files.unmount(staging);
      files.remove(staging);
    }
    mount.populate = false;
  }
}
