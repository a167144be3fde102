import { designOf, specsOf } from '../drill/design.ts';
import { latestRequest } from '../drill/requests.ts';
import { hasBrokenDown, isWorse, turnsOf } from '../drill/turns.ts';
import { drillBudget } from '../drill/types.ts';
import type { Lab, Replayable } from '../lab.ts';
import type { Drill, ProbeMoment, ProbeResult } from '../port.ts';
import { advance, copyOf } from './copies.ts';

/**
 * Carries out a drill from the latest request for one. It gets a copy of the lab, since it may leave the cluster in
 * ruins. So does each of its turns, and the result is that of the worst.
 */
export function* probeDrill(
  lab: Replayable,
  drill: Drill,
  at: ProbeMoment | undefined,
  shouldPause: () => boolean,
  isWanted: () => boolean,
): Generator<Lab, ProbeResult> {
  const lines = lab.script().lines.slice(0, at?.lines);
  const request = latestRequest(lines);
  if (request < 0 || !isWanted()) return {};
  const start = { now: lines[request]!.at, lines: request + 1 };

  function* freshCopy(): Generator<Lab, Lab> {
    const copy = copyOf(lab, start.lines);
    yield* advance(copy, start.now, () => false, shouldPause, isWanted);
    return copy;
  }

  function* carryOut(staged: Drill, copy: Lab): Generator<Lab, ProbeResult> {
    const design = designOf(copy.view());
    const { clock } = copy.cluster;
    const lastEvent = clock.steps + drillBudget.events;
    const running = () => copy.drill;
    // The script may have had a drill of its own.
    copy.drill = undefined;
    copy.input({ type: 'drill', drill: staged });
    const isOver = (): boolean => running()?.view.end !== undefined || clock.steps > lastEvent;
    const isOpen = (): boolean => running()?.view.openedAt !== undefined;
    const end = start.now + drillBudget.span;
    yield* advance(copy, end, () => isOpen() || isOver(), shouldPause, isWanted);
    const specs = isOpen() ? specsOf(copy.view()) : undefined;
    yield* advance(copy, end, isOver, shouldPause, isWanted);
    if (!isWanted()) return {};
    const { view, playFrom } = running()!;
    return { drill: { ...view, start, playFrom, design, specs }, afterDrill: copy.view() };
  }

  const first = yield* freshCopy();
  const [turn, ...others] = drill.each ? turnsOf(first.cluster) : [];
  let worst = yield* carryOut(turn === undefined ? drill : { ...drill, turn }, first);
  for (const other of others) {
    if (!worst.drill || hasBrokenDown(worst.drill)) break;
    const result = yield* carryOut({ ...drill, turn: other }, yield* freshCopy());
    if (!result.drill || isWorse(result.drill, worst.drill)) worst = result;
  }
  return worst;
}
