import type { Lab, Replayable } from '../lab.ts';
import type { ScriptLine } from '../port.ts';
import { chainFor } from './chain.ts';
import { LabRecording } from './lab-recording.ts';
import { outcomeOf } from './outcomes.ts';
import { Past } from './past.ts';
import { findSubject } from './subjects.ts';
import type { Chain, ChainEvent, Claim, Counterfactual, Outcome } from './types.ts';

/*
 * Tests an explanation by replaying the lab without the inputs that it blames. One run only shows what did happen. If the
 * outcome stays the same, the replay's own explanation tells which other input has taken over.
 */

/** The limits for all replays of one explanation: their number, and their simulation events. */
const [maxReplays, maxCost] = [40, 2_000_000];
/** How many inputs can take over from each other before the search ends. */
const maxTakeovers = 3;

interface Replay {
  readonly outcome: Outcome;
  readonly differs: boolean;
  readonly chain: Chain | undefined;
}

/** Keeps the line's place, so that the others keep their numbers. Keys stay too, and the shell skips their command. */
const omit = (line: ScriptLine): ScriptLine =>
  line.input.type === 'terminal.input' ? line : { ...line, input: { type: 'mark', name: 'omitted' } };

function* replayWithout(
  lab: Replayable,
  claim: Claim,
  omitted: readonly number[],
  shouldPause?: () => boolean,
): Generator<Lab, Replay> {
  const recording = Object.assign(new LabRecording(), { omitted });
  const copy = lab.blankCopy(recording);
  recording.watchCommands(copy);
  const lines = lab.script().lines.slice(0, claim.lineCount);
  copy.replay(lines.map((line) => (omitted.includes(line.seq) ? omit(line) : line)));
  while (copy.advance(claim.at, shouldPause) !== 'reached') yield copy;
  const past = new Past(recording, copy.cluster.machines);
  const outcome = outcomeOf(past, claim.subject);
  const object = findSubject(past, claim.subject);
  return {
    outcome,
    differs: outcome.details !== claim.outcome.details,
    chain: object && chainFor(past, { about: claim.subject.about, id: object.id }),
  };
}

/** A few words on how another outcome differs from the real one, if they can tell. */
function contrast(real: Outcome, other: Outcome): Counterfactual['instead'] {
  if (real.opposite && real.opposite.kind !== other.opposite?.kind && other.summary.kind !== 'would.be-absent')
    return real.opposite;
  return JSON.stringify(other.summary) === JSON.stringify(real.summary) ? undefined : other.summary;
}

/** Returns one counterfactual for each blamed set. It yields as `Explainer.ask` does. */
export function* runCounterfactuals(
  lab: Replayable,
  claim: Claim,
  shouldPause?: () => boolean,
): Generator<Lab, Counterfactual[]> {
  if (lab.now < claim.at || lab.script().lines.length < claim.lineCount)
    throw new Error('The lab was rewound to before the question.');
  const replays = new Map<string, Replay>();
  const confirmed: (readonly number[])[] = [];
  const limit = Math.min(maxReplays, Math.floor(maxCost / claim.cost));

  function* replay(omitted: readonly number[]): Generator<Lab, Replay | undefined> {
    const key = omitted.toSorted((a, b) => a - b).join();
    if (!replays.has(key) && replays.size < limit)
      replays.set(key, yield* replayWithout(lab, claim, omitted, shouldPause));
    return replays.get(key);
  }

  /** The inputs that have to be left out as well to change the outcome; undefined if none are found. */
  function* takeovers(
    omitted: readonly number[],
    found: ChainEvent[],
    depth: number,
  ): Generator<Lab, ChainEvent[] | undefined> {
    const { differs, chain } = (yield* replay(omitted)) ?? {};
    if (differs) return found;
    if (!chain) return undefined;
    for (const set of chain.blamed) {
      const all = [...omitted, ...set];
      // What changes the outcome all by itself proves nothing about the omitted inputs.
      if (confirmed.some((each) => each.every((seq) => all.includes(seq)))) continue;
      const inputs = set.flatMap((seq) => chain.events.find(({ input }) => input === seq) ?? []);
      // A command that was repeated, such as a deployment, can take over any number of times.
      const isRepeat = inputs.every(({ quote }) => quote && found.some((each) => each.quote === quote));
      if (!isRepeat && (depth === maxTakeovers || (yield* replay(set))?.differs !== false)) continue;
      const result = yield* takeovers(all, [...found, ...inputs], isRepeat ? depth : depth + 1);
      if (result) return result;
    }
    return undefined;
  }

  // The searches only get the replays that are left after these.
  for (const without of claim.blamed) if ((yield* replay(without))?.differs) confirmed.push(without);
  const counterfactuals: Counterfactual[] = [];
  for (const without of claim.blamed) {
    const first = yield* replay(without);
    const others = (yield* takeovers(without, [], 0)) ?? [];
    const result = !first ? 'untested' : first.differs ? 'different' : others.length > 0 ? 'overdetermined' : 'same';
    const instead = first?.differs && contrast(claim.outcome, first.outcome);
    counterfactuals.push({ without, result, others, ...(instead && { instead }) });
  }
  return counterfactuals;
}
