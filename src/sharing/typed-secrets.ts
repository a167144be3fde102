import type { ScriptLine } from '../lab/index.ts';

/* A shared lab is its script, so it contains whatever was typed or saved in it, even where Docker hides the value. */

export type SecretKind = 'secret' | 'login' | 'password' | 'key';

const signs: Readonly<Record<SecretKind, readonly RegExp[]>> = {
  secret: [/\bsecret create\b/, /^secrets:[^]*^\s.*\b(?:file|environment):/m],
  login: [/\bdocker\b.* login\b/],
  password: [
    // A variable or a setting, unless its value is a file, another variable or a section of a YAML file.
    /(?:pass(?:word|wd)?|secret|token|api[_-]?key|access[_-]?key)["']?(?:=|: +)["']?(?![$/{[|>"'])\S/i,
    /--(?:password|requirepass)[ =]\S/,
    /\b(?:mysql|mariadb)\w* (?:.* )?-u.* -p\S|\bredis-cli\b.* -a \S|\bhtpasswd\b.* -\w*b|\bcurl\b.* (?:-u|--user) \S+:\S/,
    /:\/\/[^\s/:@]*:[^\s/@]+@|\bauthorization: /i,
  ],
  key: [/PRIVATE KEY-----/],
};

/** What was typed in each terminal, including lines that were deleted or cancelled, and what was saved in the editor. */
function textsIn(lines: readonly ScriptLine[]): string[] {
  const keys = new Map<string, string>();
  const others: string[] = [];
  for (const { input } of lines) {
    if (input.type === 'terminal.input') keys.set(input.terminal, (keys.get(input.terminal) ?? '') + input.data);
    else if (input.type === 'file.write') others.push(input.content);
    else if (input.type === 'request') others.push(input.url, input.form ?? '');
  }
  return [...keys.values(), ...others];
}

/**
 * The kinds of secrets that someone who opens a shared lab could read.
 * @param commands as the shells read them. The keys alone don't show what was corrected, completed or recalled.
 */
export function typedSecrets(lines: readonly ScriptLine[], commands: readonly string[]): SecretKind[] {
  // `--secret=NAME` only names a secret.
  const texts = [...textsIn(lines), ...commands].map((text) => text.replaceAll('--secret=', '--secret '));
  return (Object.keys(signs) as SecretKind[]).filter((kind) =>
    signs[kind].some((sign) => texts.some((text) => sign.test(text))),
  );
}
