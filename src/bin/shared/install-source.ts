import { existsSync, readFileSync } from 'node:fs';
import { resolve, sep } from 'node:path';
import { packageFolder } from '../../cli/package-folder.ts';

/** A git or web address, or the path of a tarball on this machine. */
export type InstallSource = { readonly address: string } | { readonly tarball: string };

/**
 * Where npm installed this package from, so that a course's workflow can install the same. The name `swarmbox` on npm
 * isn't ours. Undefined in a checkout, and after another package manager.
 *
 * @param folder the package's own, which is one level deeper in `node_modules` if its name has a scope
 */
export function installSource(folder = packageFolder): InstallSource | undefined {
  const [, project, place] = /^(.*\/)(node_modules\/.+)$/.exec(resolve(folder).replaceAll(sep, '/')) ?? [];
  if (!project || !place) return undefined;
  let resolved: string;
  try {
    const lock = readFileSync(resolve(project, 'node_modules/.package-lock.json'), 'utf8');
    const { packages } = JSON.parse(lock) as { packages: Record<string, { resolved?: string } | undefined> };
    resolved = packages[place]?.resolved ?? '';
  } catch {
    return undefined;
  }
  if (resolved.startsWith('file:')) {
    const tarball = resolve(project, resolved.slice('file:'.length));
    return /\.t(ar\.)?gz$/.test(tarball) && existsSync(tarball) ? { tarball } : undefined;
  }
  if (!/^(git\+)?(https?|ssh):/.test(resolved) || !URL.canParse(resolved)) return undefined;
  // Tokens must not end up in a repository.
  const address = new URL(resolved);
  address.password = address.search = '';
  if (!address.protocol.endsWith('ssh:')) address.username = '';
  return { address: address.href };
}
