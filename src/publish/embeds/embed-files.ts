import { createHash } from 'node:crypto';
import { existsSync, readFileSync } from 'node:fs';
import { join, relative, sep } from 'node:path';
import { filesIn } from '../../course/files/files-in.ts';
import { withoutSite } from '../../embed/build/without-site.ts';
import { nearest } from '../../text/nearest.ts';
import { incidentFolder } from '../../ui/embedded/frame-page.ts';
import { siteFolder } from '../toolkit.ts';

/** Frames refer to their files by this path, so it's the same in every copy. */
export const embedFolder = 'embed/v1';

/** Each list leaves out what it doesn't name. */
export interface Selection {
  /** The IDs of lessons and challenges, and `on-call` for incidents. Exercises and Run buttons need none. */
  readonly lessons?: readonly string[] | undefined;
  /** `en`, `ko` or both. With only one, labs use it on every page. */
  readonly languages?: readonly string[] | undefined;
}

/** What a site adds to our lessons. A lesson of its own takes the place of ours of the same name. */
export interface OwnFiles {
  /** By their paths below `embedFolder`. */
  readonly files: ReadonlyMap<string, Buffer>;
  /** The IDs of its lab files. */
  readonly labs: readonly string[];
  /** Whether a lesson has no files because of its mistakes. */
  readonly isBroken: (lesson: string) => boolean;
}

const languages = ['en', 'ko'];
/** Only the site's own pages and SCORM packages load these. */
const siteOnly = ['tools.js', 'preview.js', 'package.js', 'player.js'];

const languageOf = (file: string): string | undefined => /^(?:texts\/)?(en|ko)\//.exec(file)?.[1];

/** The lesson that a file below `embedFolder` belongs to; undefined if all labs share it. */
export function lessonOf(file: string): string | undefined {
  if (file.startsWith('incident')) return incidentFolder;
  const [, script, folder] = /^(?:lessons|texts)\/.*?([^/]+)\.js$|^[^/]+\/([^/]+)\//.exec(file) ?? [];
  return folder ?? script;
}

function checkNames(kind: string, names: readonly string[], known: readonly string[]): void {
  const unknown = names.find((name) => !known.includes(name));
  if (unknown === undefined) return;
  const meant = nearest(unknown, known, { loose: true });
  const help = meant === undefined ? `Choose from: ${known.join(', ')}` : `Did you mean "${meant}"?`;
  throw new Error(`There is no ${kind} "${unknown}". ${help}`);
}

/**
 * What another site needs to show labs without our site: a reader for each file, by its path below `embedFolder`.
 * @throws Error if the selection names something that doesn't exist
 */
export function embedFiles(
  selection: Selection = {},
  own?: Omit<OwnFiles, 'isBroken'>,
  site = siteFolder,
): Map<string, () => Buffer> {
  const folder = join(site, embedFolder);
  if (!existsSync(join(folder, 'en')))
    throw new Error(`The site hasn't been built yet (${site}). Run npm run build first.`);
  const all = filesIn(folder).map((path) => relative(folder, path).replaceAll(sep, '/'));
  const known = [...new Set(all.flatMap((file) => (languageOf(file) && lessonOf(file)) ?? []))].sort();
  const { lessons = known, languages: wanted = languages } = selection;
  checkNames('lesson', lessons, known);
  checkNames('language', wanted, languages);
  const [only, ...others] = new Set(wanted);
  if (only === undefined) throw new Error(`Name at least one language: ${languages.join(', ')}`);

  const isIn = (name: string | undefined, names: readonly string[]): boolean =>
    name === undefined || names.includes(name);
  const ownFiles = own?.files ?? new Map<string, Buffer>();
  const ownIds = [...new Set([...(own?.labs ?? []), ...[...ownFiles.keys()].flatMap((file) => lessonOf(file) ?? [])])];
  const ours = lessons.filter((id) => !ownIds.includes(id));
  // All frames of a copy get one version, so that a reader of several labs downloads the emulator only once.
  const hash = createHash('sha256').update(readFileSync(join(folder, 'en/index.html')));
  for (const content of ownFiles.values()) hash.update(content);
  const version = ownFiles.size > 0 ? hash.digest('hex').slice(0, 8) : undefined;
  const read = (file: string): Buffer => {
    const content = ownFiles.get(file) ?? readFileSync(join(folder, file));
    if (file.endsWith('.html'))
      return Buffer.from(withoutSite(content.toString(), { lessons: ours, own: ownIds, withText: own?.labs, version }));
    if (file === 'embed.js' && others.length === 0)
      return Buffer.from(`self.swarmboxLocale="${only}";${content.toString()}`);
    return content;
  };
  const files = [
    ...all.filter((file) => !siteOnly.includes(file) && isIn(lessonOf(file), ours)),
    ...ownFiles.keys(),
  ].filter((file) => isIn(languageOf(file), wanted));
  return new Map([
    ...files.map((file) => [file, () => read(file)] as const),
    ['licenses.txt', () => readFileSync(join(site, 'licenses.txt'))],
  ]);
}
