import { z } from 'zod';

export const duration = z
  .string()
  .regex(/^-?\d+(\.\d+)?(ms|s|m|h)$/, 'must be a duration with its unit, such as 50ms or 2h.');

const microsecondsIn: Readonly<Record<string, number>> = { ms: 1e3, s: 1e6, m: 60e6, h: 3600e6 };

export const microseconds = (text: string): number =>
  Math.round(parseFloat(text) * microsecondsIn[/[a-z]+/.exec(text)![0]]!);
