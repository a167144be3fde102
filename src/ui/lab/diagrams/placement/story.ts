import type { Check } from '../../../../lab/details/placement-checks.ts';
import { fill } from '../../../words/index.ts';
import { code } from '../../map/model/code.ts';
import type { FastEvent } from '../../map/model/picture.ts';
import type { Scene } from '../diagram.ts';
import { shortKey } from './checks.ts';
import { candidatesOf, nameOf, type Situation, type Words } from './situation.ts';

export function sentenceOf(situation: Situation, scene: Scene, w: Words): string {
  const { service, isGlobal, pending, candidates, decision } = situation;
  const n = candidates.filter(({ passes }) => passes).length;
  const values = { service: code(service.name), n, all: candidates.length };
  if (pending.length > 0) return pendingSentence(situation, w);
  if (isGlobal) return fill(w.says.global, values);
  const idle = candidates.find(({ isIdle }) => isIdle);
  if (idle) return fill(w.says.idle, { ...values, host: code(idle.row.name) });
  if (n === 0) return fill(w.says.full, values);
  if (!decision || decision.at < (scene.since ?? 0)) return fill(w.says.steady, values);
  return reasonOf(situation, scene, w);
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
