import { join } from 'node:path';
import { fail, readOptions } from '../../cli/options.ts';
import { embedFiles, embedFolder } from '../../publish/embeds/embed-files.ts';
import { OutputFolder } from '../../publish/output-folder.ts';
import { writeFiles } from '../../publish/write-site.ts';

const usage = `usage: swarmbox embed FOLDER [OPTIONS]
  Writes the files that <swarm-lab> and Run buttons need to FOLDER/${embedFolder}, for your site to serve.
  FOLDER           where your site generator keeps static files, such as static or docs
  --lessons IDS    only these lessons and challenges, separated by commas (default: all)
                   on-call stands for incidents. Exercises and Run buttons need no lesson: --lessons none
  --lang LANG      only en or ko (default: both)
  Run it again after an upgrade. It removes only files that it has written itself.`;

const { positionals, values } = readOptions(usage, {
  allowPositionals: true,
  options: { lessons: { type: 'string', multiple: true }, lang: { type: 'string', multiple: true } },
});
const [folder] = positionals;
if (!folder || positionals.length > 1) fail(usage);

const listed = (given: string[] | undefined): string[] | undefined =>
  given
    ?.join()
    .split(/[\s,]+/)
    .filter(Boolean);
const out = new OutputFolder(join(folder, embedFolder));
try {
  const lessons = listed(values.lessons)?.filter((id) => id !== 'none');
  const files = [...embedFiles({ lessons, languages: listed(values.lang) })].map(
    ([file, read]) => [file, read()] as const,
  );
  if (out.hasOtherFiles)
    fail(`${out.path} has files that \`swarmbox embed\` didn't write. Remove them, or name another folder.`);
  writeFiles(out.path, files);
  out.replaceList(files.map(([file]) => file));
  const megabytes = files.reduce((sum, [, content]) => sum + content.length, 0) / 1e6;
  process.stdout.write(
    `Wrote ${files.length} files (${megabytes.toFixed(1)} MB) to ${out.path}\n` +
      `Load embed.js from there in your pages. If ${folder} is served as /, that's:\n` +
      `  <script src="/${embedFolder}/embed.js" async></script>\n`,
  );
} catch (error) {
  const { syscall, message } = error as NodeJS.ErrnoException;
  fail(syscall === undefined ? message : `Can't write to ${out.path}: ${message}`);
}
