import type { View } from '../../lab/index.ts';
import type { Text } from '../../i18n/text.ts';

/** A multiple-choice question. The correct option is fixed, or computed from the lab's present state. */
export interface Question {
  readonly question: Text;
  /** Option ID → its label. */
  readonly options: Readonly<Record<string, Text>>;
  readonly answer: string | ((view: View) => string);
  /** One sentence that explains the answer, shown once it was found. */
  readonly reason: Text;
  /** Where to look, shown after a wrong answer. */
  readonly hint?: Text;
}
