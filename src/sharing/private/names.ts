import { parseDocker } from '../../shell/docker.ts';
import { invocationsIn, type Invocation } from '../../shell/invocations.ts';
import { nearest } from '../../text/nearest.ts';
import product from './product-words.json' with { type: 'json' };
import { wordsOf } from './vocabulary.ts';

/* Finds what commands and stack files use as the name of something. Every other place may hold a value. */

/** Both cases together with digits are the mark of a token. */
export const isName = (word: string): boolean =>
  /^[\w.-]{1,80}$/.test(word) && !(/[a-z]/.test(word) && /[A-Z]/.test(word) && /\d/.test(word));

/** The name in `NAME=value`, `name: value` or `"name":"value"`. A final `=` may be the padding of base64. */
export const settingName =
  /(?<=^|[\s{,"'(?&[]|^--?[\w-]{1,40}=|\s--?[\w-]{1,40}=)[a-z_][\w.-]{0,79}(?==[^\s=]| = |:(?:\s|$)|\\?["'] ?:)/gim;

const namingFlag =
  /^--(?:name|hostname|alias|(?:network|secret|config|constraint|placement-pref|publish)(?:-add|-rm)?|(?:env|label|mount)-rm|image|tag|filter|volume|compose-file|file|env-file|subnet|driver|workdir|mount(?:-add)?)$|^-[cfptvw]$/;
const longFlags = '--name --hostname --network --secret --config --constraint --publish --filter --mount'.split(' ');

/** Whether the word after one of Docker's flags is a name. */
export const isNamingFlag = (flag: string): boolean => namingFlag.test(flag);

/** The programs whose operands are files or hosts. */
const takesNames =
  /^(?:cat|cd|chmod|cp|dig|head|less|ls|mkdir|mv|nano|nslookup|ping|rm|rmdir|scp|source|tail|tee|touch|vim?)$/;

/** A key of a stack file whose values are names, with them: in its own line, or as a list below it. */
const namingKey =
  /^[ -]*(?:image|build|context|dockerfile|container_name|hostname|aliases|depends_on|links|networks|ports|expose|volumes|tmpfs|secrets|configs|env_file|file|source|target|published|name|driver|subnet|constraints|spread|profiles|working_dir|user|cap_add|cap_drop|stop_signal|open-decisions):(.*(?:[\r\n] *- .*)*)/gm;
const fileInMap = /[{,] *file: +([\w./-]+)/g;
const port = /(?:\/\/[\w.-]+|localhost|\d):(\d{2,5})\b(?!@)|\b(\d{2,5}):\d/g;
/** The space tells it from `=>` in PHP and the end of a tag. */
const redirection = /\s\d?>>? *([\w~./-]+)(?![^\s;|&])/g;
const shellVariable = /\b(?:for|read(?: -\w+)*) (\w+)/g;

const dockerWords = product.docker.split(' ');

/** The word that was meant by a mistyped one, or by one that Tab completed. */
const meant = (word: string, known: readonly string[]): string | undefined =>
  known.includes(word) ? word : (known.findLast((each) => each.startsWith(word)) ?? nearest(word, known));

function namesForDocker(args: readonly string[]): string[] {
  const corrected = args.map((word, i) => {
    if (word.startsWith('--')) return nearest(word, longFlags) ?? word;
    return i < 2 && /^[a-z]{2}/.test(word) && i + 1 < args.length ? (meant(word, dockerWords) ?? word) : word;
  });
  const { name, operands, flags } = parseDocker(corrected);
  if (name === 'login' || !name.split(' ').every((word) => dockerWords.includes(word))) return [];
  const isNaming = (flag: string): boolean => isNamingFlag(flag) || (name === 'node update' && flag.includes('label'));
  return [
    // People who expect `docker secret create NAME VALUE` put the password in place of the file.
    ...(/^(?:secret|config) /.test(name) && !/(?:rm|inspect)$/.test(name) ? operands.slice(0, 1) : operands),
    // A volume driver's options may have a login.
    ...flags.flatMap(([flag, value]) => (isNaming(flag) ? value.replace(/volume-opt.*/, '') : [])),
  ];
}

function namesFor({ program, args }: Invocation): readonly string[] {
  if (program.length > 1 && meant(program, ['docker'])) return namesForDocker(args);
  return takesNames.test(program) ? args : [];
}

const groupsIn = (text: string, pattern: RegExp): string[] =>
  [...text.matchAll(pattern)].flatMap(([, first, second]) => first ?? second ?? []);

/** The names of services and other objects, images, files, variables and ports in some texts. */
export function namesIn(texts: readonly string[]): string[] {
  const lines = new Set(texts.flatMap((text) => text.replaceAll('\\\n', ' ').split(/[\r\n]/)));
  const named = new Set([
    ...texts.flatMap((text) => (/^(?:services|secrets|configs):/m.test(text) ? groupsIn(text, namingKey) : [])),
    ...[...lines].flatMap((line) => [
      // Blogs turn two hyphens into a dash.
      ...invocationsIn(line.replace(/[–—]/g, '--')).flatMap(namesFor),
      ...(line.match(settingName) ?? []),
      ...[fileInMap, port, redirection, shellVariable].flatMap((pattern) => groupsIn(line, pattern)),
    ]),
  ]);
  // People put a login before a registry. A map within a line may have any key.
  return [...named].flatMap((text) => wordsOf(text.replace(/(?<!\S)\S*@(?!sha\d)|(?<!\$)\{.*/g, ' '))).filter(isName);
}
