import type { Folder } from './folder.ts';

/** A folder that needs no file system, so that a browser can read a lesson. Its messages name files without a path. */
export class MemoryFolder implements Folder {
  readonly path: string;
  readonly name: string;
  readonly #files: ReadonlyMap<string, Uint8Array>;

  /** @param files the content of each file by its name, such as `en.mdx` or `files/stack.yml` */
  constructor(name: string, files: Iterable<readonly [string, string | Uint8Array]>) {
    this.path = name;
    this.name = name;
    const encoder = new TextEncoder();
    this.#files = new Map(
      [...files].map(([file, content]) => [file, typeof content === 'string' ? encoder.encode(content) : content]),
    );
  }

  entries(): string[] {
    return [...new Set([...this.#files.keys()].map((name) => name.split('/')[0]!))];
  }

  filesIn(subfolder: string): string[] {
    const prefix = `${subfolder}/`;
    return [...this.#files.keys()].flatMap((name) => (name.startsWith(prefix) ? name.slice(prefix.length) : []));
  }

  sizeOf(name: string): number | undefined {
    return this.#files.get(name)?.length;
  }

  read(name: string): Uint8Array {
    return this.#files.get(name)!;
  }

  pathOf(name: string): string {
    return name;
  }
}
