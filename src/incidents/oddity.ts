import type { Text } from '../lessons/text.ts';
import type { Line } from './cause.ts';

/** Something that looks suspicious but does no harm. It may use the placeholders of `names.ts`. */
export interface Oddity {
  readonly id: string;
  /** They run before the application is deployed. */
  readonly commands: readonly Line[];
  /** What the review says about it. */
  readonly note: Text;
}
