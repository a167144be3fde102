import { quoted, shellWord } from '../../../../../shell/shell-word.ts';
import type { Plan } from '../plan.ts';

/** A path on the old server as a word of a command. */
export function shellPath(plan: Plan, path: string): string {
  const [variable, rest] = plan.hostPath(path);
  if (!variable) return shellWord(rest);
  return shellWord(rest) === rest || rest === '' ? `"${variable}${rest}"` : `"${variable}"${quoted(rest)}`;
}
