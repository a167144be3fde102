import { z } from 'zod';

const form = 'must be a duration with its unit, such as 500ms, 30s or 5m.';

export const duration = z
  .string({ error: ({ input }) => (input === undefined ? undefined : form) })
  .regex(/^-?\d+(\.\d+)?(ms|s|m|h)$/, form);

const microsecondsIn: Readonly<Record<string, number>> = { ms: 1e3, s: 1e6, m: 60e6, h: 3600e6 };

export const microseconds = (text: string): number =>
  Math.round(parseFloat(text) * microsecondsIn[/[a-z]+/.exec(text)![0]]!);
