import { OutputFolder } from '../publish/output-folder.ts';
import { writeSite } from '../publish/write-site.ts';
import { fail, readOptions } from './options.ts';
import { readCourse, requireToolkit, siteOf, unlessMistaken } from './own-course.ts';

const usage = `usage: swarmbox build [COURSE] [OPTIONS]
  Writes a course's static site, which any web server can serve from any folder.
  COURSE         the folder with course.yaml (the current one)
  --out FOLDER   where to write it (site)
  --url URL      the site's public address, for the sitemap and for link previews
  Exits with 1 and writes nothing if the course has mistakes.`;

const { positionals, values } = readOptions(usage, {
  allowPositionals: true,
  options: { out: { type: 'string', default: 'site' }, url: { type: 'string' } },
});
if (positionals.length > 1 || values.out === '') fail(usage);
const [folder = '.'] = positionals;

function addressOf(url: string): URL {
  if (!/^https?:\/\//.test(url) || !URL.canParse(url)) fail(`--url must begin with https:// or http://, not "${url}"`);
  const { origin, pathname } = new URL(url);
  return new URL(pathname.replace(/\/*$/, '/'), origin);
}

const address = values.url === undefined ? undefined : addressOf(values.url);
const editions = await readCourse(folder);
const out = new OutputFolder(values.out);
const { problem } = out;
if (problem !== undefined) fail(problem);
const toolkit = await requireToolkit();
const site = siteOf(folder, editions, toolkit, address);
const { files, size } = await unlessMistaken(writeSite(site, out.path, toolkit)).catch(
  (error: NodeJS.ErrnoException) => {
    if (error.syscall === undefined) throw error;
    return fail(`The site can't be written to ${out.path}: ${error.message}`);
  },
);
out.replaceList(files);
process.stdout.write(`Wrote ${editions.course.title.en} to ${out.path}: ${size}\n`);
