import type { Stat } from '../../host/index.ts';

/** Applies a change such as `u+x,go-w` or `755` to a mode; undefined if it is invalid. */
export function applyMode(spec: string, mode: number, directory: boolean): number | undefined {
  if (/^[0-7]{1,4}$/.test(spec)) return parseInt(spec, 8);
  let result = mode;
  for (const clause of spec
    .split(',')
    .flatMap((each) => each.replace(/(?<=[-+=]\w*)(?=[-+=])/g, `,${/^\w*/.exec(each)![0]}`).split(','))) {
    const m = /^([ugoa]*)([-+=])([rwxXst]*|[ugo])$/.exec(clause);
    if (!m) return undefined;
    const [, who = '', operator, letters = ''] = m;
    const wanted = /[ugo]/.test(letters)
      ? (result >> (3 * 'ogu'.indexOf(letters))) & 7
      : [...letters].reduce(
          (bits, c) =>
            bits | (c === 'r' ? 4 : c === 'w' ? 2 : c === 'x' || (c === 'X' && (directory || mode & 0o111)) ? 1 : 0),
          0,
        );
    for (const [group, shift] of [
      ['u', 6],
      ['g', 3],
      ['o', 0],
    ] as const) {
      if (who && !who.includes('a') && !who.includes(group)) continue;
      const bits = (wanted << shift) | (letters.includes('s') ? { u: 0o4000, g: 0o2000, o: 0 }[group] : 0);
      if (operator === '+') result |= bits;
      else if (operator === '-') result &= ~bits;
      else result = (result & ~(7 << shift)) | bits;
    }
    if (letters.includes('t')) result = operator === '-' ? result & ~0o1000 : result | 0o1000;
  }
  return result;
}

const ofType: Readonly<Record<Stat['kind'], string>> = {
  file: '-',
  program: '-',
  directory: 'd',
  symlink: 'l',
  device: 'c',
  socket: 's',
};

/** The mode as `ls -l` prints it: `drwxr-xr-x`. */
export function modeText(stat: Stat): string {
  const bits = 'rwxrwxrwx'.split('').map((letter, i) => (stat.mode & (0o400 >> i) ? letter : '-'));
  if (stat.mode & 0o1000) bits[8] = bits[8] === 'x' ? 't' : 'T';
  if (stat.mode & 0o2000) bits[5] = bits[5] === 'x' ? 's' : 'S';
  if (stat.mode & 0o4000) bits[2] = bits[2] === 'x' ? 's' : 'S';
  return ofType[stat.kind] + bits.join('');
}

const kinds: Partial<Record<Stat['kind'], string>> = {
  directory: 'directory',
  symlink: 'symbolic link',
  device: 'character special file',
  socket: 'socket',
};

/** What coreutils calls a kind of file. */
export const kindText = ({ kind, size }: Stat): string =>
  kinds[kind] ?? (size === 0 ? 'regular empty file' : 'regular file');
