import { isTextFile } from '../../../../course/files/names.ts';
import { reservedNames } from '../../../../course/site-pages.ts';

/* A lesson's folder or an exercise's file as the workshop holds it, and the rules for the names in it. */

export interface Draft {
  /** The name of the lesson's folder. */
  readonly id: string;
  /** By name, such as `en.mdx` or `files/stack.yml`. Files that aren't text are kept as bytes. */
  readonly files: ReadonlyMap<string, string | Uint8Array>;
}

export const exerciseFile = 'exercise.json';

export const exerciseDraft = (json: string): Draft => ({ id: 'exercise', files: new Map([[exerciseFile, json]]) });

/** The JSON of a draft that is an exercise. */
export function exerciseIn({ files }: Draft): string | undefined {
  const json = files.get(exerciseFile);
  return files.size === 1 && typeof json === 'string' ? json : undefined;
}

export type DraftKind = 'lesson' | 'exercise';

export const kindOf = (draft: Draft): DraftKind => (exerciseIn(draft) === undefined ? 'lesson' : 'exercise');

/** A reason for refusing a file or a name, with the values for its message. */
export class DraftError extends Error {
  readonly reason: Refusal;
  readonly values: Readonly<Record<string, string | number>>;

  constructor(reason: Refusal, values: DraftError['values'] = {}) {
    super(reason);
    this.reason = reason;
    this.values = values;
  }
}

export type Refusal =
  | 'badName'
  | 'exists'
  | 'notZip'
  | 'damaged'
  | 'noLesson'
  | 'severalLabs'
  | 'notText'
  | 'noLanguage'
  | 'fileTooLarge'
  | 'lessonTooLarge'
  | 'zipNotAlone'
  | 'unreadable';

export const isPicture = (name: string): boolean => /\.(svg|png|jpe?g|gif|webp)$/i.test(name);

/** Whether a name stays inside its folder, and can be unpacked on Windows too. */
export const isPortable = (name: string): boolean =>
  name.length <= 200 && name.split('/').every((part) => /^[^\\:*?"<>|\p{Cc}]*[^\\:*?"<>|\p{Cc}. ]$/u.test(part));

/**
 * Where a file with this name belongs. Texts, pictures and the lesson's own YAML lie at the top, the rest in `files/`.
 * @throws DraftError
 */
export function placeOf(given: string): string {
  const name = given.trim().normalize().replaceAll('\\', '/');
  if (!isPortable(name)) throw new DraftError('badName', { name });
  if (name.startsWith('files/') || isTextFile(name) || isPicture(name)) return name;
  if (name.endsWith('.mdx')) throw new DraftError('noLanguage', { name });
  return ['lab.yaml', 'tests.yaml', 'lab.ts'].includes(name) ? name : `files/${name}`;
}

/** The names of the files in the order of their tabs: texts, `lab.yaml`, the rest at the top, then subfolders. */
export function namesIn({ files }: Draft): string[] {
  const rank = (name: string): number => (isTextFile(name) ? 0 : name === 'lab.yaml' ? 1 : name.includes('/') ? 3 : 2);
  return [...files.keys()].sort((a, b) => rank(a) - rank(b) || a.localeCompare(b));
}

export const withFile = (draft: Draft, name: string, content: string | Uint8Array): Draft => ({
  ...draft,
  files: new Map(draft.files).set(name, content),
});

export const withoutFile = (draft: Draft, name: string): Draft => ({
  ...draft,
  files: new Map([...draft.files].filter(([each]) => each !== name)),
});

/**
 * Adds an empty file. A translation starts as a copy of the text, because it needs the same steps and commands.
 * @throws DraftError if the name is taken, also by a folder or in other capitals
 */
export function withNewFile(draft: Draft, name: string): Draft {
  const names = namesIn(draft);
  const contains = (a: string, b: string): boolean => `${b}/`.toLowerCase().startsWith(`${a}/`.toLowerCase());
  const taken = names.find((each) => contains(each, name) || contains(name, each));
  if (taken !== undefined) throw new DraftError('exists', { name: taken });
  const original = isTextFile(name) ? names.find(isTextFile) : undefined;
  return withFile(draft, name, original === undefined ? '' : draft.files.get(original)!);
}

/** A lesson can't do without its `lab.yaml` and one text. */
export const canRemove = (draft: Draft, name: string): boolean =>
  name !== 'lab.yaml' && !(isTextFile(name) && namesIn(draft).filter(isTextFile).length === 1);

/** The closest valid name for a lesson's folder; undefined if there is none. */
export function lessonId(name: string): string | undefined {
  const words = name
    .toLowerCase()
    .slice(0, 60)
    .match(/[a-z\d]+/g);
  const id = words?.join('-');
  return id !== undefined && [...reservedNames, 'pages'].includes(id) ? `${id}-lesson` : id;
}

/** A draft as text for the browser's storage. */
export const serialize = ({ id, files }: Draft): string =>
  JSON.stringify({
    id,
    files: [...files].map(([name, content]) =>
      typeof content === 'string'
        ? { name, text: content }
        : { name, base64: btoa(Array.from(content, (byte) => String.fromCharCode(byte)).join('')) },
    ),
  });

/** Undefined if the text isn't a stored draft. */
export function deserialize(stored: string): Draft | undefined {
  try {
    const { id, files } = JSON.parse(stored) as {
      id: string;
      files: { name: string; text?: string; base64: string }[];
    };
    const entries = files.map(
      ({ name, text, base64 }) =>
        [name, text ?? Uint8Array.from(atob(base64), (character) => character.charCodeAt(0))] as const,
    );
    const isValid = lessonId(id) === id && entries.length > 0 && entries.every(([name]) => isPortable(name));
    return isValid ? { id, files: new Map(entries) } : undefined;
  } catch {
    return undefined;
  }
}
