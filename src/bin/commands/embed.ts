import { join } from 'node:path';
import { fail, readOptions } from '../../cli/options.ts';
import { ProgressLine } from '../../cli/progress-line.ts';
import { uninterrupted } from '../../cli/uninterrupted.ts';
import { embedFiles, embedFolder } from '../../publish/embeds/embed-files.ts';
import { labFilesIn } from '../../publish/embeds/lab-files.ts';
import { OutputFolder } from '../../publish/output-folder.ts';
import { writeFiles } from '../../publish/write-site.ts';
import { ownLessons, ownOptions, printFindings } from '../shared/own-labs.ts';

const usage = `usage: swarmbox embed FOLDER [OPTIONS]
  Writes the files that <swarm-lab> and Run buttons need to FOLDER/${embedFolder}, for your site to serve.
  Your own labs, the files named NAME.lab.md, are proved and added. If one fails, it writes nothing and exits with status 1.
  FOLDER           where your site generator keeps static files, such as static or docs
  --lessons IDS    only these of our lessons and challenges, separated by commas (default: all)
                   on-call stands for incidents. Your own labs and Run buttons need none: --lessons none
  --course FOLDER  also add the lessons of this course
  --labs FOLDER    where to look for your labs (default: in and below the current folder)
  --lang LANG      only en or ko (default: both)
  Run it before each build. It removes only files that it has written itself.`;

const { positionals, values } = readOptions(usage, {
  allowPositionals: true,
  options: { ...ownOptions, lessons: { type: 'string', multiple: true }, lang: { type: 'string', multiple: true } },
});
const [folder] = positionals;
if (!folder || positionals.length > 1) fail(usage);

const listed = (given: string[] | undefined): string[] | undefined =>
  given
    ?.join()
    .split(/[\s,]+/)
    .filter(Boolean);
const out = new OutputFolder(join(folder, embedFolder));
const found = labFilesIn(values.labs);
const progress = new ProgressLine();
const own = await ownLessons(values).read(found.files, (root, count) => progress.show(`Proving ${root}`, count));
if (!printFindings({ ...own, warnings: [...found.warnings, ...own.warnings] }, process.stderr)) process.exit(1);
try {
  progress.show('Writing the files');
  const lessons = listed(values.lessons)?.filter((id) => id !== 'none');
  const files = [...embedFiles({ lessons, languages: listed(values.lang) }, own)].map(
    ([file, read]) => [file, read()] as const,
  );
  if (out.hasOtherFiles)
    fail(`${out.path} has files that \`swarmbox embed\` didn't write. Remove them, or name another folder.`);
  await uninterrupted(() => {
    writeFiles(out.path, files);
    out.replaceList(files.map(([file]) => file));
  });
  const megabytes = files.reduce((sum, [, content]) => sum + content.length, 0) / 1e6;
  if (own.labs.length > 0) process.stdout.write(`Proved your labs: ${own.labs.join(', ')}\n`);
  process.stdout.write(
    `Wrote ${files.length} files (${megabytes.toFixed(1)} MB) to ${out.path}\n` +
      `Load embed.js from there in your pages. If ${folder} is served as /, that's:\n` +
      `  <script src="/${embedFolder}/embed.js" async></script>\n`,
  );
} catch (error) {
  const { syscall, message } = error as NodeJS.ErrnoException;
  fail(syscall === undefined ? message : `Can't write to ${out.path}: ${message}`);
}
