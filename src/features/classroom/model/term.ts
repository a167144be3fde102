import type { ClassSettings, Term } from './protocol.ts';

/* When a class ends, and how long it's kept after that. Times are milliseconds since 1970. */

export const day = 24 * 3_600_000;

/** What happened longer ago belongs to an earlier meeting of the class. It's more than a lunch break, and less than a night. */
export const meetingLength = 3 * 3_600_000;

/** The most days that any server lets a teacher plan ahead. */
export const longestTerm = 366;

/** The end that a form suggests: a term and time for late work, if the server allows that. */
export const usualEnd = (maxDays: number, now: number): number => now + Math.min(150, maxDays) * day;

/** When a class that is used now will end. */
export const endingTime = ({ endsAt, keepDays }: ClassSettings, now: number): number => endsAt ?? now + keepDays * day;

/** The latest end that a server accepts. A last day runs until the teacher's midnight, and a day can have 25 hours. */
export const latestEnd = (maxDays: number, now: number): number => now + maxDays * day + 25 * 3_600_000;

/** When a class will be deleted, and who has decided that. Undefined if it's kept until its teacher deletes it. */
export function deletionOf({
  deleteAt = Infinity,
  retainedUntil = Infinity,
}: Term): { at: number; by: 'teacher' | 'operator' } | undefined {
  if (retainedUntil < deleteAt) return { at: retainedUntil, by: 'operator' };
  return deleteAt === Infinity ? undefined : { at: deleteAt, by: 'teacher' };
}
