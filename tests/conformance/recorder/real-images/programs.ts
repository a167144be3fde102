import { execFileSync, spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { recorderFolders } from '../folders.ts';
import type { ImageFile } from '../image.ts';

const libraryFolders = ['usr/lib/x86_64-linux-gnu', 'lib/x86_64-linux-gnu'];
const loader = '/lib64/ld-linux-x86-64.so.2';

/** Where `install.sh` puts Compose and buildx, and where the client looks for them. */
export const pluginFolder = '/usr/libexec/docker/cli-plugins';

/** The programs that `install.sh` has unpacked, as files of images. */
export class Programs {
  readonly #root = join(dirname(recorderFolders().engine), 'programs');

  /** @throws Error if the programs have not been unpacked */
  constructor() {
    if (!existsSync(this.#root))
      throw new Error(`${this.#root} is missing. Run tests/conformance/recorder/real-images/install.sh to create it.`);
  }

  /** Where an unpacked file is on this machine. */
  pathOf(source: string): string {
    return join(this.#root, source);
  }

  /** An unpacked program at `path` in the image, with the libraries that it needs. */
  unpacked(source: string, path = source): ImageFile[] {
    return withLibraries(this.pathOf(source), path, this.#root);
  }

  /** An unpacked file or folder that is not a program, at `path` in the image. */
  data(source: string, path = source): ImageFile {
    return { path, copy: this.pathOf(source) };
  }

  /** A program from this machine's PATH, with the libraries that it needs. */
  installed(name: string): ImageFile[] {
    const source = execFileSync('sh', ['-c', 'command -v "$0"', name], { encoding: 'utf8' }).trim();
    return withLibraries(source, `/usr/bin/${name}`, this.#root);
  }
}

/** A program at `path` in an image, with its libraries from below `root`, or else from this machine. */
export function withLibraries(source: string, path: string, root = '/'): ImageFile[] {
  const LD_LIBRARY_PATH = libraryFolders.map((folder) => join(root, folder)).join(':');
  // For a static program, ldd fails and lists nothing.
  const { stdout } = spawnSync('ldd', [source], { encoding: 'utf8', env: { ...process.env, LD_LIBRARY_PATH } });
  const missing = /(\S+) => not found/.exec(stdout)?.[1];
  if (missing) throw new Error(`${source} needs ${missing}. Add its package to install.sh.`);
  const libraries = [...stdout.matchAll(/^\s*(\S+) => (\/\S+) \(/gm)].map(([, name, copy = '']) => ({
    path: `/${libraryFolders[0]}/${name}`,
    copy,
  }));
  // Traefik needs the loader although it uses no library, and then ldd does not list it.
  return [{ path, copy: source }, { path: loader, copy: loader }, ...libraries];
}

/** An executable shell script. */
export const script = (path: string, ...lines: string[]): ImageFile => ({
  path,
  content: ['#!/bin/sh', ...lines, ''].join('\n'),
  mode: 0o755,
});

/** The entrypoint of images that run their command as it is. */
export const plainEntrypoint = (path: string): ImageFile => script(path, 'exec "$@"');

/** The line with which an entrypoint puts its server's name before options that were given without a command. */
export const optionsFor = (server: string): string => `case $1 in -*) set -- ${server} "$@";; esac`;

/** A set of ports or volumes, as an image's configuration has it. */
export const setOf = (...keys: string[]): Record<string, object> => Object.fromEntries(keys.map((key) => [key, {}]));
