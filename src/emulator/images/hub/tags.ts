/* Finds the tags of a repository, and the image that each tag names. data/README.md explains the rules. */

export interface TagRules {
  /** Versions and names. A word that is no version is a tag by itself. */
  readonly releases?: string;
  readonly loose?: boolean;
  readonly whole?: boolean;
  readonly wholeFrom?: number;
  readonly exact?: boolean;
  readonly v?: string;
  readonly pre?: string;
  readonly next?: string;
  readonly variants?: string;
  readonly names?: string;
  /** Names for a version that is not the newest: `{ xenial: '16.04' }`. */
  readonly means?: Readonly<Record<string, string>>;
  readonly form?: string;
  readonly open?: string;
  readonly moved?: string;
}

/** One image of a repository, as its tag describes it. */
export interface Release {
  /** `9.6.24`, without a leading `v`; '' if the tag names no version. */
  readonly version: string;
  /** `alpine`, `slim-bookworm`; '' for the default. */
  readonly variant: string;
}

export interface Tagged {
  readonly release: Release;
  /** All tags of the image, the most exact first. */
  readonly tags: readonly string[];
  /** RFC 3339. */
  readonly created: string;
}

interface Version {
  readonly text: string;
  /** Undefined if the name is a word instead of a version. */
  readonly parts: readonly number[] | undefined;
  /** `2026-08`. */
  readonly month: string;
}

/**
 * The month in which the table's sources were read, and the month of the last release before which a release line
 * counts as ended.
 */
const readIn = '2026-08';
const aliveSince = '2025-09';
/** The number of newer versions that are accepted for an active release line, because the table ages. */
const ahead = 3;

const partsOf = (text: string): number[] | undefined =>
  /^\d+(\.\d+)*$/.test(text) ? text.split('.').map(Number) : undefined;

const versionsOf = ({ releases = '' }: TagRules): Version[] =>
  releases
    .split(/\s+/)
    .filter((word) => word !== '')
    .map((word) => {
      const [text = '', month = readIn] = word.split('@');
      return { text, parts: partsOf(text), month };
    });

const compare = (a: readonly number[], b: readonly number[]): number => {
  const at = a.findIndex((part, i) => part !== b[i] && b[i] !== undefined);
  return at < 0 ? 0 : (a[at] ?? 0) - (b[at] ?? 0);
};

const begins = (all: readonly number[], first: readonly number[]): boolean => first.every((part, i) => all[i] === part);

/** Whether a version above the known ones may have been released since. */
function isNext(rules: TagRules, versions: readonly Version[], wanted: readonly number[]): boolean {
  const numbered = versions.flatMap(({ parts, month }) => (parts ? [{ parts, month }] : []));
  const alive = numbered.filter(({ month }) => rules.open !== undefined || month >= aliveSince);
  const majors = new Set(numbered.map(({ parts }) => parts[0]));
  const fresh = (rest: readonly number[]): boolean => rest.every((part) => part <= ahead);
  return alive.some(({ parts }) => {
    // The next patches. In a loose line, every part after the first counts as a patch.
    const fixed = rules.loose ? 1 : parts.length - 1;
    const step = (wanted[fixed] ?? 0) - (parts[fixed] ?? 0);
    if (
      wanted.length > fixed &&
      begins(wanted, parts.slice(0, fixed)) &&
      step >= 0 &&
      // If only one version is known, the line may have any number of patches.
      (rules.open !== undefined || step <= ahead * (rules.loose ? 4 : 1))
    )
      return true;
    // The next release line: 1.32 after 1.31, 19 after 18.
    const line = fixed - 1;
    if (line >= 0 && begins(wanted, parts.slice(0, line)) && wanted[line] === (parts[line] ?? 0) + 1)
      return fresh(wanted.slice(line + 1));
    // The tags of this repository are from memory and may be outdated: accept newer major versions.
    const later = (wanted[0] ?? 0) - (parts[0] ?? 0);
    if (rules.open === 'memory' && later > 0 && later < 10) return true;
    // A new major version, if they are frequent.
    return (majors.size > 2 || rules.open !== undefined) && wanted[0] === (parts[0] ?? 0) + 1 && fresh(wanted.slice(1));
  });
}

/** The version that a number names, `9.6` or `9.6.24`; undefined if there is none. */
function numbered(rules: TagRules, versions: readonly Version[], text: string): Version | undefined {
  const exact = versions.find((version) => version.text === text);
  if (exact) return exact;
  const wanted = partsOf(text);
  if (!wanted || rules.exact) return undefined;
  const isWhole = rules.whole ?? (rules.wholeFrom !== undefined && (wanted[0] ?? 0) >= rules.wholeFrom);
  const longer = versions.findLast(({ parts }) => parts && wanted.length < parts.length && begins(parts, wanted));
  if (longer) return isWhole ? undefined : longer;
  const line = versions.filter(
    ({ parts }) =>
      parts &&
      (rules.loose ? parts[0] === wanted[0] : parts.length === wanted.length && begins(parts, wanted.slice(0, -1))),
  );
  const last = line.at(-1);
  // If several versions of a line are listed, as for Ubuntu with two a year, there are no others between them.
  if (last?.parts && compare(wanted, last.parts) < 0) {
    if (!rules.loose && line.length > 1) return undefined;
    return isWhole && wanted.length < last.parts.length ? undefined : { ...last, text };
  }
  if (rules.open !== undefined && versions.every(({ parts }) => !parts || compare(wanted, parts) < 0))
    return { text, parts: wanted, month: '2024-01' };
  return isNext(rules, versions, wanted) ? { text, parts: wanted, month: '2026-10' } : undefined;
}

/** Whether a number is in a range such as `3.4-3.24`, or follows it directly. */
function inRange(text: string, range: string): boolean {
  const [low, high, value] = [...range.split('-'), text].map((part) => partsOf(part.replace(/^0+(?=\d)/, '')));
  if (!low || !high || !value) return false;
  const next = high.map((part, i) => (i === high.length - 1 ? part + 1 : part));
  return compare(value, low) >= 0 && compare(value, next) <= 0;
}

/** Whether a text is one of the words, some of which are ranges: `alpine[3.4-3.24]`. */
function isWord(text: string, words: readonly string[]): boolean {
  return words.some((word) => {
    const [, before = '', range = '', after = ''] = /^([^[]*)\[([^\]]*)\](.*)$/.exec(word) ?? [];
    if (range === '') return word === text;
    if (!text.startsWith(before) || !text.endsWith(after) || text.length <= before.length + after.length) return false;
    return inRange(text.slice(before.length, text.length - after.length), range);
  });
}

const wordsIn = (text = ''): string[] => text.split(' ').filter((word) => word !== '');

/** Whether a suffix has at most one word of each group, in their order. */
function fits(suffix: string, groups: readonly string[]): boolean {
  if (suffix === '') return true;
  return groups.some((group, i) => {
    for (let end = suffix.length; end > 0; end = suffix.lastIndexOf('-', end - 1))
      if (isWord(suffix.slice(0, end), group.split('|')) && fits(suffix.slice(end + 1), groups.slice(i + 1)))
        return true;
    return false;
  });
}

/** The version for the first part of a tag. */
function headed(
  rules: TagRules,
  versions: readonly Version[],
  latest: string | null,
  head: string,
): Version | undefined {
  const none: Version = { text: '', parts: undefined, month: readIn };
  const newest = (): Version =>
    (latest !== null && latest !== 'latest' ? headed(rules, versions, null, latest) : undefined) ??
    versions.at(-1) ??
    none;
  if (head === '' || head === 'latest') return latest === null && head !== '' ? undefined : newest();
  const word = versions.find(({ text, parts }) => !parts && text === head);
  if (word) return word;
  const meant = rules.means?.[head];
  if (meant !== undefined) return headed(rules, versions, latest, meant);
  if (isWord(head, wordsIn(rules.names))) return newest();
  const [, v = '', number = '', rest = ''] = /^(v?)(\d+(?:\.\d+)*)(.*)$/.exec(head) ?? [];
  const hasV = rules.v ?? (rules.open === 'memory' ? 'also' : undefined);
  if (number === '' || (v === '' ? hasV === 'always' : hasV === undefined)) return undefined;
  // Pre-releases and builds of a version: `17rc1`, `8u504`.
  const early = wordsIn(rules.pre).some((letters) => rest.startsWith(letters) && /^[\w.]*$/.test(rest));
  if (rest !== '' && !early) return undefined;
  const found = numbered(rules, versions, number);
  if (found) return rest === '' ? found : { ...found, text: number + rest };
  const coming = early && wordsIn(rules.next).includes(number);
  return coming ? { text: number + rest, parts: undefined, month: readIn } : undefined;
}

/** Common suffixes, for images of which only a version is known. */
const usual = 'alpine|slim|debian|ubuntu|amd64|arm64|arm64v8|arm32v7|armhf|arm';

/** Splits a tag into a version or name, and a suffix. */
function split(rules: TagRules, latest: string | null, tag: string): (Version & { variant: string }) | undefined {
  const versions = versionsOf(rules);
  const groups = wordsIn(rules.variants ?? (rules.open === 'memory' ? usual : ''));
  for (let end = tag.length; end > 0; end = tag.lastIndexOf('-', end - 1)) {
    const variant = tag.slice(end + 1);
    const head = tag.slice(0, end);
    // The newest image of a variant has only the suffix as its tag: `alpine`, not `latest-alpine`.
    if (head === 'latest' && variant !== '') continue;
    const version = fits(variant, groups) && headed(rules, versions, latest, head);
    if (version) return { ...version, variant };
  }
  if (fits(tag, groups)) return { ...(headed(rules, versions, latest, '') as Version), variant: tag };
  if (rules.form === undefined || !new RegExp(`^(?:${rules.form})$`).test(tag)) return undefined;
  return { text: /\d+(\.\d+)*/.exec(tag)?.[0] ?? '', parts: undefined, month: readIn, variant: '' };
}

/** The image that a tag names; undefined if the repository never had such a tag. */
export function taggedAs(rules: TagRules, latest: string | null, tag: string): Tagged | undefined {
  // Only the existence of its tags is known.
  const unknown = versionsOf(rules).length === 0 && rules.form === undefined && rules.names === undefined;
  const found =
    split(rules, latest, tag) ??
    (unknown && tag !== 'latest'
      ? { text: /\d+(\.\d+)*/.exec(tag)?.[0] ?? '', month: readIn, variant: '', parts: undefined }
      : undefined);
  if (!found) return undefined;
  const { text, variant, month } = found;
  const parts = text.split('.');
  const shorter = partsOf(text) ? parts.map((_, i) => parts.slice(0, parts.length - i).join('.')) : [text];
  const marked = shorter.flatMap((name) => (rules.v === undefined || !/^\d/.test(name) ? [name] : [`v${name}`, name]));
  const names = [...marked, 'latest']
    .filter((name) => name !== '')
    .map((name) => (variant === '' ? name : name === 'latest' ? variant : `${name}-${variant}`));
  const same = names.filter((name) => {
    const other = split(rules, latest, name);
    return other?.text === text && other.variant === variant;
  });
  return { release: { version: text, variant }, tags: [...new Set([...same, tag])], created: `${month}-15T00:00:00Z` };
}

/** The tags in a repository's list. Tags with suffixes are left out, because there are too many. */
export function tagsOf(rules: TagRules, latest: string | null): string[] {
  const names = versionsOf(rules).map(({ text, parts }) => (rules.v === 'always' && parts ? `v${text}` : text));
  const plain = wordsIn(rules.names).filter((name) => !name.includes('['));
  const all = [...names, ...plain, ...(latest === null ? [] : ['latest'])];
  return [...new Set(all.flatMap((name) => taggedAs(rules, latest, name)?.tags ?? []))];
}
