import { load, type Co } from '../../sim/index.ts';
import { notEmulated, ShellError } from '../flow.ts';

const texts = () => import('./synopses.ts');

/**
 * Reads a builtin's options. One that isn't declared is refused if bash's synopsis has it, and invalid otherwise.
 *
 * @param implemented letters as for getopt(3), where `d:` takes a value
 * @param inert letters that can't make a difference here
 */
export function* readFlags(
  name: string,
  args: readonly string[],
  implemented: string,
  inert = '',
): Co<{ flags: ReadonlyMap<string, string>; operands: string[] }> {
  const declared = implemented + inert;
  const flags = new Map<string, string>();
  const operands = [...args];
  while (/^-./.test(operands[0] ?? '')) {
    let rest = operands.shift()!.slice(1);
    if (rest === '-') break;
    while (rest !== '') {
      const letter = rest.charAt(0);
      if (letter === ':' || !declared.includes(letter)) throw yield* undeclared(name, rest);
      const takesValue = declared.includes(`${letter}:`);
      const value = takesValue ? rest.slice(1) || operands.shift() : '';
      if (value === undefined) throw new ShellError(`-${letter}: option requires an argument`, 2);
      flags.set(letter, value);
      rest = takesValue ? '' : rest.slice(1);
    }
  }
  return { flags, operands };
}

export function* undeclared(name: string, rest: string): Co<ShellError> {
  const synopsis = (yield* load(texts)).synopses.get(name === 'local' ? 'declare' : name) ?? '';
  if (rest === '-help') return new ShellError(synopsis, 2);
  const letter = rest.charAt(0);
  const isReal = synopsis
    .match(/(?<=[ [|]-)[\w@]+/g)
    ?.join('')
    .includes(letter.replace(/\d/, 'N'));
  return isReal
    ? notEmulated(`option -${letter}`)
    : new ShellError(`-${letter}: invalid option\n${name}: usage: ${synopsis}`, 2);
}
