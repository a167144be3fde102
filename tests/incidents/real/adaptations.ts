import type { Command } from '../../../src/lessons/schema.ts';

/** How a cause's recording differs from the incident, because the recorder's hosts aren't ordinary servers. */
interface Adaptation {
  /** The application, if the news site doesn't show the cause well. */
  readonly app?: string;
  /** Whether the symptom needs virtual IPs or the routing mesh. */
  readonly mesh?: true;
  /** Commands that run first. */
  readonly prepare?: readonly Command[];
  /** Changes each command and file. */
  readonly rewrite?: (text: string) => string;
}

export const adaptations: Readonly<Record<string, Adaptation>> = {};

/** The causes that have no recording, with the reason. */
export const unrecorded: Readonly<Record<string, string>> = {};
