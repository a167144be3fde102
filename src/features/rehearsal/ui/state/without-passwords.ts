import { isDistinctive, isPassword } from '../../model/convert/passwords.ts';
import { filePassage, findSecrets } from '../../../../sharing/secrets/index.ts';
import type { Draft } from './draft.ts';
import { examples } from './examples.ts';

/* A draft as it may be stored. */

/** Stands where a password was. The search for secrets knows `left-out` as harmless. */
export const placeholder = 'password-left-out';

/** In characters. A longer description of a swarm takes too long to search. */
const longestSwarm = 200_000;

const assignments = (variables: Draft['variables']): string[] =>
  Object.entries(variables).map(([name, value]) => `${name}=${value}`);

const privateKey = /-----BEGIN [A-Z ]*PRIVATE KEY[^]*?(-----END [A-Z ]*-----|$)/g;
/** A setting on a line of its own, with its value. A quoted one or a block of YAML may go on for more lines. */
const setting =
  /^(( *)(?:- +|export +)?)(["']?)([\w.-]+)(=|: +)("(?:[^"\\]|\\[^])*"|'[^']*'|[|>][+-]?(?:\n(?:\2 +.*)?(?=\n|$))+|.*)/gm;

function masked(text: string, secrets: readonly string[]): string {
  const has = (part: string): boolean => secrets.some((each) => part.includes(each));
  // The search only returns a value's first word, and none of a block.
  const rest = text
    .replace(privateKey, placeholder)
    .replace(setting, (line, lead: string, _, quote: string, name: string, sign: string, value: string) =>
      isPassword(name, value) && (has(value) || /^[|>]/.test(value))
        ? `${lead}${quote}${name}${sign}${placeholder}${quote}${/\n*$/.exec(value)![0]}`
        : line,
    );
  return rest.replace(/.+/g, (line) => {
    if (!has(line)) return line;
    // A password such as `postgres` is also the name of a user and an image, so it only counts where it's used as one.
    const used = findSecrets([{ place: { source: 'other' }, text: line }]).map(({ value }) => value);
    return secrets.reduce((part, secret) => {
      if (isDistinctive(secret)) return part.replaceAll(secret, placeholder);
      if (!used.includes(secret)) return part;
      const inUrl = part.replaceAll(`:${secret}@`, `:${placeholder}@`);
      return inUrl === part ? part.replaceAll(secret, placeholder) : inUrl;
    }, line);
  });
}

/** Has neither a folder's files nor a conversion. Returns the draft itself if nothing had to go. */
export function withoutPasswords(draft: Draft): Draft {
  const { stack, before, swarm, variables, texts, folder, compose } = draft;
  const files = Object.entries(texts).map(([path, text]) => filePassage(path, text));
  const others = [stack, before, ...assignments(variables)].map((text) => filePassage('', text));
  const madeUp = assignments(examples.update.variables);
  const found = findSecrets([...others, ...files], madeUp);
  const secrets = found.flatMap(({ value }) => value || []).sort((a, b) => b.length - a.length);
  const isSwarmSafe = swarm.length <= longestSwarm && findSecrets([filePassage('', swarm)]).length === 0;

  const mask = (text: string): string => masked(text, secrets);
  /** In such a file, the search takes every line for a secret. */
  const isSecretFile = (text: string): boolean => secrets.includes(text.trim().split('\n', 1)[0]!.trim());
  const safe = Object.entries(variables).map(([name, value]): [string, string] => {
    const line = `${name}=${value}`;
    return [name, mask(line) === line ? value : placeholder];
  });
  const stored = {
    ...draft,
    stack: mask(stack),
    before: mask(before),
    swarm: isSwarmSafe ? swarm : '',
    variables: Object.fromEntries(safe),
    texts: Object.fromEntries(
      Object.entries(texts).map(([path, text]) => [path, isSecretFile(text) ? placeholder : mask(text)]),
    ),
    folder: folder && { name: folder.name },
    compose: compose && { ...compose, base: mask(compose.base) },
    conversion: undefined,
  };
  return isSwarmSafe && !folder && !compose && lackingPasswords(stored).length === 0 ? draft : stored;
}

/** The names of the files and variables in which a placeholder is still waiting for its password. */
export function lackingPasswords({ fileName, stack, before, variables, texts }: Draft): string[] {
  const all = [[fileName, stack + before] as const, ...Object.entries(texts), ...Object.entries(variables)];
  return all.flatMap(([name, text]) => (text.includes(placeholder) ? name : []));
}
