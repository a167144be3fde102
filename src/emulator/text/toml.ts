import { isDict, type Dict, type Value } from './yaml/value.ts';

/* Parses TOML. Numbers and dates are kept as text, since the programs that read them decode all values from text. */

export class TomlError extends Error {}

type Table = Record<string, Value>;

const escapes: Readonly<Record<string, string>> = { b: '\b', f: '\f', n: '\n', r: '\r', t: '\t', '"': '"', '\\': '\\' };

const newTable = (): Table => Object.create(null) as Table;

class Parser {
  readonly #text: string;
  #at = 0;

  constructor(text: string) {
    this.#text = text;
  }

  document(): Dict {
    const root = newTable();
    let table = root;
    for (this.#skipLines(); this.#at < this.#text.length; this.#skipLines()) {
      const brackets = this.#take(/\[\[?/y);
      if (brackets === undefined) this.#pair(table);
      else {
        const path = this.#key();
        this.#expect(brackets === '[' ? /\]/y : /\]\]/y, "'.' or ']' to end table name");
        table = brackets === '[' ? this.#tableAt(root, path) : this.#append(root, path);
      }
      this.#expect(/[ \t]*(#.*)?(\r?\n|$)/y, 'a top-level item to end with a newline, comment, or EOF');
    }
    return root;
  }

  #error(message: string): TomlError {
    return new TomlError(`toml: line ${this.#text.slice(0, this.#at).split('\n').length}: ${message}`);
  }

  #take(pattern: RegExp): string | undefined {
    pattern.lastIndex = this.#at;
    const found = pattern.exec(this.#text)?.[0];
    this.#at += found?.length ?? 0;
    return found;
  }

  #expect(pattern: RegExp, what: string): string {
    const found = this.#take(pattern);
    if (found !== undefined) return found;
    const next = JSON.stringify(this.#text.charAt(this.#at)).slice(1, -1);
    throw this.#error(`expected ${what}, but got '${next}' instead`);
  }

  #skipLines(): void {
    while (this.#take(/\s+|#.*/y) !== undefined);
  }

  #key(): string[] {
    const path: string[] = [];
    do {
      this.#take(/[ \t]*/y);
      path.push(this.#string() ?? this.#expect(/[\w-]+/y, 'a key'));
      this.#take(/[ \t]*/y);
    } while (this.#take(/\./y));
    return path;
  }

  /** The table at a path, created if it is missing. An array of tables stands for its last element. */
  #tableAt(root: Table, path: readonly string[]): Table {
    return path.reduce((table, name) => {
      const child = (table[name] ??= newTable());
      const last: unknown = Array.isArray(child) ? child.at(-1) : child;
      if (!isDict(last)) throw this.#error(`Key '${path.join('.')}' has already been defined.`);
      return last;
    }, root);
  }

  #append(root: Table, path: readonly string[]): Table {
    const parent = this.#tableAt(root, path.slice(0, -1));
    const name = path.at(-1) ?? '';
    const tables = parent[name] ?? [];
    if (!Array.isArray(tables)) throw this.#error(`Key '${path.join('.')}' has already been defined.`);
    const table = newTable();
    parent[name] = [...(tables as Value[]), table];
    return table;
  }

  #pair(table: Table): void {
    const path = this.#key();
    this.#expect(/=[ \t]*/y, "'.' or '='");
    const parent = this.#tableAt(table, path.slice(0, -1));
    const name = path.at(-1) ?? '';
    if (name in parent) throw this.#error(`Key '${path.join('.')}' has already been defined.`);
    parent[name] = this.#value();
  }

  #value(): Value {
    if (this.#take(/\[/y)) {
      const items: Value[] = [];
      this.#sequence(/\]/y, "a comma (',') or array terminator (']')", () => items.push(this.#value()));
      return items;
    }
    if (this.#take(/\{/y)) {
      const table = newTable();
      this.#sequence(/\}/y, "a comma or an inline table terminator '}'", () => this.#pair(table));
      return table;
    }
    return this.#string() ?? this.#expect(/true\b|false\b|[-+]?\d[\d_.:eETZ+-]*/y, 'a value');
  }

  #sequence(end: RegExp, expected: string, item: () => unknown): void {
    for (this.#skipLines(); !this.#take(end); this.#skipLines()) {
      item();
      this.#skipLines();
      if (this.#take(/,/y)) continue;
      this.#expect(end, expected);
      return;
    }
  }

  #string(): string | undefined {
    const token = this.#take(/"""(?:\\[^]|[^\\])*?"""|'''[^]*?'''|"(?:\\.|[^"\\\n])*"|'[^'\n]*'/y);
    if (token === undefined) return undefined;
    const text = /^("""|''')/.test(token) ? token.slice(3, -3).replace(/^\r?\n/, '') : token.slice(1, -1);
    if (token.startsWith("'")) return text;
    return text.replace(/\\(?:u([\da-fA-F]{4})|[ \t]*\r?\n\s*|(.))/g, (whole, code?: string, letter?: string) => {
      if (code !== undefined) return String.fromCharCode(parseInt(code, 16));
      const character = letter === undefined ? '' : escapes[letter];
      if (character === undefined) throw this.#error(`invalid escape in string '${whole}'`);
      return character;
    });
  }
}

/** Parses a TOML document. Throws TomlError. */
export const parseToml = (text: string): Dict => new Parser(text).document();
