import type { View } from '../../lab/index.ts';
import type { Chain } from '../../lab/why/types.ts';
import type { Text, Values } from '../model/text.ts';

/** A command that finished in a learner's terminal, with its output. */
export interface FinishedCommand {
  readonly command: string;
  readonly host: string;
  readonly output: string;
}

/** A finished command, and the lab after it, where it is known. */
export interface Situation extends FinishedCommand {
  readonly view?: View | undefined;
  /** Why a task in the output is pending, if the lab was asked. */
  readonly chain?: Chain | undefined;
}

export interface Diagnosis {
  /** Name of the rule that matched. */
  readonly rule: string;
  readonly message: Text;
}

export interface Rule {
  readonly rule: string;
  /** Both patterns must match; their named groups fill the placeholders of the message. */
  readonly command?: RegExp;
  readonly output?: RegExp;
  /** Makes other values of the groups; undefined: the rule does not match after all. */
  readonly values?: (groups: Readonly<Record<string, string | undefined>>, situation: Situation) => Values | undefined;
  readonly message: Text;
}
