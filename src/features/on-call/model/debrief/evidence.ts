import type { Sighting } from './activity.ts';

/** The most lines that are kept for a fault. Later ones matter only if all of these turn out to be the learner's own. */
const mostCandidates = 200;
/** How shells and `docker` repeat a word that they don't know. */
const complaint = /^-?(ba|da|a|\/bin\/)?sh: .*not found$|^(docker: )?unknown (command|(shorthand )?flag)/;

/** Finds the first line of output that reveals a fault. */
export class EvidenceSearch {
  readonly #pattern: RegExp;
  readonly #candidates = new Map<string, Sighting>();

  constructor(evidence: RegExp) {
    // With these flags, a test would depend on the one before it.
    this.#pattern = new RegExp(evidence.source, evidence.flags.replace(/[gy]/g, ''));
  }

  /** Returns whether the line may be the evidence. */
  consider(sighting: Sighting): boolean {
    const { activity, line } = sighting;
    if (this.#candidates.size >= mostCandidates || !this.#pattern.test(line) || complaint.test(line)) return false;
    const key = `${activity} ${line}`;
    if (this.#candidates.has(key)) return false;
    this.#candidates.set(key, sighting);
    return true;
  }

  /**
   * The first line that isn't the learner's own text. That comes back from `echo`, `history` and `ps`, in the heading of
   * `watch`, and as the echo of keys that are typed while a command is running.
   * @param commands the text of each activity that is a command
   * @param keys what was typed while an activity was running, by its index
   */
  first(commands: readonly (string | undefined)[], keys: ReadonlyMap<number, string>): Sighting | undefined {
    const typed = commands.flatMap((text) => text?.split('\n') ?? []).map((line) => line.trim());
    // A single word, such as a mistyped name, is also part of real output.
    const revealing = typed.filter((line) => line.includes(' ') && this.#pattern.test(line));
    return [...this.#candidates.values()].find(({ activity, line }) => {
      const command = commands[activity] ?? '';
      const isOwn =
        (/\bhistory\b/.test(command) && typed.some((text) => line.endsWith(` ${text}`))) ||
        (/\bwatch\b/.test(command) && line.startsWith('Every ')) ||
        (/\b(echo|printf)\b/.test(command) && command.includes(line.trim())) ||
        revealing.some((text) => line.includes(text)) ||
        keys.get(activity)?.includes(this.#pattern.exec(line)![0].trim());
      return !isOwn;
    });
  }
}
