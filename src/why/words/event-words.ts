import type { EventKind } from '../../lab/why/types.ts';
import type { Text } from '../../i18n/text.ts';
import type { TopicName } from '../topics.ts';

/** One sentence about an event, with its facts as placeholders. It may be part of the answer, so it has to stand alone. */
export interface EventWords extends Text {
  /** Only events with a rank can make up the answer: see answer.ts. */
  readonly rank?: 'decision' | 'reason' | 'change';
  readonly topic?: TopicName;
  /** The rule behind it. */
  readonly detail?: Text;
}

export type SomeEventWords = Readonly<Partial<Record<EventKind, EventWords>>>;
