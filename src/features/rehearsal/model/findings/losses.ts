import { say } from '../../../../i18n/text.ts';
import { localVolumes } from '../stack-content.ts';
import type { Availability, Loss, Suggestion } from '../types.ts';
import { shellWord } from '../../../../shell/shell-word.ts';
import { at, contentFor, hasChanged, linesFor, perService } from './context.ts';
import type { Context, Draft, Rule } from './context.ts';
import { guessForPending } from './guesses.ts';
import { constraintsOf, hasLocalData, isPinned, isSingle, mayBeDatabase, runsOnce } from './services.ts';
import { tcpPorts, writesToFolder } from './services.ts';

/* Findings about what would happen if a node or the registry failed. They name no node, so that they read alike. */

const nodeLosses = ({ facts }: Context): Loss[] => facts.losses.filter((loss) => loss.of === 'node');

/** The moment at which a service has the fewest tasks; without a service, the one at which the swarm has reacted. */
const momentOf = ({ of, node, at: end }: Loss, availability?: Availability): NonNullable<Draft['moment']> => ({
  trial: of === 'registry' ? 'registry' : `node ${node}`,
  at: availability?.worst ?? end,
});

/** A second node for a service that may only run on one. Another constraint wouldn't help, because they all apply. */
function spareNode(context: Context, service: string): Suggestion | undefined {
  const content = contentFor(context, service);
  // The folder may be on shared storage, where a task on a second node would be a second writer.
  if (writesToFolder(content) || isPinned(content)) return undefined;
  const labels = constraintsOf(content).flatMap((constraint) => {
    const [, key, value = ''] = /^\s*node\.labels\.(\S+?)\s*==\s*(\S+)\s*$/i.exec(constraint) ?? [];
    return key === undefined ? [] : [`--label-add ${shellWord(`${key}=${value}`)}`];
  });
  if (labels.length === 0) return undefined;
  // A node has one value for each label, so another service might lose its node.
  return {
    commands: [`docker node update ${labels.join(' ')} NODE    # a second node that doesn't have these labels yet`],
  };
}

const withoutNode = {
  pinned: {
    ko: '{service|은/는} 제약 조건으로 데이터가 있는 노드에 고정돼 있어서, 그 노드에 장애가 나면 복구될 때까지 중단돼요.',
    en: 'If its node fails, {service} is down until the node is back, because its constraints keep it with its data.',
  },
  down: {
    ko: '노드에 장애가 나면 {service|을/를} 대신 실행할 노드가 없어서 복구될 때까지 중단돼요: {why}',
    en: 'If its node fails, {service} is down until the node is back, because no other one can run it: {why}',
  },
  short: {
    ko: '노드에 장애가 나면 복구될 때까지 {service}의 태스크 일부가 Pending 상태로 남아요: {why}',
    en: 'If a node fails, some tasks of {service} stay pending until it is back: {why}',
  },
} as const;

/** Tasks that no other node takes. */
function withoutPlace(context: Context, service: string): Draft[] {
  for (const loss of nodeLosses(context)) {
    const { why, unmet } = loss.waiting.find((each) => each.service === service) ?? {};
    const availability = loss.services.find((each) => each.service === service);
    // A service that was not up before has a finding of its own.
    if (why === undefined || !availability || availability.before === 0) continue;
    const content = contentFor(context, service);
    const hasData = localVolumes(context.content, content).length > 0;
    const [isConstrained, isLimited] = [unmet === 'constraints', unmet === 'max-replicas'];
    const state = hasData && isConstrained ? 'pinned' : availability.isDown ? 'down' : 'short';
    const suggestion = !hasData && isConstrained ? spareNode(context, service) : undefined;
    // Constraints and limits per node are deliberate, but running out of room isn't.
    const isNewlyFull =
      unmet === 'resources' && hasChanged(context, service, ['deploy.resources.reservations', 'deploy.replicas']);
    return [
      {
        kind: state === 'pinned' ? 'pinned-data' : 'no-spare-place',
        isGeneral: !isNewlyFull || guessForPending(context, { service, unmet }) !== undefined,
        weight: availability.isDown && !hasData ? 'serious' : 'note',
        ...at(
          context,
          service,
          ...(isLimited ? ['deploy.placement.max_replicas_per_node'] : []),
          ...(unmet === 'resources' ? ['deploy.resources'] : []),
          'deploy.placement',
          'deploy',
        ),
        what: say(withoutNode[state], { service, why }),
        ...(suggestion ? { suggestion } : {}),
        lesson: isLimited ? 'placement#max' : hasData ? 'volumes#pin' : 'placement#label',
        moment: momentOf(loss),
      },
    ];
  }
  return [];
}

/** A service that another node could run, but that has no ready task when the trial ends. */
function staysDown(context: Context, loss: Loss, { service, isRestartRefused }: Availability): Draft[] {
  // A swarm without a leader has a finding of its own.
  if (!loss.isLed) return [];
  const content = contentFor(context, service);
  const isRestarted = !isRestartRefused;
  return [
    {
      kind: isRestarted ? 'stays-down' : 'not-restarted',
      isGeneral: isRestarted || runsOnce(context, service) || !hasChanged(context, service, ['deploy.restart_policy']),
      weight: tcpPorts(content).length > 0 ? 'serious' : 'note',
      ...at(context, service, 'deploy.restart_policy.condition', 'deploy.restart_policy', 'deploy'),
      what: say(
        isRestarted
          ? {
              ko: '노드에 장애가 나면 {service|이/가} 중단되고 다른 노드에서 복구되지 않아요.',
              en: "If its node fails, {service} goes down and doesn't recover on another one.",
            }
          : {
              ko: '{service|은/는} 재시작 정책이 허용하지 않아서, 실행 중에 노드에 장애가 나도 새 태스크가 뜨지 않아요.',
              en: "If its node fails while {service} is running, no new task starts, because its restart policy doesn't allow one.",
            },
        { service },
      ),
      lesson: 'self-healing#exits-zero',
      moment: momentOf(loss),
    },
  ];
}

/** A time without any task, until the swarm has replaced those on the failed node. */
function outage(context: Context, service: string): Draft[] {
  const down = nodeLosses(context).flatMap((loss) =>
    loss.services.flatMap((availability) =>
      availability.service === service && availability.before > 0 && availability.without > 0
        ? [{ loss, availability }]
        : [],
    ),
  );
  const [worst] = down.sort((a, b) => b.availability.without - a.availability.without);
  if (!worst) return [];
  const { loss, availability } = worst;
  if (availability.isDown) return staysDown(context, loss, availability);
  const content = contentFor(context, service);
  const isStateless = !hasLocalData(context, service) && !writesToFolder(content) && !mayBeDatabase(context, service);
  const values = { service };
  return [
    {
      kind: 'one-replica',
      weight: tcpPorts(content).length > 0 ? 'serious' : 'note',
      ...at(context, service, 'deploy.replicas', 'deploy'),
      what: say(
        {
          ko: '노드에 장애가 나면 스웜이 새 태스크를 띄울 때까지 {service|이/가} 중단돼요.',
          en: 'If its node fails, {service} is down until Swarm has started a new task.',
        },
        values,
      ),
      ...(isSingle(content) && isStateless && !runsOnce(context, service)
        ? { suggestion: linesFor(service, { deploy: { replicas: 2 } }) }
        : {}),
      lesson: 'node-failure#power-off',
      moment: momentOf(loss, availability),
    },
  ];
}

/** For each service, the worst that the failure of a node does to it. */
export const nodes = perService((context, service) => {
  // Data that stays behind has a finding of its own.
  if (nodeLosses(context).some(({ leftData }) => leftData.some((each) => each.service === service))) return [];
  const found = withoutPlace(context, service);
  return found.length > 0 ? found : outage(context, service);
});

/** A swarm that has no leader after one node fails. */
export const leader: Rule = (context) => {
  const loss = nodeLosses(context).find(({ isLed }) => !isLed);
  if (!loss || loss.services.length === 0) return [];
  const others = nodeLosses(context).flatMap(({ node }) => (node === loss.node ? [] : shellWord(node)));
  return [
    {
      kind: 'no-leader',
      weight: 'serious',
      what: say(
        {
          ko: '{node} 노드에 장애가 나면 스웜에 리더가 없어져요. 복구될 때까지 태스크가 교체되지 않고 배포도 할 수 없어요.',
          en: 'If {node} fails, the swarm has no leader. Until it is back, no task is replaced and nothing can be deployed.',
        },
        { node: loss.node },
      ),
      ...(others.length > 0
        ? { suggestion: { commands: [`docker node promote ${others.slice(0, 2).join(' ')}`] } }
        : {}),
      lesson: 'quorum#two-are-worse',
      moment: momentOf(loss),
    },
  ];
};

/** Services that could move to another node, but not while the registry is unreachable. */
export const registry: Rule = (context) => {
  const loss = context.facts.losses.find(({ of }) => of === 'registry');
  const same = nodeLosses(context).find(({ node }) => node === loss?.node);
  if (!loss || !same) return [];
  const recovered = ({ services }: Loss, name: string): boolean =>
    services.find(({ service }) => service === name)?.isComplete ?? true;
  const names = loss.services.flatMap(({ service, before, isComplete }) =>
    before > 0 && !isComplete && recovered(same, service) ? [service] : [],
  );
  const [first] = names;
  if (first === undefined) return [];
  const images = new Set(names.flatMap((name) => contentFor(context, name).image ?? []));
  return [
    {
      kind: 'needs-registry',
      weight: 'note',
      ...at(context, first, 'image'),
      what: say(
        {
          ko: '레지스트리에 접속할 수 없을 때 {node} 노드에 장애가 나면, 다른 노드에 이미지가 없어서 태스크를 옮기지 못해요: {names}',
          en: "If {node} fails while the registry is unreachable, these services can't move, because no other node has their image: {names}",
        },
        { names: names.join(', '), node: loss.node },
      ),
      suggestion: { commands: [...images].map((image) => `docker pull ${shellWord(image)}    # on every node`) },
      lesson: 'delivery',
      moment: momentOf(loss),
    },
  ];
};
