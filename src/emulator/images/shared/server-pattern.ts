import { TypedRegExp } from '../../text/regex.ts';

/** The groups of a match, by number and by name. */
type Captures = ReadonlyMap<string, string>;

const classes: Readonly<Record<string, string>> = {
  alnum: 'A-Za-z0-9',
  alpha: 'A-Za-z',
  digit: '0-9',
  lower: 'a-z',
  space: '\\s',
  upper: 'A-Z',
  xdigit: '0-9A-Fa-f',
};

/** A regular expression in a server's configuration, in the syntax that Go and PCRE share. */
export class ServerPattern {
  /** The names of the groups, in their order; '' for a group without a name. */
  readonly names: readonly string[];
  readonly #regex: RegExp;

  /** Throws SyntaxError. */
  constructor(source: string, ignoreCase = false) {
    const names: string[] = [];
    const translated = source
      .replace(/\[:(\w+):\]/g, (whole, name: string) => classes[name] ?? whole)
      .replace(/\\.|\[(?:\\.|[^\]\\])*\]|\(\?i\)|\(\?P?<(\w+)>|\((?!\?)/g, (token, name?: string) => {
        if (token === '(?i)') return '';
        if (!token.startsWith('(')) return token === '\\A' ? '^' : token === '\\z' ? '$' : token;
        names.push(name ?? '');
        return '(';
      });
    this.names = names;
    this.#regex = new TypedRegExp(translated, ignoreCase || source.includes('(?i)') ? 'gi' : 'g');
  }

  match(text: string): Captures | undefined {
    this.#regex.lastIndex = 0;
    const found = this.#regex.exec(text);
    return found ? this.#captures(found) : undefined;
  }

  test(text: string): boolean {
    return this.match(text) !== undefined;
  }

  /** Replaces every match with a template in Go's syntax: `$1`, `${name}`, `$$`. */
  replace(text: string, template: string): string {
    let result = '';
    let end = 0;
    this.#regex.lastIndex = 0;
    for (let found = this.#regex.exec(text); found; found = this.#regex.exec(text)) {
      if (found[0] === '') this.#regex.lastIndex++;
      // Go ignores an empty match right after another match.
      if (found[0] === '' && found.index === end && end > 0) continue;
      const captures = this.#captures(found);
      result += text.slice(end, found.index);
      result += template.replace(/\$(?:\$|\{(\w+)\}|(\w+))/g, (_, braced?: string, bare?: string) => {
        const name = braced ?? bare;
        return name === undefined ? '$' : (captures.get(name) ?? '');
      });
      end = found.index + found[0].length;
    }
    return result + text.slice(end);
  }

  #captures(groups: readonly (string | undefined)[]): Captures {
    const captures = new Map(groups.map((value, i) => [String(i), value ?? '']));
    for (const [i, name] of this.names.entries()) if (name !== '') captures.set(name, groups[i + 1] ?? '');
    return captures;
  }
}
