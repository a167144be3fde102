import { strToU8, unzipSync, zipSync, type UnzipFileInfo } from 'fflate';
import { isClutter } from '../../../../course/files/folder.ts';
import { isTextFile, languageOf, readLabName } from '../../../../course/files/names.ts';
import { firstLabBlockLine } from '../../../../course/markdown/lab-block-line.ts';
import { decodeText } from '../../../../text/text-file.ts';
import { DraftError, exerciseDraft, isPicture, isPortable, lessonId, placeOf, type Draft } from './draft.ts';
import { migratedJson } from './migrate.ts';

/* Drafts to and from the author's disk: a zip of a course folder, or single files. */

const kilobyte = 1024;
/** A lesson has to fit into the browser's storage. The parser has stricter limits for each kind of file. */
const limits = { zip: 50_000 * kilobyte, file: 512 * kilobyte, lesson: 2048 * kilobyte, files: 100 };

/** The name of the exported course's folder, and of its zip. */
export const courseName = ({ id }: Draft): string => `${id}-course`;

/** A zip of a course whose only lesson is the draft. */
export function exportCourse(draft: Draft, title: string): Uint8Array<ArrayBuffer> {
  // A JSON string is also a YAML string. Without quotes, an ID such as `101` would be read as a number.
  const [name, id] = [title, draft.id].map((each) => JSON.stringify(each));
  const course = `title: ${name}\nparts:\n  - title: ${name}\n    lessons: [${id}]\n`;
  const root = courseName(draft);
  const files = [...draft.files].map(
    ([file, content]) =>
      [`${root}/${draft.id}/${file}`, typeof content === 'string' ? strToU8(content) : content] as const,
  );
  return zipSync({ [`${root}/course.yaml`]: strToU8(course), ...Object.fromEntries(files) });
}

/** The draft as lab files, by their names; undefined unless it's only Markdown with its lab inside. */
export function labFilesOf({ id, files }: Draft): [name: string, text: string][] | undefined {
  const texts = [...files].filter((file): file is [string, string] => isTextFile(file[0]) && file[0].endsWith('.md'));
  if (texts.length < files.size || !texts.some(([, text]) => firstLabBlockLine(text))) return undefined;
  return texts.map(([name, text]) => [name === 'en.md' ? `${id}.lab.md` : `${id}.${languageOf(name)}.lab.md`, text]);
}

/** A lesson that the author has picked. `open` throws a DraftError if it can't be a draft. */
export interface FoundLesson {
  readonly id: string;
  readonly open: () => Draft;
}

/** Either whole lessons to choose from, or files to add to the draft. */
export type Opened = { readonly lessons: readonly FoundLesson[] } | { readonly files: Draft['files'] };

const fallbackId = 'my-lesson';

/**
 * Reads what the author has picked. Single files are a whole lesson if they include a lab file, or a text and `lab.yaml`.
 * @throws DraftError
 */
export async function openFiles(picked: readonly File[]): Promise<Opened> {
  const zip = picked.find(({ name }) => /\.zip$/i.test(name));
  if (zip && picked.length > 1) throw new DraftError('zipNotAlone');
  if (zip) return { lessons: lessonsIn(zip.name, await bytesOf(zip, limits.zip)) };

  const wanted = picked.filter(({ name }) => name !== 'course.yaml' && !isClutter(name));
  if (wanted.length === 0) throw new DraftError('noLesson', { name: picked[0]?.name ?? '' });
  requireSmall(wanted);
  const files = new Map<string, string | Uint8Array>();
  for (const file of wanted) {
    const lab = readLabName(file.name);
    const place = lab ? `${lab.language}.md` : placeOf(file.name);
    files.set(place, contentOf(place, await bytesOf(file, limits.file)));
  }
  const [name, content] = [...files][0]!;
  if (files.size === 1 && typeof content === 'string' && isExercise(name, content))
    return { lessons: [{ id: wanted[0]!.name, open: () => exerciseDraft(migratedJson(content)) }] };
  const labs = new Set(wanted.flatMap((file) => readLabName(file.name)?.id ?? []));
  if (labs.size > 1) throw new DraftError('severalLabs');
  const isWhole = labs.size > 0 || (files.has('lab.yaml') && [...files.keys()].some(isTextFile));
  const id = lessonId([...labs][0] ?? '') ?? fallbackId;
  return isWhole ? { lessons: [{ id, open: () => ({ id, files }) }] } : { files };
}

/** Any other JSON, such as a `daemon.json`, is a file for the lesson. */
const isExercise = (name: string, text: string): boolean =>
  name.endsWith('.json') && /"(steps|setup|run|swarmbox)"\s*:\s*[[\d]/.test(text);

async function bytesOf(file: File, limit: number): Promise<Uint8Array> {
  const { name, size } = file;
  if (size > limit) throw new DraftError('fileTooLarge', { name, limit: limit / kilobyte });
  try {
    return new Uint8Array(await file.arrayBuffer());
  } catch {
    throw new DraftError('unreadable', { name });
  }
}

function requireSmall(files: readonly { name: string; size: number }[]): void {
  const large = files.find(({ size }) => size > limits.file);
  if (large) throw new DraftError('fileTooLarge', { name: large.name, limit: limits.file / kilobyte });
  if (files.length > limits.files || files.reduce((sum, { size }) => sum + size, 0) > limits.lesson)
    throw new DraftError('lessonTooLarge', { files: limits.files, limit: limits.lesson / kilobyte });
}

/** Text loses its byte order mark and Windows line endings. Files that the parser reads as text must be text. */
function contentOf(name: string, bytes: Uint8Array): string | Uint8Array {
  const mustBeText = name.startsWith('files/') || /\.(mdx?|yaml)$/.test(name);
  if (isPicture(name) && !mustBeText) return bytes;
  const text = decodeText(bytes)?.replace(/\r\n?/g, '\n');
  if (text === undefined && mustBeText) throw new DraftError('notText', { name });
  return text ?? bytes;
}

/** The lessons in a zip: its folders, at any depth, that have a text. Nothing is unpacked yet. */
function lessonsIn(zipName: string, zip: Uint8Array): FoundLesson[] {
  if (zip[0] !== 0x50 || zip[1] !== 0x4b) throw new DraftError('notZip', { name: zipName });
  const unzip = (filter: (entry: UnzipFileInfo) => boolean): Record<string, Uint8Array> => {
    try {
      return unzipSync(zip, { filter });
    } catch {
      throw new DraftError('damaged', { name: zipName });
    }
  };
  const entries: { key: string; path: string; size: number }[] = [];
  unzip(({ name: key, originalSize: size }) => {
    const path = pathOf(key);
    if (!path.endsWith('/') && !isClutter(path) && !/(^|\/)(\.git|node_modules)\//.test(path))
      entries.push({ key, path, size });
    return false;
  });

  const paths = new Set(entries.map(({ path }) => path));
  const folders = [...paths].flatMap((path) => {
    const folder = path.slice(0, path.lastIndexOf('/') + 1);
    const isLesson = isTextFile(path.slice(folder.length));
    return isLesson && !/(^|\/)challenges\/[^/]+\/$/.test(folder) ? [folder] : [];
  });
  if (folders.length === 0) throw new DraftError('noLesson', { name: zipName });

  return [...new Set(folders)].sort().map((folder) => {
    const id = lessonId(folder.split('/').at(-2) ?? zipName.replace(/\.zip$/i, '')) ?? fallbackId;
    const open = (): Draft => {
      const own = entries
        .filter(({ path }) => path.startsWith(folder))
        .map((entry) => ({ ...entry, name: entry.path.slice(folder.length) }));
      requireSmall(own);
      const odd = own.find(({ name }) => !isPortable(name));
      if (odd) throw new DraftError('badName', { name: odd.name });
      const keys = new Set(own.map(({ key }) => key));
      const contents = unzip(({ name }) => keys.has(name));
      return { id, files: new Map(own.map(({ name, key }) => [name, contentOf(name, contents[key]!)])) };
    };
    return { id, open };
  });
}

/** Windows PowerShell writes backslashes. macOS writes UTF-8 without saying so, which fflate then reads as Latin-1. */
function pathOf(name: string): string {
  const isLatin1 = [...name].every((character) => character.charCodeAt(0) <= 0xff);
  const decoded = isLatin1 ? decodeText(Uint8Array.from(name, (character) => character.charCodeAt(0))) : undefined;
  return (decoded ?? name).normalize().replaceAll('\\', '/').replace(/^\.\//, '');
}
