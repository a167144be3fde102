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
   * The first line that isn't the learner's own text. That comes back from `echo` and `history`, in the heading of
   * `watch`, and when a command is typed while another one is running.
   * @param commands the text of each activity that is a command
   */
  first(commands: readonly (string | undefined)[]): Sighting | undefined {
    const typed = commands.flatMap((text) => text?.split('\n') ?? []).map((line) => line.trim());
    const revealing = typed.filter((line) => this.#pattern.test(line));
    return [...this.#candidates.values()].find(({ activity, line }) => {
      const own = commands[activity] ?? '';
      if (/^\s*history\b/.test(own) || line.startsWith('Every ') || revealing.some((text) => line.includes(text)))
        return false;
      return !(/\b(echo|printf)\b/.test(own) && own.includes(line.trim()));
    });
  }
}
