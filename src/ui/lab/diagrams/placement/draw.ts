import type { PlacementDetails, SwarmPlacement } from '../../../../lab/details/placement.ts';
import type { ServiceView } from '../../../../lab/index.ts';
import { fill } from '../../../words/index.ts';
import { placementDiagramWords } from '../../../words/sections/placement-diagram.ts';
import { choicesOf, listOf } from '../../map/model/brief.ts';
import { sizeText } from '../../map/model/bytes.ts';
import { code } from '../../map/model/code.ts';
import type { Link, Picture, Shape } from '../../map/model/picture.ts';
import { separateSwarms, workloadsOn } from '../../map/model/plain-picture.ts';
import type { Diagram, Scene } from '../diagram.ts';
import { isFocused, nothingInFocus } from '../focus.ts';
import { labelsOf } from '../labels.ts';
import { workloadPicture } from '../workload.ts';
import { demandOf, shortKey } from './checks.ts';
import { nodeOf } from './node.ts';
import { nameOf, situationOf, subjectOf, type Situation, type Words } from './situation.ts';
import { eventOf, sentenceOf } from './story.ts';

/** No host's name has a space. */
const banner = 'the requirements';

/** Each node against each requirement of one service, and where its latest task went. */
export const draw: Diagram<PlacementDetails> = (scene) => {
  const { view, hosts, details, locale, t } = scene;
  const w = placementDiagramWords[locale];
  const swarm = details?.[view.swarm?.clusterId ?? ''];
  const service = swarm && subjectOf(scene, swarm);
  if (!service && swarm && isFocused(scene)) return beforeService(scene, swarm);
  if (!service) return withoutVerdicts(scene, w);

  const situation = situationOf(scene, service, swarm.services[service.id]!);
  const { pending, decision } = situation;
  const taskId = pending[0]?.id ?? decision?.taskId;
  return {
    above: [...separateSwarms(hosts, t), ...servicesOf(service, swarm, scene), bannerOf(situation, scene, w)],
    below: limitOf(service, w),
    hosts: Object.fromEntries(hosts.map((row) => [row.name, nodeOf(row, situation, swarm, scene, w)])),
    tiers: [{}, {}, {}, {}],
    links: linksOf(situation),
    hasLinksAbove: true,
    sentence: sentenceOf(situation, scene, w),
    question: {
      question: taskId === undefined ? { about: 'service', id: service.id } : { about: 'task', id: taskId },
      name: taskId === undefined ? service.name : nameOf(view.swarm!.tasks[taskId]!),
    },
    event: eventOf(situation, scene, w),
  };
};

/** It's easily taken for a reservation. */
function limitOf({ spec }: ServiceView, w: Words): Shape[] {
  const bytes = spec.TaskTemplate.Resources?.Limits?.MemoryBytes;
  return bytes ? [{ is: 'text', icon: 'tools', tone: 'accent', text: fill(w.limit, { amount: sizeText(bytes) }) }] : [];
}

/** The nodes with their labels, which the service in focus may be about to ask for. */
function beforeService(scene: Scene, swarm: SwarmPlacement): Picture {
  const hosts = scene.hosts.map((row) => {
    const labels = (row.node ? labelsOf(row.node) : []).map((text): Shape => ({ is: 'tag', text }));
    const tiers: Shape[][] = [[workloadsOn(row, () => ({ isDimmed: true }))], [{ is: 'row', shapes: labels }]];
    return [row.name, { tiers, isTerse: true }] as const;
  });
  return {
    ...workloadPicture(scene, nothingInFocus(scene), servicesOf(undefined, swarm, scene)),
    hosts: Object.fromEntries(hosts),
    tiers: [{}, {}],
  };
}

function withoutVerdicts(scene: Scene, { says }: Words): Picture {
  const {
    view: { swarm },
    t,
  } = scene;
  if (!swarm) return workloadPicture(scene, t.noSwarm);
  if (swarm.leader === undefined) return workloadPicture(scene, `${t.noLeader}.`);
  return workloadPicture(scene, Object.keys(swarm.services).length > 0 ? says.neutral : says.noService);
}

const servicesOf = (
  chosen: ServiceView | undefined,
  { services }: SwarmPlacement,
  { view, colourOf }: Scene,
): Shape[] =>
  choicesOf(
    Object.values(view.swarm!.services).map(({ id, name }) => ({
      is: 'choice',
      subject: name,
      text: code(name),
      isChosen: id === chosen?.id,
      colour: colourOf(id),
      tone: services[id]?.pending.length ? 'warn' : undefined,
    })),
  );

/** The service, or the task that is looking for a node, and what it asks for. */
function bannerOf(situation: Situation, { view, colourOf }: Scene, w: Words): Shape {
  const { service, isGlobal, pending, candidates, decision, step } = situation;
  const task = step === undefined ? pending[0] : view.swarm!.tasks[decision!.taskId];
  const { checks = [], group } = candidates[0] ?? {};
  const demands = checks.flatMap((check) => demandOf(check, w) ?? []);
  const wording = isGlobal ? w.banner.global : task ? w.banner.task : w.banner.service;
  const text = fill(demands.length > 0 ? wording.some : wording.any, {
    name: code(task ? nameOf(task) : service.name),
    demands: listOf(demands, 3),
  });
  const colour = colourOf(service.id);
  const label = isGlobal ? 'G' : task ? String(task.slot) : '';
  const end =
    pending.length > 0
      ? fill(w.pending, { n: pending.length })
      : step === 3
        ? fill(w.placed, { host: code(view.swarm!.nodes[decision!.nodeId]?.hostname ?? '') })
        : group && fill(w.spread, { label: code(shortKey(group.key)) });
  return {
    is: 'row',
    id: banner,
    spread: true,
    ...(pending.length > 0 ? { tone: 'warn' } : { colour }),
    shapes: [
      {
        is: 'row',
        shapes: [
          { is: 'hex', colour, label, look: task && step !== 3 ? 'pending' : 'new' },
          { is: 'text', text },
        ],
      },
      ...(end ? [{ is: 'text', text: end, tone: pending.length > 0 ? 'warn' : undefined, isBold: true } as const] : []),
    ],
  };
}

function linksOf({ candidates, pending, isGlobal, decision, step }: Situation): Link[] {
  return candidates.flatMap(({ row, passes }): Link[] => {
    const link = { from: banner, to: row.name, isArrow: true };
    const isChosen = row.node!.id === decision?.nodeId;
    if (step === 1) return [{ ...link, step, tone: 'accent', isDashed: true }];
    if (step === 3) return isChosen ? [{ ...link, step, tone: 'accent' }] : [];
    const isAsked = isGlobal ? pending.some(({ nodeId }) => nodeId === row.node!.id) : pending.length > 0 || step === 2;
    if (isAsked)
      return [{ ...link, isDashed: true, ...(passes ? { tone: 'accent' } : { tone: 'quiet', stops: 'at end' }) }];
    return isGlobal && passes ? [{ ...link, tone: 'accent' }] : [];
  });
}
