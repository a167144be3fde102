import { formatIncidentId, generatorVersion, maxSeed, type Difficulty, type IncidentId } from './id.ts';

/* Chooses the incident to offer next. A learner's progress only affects this choice, never what a seed contains. */

/** Lists an incident's causes without generating it. */
export type Planner = (id: IncidentId) => {
  readonly causes: readonly { readonly id: string; readonly area: string }[];
};

export interface Wishes {
  readonly difficulty: Difficulty;
  /** The IDs of the causes that the learner is ready for. Undefined allows any cause. */
  readonly ready: ReadonlySet<string> | undefined;
  /** The incidents that the learner has opened, the latest first. */
  readonly played: readonly IncidentId[];
}

/** The number of seeds to look at, which limits how long a search without a result blocks the page. */
const searchLimit = 3_000;
/** Once a seed fits, the number of further seeds to look at for another kind of cause. */
const varietyLimit = 300;

/**
 * Finds an incident that the learner hasn't played and whose causes they're all ready for. If possible, its
 * causes are of another kind than those of the last incident. Returns undefined if there is none.
 *
 * @param random a fraction in [0, 1), which decides where the search starts
 */
export function nextIncident(wishes: Wishes, plan: Planner, random: number): IncidentId | undefined {
  const { difficulty, ready, played } = wishes;
  if (ready?.size === 0) return undefined;
  const seen = new Set(played.map(formatIncidentId));
  const lastAreas = new Set(played[0] ? plan(played[0]).causes.map(({ area }) => area) : []);
  const start = Math.floor(random * maxSeed);
  let similar: IncidentId | undefined;
  for (let i = 0, end = searchLimit; i < end; i++) {
    const id = { version: generatorVersion, difficulty, seed: ((start + i) % maxSeed) + 1 };
    if (seen.has(formatIncidentId(id))) continue;
    const { causes } = plan(id);
    if (ready && !causes.every((cause) => ready.has(cause.id))) continue;
    if (!causes.some(({ area }) => lastAreas.has(area))) return id;
    if (!similar) [similar, end] = [id, i + varietyLimit];
  }
  return similar;
}
