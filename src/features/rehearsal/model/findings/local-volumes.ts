import { say } from '../../../../i18n/text.ts';
import type { StackState } from '../observations.ts';
import { localVolumes, type ServiceContent } from '../stack-content.ts';
import { at, contentFor, hasChanged, isRestarted, joined, perService, runningContent, servicesIn } from './context.ts';
import { setting, whenDeployed, type Context, type Draft, type Rule } from './context.ts';
import { guessAt } from './guessed-variables.ts';
import { guessAboutNodes } from './guesses.ts';
import { constraintsOf, dataMounts, hasHostPort, isCache, isDatabase, isPerTask, keepsRecords } from './services.ts';
import { isPinned, isSingle, isStartFirst, pinsOf, runsOnce, stopFirst, volumeName } from './services.ts';

/* Findings about local volumes, of which each node has its own. */

const texts = {
  unpinned: {
    ko: '{service|이/가} 데이터가 있는 노드에 고정돼 있지 않아요. 업데이트나 노드 장애로 다른 노드에 뜨면 빈 볼륨으로 시작해요.',
    en: 'Nothing keeps {service} on the node that has its data. An update or a node failure can start it elsewhere with an empty volume.',
  },
  order: {
    ko: '업데이트하면 {service|이/가} 다른 노드에서 빈 볼륨으로 시작해요. start-first에서는 기존 태스크가 없는 노드를 먼저 고르거든요. 같은 노드에 뜨더라도 두 태스크가 한 볼륨에 동시에 쓰게 되니 stop-first를 쓰세요.',
    en: 'An update starts {service} on another node with an empty volume. With start-first, Swarm prefers a node without the old task, and on the same node both tasks would write to the data. Use stop-first.',
  },
  port: {
    ko: '업데이트하면 {service|이/가} 다른 노드에서 빈 볼륨으로 시작해요. 기존 태스크가 host 모드 포트를 쥐고 있거든요.',
    en: 'An update starts {service} on another node with an empty volume, because the old task still holds the host-mode port.',
  },
  placement: {
    ko: '새 배치 조건에서는 {service|이/가} 다른 노드에서 시작할 수 있는데, {path}의 데이터는 따라가지 않아요. 데이터를 먼저 옮겨 두세요.',
    en: 'Its new placement can start {service} on another node, but the data in {path} stays behind. Copy it there first.',
  },
  pin: {
    ko: 'node.hostname == NODE 같은 제약 조건으로 노드를 고정하세요.',
    en: 'Pin it with a constraint such as node.hostname == NODE.',
  },
  pinTo: {
    ko: '{service|을/를} 데이터가 있는 {node} 노드에 고정해요.',
    en: 'Pin {service} to {node}, which has the data.',
  },
  divided: {
    ko: '{volume} 볼륨은 노드마다 따로 있어서, {service|이/가} 직접 복제하지 않으면 태스크마다 데이터가 달라져요.',
    en: 'Each node has its own {volume} volume, so the tasks of {service} see different data unless they replicate it themselves.',
  },
  shared: {
    ko: '{names} 서비스가 {volume} 볼륨을 함께 쓰는데, 볼륨은 노드마다 따로 있어요. 서로의 파일을 보려면 같은 노드에 고정해야 해요.',
    en: "The services {names} share the volume {volume}, but each node has its own copy. Pin them to one node, or they won't see each other's files.",
  },
};

/** The role that a service's constraints ask for. */
function roleOf(content: ServiceContent): string | undefined {
  const [, sign, role] = /node\.role\s*([!=])=\s*(\w+)/.exec(constraintsOf(content).join().toLowerCase()) ?? [];
  return role && ((sign === '=') === (role === 'manager') ? 'manager' : 'worker');
}

/** Whether several nodes can run a service. A label is taken to single out the node with the data. */
const canMove = ({ observed }: Context, content: ServiceContent): boolean =>
  pinsOf(content).length === 0 && observed.roles.filter((role) => role === (roleOf(content) ?? role)).length > 1;

/** Most swarms have one manager, so people pin services with `node.role == manager`. */
const isOnOnlyManager = ({ swarm, stated }: Context, content: ServiceContent): boolean =>
  roleOf(content) === 'manager' && swarm !== 'imported' && stated.managers === undefined;

/** An external volume may be prepared on every node, or use a driver that the file doesn't name. */
const isExternal = ({ content }: Context, volume: string): boolean => content.volumes?.[volume]?.external ?? false;

const localDataOf = (context: Context, content: ServiceContent) =>
  dataMounts(content).find(({ source }) => localVolumes(context.content, content).includes(source));

/** The node of a service's first task. */
const hostOf = (state: StackState | undefined, service: string) => state?.get(service)?.containers[0]?.host;

/** Only in the user's own swarm is the node with the data known. */
function pinning(context: Context, service: string): Pick<Draft, 'suggestion' | 'proposal'> {
  const node = (context.swarm === 'imported' && hostOf(context.observed.before, service)) || 'NODE';
  const placement = { constraints: [`node.hostname == ${node}`] };
  const deploy = { ...stopFirst(contentFor(context, service)), placement };
  const fix = setting(service, { deploy }, say(texts.pinTo, { service, node }));
  return node === 'NODE' ? { suggestion: fix.suggestion } : fix;
}

/** A single task that can start on another node, without its volume. */
export const unpinnedData = perService((context, service, content) => {
  const { facts, observed, swarm } = context;
  const mount = localDataOf(context, content);
  const loss = facts.losses.find(({ leftData }) => leftData.some((each) => each.service === service));
  if (!mount || !isSingle(content) || (runsOnce(context, service) && !isDatabase(content))) return [];
  // Several real nodes may have the label that was meant to pin it.
  if (!canMove(context, content) && !(loss && swarm === 'imported')) return [];
  const before = runningContent(context, service) ?? {};
  const wasPinned = pinsOf(before).length > 0;
  const cause = isStartFirst(content) ? 'order' : hasHostPort(content) ? 'port' : 'unpinned';
  // Start-first does harm with any number of nodes, and nobody pins a service in a swarm of one.
  const isCertain = (cause === 'order' || wasPinned) && constraintsOf(content).length === 0;
  const guess = isCertain
    ? guessAt(context, service, 'deploy.update_config', 'deploy.replicas')
    : guessAboutNodes(context, service);
  const isMinor =
    isCache(content) || isExternal(context, mount.source) || (isOnOnlyManager(context, content) && !wasPinned);
  const isGeneral = isMinor || (guess !== undefined && cause === 'unpinned' && !wasPinned && !isDatabase(content));
  // Giving up start-first or a host-mode port leaves a smaller risk, not a new one.
  const isReduced =
    !wasPinned && cause !== 'order' && (isStartFirst(before) || (hasHostPort(before) && cause !== 'port'));
  const [from, to] = observed.next ? [observed.deployed, observed.next.state] : [observed.before, observed.deployed];
  const hasMoved = from.has(service) && hostOf(from, service) !== hostOf(to, service);
  const inRelease = { trial: 'release', at: observed.next?.at ?? facts.deployedAt };
  const moment = hasMoved ? inRelease : loss && { trial: `node ${loss.node}`, at: loss.at };
  return {
    kind: cause === 'unpinned' ? 'left-data' : 'update-leaves-data',
    severity: isGeneral || isReduced ? 'risk' : 'error',
    isGeneral,
    guess,
    // Whether the new task lands on the same node is chance, here as in a real swarm.
    happensNow: isRestarted(context, service),
    weight: 'serious',
    ...at(context, service, cause === 'order' ? 'deploy.update_config.order' : 'volumes'),
    what: joined(say(texts[cause], { service }), texts.pin),
    ...pinning(context, service),
    lesson: 'volumes#pin',
    ...(moment && { moment }),
  };
});

/** New constraints that take a task away from its data. In an invented swarm, a first pin is taken to name the right node. */
export const movedData = perService((context, service, content) => {
  const [before = {}, volume] = [runningContent(context, service), localDataOf(context, content)];
  // A folder may be on shared storage, so that's only worth a warning.
  const mount = volume ?? dataMounts(content).find(({ type }) => type === 'bind' && isDatabase(content));
  if (!mount || !isSingle(content) || !hasChanged(context, service, ['deploy.placement.constraints'])) return [];
  const dropped = pinsOf(before).filter((each) => !pinsOf(content).includes(each));
  const excludesOldNode =
    new Set([roleOf(before), roleOf(content), undefined]).size === 3 ||
    constraintsOf(content).some((each) => dropped.includes(each.replace(/\s/g, '').replace('!=', '=='))) ||
    dropped.some((old) => pinsOf(content).some((each) => each.split('==')[0] === old.split('==')[0]));
  const [from, to = from] = [context.observed.before, context.observed.deployed].map((each) => hostOf(each, service));
  const mayMove = excludesOldNode || (dropped.length > 0 && !(volume && canMove(context, content)));
  if (dataMounts(before).length === 0 || !(context.swarm === 'imported' ? from !== to : mayMove)) return [];
  return {
    kind: 'update-leaves-data',
    subject: 'placement',
    severity:
      volume && (!isCache(content) || keepsRecords(content)) && !isExternal(context, volume.source)
        ? 'error'
        : 'warning',
    guess: excludesOldNode ? guessAt(context, service, 'deploy.placement') : guessAboutNodes(context, service, true),
    weight: 'serious',
    ...at(context, service, 'deploy.placement.constraints'),
    what: say(texts.placement, { service, path: mount.target }),
    lesson: 'volumes#pin',
    ...whenDeployed(context),
  };
});

/** Databases whose official images don't form a cluster by themselves. */
const standalone = /^(docker\.io\/)?(library\/)?(postgres|mysql|mariadb|mongo)([:@]|$)/;

/** Several tasks with a local volume. */
export const dividedData = perService((context, service, content) => {
  const mount = localDataOf(context, content);
  const { mode, replicas = 1, placement } = content.deploy ?? {};
  // Only MongoDB and MariaDB can form a cluster through their settings alone.
  const hasSettings = content.configs ?? content.volumes?.some(({ target }) => /^\/etc\/(mysql|mongo)/.test(target));
  const mayReplicate =
    /mongo|mariadb/.test(content.image ?? '') &&
    (hasSettings || /replSet|--config|wsrep/.test(String(content.command)));
  const isSplit = standalone.test(content.image ?? '') && isDatabase(content) && !mayReplicate;
  // These replicas need several nodes, whichever they are.
  const isSpread = isSplit && replicas > 1 && placement?.max_replicas_per_node === 1 && !isPinned(content);
  if (!mount || isPerTask(context, mount) || (mode === 'global' ? !isSplit : replicas < 2)) return [];
  if (!isSpread && !canMove(context, content)) return [];
  // Members of a cluster such as etcd are meant to have one volume each.
  const isGeneral =
    (placement?.max_replicas_per_node === 1 && !isSplit) ||
    (isOnOnlyManager(context, content) && !isSpread) ||
    isExternal(context, mount.source);
  return {
    kind: 'divided-data',
    ...(isGeneral ? { isGeneral, weight: 'note' } : { severity: isSplit ? 'error' : 'warning', weight: 'serious' }),
    guess: isSpread ? guessAt(context, service, 'deploy.replicas') : guessAboutNodes(context, service),
    ...at(context, service, 'deploy.replicas', 'deploy.mode'),
    what: say(texts.divided, { service, volume: mount.source }),
    lesson: 'volumes#moved',
  };
});

/** Services that exchange files through a local volume, although nothing keeps them on one node. */
export const sharedVolumes: Rule = (context) => {
  const reported = new Set<string>();
  return Object.keys(context.content.volumes ?? {}).flatMap((volume): Draft[] => {
    // A global service is on every node, so it sees each copy.
    const users = servicesIn(context).filter(
      ([, each]) => each.deploy?.mode !== 'global' && localVolumes(context.content, each).includes(volume),
    );
    const names = users
      .map(([name]) => name)
      .sort()
      .join(', ');
    const free = users.filter(([, each]) => canMove(context, each));
    const [service] = free.map(([name]) => name).sort();
    if (!service || users.length < 2 || reported.has(names) || volumeName(context, volume).includes('{{')) return [];
    reported.add(names);
    const isExpendable = /(^|[-_])(logs?|cache)($|[-_])/.test(volume);
    return [
      {
        kind: 'shared-volume',
        subject: names,
        isGeneral:
          isExpendable || isExternal(context, volume) || free.every(([, each]) => isOnOnlyManager(context, each)),
        guess: guessAboutNodes(context, service),
        weight: 'serious',
        ...at(context, service, ['volumes', `${volume}:`], 'volumes'),
        what: say(texts.shared, { names, volume }),
        lesson: 'volumes#pin',
      },
    ];
  });
};
