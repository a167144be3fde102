import type { Release } from '../ui/offline/protocol.ts';

/* Decides which files of an offline copy only some visitors need. */

/** Large files, with the pages in each language that need them. */
const rarelyNeeded: readonly (readonly [files: RegExp, pages: readonly string[]])[] = [
  [/^embed\/v1\/(?:tools|emulator)\.js$/, ['rehearse/', 'workshop/']],
  [/^[^/]+\/docs\/images\//, ['docs/']],
];

const hangul = /\p{Script=Hangul}/gu;

/** A font file that browsers only fetch for certain characters. */
interface FontSubset {
  readonly path: string;
  /** Code points, each range from its first to its last. */
  readonly ranges: readonly (readonly [number, number])[];
}

/**
 * The parts of a release: each language with its fonts, and the rarely needed files.
 * @param contents by path in the site, as in `Release.files`
 */
export function partsOf(contents: ReadonlyMap<string, Buffer>): Release['parts'] {
  const paths = [...contents.keys()];
  const textOf = (some: readonly string[]): string[] => some.map((path) => contents.get(path)!.toString());
  const bundled = (extension: string): string[] =>
    textOf(paths.filter((path) => path.startsWith('_astro/') && path.endsWith(extension)));
  const subsets = bundled('.css').flatMap(subsetsIn);
  const parts: Record<string, string[]> = {};
  for (const folder of paths.filter((path) => /^[^/]+\/$/.test(path))) {
    const language = folder.slice(0, -1);
    const own = paths.filter(
      (path) =>
        [folder, `lessons/${folder}`, `embed/v1/${folder}`, `search/${language}.json`].some((start) =>
          path.startsWith(start),
        ) && !rarelyNeeded.some(([files]) => files.test(path)),
    );
    // The scripts have the interface's words in both languages.
    const words = language === 'ko' ? bundled('.js').map((code) => code.match(hangul)?.join('') ?? '') : [];
    const texts = [...textOf(own.filter((path) => /(?:\/|\.json)$/.test(path))), ...words];
    parts[folder] = [...own, ...fontsFor(texts, subsets).filter((path) => contents.has(path))];
    for (const [files, pages] of rarelyNeeded)
      for (const page of pages.filter((each) => contents.has(folder + each)))
        parts[folder + page] = paths.filter((path) => files.test(path));
  }
  // No page's path starts like this, so a font or a large file that no page needs is never stored.
  parts['_astro/'] = [
    ...subsets.map(({ path }) => path).filter((path) => contents.has(path)),
    ...paths.filter((path) => rarelyNeeded.some(([files]) => files.test(path))),
  ];
  return parts;
}

function subsetsIn(css: string): FontSubset[] {
  return [...css.matchAll(/@font-face\s*\{[^}]*\}/g)].flatMap(([rule]) => {
    const name = /url\(["']?(?:[^)"']*\/)?([^/)"']+\.subset\.[^/)"']+)/.exec(rule)?.[1];
    const ranges = [...rule.matchAll(/U\+([\da-f]+)(?:-([\da-f]+))?/gi)].map(
      ([, first = '', last = first]) => [parseInt(first, 16), parseInt(last, 16)] as const,
    );
    return name === undefined || ranges.length === 0 ? [] : [{ path: `_astro/${name}`, ranges }];
  });
}

/** The files that browsers fetch to show some texts. Where ranges overlap, the last rule wins. */
function fontsFor(texts: readonly string[], subsets: readonly FontSubset[]): string[] {
  // Every language needs ASCII, and looking only for other characters is much faster.
  const points = new Set(Array.from({ length: 95 }, (_, i) => 0x20 + i));
  for (const text of texts) for (const char of text.match(/\P{ASCII}/gu) ?? []) points.add(char.codePointAt(0)!);
  const needed = [...points].flatMap(
    (point) =>
      subsets.findLast(({ ranges }) => ranges.some(([first, last]) => first <= point && point <= last))?.path ?? [],
  );
  return [...new Set(needed)];
}
