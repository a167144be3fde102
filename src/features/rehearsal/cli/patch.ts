import { readFileSync, statSync, writeFileSync } from 'node:fs';
import { dirname, isAbsolute, relative, resolve, sep } from 'node:path';
import type { Fix, Rehearsal } from '../model/index.ts';
import { terminalText } from '../../../text/escape.ts';
import { fail } from '../../../cli/options.ts';
import { shellWord } from '../../../shell/shell-word.ts';
import { markedEncoding } from '../../../text/text-file.ts';

/* `swarmbox rehearse --patch`: adapts the rehearsal's diff, which has only the names of files, to the files on disk. */

function isInside(folder: string, file: string): boolean {
  const path = relative(folder, file);
  return !isAbsolute(path) && path.split(sep)[0] !== '..';
}

/** Where `git apply` must run. It refuses paths that lead out of its folder. */
function folderFor(files: readonly string[]): string {
  const hasAll = (folder: string): boolean => files.every((file) => isInside(folder, file));
  let folder = hasAll('.') ? process.cwd() : dirname(resolve(files[0] ?? '.'));
  while (!hasAll(folder) && folder !== dirname(folder)) folder = dirname(folder);
  return folder;
}

const markOf = (file: string) => (statSync(file).isFile() ? markedEncoding(readFileSync(file)) : undefined);

/** Restores the byte-order mark on both sides of a hunk that starts at the file's first line. */
function withMark(hunks: string): string {
  if (!/^@@ -1[, ]/.test(hunks)) return hunks;
  return hunks.replace(/^[ -]/m, '$&\ufeff').replace(/^[ +]\ufeff?/m, (start) => `${start.slice(0, 1)}\ufeff`);
}

/** Lines that name the fixes that a patch lacks. */
function missingFrom({ notInPatch = [] }: Fix): string[] {
  if (notInPatch.length === 0) return [];
  return [
    'The patch leaves out these fixes, because it would show hidden values or comments. Add --show-values to include them:',
    ...notInPatch.map(({ en }) => `- ${en}`),
  ];
}

/**
 * Writes the rehearsed fixes as a patch, which is empty if there are none. Returns lines that say what to do next.
 *
 * @param paths the stack files on disk, by their names in the rehearsal
 */
export function writePatch(
  target: string,
  { fix, findings }: Pick<Rehearsal, 'fix' | 'findings'>,
  paths: ReadonlyMap<string, string>,
): string[] {
  const save = (patch: string, ...hints: string[]): string[] => {
    try {
      writeFileSync(target, patch);
    } catch (error) {
      fail(terminalText(`${target}: ${(error as Error).message}`));
    }
    return hints;
  };
  if (!fix) return save('', `There are no fixes, so ${target} is empty.`);
  if (fix.patch === '')
    return save(
      '',
      `${target} is empty, because the patch would show hidden values or comments. Add --show-values to get it.`,
    );
  const diffs = fix.patch.split(/^(?=--- a\/.*\n\+\+\+ b\/)/m).map((diff) => {
    const [header = '', name = ''] = /^--- a\/(.*?)\t?\n.*\n/.exec(diff) ?? [];
    const file = paths.get(name) ?? name;
    return { file, mark: markOf(file), hunks: diff.slice(header.length) };
  });
  const wide = diffs.find(({ mark }) => mark?.startsWith('utf-16'));
  if (wide) return save('', `${target} is empty, because git can't patch UTF-16. Save ${wide.file} as UTF-8.`);
  const cr = diffs.find(({ file }) => statSync(file).isFile() && /\r(?!\n)/.test(readFileSync(file, 'utf8')));
  if (cr) return save('', `${target} is empty, because git can't patch lines that end in CR. Save ${cr.file} with LF.`);
  const folder = folderFor(diffs.map(({ file }) => file));
  const patch = diffs.map(({ file, mark, hunks }) => {
    const path = relative(folder, file).replaceAll(sep, '/');
    // A tab ends a path that has spaces.
    const label = path.includes(' ') ? `${path}\t` : path;
    return `--- a/${label}\n+++ b/${label}\n${mark ? withMark(hunks) : hunks}`;
  });
  const apply = fix.needsUnidiffZero ? 'apply --unidiff-zero' : 'apply';
  const command =
    folder === process.cwd()
      ? `git ${apply} ${shellWord(target)}`
      : `git -C ${shellWord(folder)} ${apply} ${shellWord(resolve(target))}`;
  const summaries = findings.flatMap((each) => (each.fix?.patch ? `- ${each.fix.summary.en}` : []));
  return save(patch.join(''), `To apply the rehearsed fixes, run: ${command}`, ...summaries, ...missingFrom(fix));
}
