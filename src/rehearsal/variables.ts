import { givenBy, variablesOf, type Beside } from './supply/index.ts';

/** A variable without a value in the shell that deploys, and the value that it gets here. */
export interface AssumedVariable {
  readonly name: string;
  readonly value: string;
  /** Whether the rehearsal made the value up. Otherwise it comes from the user's files, such as `.env`. */
  readonly isGuessed: boolean;
}

export interface FilledVariables {
  /** All variables that the files use. */
  readonly values: Readonly<Record<string, string>>;
  readonly assumed: readonly AssumedVariable[];
}

/**
 * Values for the variables of stack files. Those that the shell lacks get one from `.env` or an example of it beside the
 * file, or a likely one.
 */
export function fillVariables(
  texts: readonly string[],
  given: Readonly<Record<string, string>>,
  beside: readonly Beside[],
): FilledVariables {
  const text = texts.join('\n');
  const used = variablesOf(text, {});
  const own = Object.fromEntries(Object.entries(given).filter(([name]) => Object.hasOwn(used, name)));
  const fromFiles = givenBy(text, beside);
  const values = { ...variablesOf(text, fromFiles), ...own };
  const assumed = Object.entries(values).filter(([name]) => !Object.hasOwn(own, name) && Object.hasOwn(used, name));
  return {
    values,
    assumed: assumed.map(([name, value]) => ({ name, value, isGuessed: !Object.hasOwn(fromFiles, name) })),
  };
}
