import type { View } from '../../lab/index.ts';
import type { Chain, WhyQuestion } from '../../lab/why/types.ts';
import type { Text, Values } from '../../i18n/text.ts';

/** A command that finished in a learner's terminal, with its output. */
export interface FinishedCommand {
  readonly command: string;
  readonly host: string;
  readonly output: string;
}

/** A finished command, and the lab after it, where it is known. */
export interface Situation extends FinishedCommand {
  readonly view?: View | undefined;
  /** The answer to a rule's `question`, if the lab was asked. */
  readonly chain?: Chain | undefined;
}

export interface Diagnosis {
  /** Name of the rule that matched. */
  readonly rule: string;
  readonly message: Text;
}

type Groups = Readonly<Record<string, string | undefined>>;

export interface Rule {
  readonly rule: string;
  /** Both patterns must match; their named groups fill the placeholders of the message. */
  readonly command?: RegExp;
  readonly output?: RegExp;
  /** What to ask the lab, if the output doesn't tell the cause. */
  readonly question?: (groups: Groups, situation: Situation) => WhyQuestion | undefined;
  /** Makes other values of the groups; undefined: the rule does not match after all. */
  readonly values?: (groups: Groups, situation: Situation) => Values | undefined;
  readonly message: Text;
}
