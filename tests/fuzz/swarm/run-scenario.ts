import { minute, second, type Micros } from '../../../src/emulator/sim/index.ts';
import type { Scenario } from './operations.ts';
import { perform } from './perform.ts';
import { differingStores, lostWrites, neverSettling, unsettled } from './settled.ts';
import { isUpdating } from './stranded-updates.ts';
import { World } from './world.ts';

/** The longest virtual time that a swarm may take to settle after its faults have ended. */
const SETTLE_LIMIT = 20 * minute;
/** Requests whose clients stopped waiting may still be carried out for this long. */
const REQUESTS_END = 30 * second;

/**
 * Runs a scenario, ends all faults and waits until the swarm has settled. Throws when an invariant is broken, or the final
 * state is wrong.
 */
export function runScenario({ shape, operations }: Scenario): World {
  const world = new World(shape);
  for (const operation of operations) {
    perform(world, operation);
    world.pass(second / 20);
  }
  world.endFaults();
  world.pass(REQUESTS_END);
  world.deadlines.check(world.ledger, world.clock.now);
  settle(world, unsettled);
  expectNone(lostWrites(world));
  // Check again while managers that were cut off still elect a leader.
  settle(world, () =>
    neverSettling(world.ledger).map(({ id }) => {
      world.ask(world.leader.remove('service', id), REQUESTS_END);
      return `service ${id} was not removed`;
    }),
  );
  settle(world, (settling) => [...unsettled(settling), ...differingStores(settling)]);
  finishUpdates(world);
  checkIdle(world);
  return world;
}

function expectNone(problems: readonly string[]): void {
  if (problems.length > 0) throw new Error(problems.join('\n  '));
}

function settle(world: World, findProblems: (world: World) => string[]): void {
  const end: Micros = world.clock.now + SETTLE_LIMIT;
  for (let problems = findProblems(world); problems.length > 0; problems = findProblems(world)) {
    if (world.clock.now >= end) throw new Error(`not settled:\n  ${problems.join('\n  ')}`);
    world.pass(10 * second);
  }
}

/** Waits while an update makes progress, then checks that none is left without a reason. */
function finishUpdates(world: World): void {
  const { ledger, clock } = world;
  const end: Micros = clock.now + SETTLE_LIMIT;
  for (let commits = -1; commits !== ledger.commits && ledger.services.some(isUpdating); world.pass(minute)) {
    if (clock.now >= end) throw new Error('an update never ends');
    ({ commits } = ledger);
  }
  settle(world, unsettled);
}

/**
 * Checks that a settled swarm stays so: it commits nothing, and the number of events per minute does not grow. A node that
 * was demoted while there was no quorum asks for its certificate after longer and longer pauses, so it may still renew once.
 */
function checkIdle(world: World): void {
  world.pass(2 * minute);
  const measureMinute = (): { commits: number; steps: number } => {
    const { commits } = world.ledger;
    const { steps } = world.clock;
    world.pass(minute);
    return { commits: world.ledger.commits - commits, steps: world.clock.steps - steps };
  };
  const { renewals } = world.ledger;
  const [first, next] = [measureMinute(), measureMinute()];
  const demoted = world.ledger.nodes.filter(({ id }) => world.demoted.has(id));
  const allowed = Math.min(world.ledger.renewals - renewals, 2 * demoted.length);
  if (first.commits + next.commits > allowed) throw new Error('the settled swarm still commits changes');
  if (next.steps > 1.2 * first.steps + 100)
    throw new Error(`the settled swarm needs more and more events: ${String(first.steps)}, ${String(next.steps)}`);
}
