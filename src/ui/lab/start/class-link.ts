import { contentOf } from './class-fragment.ts';

/** A teacher's choices for a class without a server. The fragment of the class link contains all of them. */
export interface ClassLink {
  /** Gives all learners of the class the same IDs and random values, which differ from those of other classes. */
  readonly seed?: string;
  readonly steps?: number;
  readonly hints?: readonly string[];
  readonly files?: readonly { readonly path: string; readonly content: string }[];
}

/** The most characters of one text. */
const longestText = 100_000;

const isText = (value: unknown): value is string => typeof value === 'string' && value.length <= longestText;

/** Reads a fragment; undefined where it is no class link. Invalid parts of a class link are ignored. */
export function readFragment(fragment: string): ClassLink | undefined {
  const content = contentOf(fragment);
  if (!content) return undefined;
  const { seed, steps, hints, files } = content;
  return {
    ...(isText(seed) && seed !== '' ? { seed: seed.slice(0, 100) } : {}),
    ...(Number.isInteger(steps) && (steps as number) > 0 ? { steps: steps as number } : {}),
    ...(Array.isArray(hints) ? { hints: hints.filter(isText) } : {}),
    ...(Array.isArray(files) ? { files: (files as unknown[]).filter(isFile) } : {}),
  };
}

function isFile(value: unknown): value is NonNullable<ClassLink['files']>[number] {
  const { path, content } = (value ?? {}) as { path?: unknown; content?: unknown };
  return isText(path) && path.startsWith('/') && isText(content);
}
