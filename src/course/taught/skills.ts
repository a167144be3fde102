import { synopses } from '../../lab/rules/shell-builtins.ts';
import { parseDocker } from '../../shell/docker.ts';
import { invocationsIn, type Invocation } from '../../shell/invocations.ts';
import { quoted } from '../../shell/shell-word.ts';
import { simpleCommands } from '../../shell/simple-commands.ts';
import { tokenize } from '../../shell/tokens.ts';
import { keysInFile, keysInListing, type StackKey } from './stack-keys.ts';
import type { Vocabulary } from './vocabulary.ts';

/* Finds what a learner has to know in order to write a command line or a file. */

/** A command, an option, a program or a key of a stack file. */
export interface Skill {
  /** The same for all of its spellings. */
  readonly id: string;
  /** What messages call it. */
  readonly name: string;
  /** The words by which a sentence can name it alone, such as `-p` and `--publish`. */
  readonly words: readonly string[];
  /** The commands whose `--help` lists it, as `DockerCommand` names them. */
  readonly listedBy: readonly string[];
}

/** What anyone who uses a terminal knows, or does with the editor instead. */
const everyday = new Set('bash cat cp grep head ls mkdir mv nano rm sed seq sh sleep tail tee touch vi vim'.split(' '));

/** Solutions use these to save time and output, and a learner gets there without them. */
const conveniences = new Set([
  'service --detach',
  'service --quiet',
  'stack --detach',
  'stack --quiet',
  'service --tail',
  'logs --tail',
]);

/** The keys whose values are command lines. */
const commandKeys = new Set(['services.*.command', 'services.*.entrypoint', 'services.*.healthcheck.test']);

function ofProgram(program: string): Skill[] {
  // A path is one of the lab's own scripts.
  const isName = /^[a-z][\w.-]*$/.test(program);
  const isShell = synopses.has(program) || ['done', 'esac', 'fi'].includes(program);
  return isName && !isShell && !everyday.has(program)
    ? [{ id: program, name: program, words: [program], listedBy: [] }]
    : [];
}

/** An option means the same in all commands of a group, such as `--replicas` in `service create` and `service update`. */
function ofFlag(spelled: string, command: string, vocabulary: Vocabulary): Skill[] {
  const flags = vocabulary.get(command)?.flags ?? [];
  const flag = flags.find(({ name, short }) => spelled === `--${name}` || spelled === `-${short}`);
  if (!flag) return [];
  const long = `--${flag.usual}`;
  const id = `${command.split(' ')[0]} ${long}`;
  const name = ['docker', command, long].filter(Boolean).join(' ');
  const words = [long, ...(flag.short ? [`-${flag.short}`] : [])];
  return conveniences.has(id) ? [] : [{ id, name, words, listedBy: [command] }];
}

function ofInvocation({ program, args, docker }: Invocation, vocabulary: Vocabulary): Skill[] {
  if (program === 'printf') return skillsInFile(args[0]?.replaceAll('\\n', '\n') ?? '', vocabulary);
  if (!docker) return ofProgram(program);
  const { name } = vocabulary.get(docker.name) ?? {};
  if (!name || docker.has('--help')) return [];
  const before = parseDocker(args.slice(0, args.length - docker.words.length)).flags.length;
  const options = docker.flags.flatMap(([flag], i) => {
    const global = i < before ? ofFlag(flag, '', vocabulary) : [];
    return global.length > 0 ? global : ofFlag(flag, name, vocabulary);
  });
  const listedBy = [name, name.split(' ').slice(0, -1).join(' ')];
  // `invocationsIn` already follows the process of `run` and `exec`.
  const process = name === 'service create' ? docker.process.map(quoted).join(' ') : '';
  return [
    { id: `docker ${name}`, name: `docker ${name}`, words: [], listedBy },
    ...options,
    ...[process, docker.value('--health-cmd') ?? ''].flatMap((line) => programsIn(line, vocabulary)),
  ];
}

const programsIn = (line: string, vocabulary: Vocabulary): Skill[] =>
  invocationsIn(line).flatMap((each) => ofInvocation(each, vocabulary));

/** A key's command, which is a line or a list of words. */
function lineOf(value: unknown): string {
  if (!Array.isArray(value)) return typeof value === 'string' ? value : '';
  const [kind, ...words] = value.map(String);
  if (kind === 'CMD-SHELL') return words.join(' ');
  return (kind === 'CMD' ? words : [kind ?? '', ...words]).map(quoted).join(' ');
}

export const isKey = ({ id }: Skill): boolean => id.endsWith(':');

export function skillOfKey({ path }: StackKey): Skill {
  const name = path.includes('.') ? `${path.replace('services.*.', '')}:` : `${path}: (top level)`;
  return { id: `${path}:`, name, words: [path.split('.').at(-1)!], listedBy: [] };
}

const ofKeys = (keys: readonly StackKey[], vocabulary: Vocabulary): Skill[] => [
  ...keys.map(skillOfKey),
  ...keys.flatMap(({ path, value }) => (commandKeys.has(path) ? programsIn(lineOf(value), vocabulary) : [])),
];

/** Those of a stack file or a shell script. Any other file has none. */
export const skillsInFile = (content: string, vocabulary: Vocabulary, path = ''): Skill[] =>
  path.endsWith('.sh') || /^#!.*sh\b/.test(content)
    ? skillsInLine(content, vocabulary)
    : ofKeys(keysInFile(content), vocabulary);

/** Those of a command line, and of the files that it writes with `printf` or here-documents. */
export function skillsInLine(line: string, vocabulary: Vocabulary): Skill[] {
  const written = simpleCommands(tokenize(line)).flatMap(({ input, writes }) =>
    input === undefined ? [] : skillsInFile(input.trim().split('\n').slice(0, -1).join('\n'), vocabulary, writes[0]),
  );
  return [...programsIn(line, vocabulary), ...written];
}

/** A listing doesn't say what it is, so it's read as a part of a stack file, or else as commands. */
export function skillsInListing(text: string, vocabulary: Vocabulary): Skill[] {
  const keys = keysInListing(text);
  return keys.length > 0 ? ofKeys(keys, vocabulary) : skillsInLine(text, vocabulary);
}
