import type { Check } from '../../../../lab/details/placement-checks.ts';
import type { Reservation, SwarmPlacement } from '../../../../lab/details/placement.ts';
import { fill } from '../../../words/index.ts';
import { code } from '../../map/model/code.ts';
import type { Cell, HostPicture, Shape } from '../../map/model/picture.ts';
import type { HostRow } from '../../map/model/hosts.ts';
import { workloadsOn } from '../../map/model/plain-picture.ts';
import type { Scene } from '../diagram.ts';
import { findingOf, relevantChecks, shortKey } from './checks.ts';
import type { Candidate, Situation, Words } from './situation.ts';

type Resource = Extract<Check, { total: number }> & { readonly is: 'memory' | 'cpus' };

/** A node's verdicts, its reservations, and the tasks that it has. */
export function nodeOf(row: HostRow, situation: Situation, swarm: SwarmPlacement, scene: Scene, w: Words): HostPicture {
  const { service, pending, candidates, decision, step } = situation;
  const workloads = workloadsOn(row, ({ id, owner }) => ({
    isDimmed: owner !== service.name,
    tone: step === 3 && id === decision!.taskId ? 'accent' : undefined,
  }));
  const candidate = candidates.find((each) => each.row === row);
  if (!candidate) return { tiers: [[workloads]], isTerse: true };
  const { checks } = candidate;
  const relevant = relevantChecks(candidates, w);
  // A node that is ruled out always shows a reason.
  const reason = relevant.find((i) => !checks[i]!.isMet) ?? relevant[0];
  const lines = relevant
    .toSorted((a, b) => a - b)
    .map((i): Shape => {
      const { isMet } = checks[i]!;
      const tone = isMet ? 'good' : pending.length > 0 ? 'bad' : undefined;
      return {
        is: 'text',
        text: findingOf(checks[i]!, w),
        icon: isMet ? 'check' : 'cross',
        tone,
        isOptional: i !== reason,
      };
    });
  const resource = relevant
    .map((i) => checks[i]!)
    .find((check): check is Resource => check.is === 'memory' || check.is === 'cpus');
  const unplaced = step !== undefined && step < 3 ? decision?.taskId : undefined;
  const reservations = (swarm.reservations[row.node!.id] ?? []).filter(({ taskId }) => taskId !== unplaced);
  return {
    tiers: [
      [workloads],
      lines,
      resource ? [barOf(resource, reservations, scene, w)] : [],
      countsOf(candidate, situation, w),
    ],
    isTerse: true,
  };
}

/** All that a node has of a resource, filled with what each service has reserved. */
function barOf({ is, total }: Resource, reservations: readonly Reservation[], scene: Scene, w: Words): Shape {
  const { view, colourOf } = scene;
  const cell = (look: Cell['look'], weight: number, text: string, colour?: number): Cell => ({
    look,
    weight: (100 * weight) / total,
    colour,
    text,
  });
  const shares = [...new Set(reservations.map(({ serviceId }) => serviceId))]
    .map((id) => ({ id, amount: reservations.reduce((sum, each) => sum + (each.serviceId === id ? each[is] : 0), 0) }))
    .filter(({ amount }) => amount > 0);
  const used = shares.reduce((sum, { amount }) => sum + amount, 0);
  const cells = [
    ...shares.map(({ id, amount }) => cell('solid', amount, view.swarm!.services[id]?.name ?? '', colourOf(id))),
    ...(used < total ? [cell('empty', total - used, w.free)] : []),
  ];
  return { is: 'cells', cells, label: fill(w.reserved[is], { n: Math.round((100 * used) / total) }) };
}

/** The numbers that the scheduler compares. */
function countsOf(candidate: Candidate, situation: Situation, w: Words): Shape[] {
  const { service, candidates, decision, step } = situation;
  const { row, group, passes, isIdle, all } = candidate;
  const isUndecided = step !== undefined && step < 3;
  const present = row.tasks.filter(
    ({ id, look, task }) => look !== 'past' && task!.state !== 'pending' && !(isUndecided && id === decision!.taskId),
  );
  const own = present.filter(({ serviceId }) => serviceId === service.id);
  const isChosen = step === 3 && row.node!.id === decision!.nodeId;
  const isCompared = step === 2 && passes;
  const { some, none } = w.tasks;
  // The task that is being placed is already drawn there.
  const placed = isUndecided ? row.tasks.find(({ id }) => id === decision!.taskId) : undefined;
  const count = placed
    ? fill(w.hadTasks, { n: own.length, task: code(placed.name) })
    : fill(own.length === 0 ? none : some, { n: own.length, service: code(service.name) });
  const peers = candidates.filter((each) => each.group?.value === group?.value);
  const shapes: (Shape | false | undefined)[] = [
    group && {
      is: 'text',
      text: fill(group.value ? w.group : w.noGroup, {
        label: code(group.value ? `${shortKey(group.key)}=${group.value}` : shortKey(group.key)),
        n: peers.reduce((sum, each) => sum + each.own, 0),
      }),
    },
    { is: 'text', text: count, isBold: true, tone: isChosen || isCompared ? 'accent' : undefined, isOptional: true },
    isIdle && step === undefined && { is: 'text', text: w.idle, tone: 'quiet', isOptional: true },
    step !== undefined &&
      decision!.criterion === 'least-busy' && {
        is: 'text',
        text: fill(w.inAll, { n: all }),
        tone: isCompared ? 'accent' : 'quiet',
      },
  ];
  return shapes.filter((shape) => shape !== false && shape !== undefined);
}
