/* Which variables, settings and files hold secrets. */

const secretWord = /^(?:\w*pass(?:word|wd|phrase)|(?:db|my|pg|ssh)?(?:pass|pwd?)|secret|token|apikey|credentials?)\d*$/;
/** A name that ends in one of these is about a secret, but doesn't hold it. */
const aboutWord =
  /^(?:file|path|dir|name|id|user|url|uri|host|port|type|ttl|length|size|expiry|timeout|enabled|required|method|mode|stdin|encryption|authentication|sh|ya?ml|md|html|pub)$/;

const wordsOf = (name: string): string[] =>
  name
    .replace(/([a-z])([A-Z])/g, '$1 $2')
    .toLowerCase()
    .match(/[a-z\d]+/g) ?? [];

/** Whether a name such as `DB_PASSWORD`, `apiKey` or `db_password.txt` says that it holds a secret. */
export function isSecretName(name: string): boolean {
  const words = wordsOf(name);
  if (words.length === 0 || name === 'PWD' || aboutWord.test(words.at(-1)!)) return false;
  return words.some((word, i) => secretWord.test(word) || (word === 'key' && i > 0 && words[i - 1] !== 'public'));
}

const baseName = (path: string): string => path.replace(/^.*\/|["']/g, '');

/** What a set of texts does with its variables and files. A harmless name may still be used for a secret. */
export class Names {
  readonly #assigned = new Set<string>();
  readonly #variables = new Set<string>();
  readonly #files = new Set<string>();

  constructor(texts: readonly string[]) {
    const all = texts.join('\n');
    const each = (pattern: RegExp, text = all): string[] => [...text.matchAll(pattern)].map((match) => match[1]!);
    for (const name of each(/(?<![\w$-])([a-z_]\w{0,80})=/gi)) this.#assigned.add(name);
    for (const name of each(/\b(?:read(?: -\w+)*|for) (\w+)/g)) this.#assigned.add(name);
    const sections = each(/^secrets:(.*(?:\n(?:[ #].*)?)*)/gm).join('\n');
    const files = [
      ...each(/\bsecret +create\b[^|;&\n]{0,300} ([^\s|;&-][^\s|;&]*) *(?=$|[|;&])/gm),
      ...each(/\bcat +(\S+) *\|[^|;&\n]{0,300}(?:secret +create|--password-stdin)/g),
      ...each(/--password-stdin[^|;&\n]{0,300}< *([^\s|;&<]+)/g),
      ...each(/\bfile: *([^\s,}]+)/g, sections),
    ];
    for (const path of files) this.#files.add(baseName(path));
    for (const [, from, to] of [...all.matchAll(/\b(?:cp|mv|scp) +(\S+) +([^\s|;&]+)/g)].reverse())
      if (this.isSecretFile(to!)) this.#files.add(baseName(from!));
    for (const name of each(/\benvironment: *["']?(\w+)/g, sections)) this.#variables.add(name);
  }

  isAssigned(variable: string): boolean {
    return this.#assigned.has(variable);
  }

  isSecretVariable(name: string): boolean {
    return this.#variables.has(name) || isSecretName(name);
  }

  isSecretFile(path: string): boolean {
    const name = baseName(path);
    return this.#files.has(name) || isSecretName(name) || /(?:^|\/)\.?secrets\/[^/]+$/.test(path);
  }

  /** Notes that a variable's value was used as a secret. */
  addSecretVariable(name: string): void {
    this.#variables.add(name);
  }
}
