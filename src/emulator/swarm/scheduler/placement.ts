import type { Trace } from '../../sim/index.ts';
import { groupBy } from '../group.ts';
import type { Task } from '../objects.ts';
import type { Choice } from './choice.ts';
import { factsOf, labelNamed } from './constraint.ts';
import { examine, explain, unmetBy, type Requirement, type Site } from './requirements.ts';
import { spread } from './spread.ts';
import type { Assessment, SwarmEvent } from '../trace-events.ts';

/** The node that a waiting task gets, or why it gets none. */
export type Placement = { readonly task: Task } & ({ readonly nodeId: string } | { readonly reason: string });

/** How many failures speak against a node for a task. */
type Against = (nodeId: string, task: Task) => number;

/** A node that has room for a group of tasks. */
interface Candidate extends Site {
  readonly failures: number;
  population: number;
}

/**
 * Plans where waiting tasks go. Those that belong to one node come first, then one version of a service after the other.
 * The loads of the sites grow with the plan.
 *
 * @param sites by the ID of the node; among equal ones the first is chosen
 * @param onChoice called for the last task of each version that gets a node
 */
export function place(
  waiting: readonly Task[],
  sites: ReadonlyMap<string, Site>,
  against: Against,
  trace?: Trace,
  onChoice?: (choice: Choice) => void,
): Placement[] {
  const plan: Placement[] = [];
  for (const task of waiting) {
    const site = sites.get(task.nodeId);
    if (site) plan.push(placeBound(task, site, trace));
  }
  const free = waiting.filter(({ nodeId }) => !nodeId);
  const groups = groupBy(free, ({ serviceId, specVersion }) => `${serviceId}/${String(specVersion)}`);
  for (const group of groups.values()) {
    const placements = placeGroup(group, [...sites.values()], against, trace);
    const last = placements.findLast((each) => 'nodeId' in each);
    if (last) onChoice?.(choiceOf(last.task, last.nodeId, sites, against));
    plan.push(...placements);
  }
  return plan;
}

/** @param sites with the task as the last one that was booked */
function choiceOf(task: Task, chosen: string, sites: ReadonlyMap<string, Site>, against: Against): Choice {
  const before = [...sites.values()].map(({ node, load }) => ({ node, load: load.copy() }));
  before.find(({ node }) => node.id === chosen)!.load.book(task, -1);
  return { task, chosen, nodes: assess(task, before, against).map((each, i) => ({ ...each, load: before[i]!.load })) };
}

const assess = (task: Task, sites: readonly Site[], against: Against): Assessment[] =>
  sites.map(({ node, load }) => ({
    node,
    unmet: unmetBy(task, { node, load }),
    ranking: [against(node.id, task), load.tasksOf(task.serviceId), load.tasks],
  }));

const decision = (task: Task, nodes: readonly Assessment[], chosen?: string): SwarmEvent => ({
  kind: 'placement',
  about: task.id,
  task,
  chosen,
  nodes,
});

/** Failures do not matter here: there is no other node to choose. */
function placeBound(task: Task, site: Site, trace?: Trace): Placement {
  // An imported task stays where it is, even on a paused node.
  const refusal = task.imported ? undefined : examine(task)(site);
  trace?.record<SwarmEvent>(
    decision(
      task,
      assess(task, [site], () => 0),
      refusal ? undefined : site.node.id,
    ),
  );
  if (refusal) return { task, reason: explain([refusal]) };
  site.load.book(task, 1);
  return { task, nodeId: site.node.id };
}

/** Places tasks that differ in nothing that matters here: what holds for the first holds for all. */
function placeGroup(tasks: readonly Task[], sites: readonly Site[], against: Against, trace?: Trace): Placement[] {
  const [first] = tasks as [Task];
  const { serviceId, spec } = first;
  const refusalBy = examine(first);
  const placed: Placement[] = [];
  /** Why nodes were refused since the last task was placed: users read only these. */
  let refusals: Requirement[] = [];

  const hasRoom = (site: Site): boolean => {
    const refusal = refusalBy(site);
    if (refusal) refusals.push(refusal);
    return !refusal;
  };
  /** Negative when `a` is the better choice. */
  const compare = (a: Candidate, b: Candidate): number =>
    a.failures - b.failures || a.load.tasksOf(serviceId) - b.load.tasksOf(serviceId) || a.load.tasks - b.load.tasks;

  const fill = (candidates: readonly Candidate[], count: number): number => {
    const end = placed.length + count;
    const full = new Set<Candidate>();
    for (const candidate of turns(candidates.filter(hasRoom).sort(compare), full, compare)) {
      const task = tasks[placed.length];
      if (!task || placed.length === end) break;
      if (hasRoom(candidate)) {
        trace?.record<SwarmEvent>(decision(task, assess(task, sites, against), candidate.node.id));
        candidate.load.book(task, 1);
        candidate.population++;
        placed.push({ task, nodeId: candidate.node.id });
        refusals = [];
      } else full.add(candidate);
    }
    return placed.length - end + count;
  };

  const candidates = sites.filter(hasRoom).map(({ node, load }) => ({
    node,
    load,
    failures: against(node.id, first),
    population: load.tasksOf(serviceId),
  }));
  const labels = (spec.Placement?.Preferences ?? []).flatMap(({ Spread }) => {
    const label = labelNamed(Spread.SpreadDescriptor);
    return label ? [({ node }: Candidate) => label(factsOf(node))] : [];
  });
  spread(candidates, labels, tasks.length, fill);
  if (trace) {
    const nodes = assess(first, sites, against);
    for (const task of tasks.slice(placed.length)) trace.record<SwarmEvent>(decision(task, nodes));
  }
  const why = explain(refusals);
  const reason = why ? `no suitable node (${why})` : 'no suitable node';
  return [...placed, ...tasks.slice(placed.length).map((task) => ({ task, reason }))];
}

/**
 * Whose turn it is to get a task: first each node until the next one is better, from the best to the worst, then all in
 * turn. Ends when all are full.
 */
function* turns<C>(ranked: readonly C[], full: ReadonlySet<C>, compare: (a: C, b: C) => number): Generator<C> {
  for (const [i, candidate] of ranked.entries()) {
    const next = ranked[i + 1];
    do yield candidate;
    while (next && !full.has(candidate) && compare(next, candidate) >= 0);
  }
  const open = (): C[] => ranked.filter((candidate) => !full.has(candidate));
  for (let lap = open(); lap.length > 0; lap = open()) yield* lap;
}
