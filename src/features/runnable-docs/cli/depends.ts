import { existsSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { nearest } from '../../../text/nearest.ts';
import { needsManager, opensEditor } from '../../../blocks/commands.ts';
import { missedFiles, missingFile } from '../model/missed-files.ts';
import type { Result } from '../model/runner.ts';
import { afterOptions, invocationsIn, leadingDocker, runsDocker } from '../../../shell/invocations.ts';

/* A command may fail only because the test lacks something that a reader would have. */

const missingObject = /no such|not found|nothing found|does not exist|Failed to connect|could not be accessed/i;

const wordsIn = (text: string): string[] => text.match(/\w[\w.-]*\w/g) ?? [];

const pathsIn = (text: string): string[] =>
  text.match(/(?<=^|[\s=])[\w./-]+\.(?:ya?ml|sh|json|conf|toml|env)(?!\S)/g) ?? [];

/** What a command may have named: its words without the program, Docker's subcommands and flags. */
function namesIn(text: string): string[] {
  const words = invocationsIn(text.replace(/<[^>]*>/g, '')).flatMap(({ args, writes, docker }) => [
    ...(docker?.words ?? args),
    ...writes,
  ]);
  return wordsIn(words.map((word) => word.replace(/^--?[\w-]+/, '')).join(' '));
}

/** The folder that a line creates, if all it does is clone a repository into one. */
function clonedFolder(typed: string): string | undefined {
  const [only, ...others] = /[<$[{]/.test(typed) ? [] : invocationsIn(typed);
  if (only?.program !== 'git' || only.args[0] !== 'clone' || others.length > 0) return undefined;
  const operands = afterOptions(only.args.slice(1), /^(?:-b|--branch|--depth)$/);
  const folder = basename(operands.at(-1) ?? '', '.git');
  return operands.length <= 2 && /^\w[\w.-]*$/.test(folder) && operands.every((each) => !each.startsWith('-'))
    ? folder
    : undefined;
}

/** Whether a command that has failed was to write the file that a later one misses. */
export function failedToWrite({ command, typed }: Result, later: Result): boolean {
  const written = command && !command.file ? invocationsIn(typed).flatMap(({ writes }) => writes) : [typed];
  return missedFiles(later).some((missed) => written.some((path) => basename(path) === basename(missed)));
}

/** Whether a command may have failed only because an earlier one wasn't carried out. */
export function mayDependOn({ typed, output }: Result, skipped: Result): boolean {
  if (/does not have a previous spec/.test(output)) return runsDocker(skipped.typed, 'service update', 'stack deploy');
  const name = leadingDocker(skipped.typed)?.name ?? '';
  if (name === 'login') return /denied|unauthorized|no basic auth/i.test(output);
  const onlyUses = /\b(?:rmi?|ls|ps|images|inspect|logs|update|scale|exec)$/.test(name);
  if (onlyUses || (needsManager(typed) && name === 'run')) return false;
  const clone = clonedFolder(skipped.typed);
  if (clone !== undefined) return missingFile.test(output) && wordsIn(output).includes(clone);
  const makesFiles = /\b(?:curl|wget)\b|(?<!\S)>/.test(skipped.typed) || opensEditor(skipped.typed);
  const sharesFile = pathsIn(typed).some((path) => skipped.typed.includes(path.replace(/^\.\//, '')));
  const makesFolders = /^(?:sudo +)?(?:git|cd|cp|scp|mkdir|mount)\b|\b(?:tar|unzip) /.test(skipped.typed);
  if ((makesFolders && missingFile.test(output)) || (makesFiles && sharesFile)) return true;
  // A script may have created anything.
  if (/^(?:sudo +)?(?:(?:ba)?sh +)?\S+\.sh\b/.test(skipped.typed) && missingObject.test(output)) return true;
  if (/^curl: \(7\)|service:? \w+_\w/m.test(output) && runsDocker(skipped.typed, 'stack deploy', 'compose'))
    return true;
  const complaints = output.split('\n').filter((line) => missingFile.test(line) || missingObject.test(line));
  const missing = wordsIn(complaints.join(' ')).filter((word) => wordsIn(typed).includes(word));
  // The services of a stack begin with its name.
  return namesIn(skipped.typed).some((name) => missing.some((word) => word === name || word.startsWith(`${name}_`)));
}

/** A missed file that the page shows with VitePress's `<<<` or MkDocs's `--8<--`. */
export function includedFile(result: Result, pageText: string): string | undefined {
  const included = pageText.match(/(?<=^[ \t]*(?:<<<|--8<--) +["']?)[^\s"'{#]+/gm) ?? [];
  return included.find((path) => missedFiles(result).some((missed) => basename(missed) === basename(path)));
}

/** A file that a command has missed, and that is beside the page or in the current folder. */
export function fileOnDisk(result: Result, page: string): { file: string; folder: string } | undefined {
  return missedFiles(result)
    .flatMap((file) => [dirname(page), '.'].map((folder) => ({ file, folder })))
    .find(({ file, folder }) => existsSync(join(folder, file)));
}

const shellVariables = 'HOME PWD OLDPWD USER LOGNAME UID EUID PATH SHELL TERM LANG HOSTNAME RANDOM SECONDS'.split(' ');

/** Where the shell expands no variables: in a here-document with a quoted delimiter, in single quotes, after a backslash. */
const literalText = /<<-? *['"\\]\w+[^]*|'[^']*'|\\\$/g;

/**
 * A variable in a command that the reader is meant to have set.
 * @param script the commands of the pages. A name that resembles one of their variables is a typo
 */
export function unsetVariable({ typed }: Result, script: string): string | undefined {
  const assigned = [...(script.match(/\b\w+(?==)|(?<=\b(?:for|read(?: -\w+)*) )\w+/g) ?? []), ...shellVariables];
  const used = typed.replace(literalText, '').match(/(?<=\$\{?)[A-Za-z_]\w+\b(?!:?-)/g) ?? [];
  return used.find((name) => !assigned.includes(name) && nearest(name, assigned) === undefined);
}
