import { isMap, isScalar, isSeq, parseDocument, type Document, type YAMLMap, type YAMLSeq } from 'yaml';

/* Carries the user's edits of a converted stack file over to the next conversion. */

export interface Merged {
  readonly text: string;
  /** The keys, such as `services.web.ports`, at which an edit had to give way. */
  readonly replaced: readonly string[];
}

const parse = (text: string): Document =>
  parseDocument(text, { version: '1.1', merge: false, uniqueKeys: false, logLevel: 'silent' });

const valueOf = (node: unknown): string => JSON.stringify(node ?? null);
const isSame = (a: unknown, b: unknown): boolean =>
  (a === undefined) === (b === undefined) && valueOf(a) === valueOf(b);
const keysOf = ({ items }: YAMLMap): unknown[] => items.map(({ key }) => (isScalar(key) ? key.value : key));

/** Returns false if the user has changed an entry that is now gone, because both versions must not stay. */
function mergeList(base: YAMLSeq, edited: YAMLSeq, next: YAMLSeq): boolean {
  const lacks = ({ items }: YAMLSeq, item: unknown): boolean => !items.some((each) => isSame(each, item));
  const removed = base.items.filter((item) => lacks(next, item));
  if (removed.some((item) => lacks(edited, item))) return false;
  edited.items = [
    ...edited.items.filter((item) => !removed.some((each) => isSame(each, item))),
    ...next.items.filter((item) => lacks(base, item) && lacks(edited, item)),
  ];
  return true;
}

/** Changes `edited` in place, and returns the paths at which both sides had changed something. */
function mergeMap(base: YAMLMap | undefined, edited: YAMLMap, next: YAMLMap, path: readonly unknown[]): string[] {
  return [...new Set([...(base ? keysOf(base) : []), ...keysOf(next)])].flatMap((key) => {
    const [old, own, now] = [base, edited, next].map((map): unknown => map?.get(key, true));
    if (isSame(old, now) || isSame(own, now)) return [];
    const at = [...path, key];
    const isEdited = !isSame(old, own);
    if (isEdited && isMap(own) && isMap(now)) return mergeMap(isMap(old) ? old : undefined, own, now, at);
    if (isEdited && isSeq(old) && isSeq(own) && isSeq(now) && mergeList(old, own, now)) return [];
    // Unedited parts may still have the user's comments.
    if (!isEdited && isMap(old) && isMap(own) && isMap(now)) return mergeMap(old, own, now, at);
    if (now === undefined) edited.delete(key);
    else if (own === undefined) edited.items.push(next.items[keysOf(next).indexOf(key)]!);
    else edited.set(key, now);
    return isEdited ? [at.join('.')] : [];
  });
}

/**
 * Makes the changes between two conversions in the user's version of the first. Where both have changed the same key, the
 * conversion wins, because it follows a decision. Undefined if the user's version isn't valid YAML.
 */
export function keepEdits(base: string, edited: string, next: string): Merged | undefined {
  if (edited === base || edited.trim() === '') return { text: next, replaced: [] };
  if (next === base) return { text: edited, replaced: [] };
  const [own, old, now] = [parse(edited), parse(base).contents, parse(next).contents];
  if (own.errors.length > 0 || !isMap(own.contents) || !isMap(now)) return undefined;
  const replaced = mergeMap(isMap(old) ? old : undefined, own.contents, now, []);
  try {
    return { text: own.toString({ lineWidth: 0, singleQuote: true, nullStr: '', directives: false }), replaced };
  } catch {
    // An alias has lost its anchor.
    return undefined;
  }
}
