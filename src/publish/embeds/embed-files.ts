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

const languages = ['en', 'ko'];
/** Only the site's own pages and SCORM packages load these. */
const siteOnly = ['tools.js', 'preview.js', 'package.js', 'player.js'];

const languageOf = (file: string): string | undefined => /^(?:texts\/)?(en|ko)\//.exec(file)?.[1];

function lessonOf(file: string): string | undefined {
  if (file.startsWith('incident')) return incidentFolder;
  const [, folder, script] = /^(?:en|ko|experiments)\/([^/]+)\/|^(?:lessons|texts)\/.*?([^/]+)\.js$/.exec(file) ?? [];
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
 * What another site needs to show our labs without our site: a reader for each file, by its path below `embedFolder`.
 * @throws Error if the selection names something that doesn't exist
 */
export function embedFiles(selection: Selection = {}, site = siteFolder): Map<string, () => Buffer> {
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
  const read = (file: string): Buffer => {
    const content = readFileSync(join(folder, file));
    if (file.endsWith('.html')) return Buffer.from(withoutSite(content.toString(), lessons));
    if (file === 'embed.js' && others.length === 0)
      return Buffer.from(`self.swarmboxLocale="${only}";${content.toString()}`);
    return content;
  };
  const files = all.filter(
    (file) => !siteOnly.includes(file) && isIn(lessonOf(file), lessons) && isIn(languageOf(file), wanted),
  );
  return new Map([
    ...files.map((file) => [file, () => read(file)] as const),
    ['licenses.txt', () => readFileSync(join(site, 'licenses.txt'))],
  ]);
}
