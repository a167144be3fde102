import { isSecretName, type Names } from './names.ts';

/* Finds the secrets in one text: commands, a file or a form. */

export type SecretKind = 'secret' | 'login' | 'password' | 'key';

export interface Sign {
  readonly kind: SecretKind;
  readonly value: string;
  /** Where the command or setting begins in the text. */
  readonly index: number;
}

/** A shell word, or a value in YAML or JSON. The closing quotation mark may not have been typed yet. */
const word = String.raw`(?<value>'[^'\n]*'?|"[^"\n]*"?|[^\s'";|&<>]+)`;
/** The rest of a command, and of a pipeline. Their length is limited to keep the search linear. */
const [args, pipe] = [String.raw`(?: [^|;&\n]{0,500}?)?`, String.raw`[^;&\n]{0,500}?`];
const print = String.raw`\b(?:echo|printf)(?: +(?:-\w+|["']?%s(?:\\n)?["']?))* +(?!-\w+ |["']?%s)${word}`;
/** What's typed after a command, at its prompt or as its input. */
const nextLine = String.raw`[^\n]{0,500}\n(?<value>.+)`;
const login = String.raw`\bdocker(?: +-\S+(?: +[^\s-]\S*)?)* +login\b(?! +--help)`;
const asksForPassword = String.raw`(?![^\n]* (?:-p|--password))`;

const patterns = (kind: SecretKind, ...sources: string[]): (readonly [SecretKind, RegExp])[] =>
  sources.map((source) => [kind, new RegExp(source, 'gm')]);

const signs = [
  ...patterns(
    'secret',
    String.raw`${print}${pipe}\|${pipe}\bsecret +create\b`,
    String.raw`\bsecret +create${args} (?:- *<<< *|<\( *(?:echo|printf)(?: +-\w+)* +)${word}`,
    String.raw`(?:^|[;&])[^|;&\n]{0,100}\bsecret +create${args} -(?= *(?:<<[^<]|$))${nextLine}`,
    String.raw`\bcat *<<[^<\n]{0,40}\|[^\n]{0,100}\bsecret +create\b${nextLine}`,
  ),
  ...patterns(
    'login',
    String.raw`${print}${pipe}\|${pipe}--password-stdin`,
    String.raw`--password-stdin${args} *<<< *${word}`,
    String.raw`${login}${args} -p[ =]*${word}`,
    String.raw`${login}${asksForPassword}(?=[^\n]* (?:-u|--username))${nextLine}`,
    String.raw`${login}${asksForPassword}(?![^\n]* (?:-u|--username))[^\n]*\n${nextLine}`,
    String.raw`"auth": *${word}`,
  ),
  ...patterns(
    'password',
    String.raw`(?:--(?:[a-z]+-)*(?:password|pass|passphrase|token|api-key)|\b(?:requirepass|masterauth))["',]* +(?!-)${word}`,
    String.raw`\b(?:identified(?: with \w+)? by|IDENTIFIED(?: WITH \w+)? BY|(?:user|role|USER|ROLE) [^\n]{0,100} (?:password|PASSWORD)) +\\?${word}`,
    String.raw`(?:^|[\s;&|("'])(?<!--name )(?:mysql|mariadb)[\w-]*${args} -p(?![\d:]+:\d)${word}`,
    String.raw`\b(?:mongo(?:sh|dump|restore|export|import)?|sshpass)${args} -p *(?![\d:]+:\d)(?!-)${word}`,
    String.raw`\b(?:redis|valkey)-cli${args} (?:-a|auth|AUTH) +${word}`,
    String.raw`^(?:AUTH|auth) +(?:\S+ +)?${word}$`,
    String.raw`\bhtpasswd${args} -\w*b\w*${args} ${word} *(?=$|[|;&>)])`,
    String.raw`\bcurl${args} (?:-u *|--user[ =])["']?[^\s:]*:${word}`,
    String.raw`\bopenssl${args} (?:-pass(?:in|out)? pass:|-k +)${word}`,
    String.raw`\bopenssl +passwd(?: +-\w+)* +(?!-)${word}`,
    String.raw`${print}${pipe}\|${pipe}\b(?:chpasswd|passwd|htpasswd|sudo -S)\b`,
    String.raw`://[^\s/:@]*:(?<value>[^\s/]+)@`,
    String.raw`\b[Aa]uthorization: +(?:\w+ +)?${word}`,
    // Programs that ask for the password.
    String.raw`(?:\b(?:mysql|mariadb|mongosh)${args} (?:-p|--password)(?= |$)(?! [\d:]+:\d)|\bpsql${args} -W\b|\bread${args} -\w*s|^(?:sudo )?passwd\b|\bhtpasswd(?![^\n]* -\w*[bi]))${nextLine}`,
    // The tokens of GitHub, GitLab, Docker Hub, npm, Slack, Stripe, AWS and Google, JSON Web Tokens, and password hashes.
    String.raw`\b(?<value>(?:gh[opsu]_|github_pat_|glpat-|dckr_pat_|npm_|xox[abp]-|sk_live_|sk-|AKIA|AIza)(?=[\w-]*[A-Z\d]|\w{30})[\w-]{16,}|eyJ[\w-]+\.eyJ[\w.-]+)`,
    String.raw`:\$+(?<value>(?:apr1|2[aby])\$\S+)`,
  ),
  ...patterns('key', String.raw`PRIVATE KEY(?: BLOCK)?-----(?<value>\s*\S*)`),
];

/** `NAME=value`, `name: value`, `"name":"value"`, `name = value` and `${NAME:-value}`. */
const setting = new RegExp(
  String.raw`(?<![\w.-])(?<name>[\w.-]{1,80})(?:\\?["'])?(?<separator>=| += +|: +|:-|:(?=\\?"))(?=\\?${word})`,
  'g',
);

/** Commands that put typed text into a file. */
const fileWrites = [
  String.raw`${print}${pipe}(?:>|\| *tee(?: +-a)? ) *(?<path>[^\s|;&>]+)`,
  String.raw`(?:^|[;&] *)(?:sudo )?(?:cat *(?:<<-? *\S+ *)?>>?|tee |nano |vim? ) *(?<path>[^\s|;&<>]+)${nextLine}`,
].map((source) => new RegExp(source, 'gm'));

/** Join tokens and unlock keys only work in the lab, and `left-out` stands for a value that was hidden. */
const harmless =
  /^(?:true|false|yes|no|null|none|~|\*+|\.{3}|…|<[^>]*>|(?:\.{1,2}|~)\/.*|(?:\/[a-z\d_.-]+){2,}\/?)$|^SWM(?:TKN|KEY)-|left-out|^\{\{/i;

const looksRandom = (value: string): boolean =>
  /^[A-Za-z\d+=]{20,}$/.test(value) && [/[a-z]/, /[A-Z]/, /\d[A-Za-z]+\d/].every((kind) => kind.test(value));

const unquoted = (written: string): string => written.replace(/^(["'])(.*?)\\?\1?$/s, '$2').trim();

/** The value, unless it's empty, harmless or taken from somewhere else. */
function literal(written: string, names: Names): string | undefined {
  const value = unquoted(written);
  if (value === '' || harmless.test(value) || /^(?:\$+\(|`)/.test(value)) return undefined;
  const [, inBraces, bare] = /^\\?\$+(?:\{(\w+)|(\w+)[)\\]*$)/.exec(value) ?? [];
  // A password can begin with a dollar sign too.
  const isVariable =
    bare !== undefined &&
    (names.isAssigned(bare) || (/^[A-Z_]+\d?$/.test(bare) && (bare.includes('_') || isSecretName(bare))));
  const variable = inBraces ?? (isVariable ? bare : undefined);
  if (variable === undefined) return value;
  names.addSecretVariable(variable);
  return undefined;
}

/** The first sign of each value. It also tells `names` which variables are used as secrets, so a second search may find their values. */
export function signsIn(source: string, names: Names, path?: string): Sign[] {
  // A continued line keeps its length, so that the indexes stay valid.
  const text = source.replaceAll('\\\n', '  ');
  const found: Sign[] = [];
  const add = (kind: SecretKind, written: string, index: number): void => {
    const value = kind === 'key' ? written.trim() : literal(written, names);
    if (value !== undefined) found.push({ kind, value, index });
  };
  for (const [kind, pattern] of signs)
    for (const { groups, index } of text.matchAll(pattern)) add(kind, groups!['value']!, index);
  for (const { groups, index } of text.matchAll(setting)) {
    const { name = '', separator = '', value = '' } = groups!;
    // `--secret` takes a name, and in YAML a value may be a list, a map, a block or a comment.
    if (name === '--secret' || (separator.endsWith(': ') && /^(?:[[{#]|[*!][a-z-]+$)/.test(value))) continue;
    if (names.isSecretVariable(name) || looksRandom(unquoted(value))) add('password', value, index);
  }
  for (const pattern of fileWrites)
    for (const { groups, index } of text.matchAll(pattern))
      if (names.isSecretFile(groups!['path']!)) add('password', groups!['value']!, index);
  if (path !== undefined && names.isSecretFile(path) && found.length === 0)
    for (const { 0: line, index } of text.matchAll(/^.+/gm)) add('password', line, index);
  return firstOfEachValue(found.sort((a, b) => a.index - b.index));
}

export function firstOfEachValue<T extends { readonly value: string }>(found: readonly T[]): T[] {
  const seen = new Set<string>();
  return found.filter(({ value }) => !seen.has(value) && seen.add(value));
}
