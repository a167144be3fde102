import type { TeacherAction } from './protocol.ts';

/* Who may open a class's board. The teacher may do everything, and an assistant only what is allowed explicitly. */

export type Role = 'teacher' | 'assistant';

/** An assistant's key begins with this, so that both people and pages can tell the two links apart. */
export const assistantPrefix = 'assistant-';

/** A teacher's key is 16 random bytes in base64url. */
export const teacherKeyPattern = /^[\w-]{22}$/;

/** What a key claims to be. Only the server can tell whether it's valid. */
export const roleOfKey = (key: string): Role =>
  key.startsWith(assistantPrefix) && !teacherKeyPattern.test(key) ? 'assistant' : 'teacher';

/** Comes before a key that a launch from an LMS has given out, after `assistantPrefix` if there is one. */
export const lmsPrefix = 'lms-';

/** Such a key expires, and can't be replaced or passed on. */
export const isLmsKey = (key: string): boolean => /^(?:assistant-)?lms-[\w-]{22}$/.test(key);

/** Whether an action helps particular learners, as opposed to leading the class. Assistants may only send these. */
export function isHelp(action: TeacherAction, to: readonly string[] | undefined): boolean {
  if (!to) return false;
  return action.type === 'input'
    ? action.input.type === 'terminal.input'
    : ['hint', 'lower', 'ask'].includes(action.type);
}
