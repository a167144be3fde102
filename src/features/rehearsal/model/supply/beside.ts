/** A file beside a stack file. */
export interface FileBeside {
  readonly content: string;
  /** Permissions, such as 0o644. */
  readonly mode: number;
}

/** The folder of a stack file. Paths are relative to it. Only that of an env file, config or secret may lead out of it. */
export interface Beside {
  /** A file; undefined if there is none. */
  readonly file: (path: string) => FileBeside | undefined;
  /** The names in a folder (`.`: this one), with a slash after those of folders; undefined if there is no such folder. */
  readonly names: (path: string) => readonly string[] | undefined;
}

/** A folder with these files, by their paths. */
export function besideOf(files: Readonly<Record<string, string>>): Beside {
  const names = Object.keys(files);
  return {
    file: (path) => {
      const content = Object.hasOwn(files, path) ? files[path] : undefined;
      return content === undefined ? undefined : { content, mode: content.startsWith('#!') ? 0o755 : 0o644 };
    },
    names: (path) => {
      const start = path === '.' ? '' : `${path}/`;
      const inside = names.filter((name) => name.startsWith(start)).map((name) => name.slice(start.length));
      return inside.length > 0 ? [...new Set(inside.map((name) => name.replace(/\/.*/, '/')))] : undefined;
    },
  };
}
