import { masked } from '../../../../sharing/private/masks.ts';
import { PublicWords } from '../../../../sharing/private/public-words.ts';
import type { Draft } from './draft.ts';
import { examples } from './examples.ts';

/* A draft as it may be stored: without any value that could be a password. */

/** Stands where a private value was. */
export const placeholder = 'password-left-out';

const commentIn = (line: string): number => line.search(/(?<!\S)#(?!\S)/);

/** Has neither a folder's files, nor an imported swarm, nor a conversion. Returns the draft itself if nothing had to go. */
export function withoutPasswords(draft: Draft): Draft {
  const { stack, before, swarm, variables, texts, folder, compose } = draft;
  const all = [stack, before, compose?.base ?? '', ...Object.values(texts)];
  const words = new PublicWords(all, [`DB_PASSWORD=${examples.update.variables.DB_PASSWORD}`], Object.keys(texts));
  const mask = (text: string): string => masked(text, words, placeholder, commentIn);
  const safe = Object.entries(variables).map(([name, value]): [string, string] => {
    const line = `${name}=${value}`;
    return [name, mask(line) === line ? value : placeholder];
  });
  const stored = {
    ...draft,
    stack: mask(stack),
    before: mask(before),
    swarm: '',
    variables: Object.fromEntries(safe),
    texts: Object.fromEntries(Object.entries(texts).map(([path, text]) => [path, mask(text)])),
    folder: folder && { name: folder.name },
    compose: compose && { ...compose, base: mask(compose.base) },
    conversion: undefined,
  };
  return swarm === '' && !folder && !compose && lackingPasswords(stored).length === 0 ? draft : stored;
}

/** The names of the files and variables in which a placeholder is still waiting for its value. */
export function lackingPasswords({ fileName, stack, before, variables, texts }: Draft): string[] {
  const all = [[fileName, stack + before] as const, ...Object.entries(texts), ...Object.entries(variables)];
  return all.flatMap(([name, text]) => (text.includes(placeholder) ? name : []));
}

/** Whether storing a draft would cost the user something that they've entered. A conversion can be made again. */
export function losesValues(draft: Draft): boolean {
  const entered = draft.stack === draft.compose?.base ? { ...draft, stack: '' } : draft;
  return draft.swarm !== '' || lackingPasswords(withoutPasswords(entered)).length > lackingPasswords(entered).length;
}
