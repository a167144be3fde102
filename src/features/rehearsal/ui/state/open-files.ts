import { textIn } from '../../../../ui/controls/read-text-file.ts';
import { EncodingError } from '../../../../text/text-file.ts';
import { variablesIn } from '../../model/env-file.ts';
import { largestSource } from '../../model/file-sizes.ts';
import { defaultCompose, emptyDraft, missingInput, normalized, type Draft } from './draft.ts';
import { asProject, asStack, seemsCompose, stackFileIn } from './kinds.ts';

/* What becomes of the files and folders that are chosen or dropped. A folder's files are listed, but not read. */

export const mostFiles = 10_000;

/** Folders of tools and packages, which have most of a project's files and none that a deployment reads. */
const skipped =
  /^(node_modules|\.(git|hg|svn|venv|tox|next|nuxt|gradle|terraform|cache|yarn|\w+_cache)|venv|__pycache__)$/;

export class OpenError extends Error {
  readonly problem: 'archive' | 'notText' | 'tooLarge' | 'unreadable' | 'tooMany' | 'noCompose';
  readonly path: string;

  constructor(problem: OpenError['problem'], path: string) {
    super(problem);
    this.problem = problem;
    this.path = path;
  }
}

export interface OpenedFolder {
  readonly name: string;
  readonly opened: Readonly<Record<string, File | null>>;
}

/** The folder from a file picker, which lists every file in it. */
export function chosenFolder(files: Iterable<File>): OpenedFolder {
  const opened = new Map<string, File | null>();
  let name = '';
  for (const file of files) {
    const [top = '', ...names] = file.webkitRelativePath.split('/');
    const end = names.slice(0, -1).findIndex((each) => skipped.test(each));
    name = top;
    opened.set((end < 0 ? names : names.slice(0, end + 1)).join('/'), end < 0 ? file : null);
    if (opened.size > mostFiles) throw new OpenError('tooMany', name);
  }
  return { name, opened: Object.fromEntries(opened) };
}

/**
 * A dropped folder, or several of a folder's entries. What can't be read, such as a database's data, isn't looked into.
 */
export async function droppedFolder(dropped: readonly FileSystemEntry[]): Promise<OpenedFolder> {
  const root = dropped.length === 1 ? dropped[0] : undefined;
  const name = root?.name ?? defaultCompose.directory;
  const found = new Map<string, FileSystemEntry | null>();
  const add = async (entries: readonly FileSystemEntry[], prefix: string): Promise<void> => {
    for (const entry of entries) {
      if (entry.isFile || skipped.test(entry.name)) found.set(prefix + entry.name, entry.isFile ? entry : null);
      else if (!(await walk(entry, `${prefix}${entry.name}/`))) found.set(prefix + entry.name, null);
      if (found.size > mostFiles) throw new OpenError('tooMany', name);
    }
  };
  /** Returns whether the folder could be read. */
  const walk = async (folder: FileSystemEntry, prefix: string): Promise<boolean> => {
    const reader = (folder as FileSystemDirectoryEntry).createReader();
    for (;;) {
      const entries = await new Promise<FileSystemEntry[] | null>((done) => reader.readEntries(done, () => done(null)));
      if (!entries?.length) return entries !== null;
      await add(entries, prefix);
    }
  };
  await (root ? walk(root, '') : add(dropped, ''));
  const fileOf = (entry: FileSystemEntry | null): Promise<File | null> =>
    new Promise((done) => (entry ? (entry as FileSystemFileEntry).file(done, () => done(null)) : done(null)));
  const files: (readonly [string, File | null])[] = [];
  // Thousands of requests at once would freeze the page.
  for (const waiting = [...found]; waiting.length > 0;) {
    const batch = waiting.splice(0, 100).map(async ([path, entry]) => [path, await fileOf(entry)] as const);
    files.push(...(await Promise.all(batch)));
  }
  return { name, opened: Object.fromEntries(files) };
}

/** Rejects with an OpenError. */
export async function textOf(file: Blob, name: string, largest = largestSource): Promise<string> {
  if (/\.(zip|tar|t?gz)$/i.test(name)) throw new OpenError('archive', name);
  if (file.size > largest) throw new OpenError('tooLarge', name);
  try {
    return await textIn(file);
  } catch (error) {
    throw new OpenError(error instanceof EncodingError ? 'notText' : 'unreadable', name);
  }
}

/** One of a draft's files, as the editor holds it. */
export async function textAt({ texts, folder }: Draft, path: string): Promise<string> {
  const file = folder?.opened?.[path];
  if (Object.hasOwn(texts, path) || !file) return texts[path] ?? '';
  return normalized(await textOf(file, path));
}

/** A draft for other files, on the same swarm. */
const fresh = ({ target, nodes, swarm, engine }: Draft): Draft => ({ ...emptyDraft, target, nodes, swarm, engine });

/** The same folder again keeps a project's decisions, and the edits of its converted stack file. */
export async function withFolder(draft: Draft, folder: OpenedFolder): Promise<Draft> {
  if (draft.folder?.name === folder.name) {
    // Unless a reload has only lost the folder, its files are newer than their edited copies.
    const isNewer = (path: string): boolean => draft.folder?.opened !== undefined && Object.hasOwn(folder.opened, path);
    const again = {
      ...draft,
      folder,
      texts: Object.fromEntries(Object.entries(draft.texts).filter(([at]) => !isNewer(at))),
    };
    const { compose, fileName } = draft;
    return !compose && isNewer(fileName) ? asStack(again, fileName, await textAt(again, fileName)) : again;
  }
  const next = { ...fresh(draft), folder };
  const paths = Object.keys(folder.opened);
  if (!paths.some((path) => /\.ya?ml$/i.test(path))) throw new OpenError('noCompose', folder.name);
  const stack = stackFileIn(paths);
  return stack === undefined ? asProject(next) : asStack(next, stack, await textAt(next, stack));
}

/** @param tab the one in front, which says what a single file is meant for */
export async function withFiles(draft: Draft, files: readonly File[], tab: string): Promise<Draft> {
  const [only] = files.length === 1 ? files : [];
  if (only && tab === 'swarm')
    return { ...draft, swarm: await textOf(only, only.name, 128 * largestSource), target: 'imported' };
  const read = await Promise.all(
    files.map(async (file) => [file.name, normalized(await textOf(file, file.name))] as const),
  );
  const [name = '', text = ''] = read[0] ?? [];
  if (only && tab === 'variables' && draft.compose) return { ...draft, texts: { ...draft.texts, '.env': text } };
  if (only && tab === 'variables') return { ...draft, variables: { ...draft.variables, ...variablesIn(text) } };
  if (only && tab === 'before') return { ...draft, before: text };

  const texts = Object.fromEntries(read);
  const sources = read.filter(([, each]) => /^(\{\s*)?["']?(services|include)["']?\s*:/m.test(each));
  const [[source, content] = []] = sources;
  const isEmpty = /stack|files/.test(missingInput(draft) ?? '');
  if (source === undefined || content === undefined) {
    const isMeantAsStack = only && tab === 'stack' && !draft.compose && /\.ya?ml$/i.test(name);
    return isMeantAsStack ? asStack(draft, name, text) : { ...draft, texts: { ...draft.texts, ...texts } };
  }
  if (tab === 'files' && !isEmpty) return { ...draft, texts: { ...draft.texts, ...texts } };
  const typed = Object.fromEntries(Object.entries(draft.texts).filter(([, each]) => each !== ''));
  const kept = draft.compose ? fresh(draft) : draft;
  const next = { ...kept, texts: { ...kept.texts, ...texts } };
  const stack = stackFileIn(sources.map(([path]) => path));
  if (stack !== undefined) return asStack(next, stack, texts[stack]!);
  const isProject = sources.length > 1 || seemsCompose(content) || (isEmpty && draft.compose !== undefined);
  if (!isProject) return asStack(next, source, content);
  return asProject({ ...fresh(draft), texts: isEmpty ? { ...typed, ...texts } : texts });
}
