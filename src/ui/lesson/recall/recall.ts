import { commandsOfStep, type LessonDocument } from '../../../lessons/model/document.ts';
import { commandsOf, matcherOf, nameOf, type Usage } from './taught-commands.ts';

/* Chooses the commands that a lesson does not print, so that learners recall them. */

/** The commands that a step's text runs, in the order of the course. */
export interface StepCommands {
  readonly lesson: string;
  readonly step: string;
  readonly lines: readonly string[];
}

/** The commands of each step of a lesson's text. */
export const stepsOf = (lesson: string, { steps }: Pick<LessonDocument, 'steps'>): StepCommands[] =>
  steps.map((step) => ({ lesson, step: step.id, lines: commandsOfStep(step).map(({ line }) => line) }));

/** The number of steps that print a command before later ones ask for it. */
const printed = 2;

/** A longer word, such as a template, could only be copied. */
const longestValue = 40;

const count = (word: string, words: readonly string[]): number => words.filter((each) => each === word).length;

/** The usage that describes a whole line: a single command without other flags, or more of the same. */
export function usageOf(line: string, usages: readonly Usage[], matchers = usages.map(matcherOf)): Usage | undefined {
  const [command, ...others] = commandsOf(line);
  if (!command || others.length > 0) return undefined;
  const isComplete = ({ usage }: Usage): boolean => {
    const known = commandsOf(usage)[0]!;
    return command.every((word) => !word.startsWith('-') || count(word, command) <= count(word, known));
  };
  const fitting = usages.filter((each, i) => matchers[i]!(command) && isComplete(each));
  return fitting.sort((a, b) => b.usage.length - a.usage.length)[0];
}

export const recallKey = ({ lesson, step }: Pick<StepCommands, 'lesson' | 'step'>, line: string): string =>
  `${lesson}/${step}/${line}`;

/**
 * The lines of a text that ask for a command by its effect, each with the usage that describes it, by `recallKey`: two
 * earlier steps have printed the same use of the command.
 */
export function recalled(steps: readonly StepCommands[], usages: readonly Usage[]): Map<string, Usage> {
  const matchers = usages.map(matcherOf);
  const times = new Map<Usage, number>();
  const found = new Map<string, Usage>();
  for (const step of steps) {
    const here = new Set<Usage>();
    for (const line of step.lines) {
      const usage = usageOf(line, usages, matchers);
      if (!usage || line.split(' ').some((word) => word.length > longestValue)) continue;
      if ((times.get(usage) ?? 0) >= printed) found.set(recallKey(step, line), usage);
      else here.add(usage);
    }
    for (const usage of here) times.set(usage, (times.get(usage) ?? 0) + 1);
  }
  return found;
}

/** The last word of commands that only show something, such as `docker service ls`. */
const shows = /^(ls|ps|info|inspect|logs|events|curl|df|unlock-key|join-token)$/;

/** The usages in another order: those that change something come before those that only show something. */
export function changesFirst(usages: readonly Usage[]): Usage[] {
  const onlyShows = ({ usage }: Usage): number => Number(shows.test(nameOf(commandsOf(usage)[0]!).at(-1)!));
  return [...usages].sort((a, b) => onlyShows(a) - onlyShows(b));
}
