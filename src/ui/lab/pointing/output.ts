import type { Micros } from '../../../client/phase.ts';
import type { Thing } from '../map/model/things.ts';

/** A text that may name things, and what is known about how it came to be. */
export interface Output {
  readonly lines: readonly string[];
  /** The command line that printed it. Empty if that is unknown. */
  readonly command: string;
  /** Whether the text is that command line itself. */
  readonly isCommand?: boolean;
  /** The host on which the command was entered. */
  readonly host?: string | undefined;
  /** The text was printed between these times. */
  readonly from: Micros;
  readonly until: Micros;
  /** What the sentence around it calls it. */
  readonly kind?: Thing['kind'] | undefined;
}

/** A name or an ID. Dots and hyphens belong to it, except at its end. */
export const words = /(?<![\w.-])\w(?:[\w.-]*\w)?/g;

export const wordsIn = (line: string): string[] => line.match(words) ?? [];
