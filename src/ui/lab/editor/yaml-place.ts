/** Represents an entry of a list in a path. */
export const entry = '[]';

/** Where the cursor is in a YAML text. */
export interface YamlPlace {
  /** The keys above it, outermost first; `[]` is an entry of a list. */
  path: readonly string[];
  /** The part of the key or value that is before the cursor. */
  word: string;
  /** The other keys of the same map. */
  siblings: readonly string[];
  /** Columns before the key or value, from 0. */
  column: number;
  /** Whether the cursor is within `{…}` or `[…]`, where a value stays on its line. */
  flow: boolean;
}

interface OpenKey {
  column: number;
  name: string;
  keys: string[];
}

const key = /^("[^"]*"|'[^']*'|[^\s#"'{}[\],&*!|>%@`-][^#{}[\],]*?|-[^\s#{}[\],][^#{}[\],]*?)\s*:(?=\s|$)/;
const unquoted = (name: string): string => name.replace(/^(["'])(.*)\1$/, '$2');

/**
 * Finds the place of the cursor by indentation, since an unfinished text is seldom valid YAML. Brackets count on the
 * cursor's own line only.
 *
 * @param line of the cursor, from 0
 * @param column characters before the cursor
 * @returns undefined in comments and in texts of several lines
 */
export function placeIn(lines: readonly string[], line: number, column: number): YamlPlace | undefined {
  const top: OpenKey = { column: -1, name: '', keys: [] };
  let open = [top];
  let found: { above: readonly OpenKey[]; rest: Omit<YamlPlace, 'siblings'> } | undefined;
  let literal = Infinity;
  for (const [number, whole] of lines.entries()) {
    const here = number === line;
    const text = here ? whole.slice(0, column) : whole;
    const indent = text.search(/\S/);
    if (!here && (indent < 0 || text[indent] === '#')) continue;
    if (indent < 0 ? text.length > literal : indent > literal) {
      if (here) return undefined;
      continue;
    }
    literal = Infinity;
    let at = indent < 0 ? text.length : indent;
    const close = (from: number): OpenKey[] => open.filter((each) => each.column < from);
    while (/^-(\s|$)/.test(text.slice(at))) {
      // YAML allows a list at the column of its key.
      open = open.filter((each) => each.column < at || (each.column === at && each.name !== entry));
      open.push({ column: at, name: entry, keys: [] });
      at += 1 + (/^\s*/.exec(text.slice(at + 1))?.[0].length ?? 0);
    }
    const rest = text.slice(at);
    if (here && / #|^#/.test(rest)) return undefined;
    const above = close(at);
    const name = key.exec(rest);
    if (name) {
      const own = { column: at, name: unquoted(name[1]!), keys: [] };
      above.at(-1)!.keys.push(own.name);
      if (/:\s+[|>][-+\d]*\s*$/.test(rest)) literal = at;
      if (here) found = placeInValue([...above, own], rest.slice(name[0].length), at + name[0].length);
      open = [...above, own];
    } else if (here) {
      found = placeInValue(above, rest, at);
      // The key at the cursor may already have a value.
      const typed = key.exec(whole.slice(at));
      if (typed) open = [...above, { column: at, name: unquoted(typed[1]!), keys: [] }];
    }
  }
  if (!found) return undefined;
  return { ...found.rest, siblings: found.above.at(-1)!.keys };
}

/** Follows the brackets of a value up to the cursor. */
function placeInValue(
  block: readonly OpenKey[],
  text: string,
  start: number,
): { above: readonly OpenKey[]; rest: Omit<YamlPlace, 'siblings'> } {
  const open = [...block];
  const depth = (): number => open.length - block.length;
  let from = text.length - text.trimStart().length;
  let i = from;
  const closeKey = (): void => {
    if (depth() > 0 && open.at(-1)!.column === 1) open.pop();
  };
  for (let quote = ''; i < text.length; i++) {
    const char = text[i]!;
    if (quote !== '') {
      if (char === quote) quote = '';
    } else if ((char === '"' || char === "'") && text.slice(from, i).trim() === '') quote = char;
    else if (char === '[' || char === '{') {
      if (text.slice(from, i).trim() !== '') continue;
      // Column 0 is a bracket, 1 a key within it.
      open.push({ column: 0, name: char === '[' ? entry : '{', keys: [] });
      from = i + 1;
    } else if (depth() > 0 && char === ':' && /\s/.test(text[i + 1] ?? ' ')) {
      const name = unquoted(text.slice(from, i).trim());
      open.at(-1)!.keys.push(name);
      open.push({ column: 1, name, keys: [] });
      from = i + 1;
    } else if (depth() > 0 && char === ',') {
      closeKey();
      from = i + 1;
    } else if (depth() > 0 && (char === ']' || char === '}')) {
      closeKey();
      open.pop();
      from = i + 1;
    }
  }
  const word = text.slice(from).trimStart();
  const path = open.flatMap(({ name }) => (name === '{' || name === '' ? [] : [name]));
  return { above: open, rest: { path, word, column: start + text.length - word.length, flow: depth() > 0 } };
}

/** The keys of a map at the top of a text. */
export function namesBelow(lines: readonly string[], section: string): readonly string[] {
  const start = lines.findIndex((line) => key.exec(line)?.[1] === section);
  if (start < 0) return [];
  const length = lines.slice(start + 1).findIndex((line) => /^[^\s#]/.test(line));
  const inside = lines
    .slice(start + 1, length < 0 ? undefined : start + 1 + length)
    .filter((line) => /^\s+[^\s#]/.test(line));
  const indent = inside[0]?.search(/\S/);
  return inside.flatMap((line) => {
    const name = line.search(/\S/) === indent ? key.exec(line.trimStart())?.[1] : undefined;
    return name === undefined ? [] : [unquoted(name)];
  });
}
