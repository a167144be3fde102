import { say } from '../../lessons/text.ts';
import { localVolumes } from '../stack-content.ts';
import type { Course, Cure, Loss } from '../types.ts';
import {
  at,
  downtimeSeconds,
  contentFor,
  hasData,
  isSingle,
  linesFor,
  oneTaskPerNode,
  runsOnce,
  seemsDatabase,
  tcpPorts,
  writesToFolder,
  type Context,
  type Draft,
  type Rule,
} from './context.ts';

/* Findings about the loss of a node or the registry. */

const nodeLosses = ({ facts }: Context): Loss[] => facts.losses.filter((loss) => loss.of === 'node');

/** The moment at which a service has the fewest tasks; without a service, that at which the swarm has reacted. */
const momentOf = ({ of, node, at: end }: Loss, course?: Course): NonNullable<Draft['moment']> => ({
  trial: of === 'registry' ? 'registry' : `node ${node}`,
  at: course?.worst ?? end,
});

/** Data that stays on a dead node while the service begins anew elsewhere. */
function leftData(context: Context, service: string): Draft[] {
  for (const loss of nodeLosses(context)) {
    const left = loss.leftData.find((each) => each.service === service);
    if (!left || localVolumes(context.content, contentFor(context, service)).length === 0) continue;
    const order = oneTaskPerNode(contentFor(context, service));
    const cure = order && {
      ...linesFor(service, { deploy: { ...order, placement: { constraints: [`node.labels.${service} == true`] } } }),
      commands: [`docker node update --label-add ${service}=true ${loss.node}`],
    };
    return [
      {
        kind: 'left-data',
        weight: 'serious',
        ...at(context, service, 'volumes'),
        what: say(
          {
            ko: '{node} 노드가 고장 나면 {S|은/는} 다른 노드에서 빈 볼륨으로 시작해요. {volume} 볼륨의 데이터는 고장 난 노드에 남아요.',
            en: 'If the node {node} fails, {S} starts on another one with an empty volume. The data of {volume} stays on the dead node.',
          },
          { S: service, node: loss.node, volume: left.volume },
        ),
        ...(cure ? { cure } : {}),
        lesson: 'volumes#pin',
        moment: momentOf(loss),
      },
    ];
  }
  return [];
}

/**
 * A second node for a service that only one may run. Another constraint would not help: those of several files all apply.
 */
function spareNode(context: Context, service: string): Cure | undefined {
  const content = contentFor(context, service);
  // The folder may be on shared storage, where a task on a second node would be a second writer.
  if (writesToFolder(content)) return undefined;
  const { constraints = [] } = content.deploy?.placement ?? {};
  const labels = constraints.flatMap((constraint) => {
    const [, key, value = ''] = /^\s*node\.labels\.(\S+?)\s*==\s*(\S+)\s*$/i.exec(constraint) ?? [];
    return key === undefined ? [] : [`--label-add ${key}=${value}`];
  });
  if (labels.length === 0 || constraints.some((each) => /node\.(hostname|id)\s*==/i.test(each))) return undefined;
  // A node has one value for each label, so another service might lose its node.
  return {
    commands: [`docker node update ${labels.join(' ')} NODE    # a second node, without other values for these`],
  };
}

/** Tasks that no other node takes. */
function withoutPlace(context: Context, service: string): Draft[] {
  for (const loss of nodeLosses(context)) {
    const waiting = loss.waiting.find((each) => each.service === service);
    const course = loss.services.find((each) => each.service === service);
    // A service that was not up before has a finding of its own.
    if (!waiting || !course || course.before === 0) continue;
    const hasData = localVolumes(context.content, contentFor(context, service)).length > 0;
    const values = { S: service, node: loss.node, why: waiting.why };
    const isPinned = hasData && /constraints/.test(waiting.why);
    const cure = hasData || !/constraints/.test(waiting.why) ? undefined : spareNode(context, service);
    const what = isPinned
      ? {
          ko: '{node} 노드가 고장 나면 {S|은/는} 그 노드가 돌아올 때까지 멈춰요. 배치 제약 조건 때문에 데이터가 있는 그 노드에서만 실행돼요.',
          en: 'If the node {node} fails, {S} is down until it is back. Its constraints keep it there, with its data.',
        }
      : course.isDown
        ? {
            ko: '{node} 노드가 고장 나면 {S}의 태스크를 받을 노드가 없어서, 그 노드가 돌아올 때까지 서비스가 멈춰요: {why}',
            en: 'If the node {node} fails, no other one takes the tasks of {S}, which is down until the node is back: {why}',
          }
        : {
            ko: '{node} 노드가 고장 나면 그 노드가 돌아올 때까지 {S}의 태스크 일부가 시작되지 못해요: {why}',
            en: 'If the node {node} fails, some tasks of {S} find no place until it is back: {why}',
          };
    return [
      {
        kind: isPinned ? 'pinned-data' : 'no-spare-place',
        weight: course.isDown && !hasData ? 'serious' : 'note',
        ...at(
          context,
          service,
          ...(/max replicas/.test(waiting.why) ? ['deploy.placement.max_replicas_per_node'] : []),
          ...(/resources/.test(waiting.why) ? ['deploy.resources'] : []),
          'deploy.placement',
          'deploy',
        ),
        what: say(what, values),
        ...(cure ? { cure } : {}),
        lesson: /max replicas/.test(waiting.why) ? 'placement#max' : hasData ? 'volumes#pin' : 'placement#label',
        moment: momentOf(loss),
      },
    ];
  }
  return [];
}

/** A service that has a place, and yet no task that works when the trial ends. */
function staysDown(context: Context, loss: Loss, course: Course): Draft[] {
  // A swarm without a leader has a finding of its own.
  if (!loss.isLed) return [];
  const { service } = course;
  const content = contentFor(context, service);
  const isRestarted = content.deploy?.restart_policy?.condition !== 'none';
  return [
    {
      kind: isRestarted ? 'stays-down' : 'not-restarted',
      weight: tcpPorts(content).length > 0 ? 'serious' : 'note',
      ...at(context, service, 'deploy.restart_policy.condition', 'deploy'),
      what: say(
        isRestarted
          ? {
              ko: '{node} 노드가 고장 나면 {S|이/가} 멈추고, {seconds}초가 지나도 다시 동작하지 않아요.',
              en: 'If the node {node} fails, {S} is down, and still does not work {seconds} s later.',
            }
          : {
              ko: '{S|은/는} 재시작 조건이 none이라서, 실행 중에 {node} 노드가 고장 나도 새 태스크가 시작되지 않아요. 한 번만 실행하는 작업에만 쓰세요.',
              en: 'If the node {node} fails while {S} runs, no new task starts, because its restart condition is none. That suits only work that is done once.',
            },
        { S: service, node: loss.node, seconds: Math.round(course.without) },
      ),
      lesson: 'self-healing#exits-zero',
      moment: momentOf(loss),
    },
  ];
}

/** A time without any task, until the swarm has replaced those of the dead node. */
function outage(context: Context, service: string): Draft[] {
  const down = nodeLosses(context).flatMap((loss) =>
    loss.services.flatMap((course) =>
      course.service === service && course.before > 0 && course.without > 0
        ? [{ loss, course, seconds: downtimeSeconds(course) }]
        : [],
    ),
  );
  const [worst] = down.sort((a, b) => b.seconds - a.seconds);
  if (!worst) return [];
  const { loss, course, seconds } = worst;
  const content = contentFor(context, service);
  const isVisited = tcpPorts(content).length > 0;
  if (course.isDown) return staysDown(context, loss, course);
  return [
    {
      kind: 'one-replica',
      weight: isVisited ? 'serious' : 'note',
      ...at(context, service, 'deploy.replicas', 'deploy'),
      what: say(
        {
          ko: '{node} 노드가 고장 나면 {S|은/는} 스웜이 새 태스크를 시작할 때까지 약 {seconds}초 동안 멈춰요.',
          en: 'If the node {node} fails, {S} is down for about {seconds} s, until the swarm has started a new task.',
        },
        { S: service, node: loss.node, seconds: Math.round(seconds) },
      ),
      ...(isSingle(content) &&
      !runsOnce(context, service) &&
      !hasData(context, service) &&
      !writesToFolder(content) &&
      !seemsDatabase(context, service)
        ? { cure: linesFor(service, { deploy: { replicas: 2 } }) }
        : {}),
      lesson: 'node-failure#power-off',
      moment: momentOf(loss, course),
    },
  ];
}

/** For each service, the worst that the loss of a node does to it. */
export const nodes: Rule = (context) =>
  Object.keys(context.content.services ?? {}).flatMap((service) => {
    for (const rule of [leftData, withoutPlace, outage]) {
      const found = rule(context, service);
      if (found.length > 0) return found;
    }
    return [];
  });

/** A swarm that nobody leads after the loss of one node. */
export const leader: Rule = (context) => {
  const loss = nodeLosses(context).find(({ isLed }) => !isLed);
  if (!loss || loss.services.length === 0) return [];
  const others = nodeLosses(context).filter(({ node }) => node !== loss.node);
  return [
    {
      kind: 'no-leader',
      weight: 'serious',
      what: say(
        {
          ko: '{node} 노드가 고장 나면 스웜에 리더가 없어요. 그 노드가 돌아올 때까지 멈춘 태스크를 대신할 태스크가 시작되지 않고, 배포도 할 수 없어요.',
          en: 'Without the node {node}, the swarm has no leader. Until it is back, no lost task is replaced, and nothing can be deployed.',
        },
        { node: loss.node },
      ),
      cure: {
        commands: [
          `docker node promote ${others
            .map(({ node }) => node)
            .slice(0, 2)
            .join(' ')}`,
        ],
      },
      lesson: 'quorum#two-are-worse',
      moment: momentOf(loss),
    },
  ];
};

/** Services that cannot move to another node while the registry is away, though they could otherwise. */
export const registry: Rule = (context) => {
  const loss = context.facts.losses.find(({ of }) => of === 'registry');
  const same = nodeLosses(context).find(({ node }) => node === loss?.node);
  if (!loss || !same) return [];
  const readyAtEnd = ({ services }: Loss, name: string): boolean =>
    services.find(({ service }) => service === name)?.isComplete ?? true;
  const stuck = loss.services.filter(
    ({ service, before }) => before > 0 && !readyAtEnd(loss, service) && readyAtEnd(same, service),
  );
  const [first] = stuck;
  if (!first) return [];
  const names = stuck.map(({ service }) => service);
  const images = new Set(names.map((name) => contentFor(context, name).image ?? ''));
  return [
    {
      kind: 'needs-registry',
      weight: 'note',
      ...at(context, first.service, 'image'),
      what: say(
        {
          ko: '{node} 노드가 고장 났을 때 레지스트리에도 연결할 수 없으면, 이미지가 없는 노드에서는 태스크를 시작하지 못해요: {names}',
          en: 'If the registry cannot be reached when the node {node} fails, tasks cannot start on nodes without their image: {names}',
        },
        { names: names.join(', '), node: loss.node },
      ),
      cure: { commands: [...images].map((image) => `docker pull ${image}    # on every node`) },
      lesson: 'delivery',
      moment: momentOf(loss),
    },
  ];
};
