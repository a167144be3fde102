import { matches } from '../../text/pattern.ts';

/** Whether the parts of a pattern match those of a path. `**` stands for any number of them. */
function fits([first, ...rest]: readonly string[], parts: readonly string[]): boolean {
  if (first === undefined || parts.length === 0) return first === undefined && parts.length === 0;
  if (first === '**') return rest.length === 0 || parts.some((_, i) => fits(rest, parts.slice(i)));
  return matches(first, parts[0]!) && fits(rest, parts.slice(1));
}

/** Whether the `.gitignore` files among `files` exclude a path or one of its directories, as in gitignore(5). */
export function isIgnored(files: Readonly<Record<string, string>>, path: string): boolean {
  const parts = path.replace(/@$/, '').split('/');
  return parts.some((_, last) => {
    let ignored = false;
    for (let depth = 0; depth <= last; depth++) {
      const rules = files[[...parts.slice(0, depth), '.gitignore'].join('/')] ?? '';
      for (const [, negated, pattern = '', onlyDirectories] of rules.matchAll(/^(?!#)(!?)(.+?)(\/?) *$/gm)) {
        if (onlyDirectories && last === parts.length - 1) continue;
        const anchored = pattern.includes('/') ? pattern.replace(/^\//, '') : `**/${pattern}`;
        if (fits(anchored.split('/'), parts.slice(depth, last + 1))) ignored = !negated;
      }
    }
    return ignored;
  });
}
