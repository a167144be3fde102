import type { Check } from '../../../../lab/details/placement-checks.ts';
import { fill } from '../../../words/index.ts';
import { code } from '../../map/model/code.ts';
import type { FastEvent } from '../../map/model/picture.ts';
import type { Scene } from '../diagram.ts';
import { shortKey } from './checks.ts';
import { candidatesOf, nameOf, type Situation, type Words } from './situation.ts';
import { errorReasonOf } from '../../../../lab/rules/task-errors.ts';

export function sentenceOf(situation: Situation, scene: Scene, w: Words): string {
  const { service, isGlobal, pending, candidates, decision, scaling } = situation;
  const n = candidates.filter(({ passes }) => passes).length;
  const values = { service: code(service.name), n, all: candidates.length };
  if (pending.length > 0) return pendingSentence(situation, w);
  if (isGlobal) return fill(w.says.global, values);
  const idle = candidates.find(({ isIdle }) => isIdle);
  if (idle) return fill(w.says.idle, { ...values, host: code(idle.row.name) });
  if (n === 0) return fill(w.says.full, values);
  if (scaling && scaling.to < scaling.from && scaling.to > 0) return fill(w.says.shrunk, { ...values, ...scaling });
  if (!decision || decision.at < (scene.since ?? 0)) return fill(w.says.steady, values);
  return aboutOtherNode(situation, scene, w) ?? aboutSpread(situation, scene, w) ?? reasonOf(situation, scene, w);
}

/** After several decisions that went by the number of tasks alone, their result says more than the last of them. */
function aboutSpread(
  { service, candidates, decision }: Situation,
  { view, since }: Scene,
  w: Words,
): string | undefined {
  const placed = Object.values(view.swarm!.tasks).filter(
    ({ serviceId, createdAt }) => serviceId === service.id && createdAt >= (since ?? Infinity),
  );
  const counts = candidates.map(({ own }) => own);
  const isPlain = candidates.every(({ passes, group }) => passes && !group) && decision!.criterion !== 'failures';
  const isEven = Math.min(...counts) >= Math.max(1, Math.max(...counts) - 1);
  return placed.length > 1 && isPlain && isEven
    ? fill(w.says.even, { service: code(service.name), counts: counts.join(', ') })
    : undefined;
}

/** A node that has lost the task to another, or that would have got it if it weren't paused. */
function aboutOtherNode(
  { service, candidates, decision }: Situation,
  { view }: Scene,
  { says }: Words,
): string | undefined {
  const { tasks, nodes } = view.swarm!;
  const task = tasks[decision!.taskId]!;
  const [former] = Object.values(tasks)
    .filter(
      ({ serviceId, slot, createdAt }) => serviceId === service.id && slot === task.slot && createdAt < task.createdAt,
    )
    .sort((a, b) => b.createdAt - a.createdAt);
  const values = {
    task: code(nameOf(task)),
    host: code(nodes[task.nodeId]?.hostname ?? ''),
    service: code(service.name),
  };
  if (former && errorReasonOf(former) === 'evicted' && former.nodeId in nodes)
    return fill(says.evicted, { ...values, other: code(nodes[former.nodeId]!.hostname) });
  const paused = candidates.find(
    ({ row, checks }) =>
      row.node!.availability === 'pause' &&
      // It may only have been paused afterwards.
      decision!.nodes[row.node!.id]?.checks.some(({ is, isMet }) => is === 'available' && !isMet) &&
      checks.every(({ is, isMet }) => isMet || is === 'available'),
  );
  return paused && fill(says.paused, { ...values, other: code(paused.row.name) });
}

function pendingSentence({ pending, candidates, isGlobal }: Situation, { says, obstacles }: Words): string {
  const task = code(nameOf(pending[0]!));
  const judged = candidates.filter(({ row }) => !isGlobal || pending.some(({ nodeId }) => nodeId === row.node!.id));
  if (judged.length === 0 || judged.some(({ passes }) => passes)) return fill(says.waiting, { task });
  // If a node was never meant to run the task, whatever else it lacks is beside the point.
  const obstacleOf = (checks: readonly Check[]): Check['is'] =>
    (checks.find(({ is, isMet }) => is === 'constraint' && !isMet) ?? checks.find(({ isMet }) => !isMet)!).is;
  const kinds = judged.map(({ checks }) => obstacleOf(checks));
  const reasons = [...new Set(kinds)].map((kind) =>
    fill(obstacles[kind], { n: kinds.filter((each) => each === kind).length }),
  );
  return reasons.length > 2
    ? fill(says.nowhere, { task })
    : fill(says.pending, { task, reasons: reasons.join(says.and) });
}

function reasonOf({ service, decision }: Situation, { view }: Scene, w: Words): string {
  const { taskId, nodeId, criterion, nodes } = decision!;
  // A preference that names no label has no effect.
  const label = shortKey(nodes[nodeId]!.group?.key ?? '');
  return fill(w.chosen[criterion === 'spread' && !label ? 'fewest' : criterion], {
    task: code(nameOf(view.swarm!.tasks[taskId]!)),
    host: code(view.swarm!.nodes[nodeId]?.hostname ?? nodeId),
    service: code(service.name),
    label: code(label),
  });
}

/** The latest decision, in three steps: a task needs a node, some nodes pass, and one of them gets it. */
export function eventOf(situation: Situation, scene: Scene, w: Words): FastEvent | undefined {
  const { decision } = situation;
  if (!decision) return undefined;
  const candidates = candidatesOf(scene.hosts, decision.nodes);
  const n = candidates.filter(({ passes }) => passes).length;
  const steps = [
    fill(w.event.asks, { task: code(nameOf(scene.view.swarm!.tasks[decision.taskId]!)) }),
    fill(n > 1 ? w.event.compares : w.event.one, { n, all: candidates.length }),
    reasonOf(situation, scene, w),
  ];
  return { id: `placement ${decision.taskId}`, at: decision.at, steps };
}
