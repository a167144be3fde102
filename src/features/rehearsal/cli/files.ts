import { statSync } from 'node:fs';
import { basename, dirname, resolve } from 'node:path';
import { syntaxErrorIn } from '../../../lab/rules/compose-files.ts';
import { largestSource } from '../model/file-sizes.ts';
import { stackName, type Stack } from '../model/index.ts';
import { checkLimits } from '../model/limits.ts';
import { withLineFeeds } from '../model/lines.ts';
import { terminalText } from '../../../text/escape.ts';
import { folderBeside } from './disk-files.ts';
import { fail } from '../../../cli/options.ts';
import { readText } from '../../../cli/read-text.ts';

/* Reads the files that `swarmbox rehearse` is given. One that can't be read ends the program with status 2. */

/** The largest files that are read, in megabytes. */
const limits = { 'stack file': largestSource / 1e6, 'env file': largestSource / 1e6, 'swarm description': 64 } as const;

export function readInput(file: string, kind: keyof typeof limits): string {
  const refuse = (why: string): never => fail(terminalText(`${file}: ${why}`));
  const tooLarge = `This file is larger than ${limits[kind]} MB, the limit for ${kind}s.`;
  const stats = statOf(file);
  if (stats?.isDirectory()) refuse(`This is a folder. Give the path of the ${kind}.`);
  if ((stats?.size ?? 0) > limits[kind] * 1e6) refuse(tooLarge);
  // A pipe, as in `--before <(git show …)`, has no size until it has been read.
  const text = readText(file);
  return text.length > limits[kind] * 1e6 ? refuse(tooLarge) : text;
}

/** Undefined after any error, which reading the file then reports. */
function statOf(file: string) {
  try {
    return statSync(file);
  } catch {
    return undefined;
  }
}

/** A stack, and the paths of its files by their names. Files with the same name in different folders are numbered. */
export function readStack(files: readonly string[]): { stack: Stack; paths: Map<string, string> } {
  const paths = new Map<string, string>();
  for (const file of files) {
    let name = basename(file);
    for (let n = 2; paths.has(name); n++) name = `${n}-${basename(file)}`;
    paths.set(name, file.replace(/^\.\//, ''));
  }
  const read = [...paths].map(([name, file]) => ({ name, text: readInput(file, 'stack file') }));
  return { stack: withLineFeeds({ files: read, beside: folderBeside(dirname(files[0] ?? '')) }), paths };
}

/** The stack that is running. Invalid YAML can't be, and comparing with nothing would let any change pass. */
export function readRunningStack(files: readonly string[]): Stack {
  const { stack, paths } = readStack(files);
  try {
    checkLimits({ stack });
  } catch (error) {
    fail(terminalText(`--before ${(error as Error).message}`));
  }
  for (const { name, text } of stack.files) {
    const error = syntaxErrorIn(text);
    const why = "This isn't valid YAML, so it can't be the version that is running.";
    if (error?.message.startsWith('yaml:')) fail(terminalText(`${paths.get(name) ?? name}:${error.line}: ${why}`));
  }
  return stack;
}

/** The default name of a stack: that of its file, or of the folder if the file has a generic name. */
export function nameOf(file: string): string {
  const own = basename(file).replace(/\.ya?ml$/, '');
  return stackName(/^(compose|stack)|docker-(compose|stack)/.test(own) ? basename(dirname(resolve(file))) : own);
}
