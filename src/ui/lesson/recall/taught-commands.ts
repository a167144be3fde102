import { allNodes, type LessonDocument } from '../../../lessons/model/document.ts';
import type { Language, Text } from '../../../i18n/text.ts';
import { invocationOf, lineRunBy } from '../../../shell/invocations.ts';
import { quoted } from '../../../shell/shell-word.ts';
import { simpleCommands, valuesOf, type SimpleCommand } from '../../../shell/simple-commands.ts';
import { tokenize, type Token } from '../../../shell/tokens.ts';

/* Matches the commands in a lesson's text with the usages that describe them. */

/** A way to use a command, with placeholders in capitals, and what it does. */
export interface Usage {
  readonly usage: string;
  readonly means: Text;
}

/** A substitution or a quoted text stands for any value, like a placeholder. */
function plainWord({ text, value, substitutions }: Token): string {
  if (substitutions.length > 0) return value.replace(/\$\(.*\)/s, 'ID');
  return text.replace(/"[^"]*"|'[^']*'/g, (quoted) => (/[\s;|&]/.test(quoted) ? 'TEXT' : quoted.slice(1, -1)));
}

/** Gives a `docker` command its usual name, and puts its context behind that, where all other options are. */
function usualWords({ words, writes }: SimpleCommand): string[] {
  const { program, args, docker } = invocationOf(words.map(plainWord));
  const plain = [program, ...args];
  const context = docker?.value('--context');
  const usual = docker ? ['docker', docker.name, ...docker.words, ...(context ? ['--context', context] : [])] : plain;
  return [...usual, ...writes.map(() => '>')].flatMap((word) => word.match(/[^\s=,]+/g) ?? []);
}

/** The line that a command passes on to a container, a shell or another host. */
function innerLine({ words }: SimpleCommand): string {
  const own = invocationOf(valuesOf(words));
  return own.docker?.process.map(quoted).join(' ') ?? lineRunBy(own) ?? '';
}

function commandsAmong(tokens: Iterable<Token>): string[][] {
  const commands = simpleCommands(tokens);
  const substituted = commands.flatMap(({ substitutions }) => substitutions.flatMap(commandsAmong));
  const inner = commands.map(innerLine).flatMap(commandsOf);
  return [...commands.map(usualWords).filter((words) => words.length > 0), ...substituted, ...inner];
}

/** The commands of a shell line, those within others included, each as its words: `--mode=host` are two. */
export const commandsOf = (line: string): string[][] => commandsAmong(tokenize(line));

/** The commands that a lesson's text runs, or only shows in a listing. */
export const commandsIn = ({ steps }: Pick<LessonDocument, 'steps'>): string[][] =>
  allNodes(steps.flatMap(({ body, afterwards }) => [...body, ...afterwards])).flatMap((node) =>
    commandsOf(node.type === 'command' ? node.line : node.type === 'listing' && !node.file ? node.text : ''),
  );

const isPlaceholder = (word: string): boolean => /[A-Z]/.test(word);

/**
 * Returns a test for the instances of a usage, which may have placeholders: commands with the same name, and at least the
 * usage's flags and values.
 */
export function matcherOf({ usage }: Pick<Usage, 'usage'>): (command: readonly string[]) => boolean {
  const words = commandsOf(usage)[0]!;
  const name = nameOf(words);
  return (command) =>
    name.every((word, i) => command[i] === word) &&
    words.every((word) => isPlaceholder(word) || command.includes(word));
}

/** The words before the first flag or placeholder: `docker service create`. */
export function nameOf(words: readonly string[]): readonly string[] {
  const end = words.findIndex((word) => word.startsWith('-') || isPlaceholder(word));
  return end < 0 ? words : words.slice(0, end);
}

/** Those of the usages that a lesson's text has. */
export function usedIn(text: Pick<LessonDocument, 'steps'>, usages: readonly Usage[]): Usage[] {
  const commands = commandsIn(text);
  return usages.filter((each) => commands.some(matcherOf(each)));
}

/** The usages that a lesson's `<Usage>` tags describe. One without a Korean meaning has the English one. */
export function usagesOf({ ko, en }: Readonly<Record<Language, Pick<LessonDocument, 'usages'>>>): Usage[] {
  return en.usages.map(({ command, meaning }) => {
    const korean = ko.usages.find((each) => each.command === command);
    return {
      usage: command,
      means: { en: meaning, ko: korean?.meaning ?? meaning },
    };
  });
}

/** The last word of commands that only show something, such as `docker service ls`. */
const shows = /^(ls|ps|info|inspect|logs|events|curl|df|unlock-key|join-token)$/;

/** The usages in another order: those that change something come before those that only show something. */
export function changesFirst(usages: readonly Usage[]): Usage[] {
  const onlyShows = ({ usage }: Usage): number => Number(shows.test(nameOf(commandsOf(usage)[0]!).at(-1)!));
  return [...usages].sort((a, b) => onlyShows(a) - onlyShows(b));
}
