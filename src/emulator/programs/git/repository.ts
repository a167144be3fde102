import type { Process } from '../../host/index.ts';
import { sha256 } from '../../sim/digest.ts';
import { second, type Micros } from '../../sim/index.ts';
import { encodeUtf8 } from '../../sim/utf8.ts';
import { Failure, NotEmulated } from '../shared/options.ts';
import { lstat } from '../shared/paths.ts';

/** Files by path, such as `api/Dockerfile`. A path with `@` at its end is a symbolic link; its text is the target. */
export type Tree = Readonly<Record<string, string>>;

export interface Commit {
  readonly files: Tree;
  readonly parent?: string | undefined;
  /** `Name <address>`. */
  readonly author: string;
  readonly date: Micros;
  readonly message: string;
  /** Who made the commit and when, if they differ from the author's. */
  readonly committer?: string | undefined;
  readonly committed?: Micros | undefined;
}

export const subjectOf = ({ message }: Commit): string => message.split('\n\n')[0]!.replaceAll('\n', ' ');

export const fatal = (message: string): never => {
  throw new Failure(`fatal: ${message}`, 128);
};

/** Paths in which two trees differ, in order. */
export const changed = (a: Tree, b: Tree): string[] =>
  [...new Set([...Object.keys(a), ...Object.keys(b)])].filter((path) => a[path] !== b[path]).sort();

/**
 * A working tree and its `.git` folder. HEAD and refs have git's own format; commits are stored as JSON with all their files,
 * since no other program reads them.
 */
export class Repository {
  readonly #self: Process;
  readonly root: string;

  constructor(self: Process, root: string) {
    this.#self = self;
    this.root = root;
  }

  /** The repository of a process's working directory. */
  static of(self: Process): Repository {
    const { files } = self.space;
    for (let path = self.resolve('.'); ; path = path.replace(/\/[^/]*$/, '')) {
      if (files.exists(`${path}/.git`)) return new Repository(self, path);
      if (path === '' || path === '/') return fatal('not a git repository (or any of the parent directories): .git');
    }
  }

  get(name: string): string | undefined {
    const { files } = this.#self.space;
    const path = `${this.root}/.git/${name}`;
    return files.exists(path) && files.stat(path).kind === 'file' ? files.readFile(path).trimEnd() : undefined;
  }

  set(name: string, text: string): void {
    this.#self.space.files.writeFile(`${this.root}/.git/${name}`, `${text}\n`, { parents: true });
  }

  /** Names in a folder of .git, such as `refs/heads`. */
  names(folder: string): string[] {
    return this.#below(`${this.root}/.git/${folder}`).map(([name]) => name);
  }

  /** The branch that is checked out; undefined for a detached HEAD. */
  get branch(): string | undefined {
    return /^ref: refs\/heads\/(.*)/.exec(this.get('HEAD') ?? '')?.[1];
  }

  get head(): string | undefined {
    return this.branch === undefined ? this.get('HEAD') : this.get(`refs/heads/${this.branch}`);
  }

  /** Moves the branch, or the detached HEAD. @param why the entry for the reflog */
  move(id: string, why: string): void {
    this.set(this.branch === undefined ? 'HEAD' : `refs/heads/${this.branch}`, id);
    const { user, space, clock } = this.#self;
    const who = `${user.name} <${user.name}@${space.hostname}>`;
    const line = `${this.reflog[0]?.id ?? '0'.repeat(40)} ${id} ${who} ${Math.floor(clock.now / second)} +0000\t${why}\n`;
    space.files.writeFile(`${this.root}/.git/logs/HEAD`, line, { parents: true, append: true });
  }

  /** Where HEAD has been, newest first. */
  get reflog(): { id: string; date: Micros; why: string }[] {
    return [...(this.get('logs/HEAD') ?? '').matchAll(/^\w+ (\w+) .*> (\d+) \S+\t(.*)/gm)]
      .map(([, id = '', seconds, why = '']) => ({ id, date: Number(seconds) * second, why }))
      .reverse();
  }

  /** The commits that `git stash` has made, newest first. */
  get stashes(): string[] {
    return this.get('stashes')?.match(/\w+/g) ?? [];
  }

  set stashes(ids: readonly string[]) {
    this.set('stashes', ids.join('\n'));
  }

  /** A commit and its ancestors, newest first. */
  ancestry(start: string | undefined): string[] {
    const ids = new Set<string>();
    for (let id = start; id && !ids.has(id); id = this.read(id).parent) ids.add(id);
    return [...ids];
  }

  /** The commit for a branch, a tag, `HEAD~2`, or the first digits of an ID. */
  find(word: string): string | undefined {
    const [, name = '', marks = ''] = /^(.*?)((?:~\d*|\^)*)$/.exec(word) ?? [];
    let id =
      name === 'HEAD' || name === '@'
        ? this.head
        : ['heads', 'tags', 'remotes', 'remotes/origin'].map((kind) => this.get(`refs/${kind}/${name}`)).find(Boolean);
    const [, moves] = /^(?:HEAD)?@\{(\d+)\}$/.exec(name) ?? [];
    if (moves !== undefined) id = this.reflog[Number(moves)]?.id;
    else if (/^stash(@\{\d+\})?$/.test(name)) id = this.stashes[Number(name.replace(/\D/g, ''))];
    else if (/@\{|\^|^ORIG_HEAD$|\.\.\./.test(name)) throw new NotEmulated(`the revision ${word}`);
    if (!id && /^[0-9a-f]{4,40}$/.test(name)) id = this.names('objects').find((known) => known.startsWith(name));
    const steps = [...marks.matchAll(/~(\d*)|\^/g)].reduce((sum, [, n]) => sum + Number(n || 1), 0);
    for (let i = 0; i < steps && id; i++) id = this.read(id).parent;
    return id;
  }

  read(id: string | undefined): Commit {
    const text = id && this.get(`objects/${id}`);
    return text ? (JSON.parse(text) as Commit) : { files: {}, author: '', date: 0, message: '' };
  }

  write(commit: Commit): string {
    const text = JSON.stringify(commit);
    const id = sha256(encodeUtf8(text)).slice(0, 40);
    this.set(`objects/${id}`, text);
    return id;
  }

  /** The index: the files of the next commit. */
  get index(): Tree {
    return JSON.parse(this.get('index') ?? '{}') as Tree;
  }

  set index(tree: Tree) {
    this.set('index', JSON.stringify(tree));
  }

  /** The files of the working tree. */
  get work(): Tree {
    const { files } = this.#self.space;
    return Object.fromEntries(
      this.#below(this.root).map(([name, path]) => [
        name,
        files.stat(path, { followLink: false }).target ?? files.readFile(path),
      ]),
    );
  }

  /** Changes the working tree from one commit's files to another's; files in neither are kept. */
  checkOut(from: Tree, to: Tree): void {
    const { files } = this.#self.space;
    for (const name of changed(from, to)) {
      const path = `${this.root}/${name.replace(/@$/, '')}`;
      const text = to[name];
      if (text !== undefined && name.endsWith('@')) {
        files.mkdir(path.slice(0, path.lastIndexOf('/')), { parents: true });
        if (lstat(this.#self, path)) files.remove(path);
        files.symlink(text, path);
      } else if (text !== undefined)
        files.writeFile(path, text, { parents: true, ...(name.endsWith('.sh') ? { mode: 0o755 } : {}) });
      else if (files.exists(path)) this.#prune(path);
    }
    this.index = to;
  }

  /** Removes a file, and the folders that are empty after that. */
  #prune(path: string): void {
    const { files } = this.#self.space;
    files.remove(path, { recursive: true });
    const folder = path.slice(0, path.lastIndexOf('/'));
    if (folder !== this.root && files.list(folder).length === 0) this.#prune(folder);
  }

  #below(root: string, prefix = ''): [name: string, path: string][] {
    const { files } = this.#self.space;
    if (!files.exists(root)) return [];
    return files.list(root).flatMap((name): [string, string][] => {
      const path = `${root}/${name}`;
      const { kind } = files.stat(path, { followLink: false });
      if (kind === 'directory') return name === '.git' ? [] : this.#below(path, `${prefix}${name}/`);
      return kind === 'file' ? [[prefix + name, path]] : kind === 'symlink' ? [[`${prefix}${name}@`, path]] : [];
    });
  }
}
