import type { View } from '../../lab/index.ts';
import type { Chain, WhyQuestion } from '../../lab/why/types.ts';
import { say, type Text, type Values } from '../../i18n/text.ts';
import { isOneOf, parseDocker, dockerGroup, type DockerCommand } from '../../shell/docker.ts';
import { invocationsIn } from '../../shell/invocations.ts';

/** A command that finished in a learner's terminal, with its output. */
export interface FinishedCommand {
  readonly command: string;
  readonly host: string;
  readonly output: string;
  /** The ID by which the lab can be asked about it. */
  readonly idInLab?: number | string | undefined;
}

/** A finished command, and the lab after it, where it is known. */
export interface Situation extends FinishedCommand {
  readonly view?: View | undefined;
  /** The answer to a rule's `question`, if the lab was asked. */
  readonly chain?: Chain | undefined;
  /** The command that the rule's `docker` has found in the line. */
  readonly docker?: DockerCommand | undefined;
}

export interface Diagnosis {
  /** Name of the rule that matched. */
  readonly rule: string;
  readonly message: Text;
  /** For a mistake that outlasts its command: whether it's still there. */
  readonly lasts?: (view: View) => boolean;
}

type Groups = Readonly<Record<string, string | undefined>>;

export interface Rule {
  readonly rule: string;
  /** The line must run one of these `docker` commands or groups, as `DockerCommand` spells them. If it's empty, any will do. */
  readonly docker?: readonly string[];
  /** Both patterns must match; their named groups fill the placeholders of the message. */
  readonly command?: RegExp;
  readonly output?: RegExp;
  /** What to ask the lab, if the output doesn't tell the cause. */
  readonly question?: (groups: Groups, situation: Situation) => WhyQuestion | undefined;
  /** Makes other values of the groups; undefined: the rule does not match after all. */
  readonly values?: (groups: Groups, situation: Situation) => Values | undefined;
  /** Keeps the tip after later commands, for as long as it returns true. */
  readonly lasts?: (groups: Groups, view: View) => boolean;
  readonly message: Text;
}

/** The rules that match a situation, each with the named groups of its patterns. */
export function matching(rules: readonly Rule[], situation: Situation) {
  // Some learners have an alias for `docker`: `d service ls`.
  const commands = invocationsIn(situation.command).flatMap(
    ({ program, args, docker }) =>
      docker ?? (program.length < 3 && dockerGroup.test(args[0] ?? '') ? parseDocker(args) : []),
  );
  return rules.flatMap((rule) => {
    const { docker: names } = rule;
    const docker = names && commands.find((each) => isOneOf(each, names));
    const [onCommand, onOutput] = [rule.command?.exec(situation.command), rule.output?.exec(situation.output)];
    if (onCommand === null || onOutput === null || (names && !docker)) return [];
    return { ...rule, groups: { ...onCommand?.groups, ...onOutput?.groups }, situation: { ...situation, docker } };
  });
}

/** The tip of the first rule that applies. */
export function firstDiagnosis(rules: readonly Rule[], given: Situation): Diagnosis | undefined {
  for (const { rule, message, values, lasts, groups, situation } of matching(rules, given)) {
    const filled = values ? values(groups, situation) : groups;
    if (filled) return { rule, message: say(message, filled), ...(lasts && { lasts: (view) => lasts(groups, view) }) };
  }
  return undefined;
}
