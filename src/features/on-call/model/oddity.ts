import type { Text } from '../../../i18n/text.ts';
import type { Change } from './cause.ts';

/**
 * Something that looks suspicious but does no harm. Its edits and commands come before the first deployment, and must suit
 * every application and cause. It may use the placeholders of `names.ts`.
 */
export interface Oddity extends Change {
  readonly id: string;
  /** The service that it creates. */
  readonly service?: string;
  /** What the debrief says about it. */
  readonly note: Text;
}
