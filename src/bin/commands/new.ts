import { randomBytes } from 'node:crypto';
import { copyFileSync, existsSync, readdirSync, readFileSync, statSync } from 'node:fs';
import { basename, join, relative, resolve, sep } from 'node:path';
import { packageFolder } from '../../cli/package-folder.ts';
import { withPublishedNames } from '../../cli/published-names.ts';
import { filesIn } from '../../course/files/files-in.ts';
import { isTextFile } from '../../course/files/names.ts';
import { slugOf } from '../../embed/scorm/names.ts';
import { localeOf } from '../../i18n/text.ts';
import { siteFolder } from '../../publish/toolkit.ts';
import { writeFiles } from '../../publish/write-site.ts';
import { installSource } from '../shared/install-source.ts';
import { fail, readOptions } from '../../cli/options.ts';

const usage = `usage: swarmbox new FOLDER [OPTIONS]
  Creates a starter course with two lessons, a README and a workflow that publishes it to GitHub Pages.
  --title TEXT   the course's title (default: based on the folder's name)
  --lang LANG    the language you'll write in, such as ko, de or pt-BR (default: en)`;

const { positionals, values } = readOptions(usage, {
  allowPositionals: true,
  options: { title: { type: 'string' }, lang: { type: 'string', default: 'en' } },
});
const [folder] = positionals;
if (!folder || positionals.length > 1) fail(usage);
const { lang } = values;
if (!isTextFile(`${lang}.mdx`)) fail(`--lang must be a language code such as en, ko or pt-BR, not "${lang}"`);
// Countries' codes are a common slip, and would get neither the language's fonts nor its plurals.
if (/^[a-z]{2}$/.test(lang) && !new Intl.DisplayNames('en', { type: 'language', fallback: 'none' }).of(lang)) {
  const { language } = new Intl.Locale('und', { region: lang }).maximize();
  process.stderr.write(`Warning: no language has the code "${lang}". Did you mean "${language}"?\n`);
}
if (values.title?.trim() === '') fail('--title must not be empty');
if (existsSync(folder) && (!statSync(folder).isDirectory() || readdirSync(folder).some((name) => name !== '.git')))
  fail(`${folder} already exists and isn't an empty folder. Choose another name.`);

/** Two folders above this file, both here and in the package. */
const starter = join(packageFolder, 'starter');
const name = basename(resolve(folder));
const source = installSource();
const tarball = 'swarmbox.tgz';
const sampleTexts = {
  en: { description: 'Hands-on Docker Swarm lessons that run in your browser.', part: 'Getting started' },
  ko: { description: '브라우저에서 직접 실습하며 배우는 Docker Swarm 수업이에요.', part: '시작하기' },
};
const placeholders: Readonly<Record<string, string>> = {
  ...sampleTexts[localeOf(lang)],
  title: values.title?.trim() ?? name.replaceAll(/[-_]+/g, ' ').replace(/^./, (first) => first.toUpperCase()),
  // Two courses on one origin must not share an ID, even if their folders have the same name.
  id: `${slugOf(name) || 'course'}-${randomBytes(2).toString('hex')}`,
  package: source && 'address' in source ? source.address : `./${tarball}`,
};

/** A file of the starter under its new name, or nothing if it is a text in another language. */
function copyOf(path: string): [string, string][] {
  const file = relative(starter, path).replaceAll(sep, '/');
  if (file.endsWith('.mdx') && basename(file) !== `${localeOf(lang)}.mdx`) return [];
  // In YAML, values are quoted.
  const text = (value: string): string => (/\.ya?ml$/.test(file) ? JSON.stringify(value) : value);
  const content = withPublishedNames(readFileSync(path, 'utf8')).replaceAll(/([A-Z]+)_PLACEHOLDER/g, (_, key: string) =>
    text(placeholders[key.toLowerCase()]!),
  );
  // npm leaves some names that begin with a dot out of packages.
  return [[file.replace(/^_/, '.').replace(/\w+\.mdx$/, `${lang}.mdx`), content]];
}

const schemas = [join(siteFolder, 'schemas'), join(packageFolder, 'public/schemas')].find(existsSync)!;
try {
  writeFiles(folder, filesIn(starter).flatMap(copyOf));
  writeFiles(
    join(folder, '.schemas'),
    filesIn(schemas).map((path) => [basename(path), readFileSync(path)] as const),
  );
  if (source && 'tarball' in source) copyFileSync(source.tarball, join(folder, tarball));
} catch (error) {
  fail(`Can't write the course to ${folder}: ${(error as Error).message}`);
}

const typed = /^[\w./-]+$/.test(folder) ? folder : JSON.stringify(folder);
const hasInterface = lang.split('-')[0] === localeOf(lang);
const translating = `The site's buttons and labels stay English until you translate them:
  npx --no -- swarmbox translate ${typed} --lang ${lang}
`;
process.stdout.write(`Created "${placeholders['title']}" in ${folder}. Next:
  npx --no -- swarmbox dev ${typed} --open     preview it as you write
  npx --no -- swarmbox prove ${typed}          check that every step can be solved
  npx --no -- swarmbox build ${typed}          build the site
${hasInterface ? '' : translating}${source ? '' : `To publish it on GitHub Pages, first copy Swarmbox's package to ${join(folder, tarball)}.\n`}`);
