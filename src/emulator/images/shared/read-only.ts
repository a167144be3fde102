import type { Process } from '../../host/index.ts';

/**
 * Whether a server cannot create a file or directory because its place is mounted read-only. In the real images
 * /var/run is a link to /run, so a writable mount at either counts.
 */
export function isReadOnly({ space: { files } }: Process, path: string): boolean {
  const existing = (at: string): string => (files.exists(at) ? at : existing(at.slice(0, at.lastIndexOf('/')) || '/'));
  const short = path.replace(/^\/var\/run\//, '/run/');
  const spellings = short.startsWith('/run/') ? [short, `/var${short}`] : [path];
  return spellings.every((each) => files.mountOf(existing(each)).readOnly);
}
