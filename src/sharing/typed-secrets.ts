import type { Script, Twin } from '../lab/index.ts';
import { hostOf } from '../lab/script/tabs.ts';

/* A shared lab is its script, so it contains whatever was typed or saved in it, even if it was deleted later. */

export type SecretKind = 'secret' | 'login' | 'password' | 'key';

/** A way in which text gets into a lab. */
export interface SecretPlace {
  readonly source: 'terminal' | 'file' | 'browser' | 'swarm';
  readonly host?: string;
  readonly path?: string;
}

const signs: Readonly<Record<SecretKind, readonly RegExp[]>> = {
  secret: [/\bsecret +create +(?!--help)\S/, /^secrets:.*(?:\n(?:[ #].*)?)*?\b(?:file|environment):/m],
  login: [/\bdocker(?: +-\S+(?: +[^\s-]\S*)?)* +login\b(?! +--help)/, /"auth": *"[^"]/],
  password: [
    // A variable or a setting, unless its value is a file, another variable, a switch or a section of a YAML file.
    /(?:pass(?:word|wd|phrase)?|_pwd?|secret|token|(?:api|access|secret)-?key|_key(?:_base)?)["']?(?:=| += +|: +|:-|:(?="))["']?(?![$`/{[|>"']|\.\/|(?:true|false|yes|no)\b)\S/i,
    /(?:--(?:password|token|api-key)|\b(?:requirepass|masterauth|identified by)|\b(?:user|role) .* password)["',]* +["']?(?![$`"'<])\S/i,
    /\b(?:mysql|mariadb)\w* (?:.* )?-u.* -p[^\s$]|\bredis-cli\b.* -a \S|\bhtpasswd\b.* -\w*b|\bcurl\b.* (?:-u|--user) \S+:\S/,
    /:\/\/[^\s/:@]*:(?!\$)[^\s/@]+@|\bauthorization: /i,
    // The tokens of GitHub, GitLab, Docker Hub, Slack, Stripe and AWS, JSON Web Tokens, and htpasswd hashes.
    /\b(?:gh[opsu]_|github_pat_|glpat-|dckr_pat_|xox[abp]-|sk_live_|AKIA)[\w-]{16}|\beyJ[\w-]+\.eyJ|:\$+(?:apr1|2[aby])\$/,
  ],
  key: [/PRIVATE KEY(?: BLOCK)?-----/],
};

/** Join tokens and unlock keys only work in the lab, `left-out` replaces a hidden value, and `--secret=` takes a name. */
const harmless = /SWM(?:TKN|KEY)-|left-out|--secret=/g;

/** The settings in a spec as `key=value`, with the contents of configs decoded. A link's specs may have any shape. */
function settingsIn(value: unknown, key = ''): string[] {
  if (Array.isArray(value)) return [value.flatMap((each) => settingsIn(each)).join(' ')];
  if (typeof value === 'object') return Object.entries(value ?? {}).flatMap(([name, each]) => settingsIn(each, name));
  if (typeof value !== 'string') return [];
  try {
    return [key === 'Data' ? atob(value) : key === '' ? value : `${key}=${value}`];
  } catch {
    return [value];
  }
}

const importedText = ({ objects }: Twin): string => settingsIn([objects.services, objects.configs]).join('\n');

/**
 * Where someone who opens a shared lab could read secrets, and of which kinds.
 *
 * @param commands as the shells read them. The keys alone don't show what was corrected, completed or recalled.
 * @param isOwnFile whether the user saved the file in this line of the script, as opposed to a lesson
 */
export function typedSecrets(
  { header, lines }: Script,
  commands: readonly { readonly host: string; readonly text: string }[],
  isOwnFile: (line: number) => boolean,
): (SecretPlace & { readonly kinds: SecretKind[] })[] {
  const places = new Map<string, { place: SecretPlace; text: string }>();
  const add = (place: SecretPlace, text: string): void => {
    const key = JSON.stringify(place);
    places.set(key, { place, text: (places.get(key)?.text ?? '') + text });
  };
  // The password in a sample app's or a lesson's file is no secret, even after the user has edited other lines.
  const supplied = new Set<string>();
  const supply = (text: string): void => text.split('\n').forEach((line) => supplied.add(line));
  const ownPart = (text: string): string =>
    text
      .split(/\r?\n/)
      .filter((line) => line === 'secrets:' || !supplied.has(line))
      .join('\n');
  if (header.twin) add({ source: 'swarm' }, importedText(header.twin));
  for (const [i, { input }] of lines.entries()) {
    if (input.type === 'terminal.input') add({ source: 'terminal', host: hostOf(input.terminal) }, input.data);
    else if (input.type === 'request') add({ source: 'browser' }, `${input.url}\n${input.form ?? ''}\n`);
    else if (input.type === 'exec') supply(input.command);
    else if (input.type !== 'file.write') continue;
    else if (isOwnFile(i)) add({ source: 'file', host: input.host, path: input.path }, `${ownPart(input.content)}\n`);
    else supply(input.content);
  }
  for (const { host, text } of commands) add({ source: 'terminal', host }, `\n${text}`);
  return [...places.values()].flatMap(({ place, text }) => {
    // The signs pass over variables, so harmless values are made to look like one. Pasted text comes between two marks.
    const plain = text
      .replace(harmless, '$$')
      .replace(/\x1b\[20[01]~/g, '')
      .replaceAll('\r', '\n');
    const kinds = (Object.keys(signs) as SecretKind[]).filter((kind) => signs[kind].some((sign) => sign.test(plain)));
    return kinds.length > 0 ? { ...place, kinds } : [];
  });
}
