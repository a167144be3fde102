import { phrase } from '../../validation/mistake.ts';
import { matching, mustBe } from '../../validation/schemas.ts';

export const duration = matching(/^-?\d+(\.\d+)?(ms|s|m|h)$/, mustBe(phrase('types.simpleDuration')));

const microsecondsIn: Readonly<Record<string, number>> = { ms: 1e3, s: 1e6, m: 60e6, h: 3600e6 };

export const microseconds = (text: string): number =>
  Math.round(parseFloat(text) * microsecondsIn[/[a-z]+/.exec(text)![0]]!);
