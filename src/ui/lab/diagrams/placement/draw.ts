import type { PlacementDetails } from '../../../../lab/details/placement.ts';
import { fill } from '../../../words/index.ts';
import { placementDiagramWords } from '../../../words/sections/placement-diagram.ts';
import { sizeText } from '../../map/model/bytes.ts';
import { code } from '../../map/model/code.ts';
import type { Link, Picture, Shape, HostPicture } from '../../map/model/picture.ts';
import { separateSwarms, workloadsOn } from '../../map/model/plain-picture.ts';
import type { Diagram, Scene } from '../diagram.ts';
import { isFocused, nothingInFocus } from '../focus.ts';
import { labelsOf } from '../labels.ts';
import { workloadPicture } from '../workload.ts';
import { demandOf, shortKey } from './checks.ts';
import { nodeOf } from './node.ts';
import { nameOf, situationOf, subjectOf, type Situation, type Words } from './situation.ts';
import { eventOf, sentenceOf } from './story.ts';
import { specOf, servicesWith, setting } from '../spec.ts';
import type { Frame } from '../../map/model/picture.ts';

const mostDemands = 4;

/** Each node against each requirement of one service, and where its latest task went. */
export const draw: Diagram<PlacementDetails> = (scene) => {
  const { view, hosts, details, locale, t } = scene;
  const w = placementDiagramWords[locale];
  const swarm = details?.[view.swarm?.clusterId ?? ''];
  const service = swarm && subjectOf(scene, swarm);
  if (!service && swarm && isFocused(scene)) return beforeService(scene);
  if (!service) return withoutVerdicts(scene, w);

  const situation = situationOf(scene, service, swarm.services[service.id]!);
  const { pending, decision } = situation;
  const spec = specOf(service, scene, demandsOf(situation, w));
  const taskId = pending[0]?.id ?? decision?.taskId;
  return {
    above: [...separateSwarms(hosts, t), ...servicesWith(new Map([[service, spec]]), scene)],
    hosts: Object.fromEntries(hosts.map((row) => [row.name, nodeOf(row, situation, swarm, scene, w)])),
    frames: groupsOf(situation, w),
    specified: service.name,
    links: linksOf(spec.id!, situation),
    hasLinksAbove: true,
    sentence: sentenceOf(situation, scene, w),
    question: {
      question: taskId === undefined ? { about: 'service', id: service.id } : { about: 'task', id: taskId },
      name: taskId === undefined ? service.name : nameOf(view.swarm!.tasks[taskId]!),
    },
    event: eventOf(situation, scene, w),
  };
};

/** The nodes with their labels, which the service in focus may be about to ask for. */
function beforeService(scene: Scene): Picture {
  const hosts = scene.hosts.map((row): [string, HostPicture] => [
    row.name,
    {
      tiers: [[workloadsOn(row, () => ({ isDimmed: true }))]],
      shelf: (row.node ? labelsOf(row.node) : []).map((text) => ({ is: 'tag', icon: 'label', text })),
    },
  ]);
  return {
    ...workloadPicture(scene, nothingInFocus(scene), servicesWith(new Map(), scene)),
    hosts: Object.fromEntries(hosts),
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

/** What a service asks of a node. A limit is there too, because it's easily taken for a reservation. */
function demandsOf({ service, candidates, pending }: Situation, w: Words): Shape[] {
  const { checks = [], group } = candidates[0] ?? {};
  const limit = service.spec.TaskTemplate.Resources?.Limits?.MemoryBytes;
  const isRefused = (i: number): boolean => pending.length > 0 && candidates.some((each) => !each.checks[i]!.isMet);
  const demands = checks.flatMap((check, i) => {
    const demand = demandOf(check, w);
    return demand ? setting(demand.icon, demand.text, demand.label, isRefused(i) ? 'warn' : 'plain') : [];
  });
  const spread = group && code(shortKey(group.key));
  return [
    ...demands.slice(0, mostDemands),
    ...(spread ? [setting('network', `spread ${spread}`, fill(w.spread, { label: spread }), 'plain')] : []),
    ...(limit
      ? [setting('shield', `limit ${sizeText(limit)}`, fill(w.limit, { amount: sizeText(limit) }), 'plain')]
      : []),
  ];
}

/** A frame for each value of the label that the tasks are spread over. */
function groupsOf({ candidates }: Situation, w: Words): Frame[] {
  const values = [...new Set(candidates.flatMap(({ group }) => group?.value ?? []))];
  return values.map((value) => {
    const members = candidates.filter(({ group }) => group?.value === value);
    const key = shortKey(members[0]!.group!.key);
    return {
      hosts: members.map(({ row }) => row.name),
      text: value ? code(`${key}=${value}`) : fill(w.has.noLabel, { key: code(key) }),
      count: members.reduce((sum, { own }) => sum + own, 0),
    };
  });
}

function linksOf(spec: string, { candidates, pending, isGlobal, decision, step }: Situation): Link[] {
  return candidates.flatMap(({ row, passes }): Link[] => {
    const link = { from: spec, to: row.name, isArrow: true };
    const isChosen = row.node!.id === decision?.nodeId;
    if (step === 1) return [{ ...link, step, tone: 'accent', isDashed: true }];
    if (step === 3) return isChosen ? [{ ...link, step, tone: 'accent' }] : [];
    const isAsked = isGlobal ? pending.some(({ nodeId }) => nodeId === row.node!.id) : pending.length > 0 || step === 2;
    if (isAsked)
      return [{ ...link, isDashed: true, ...(passes ? { tone: 'accent' } : { tone: 'quiet', stops: 'at end' }) }];
    return isGlobal && passes ? [{ ...link, tone: 'accent' }] : [];
  });
}
