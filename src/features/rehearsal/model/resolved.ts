import { interpolate, substitute } from '../../../lab/rules/compose-files.ts';
import { isPlain, type Plain } from '../../../lab/script/guards.ts';
import { dataOf } from './parse.ts';
import type { StackFile } from './types.ts';

/*
 * Fills in variables with the emulated client's own code. It's for setting up a lab and for finding lines. Rules judge what
 * the client in that lab has read and sent.
 */

export type Variables = Readonly<Record<string, string>>;

const lookupIn = (variables: Variables) => (name: string) =>
  Object.hasOwn(variables, name) ? variables[name] : undefined;

/** One value of a stack file. It stays as it is if the client refuses it. */
export function resolvedText(text: string, variables: Variables): string {
  try {
    return substitute(text, lookupIn(variables));
  } catch {
    return text;
  }
}

/** The content of each file, before validation. It's empty if the client can't read the file or fill in its variables. */
export const resolvedFiles = (files: readonly StackFile[], variables: Variables): Plain[] =>
  files.map(({ text }) => {
    try {
      return interpolate(dataOf(text), lookupIn(variables));
    } catch {
      return {};
    }
  });

/** A mapping in a file that may be invalid; empty if something else is in its place. */
export const mappingIn = (value: unknown): Plain => (isPlain(value) ? value : {});

/** The strings in a value that may be one string or a list. */
export const textsIn = (value: unknown): string[] => [value].flat().filter((each) => typeof each === 'string');

/** The entries of a section such as `services`, file after file. */
export const entriesIn = (contents: readonly Plain[], section: string): [name: string, settings: Plain][] =>
  contents.flatMap((content) =>
    Object.entries(mappingIn(content[section])).map(([name, each]): [string, Plain] => [name, mappingIn(each)]),
  );
