import type { Host } from '../../emulator/host/index.ts';

/* Where people keep their data on a host, as opposed to its system and its engine's own files. */

const volumes = '/var/lib/docker/volumes';
const systemFolder =
  /^\/(bin|boot|dev|etc|lib|lib64|proc|run|sbin|sys|usr|var|var\/(lib|lock|log|run)|var\/lib\/(apt|containerd|docker))$/;

export function dataFoldersOf({ root: { files } }: Host): string[] {
  const inside = (folder: string): string[] =>
    files.exists(folder) ? files.list(folder).map((name) => `${folder === '/' ? '' : folder}/${name}`) : [];
  const own = ['/', '/var', '/var/lib'].flatMap(inside).filter((path) => !systemFolder.test(path));
  return [...own, ...inside(volumes).map((volume) => `${volume}/_data`)].filter(
    (path) => files.exists(path) && files.stat(path, { followLink: false }).kind === 'directory',
  );
}

/** Empties all volumes and data folders of a host that is off. */
export function eraseDisk(host: Host): void {
  const { files } = host.root;
  for (const folder of dataFoldersOf(host))
    for (const name of files.list(folder)) {
      const path = `${folder}/${name}`;
      // What is mounted from elsewhere isn't on this disk.
      if (files.mountOf(path) === files.mountOf('/')) files.remove(path, { recursive: true });
    }
}
