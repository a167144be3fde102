import { relative, sep } from 'node:path';
import { OutputFolder } from '../../publish/output-folder.ts';
import { publicAddress } from '../../publish/public-address.ts';
import { makeSite, writeSite } from '../../publish/write-site.ts';
import { fail, readOptions } from '../../cli/options.ts';
import { ProgressLine } from '../../cli/progress-line.ts';
import { uninterrupted } from '../../cli/uninterrupted.ts';
import { readCourse, requireToolkit, siteOf, unlessMistaken } from '../shared/own-course.ts';
import { proveLessons } from '../shared/prove-course.ts';

const usage = `usage: swarmbox build [COURSE] [OPTIONS]
  Builds a course as a static site that you can host on any web server, under any path.
  COURSE         a course's folder, or the folder of a single lesson (default: the current folder)
  --out FOLDER   output folder (default: site)
  --url URL      the site's public URL, used for the sitemap and link previews
  If the course has errors, writes nothing and exits with status 1.
  A lesson that \`swarmbox prove\` rejects only gets a warning.`;

const { positionals, values } = readOptions(usage, {
  allowPositionals: true,
  options: { out: { type: 'string', default: 'site' }, url: { type: 'string' } },
});
if (positionals.length > 1 || values.out === '') fail(usage);
const [folder = '.'] = positionals;

const address = publicAddress(values.url ?? '');
if (values.url !== undefined && !address) fail(`--url must start with https:// or http://, not "${values.url}"`);
const progress = new ProgressLine();
progress.show('Reading the course');
const editions = await readCourse(folder);
const out = new OutputFolder(values.out);
const { problem } = out;
if (problem !== undefined) fail(problem);
const [topFolder = ''] = relative(folder, out.path).split(sep);
if ([...editions.course.references.keys(), 'guide', 'challenges'].includes(topFolder))
  fail(`${out.path} is inside one of the course's lessons. Choose another folder with --out.`);
if (topFolder === 'files')
  fail(`${out.path} is where the course keeps the files for its hosts. Choose another folder with --out.`);
const isProven = await proveLessons(editions.course, progress, folder);
const toolkit = await requireToolkit();
const site = siteOf(folder, editions, toolkit, address);
try {
  const made = await unlessMistaken(makeSite(site, (count) => progress.show("Making the site's files", count)));
  progress.show('Writing the site');
  const size = await uninterrupted(async () => {
    const written = await writeSite(made, out.path, toolkit);
    out.replaceList(written.files);
    return written.size;
  });
  process.stdout.write(`Wrote ${editions.course.title.en} to ${out.path}: ${size}\n`);
  if (!isProven)
    process.stderr.write('Warning: learners will run into the problems above. Fix them before you publish.\n');
} catch (error) {
  const { syscall, message } = error as NodeJS.ErrnoException;
  if (syscall === undefined) throw error;
  fail(`Can't write the site to ${out.path}: ${message}`);
}
