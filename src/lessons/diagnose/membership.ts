import type { HostView, NodeView, SwarmView, View } from '../../lab/index.ts';
import type { Rule, Situation } from './diagnosis.ts';
import { text, type Text } from '../../i18n/text.ts';

/*
 * Explains commands that ran on the wrong host, and failed attempts to join or leave a swarm. Docker's own errors often
 * suggest `docker swarm init` or `docker swarm leave` here, so these rules check what the host really is. In the
 * messages, `host` is the host on which the command ran.
 */

const swarmsIn = (view: View | undefined): SwarmView[] =>
  view?.swarm ? [view.swarm, ...(view.otherSwarms ?? [])] : [];

const membershipOf = ({ host, view }: Situation): HostView['swarm'] | undefined => view?.hosts[host]?.swarm;

/** The swarm that lists the command's host as a node. */
function ownSwarm(situation: Situation): SwarmView | undefined {
  const nodeId = membershipOf(situation)?.nodeId ?? '';
  return swarmsIn(situation.view).find(({ nodes }) => Object.hasOwn(nodes, nodeId));
}

/** The swarm whose token is in a join command, or else the lab's main swarm. */
const targetSwarm = ({ command, view }: Situation): SwarmView | undefined =>
  swarmsIn(view).find(({ workerToken, managerToken }) =>
    [workerToken, managerToken].some((t) => command.includes(t)),
  ) ?? view?.swarm;

/** Whether the host tried to join the swarm that it's already in. */
function joinsOwnSwarm(situation: Situation): boolean {
  const own = ownSwarm(situation);
  return own !== undefined && own === targetSwarm(situation);
}

/** The host's swarm, if that isn't the lab's main one. */
function separateSwarm(situation: Situation): SwarmView | undefined {
  const own = ownSwarm(situation);
  return own === situation.view?.swarm ? undefined : own;
}

const isUp = (host: HostView | undefined): boolean => host?.powered === true && host.engine === 'running';

/** The manager to send the learner to: the leader, or else one that's up. Without one, the words "the manager". */
function managerOf(swarm: SwarmView | undefined, view: View | undefined): string | Text {
  const up = Object.values(swarm?.nodes ?? {}).filter(
    ({ role, hostname }) => role === 'manager' && isUp(view?.hosts[hostname]),
  );
  return (up.find(({ leader }) => leader) ?? up[0])?.hostname ?? text('매니저', 'manager');
}

/** The command's host, and a manager of its swarm or of the main one. */
const hostAndManager = (situation: Situation) => ({
  host: situation.host,
  holder: managerOf(ownSwarm(situation) ?? situation.view?.swarm, situation.view),
});

/* Both patterns start at the beginning of a line, because the logs of programs that asked a worker quote the error. */
const workerError = /^(?:could not [\w ]+: )?Error response from daemon: This node is not a swarm manager\. Worker/m;
/** A worker gives this answer too, for example to `docker network create` and `docker stack deploy`. */
const noSwarmError = /^(?:Error response from daemon: )?this node is not a swarm manager\. Use "docker swarm init"/im;
const alreadyMember = /This node is already part of a swarm/;
const nodeIsUp = /node (?<id>\S+) is not down and can't be removed/;

const nodeWithId = (id: string, situation: Situation): NodeView | undefined => ownSwarm(situation)?.nodes[id];

const onWorker = text(
  '{host|은/는} 워커라서 이 명령을 실행할 수 없어요. {holder} 탭에서 실행하세요.',
  '{host} is a worker, and this command only works on a manager. Run it in the {holder} tab.',
);

/** The IP address at the start of `ADDRESS[:PORT]`; empty for a name. */
const addressIn = (value = ''): string => /^\d+(?:\.\d+){3}/.exec(value)?.[0] ?? '';

/** The host with an address, if it's in no swarm yet. */
const freeHostAt = (address: string, view: View | undefined): string | undefined =>
  Object.values(view?.hosts ?? {}).find((host) => host.address === address && host.swarm.state === 'inactive')?.name;

/** The leader of a swarm that advertises an address other than its own, with both addresses. */
function misaddressed(view: View | undefined) {
  const { leader = '', nodes = {}, services = {} } = view?.swarm ?? {};
  const { hostname: holder = '', advertisedAddress: wrong = '' } = nodes[leader] ?? {};
  const meant = view?.hosts[holder]?.address ?? wrong;
  // Leaving would throw away any services.
  return !wrong || meant === wrong || Object.keys(services).length > 0 ? undefined : { holder, wrong, meant };
}

export const membershipRules: readonly Rule[] = [
  {
    rule: 'init-on-another-host',
    docker: ['swarm init'],
    output: /Swarm initialized/,
    values: (_, { host, view, docker }) => {
      const holder = freeHostAt(addressIn(docker!.value('--advertise-addr')), view);
      return holder && holder !== host && !docker!.has('--force-new-cluster') ? { host, holder } : undefined;
    },
    message: text(
      '입력한 주소는 {holder}의 것인데 {host}에서 실행했어요. 여기서 `docker swarm leave --force`를 실행한 뒤 {holder} 탭에서 다시 하세요.',
      "That's the address of {holder}, but you're on {host}. Run `docker swarm leave --force` here, then try again in the {holder} tab.",
    ),
  },
  {
    rule: 'wrong-advertised-address',
    docker: ['swarm init'],
    output: /Swarm initialized/,
    values: (_, { host, view, docker }) => {
      const wrong = addressIn(docker!.value('--advertise-addr'));
      const meant = view?.hosts[host]?.address ?? wrong;
      // Leaving would throw away the services of a swarm that is being recovered.
      if (!wrong || meant === wrong || docker!.has('--force-new-cluster')) return undefined;
      return { host, meant, typed: `\`docker swarm init --advertise-addr ${meant}\`` };
    },
    message: text(
      '{host}의 주소({meant})와 다른 주소를 입력해서 다른 호스트가 참가할 수 없어요. `docker swarm leave --force`를 실행한 뒤 {typed} 명령으로 다시 만드세요.',
      "That isn't the address of {host}, which is {meant}, so other hosts won't be able to join. Run `docker swarm leave --force`, then {typed}.",
    ),
  },
  {
    rule: 'second-swarm',
    docker: ['swarm init'],
    output: /Swarm initialized/,
    values: (_, situation) => {
      const isSecond = separateSwarm(situation) && !situation.docker!.has('--force-new-cluster');
      return isSecond ? { host: situation.host, holder: managerOf(situation.view?.swarm, situation.view) } : undefined;
    },
    message: text(
      '{host}에 두 번째 스웜이 생겼어요. {holder}의 스웜에 참가하려던 거라면 `docker swarm leave --force`로 나간 뒤 `docker swarm join`을 쓰세요.',
      'That started a second swarm on {host}. If you meant to join the swarm of {holder}, run `docker swarm leave --force`, then use `docker swarm join`.',
    ),
  },
  {
    rule: 'join-address-unknown',
    docker: ['swarm join'],
    output: /Timeout was reached before node joined/,
    values: (_, situation) => {
      const { host, view, docker } = situation;
      const wrong = addressIn(docker!.operands[0]);
      const holder = managerOf(targetSwarm(situation), view);
      const meant = typeof holder === 'string' ? view?.hosts[holder]?.address : undefined;
      const isKnown = Object.values(view?.hosts ?? {}).some(({ address }) => address === wrong);
      return !wrong || meant === undefined || isKnown ? undefined : { host, holder, wrong, meant };
    },
    message: text(
      '주소가 {wrong}인 호스트는 없어요. {host}에서 `docker swarm leave`를 실행한 뒤 {holder}의 주소({meant})로 다시 참가하세요. `swarm init`에도 틀린 주소를 입력했다면 스웜부터 다시 만들어야 해요.',
      'No host has the address {wrong}, and {holder} is at {meant}. Run `docker swarm leave` on {host}, then join again. If you also gave `swarm init` the wrong address, first create the swarm again.',
    ),
  },
  {
    rule: 'swarm-on-another-host',
    docker: ['swarm init'],
    output: alreadyMember,
    values: (_, { host, view }) => {
      const swarm = misaddressed(view);
      const holder = swarm?.holder === host ? freeHostAt(swarm.wrong, view) : undefined;
      return holder ? { host, holder } : undefined;
    },
    message: text(
      '{host}에는 {holder}의 주소로 만든 스웜이 남아 있어요. 여기서 `docker swarm leave --force`를 실행한 뒤 {holder} 탭에서 다시 하세요.',
      '{host} still has the swarm that you created with the address of {holder}. Run `docker swarm leave --force` here, then try again in the {holder} tab.',
    ),
  },
  {
    rule: 'swarm-at-wrong-address',
    docker: ['swarm init', 'swarm join'],
    output: /Timeout was reached before node joined|already part of a swarm/,
    values: (_, { view }) => misaddressed(view),
    message: text(
      '스웜을 틀린 주소({wrong})로 만들어서 아무도 참가할 수 없어요. 참가하려던 호스트와 {holder} 양쪽에서 `docker swarm leave --force`를 실행하고, 올바른 주소({meant})로 다시 만드세요.',
      'The swarm was created with the wrong address, {wrong}, so nobody can join. Run `docker swarm leave --force` on {holder} and on any host that has tried, then create it again with {meant}.',
    ),
  },
  { rule: 'on-a-worker', output: workerError, values: (_, situation) => hostAndManager(situation), message: onWorker },
  {
    rule: 'on-a-worker',
    output: noSwarmError,
    values: (_, situation) => {
      const { state = 'inactive', manager } = membershipOf(situation) ?? {};
      return state !== 'inactive' && !manager ? hostAndManager(situation) : undefined;
    },
    message: onWorker,
  },
  {
    rule: 'no-swarm',
    output: noSwarmError,
    values: (_, situation) => (situation.view?.swarm ? hostAndManager(situation) : undefined),
    message: text(
      '{host|은/는} 스웜에 속해 있지 않아요. 이 명령은 {holder} 탭에서 실행하세요.',
      "{host} isn't in the swarm. Run this command in the {holder} tab.",
    ),
  },
  {
    rule: 'no-swarm',
    output: noSwarmError,
    message: text(
      '이 명령을 쓰려면 스웜이 있어야 해요. 아직 만들지 않았다면 매니저로 쓸 호스트에서 `docker swarm init`을 실행하세요.',
      "This command needs a swarm. If you don't have one yet, run `docker swarm init` on the host that will be its manager.",
    ),
  },
  {
    rule: 'in-separate-swarm',
    docker: ['service', 'node', 'stack', 'secret', 'config'],
    output: /no such (?:task or )?service: |\b(?:service|node) \S+ not found|nothing found in stack/i,
    values: (_, situation) =>
      separateSwarm(situation) && { host: situation.host, holder: managerOf(situation.view?.swarm, situation.view) },
    message: text(
      '{host|은/는} 별도의 스웜에 속해 있어서 원래 스웜의 서비스와 노드가 보이지 않아요. {holder} 탭에서 실행해 보세요.',
      "{host} is in a separate swarm, so it can't see the main swarm's services or nodes. Try the {holder} tab.",
    ),
  },
  {
    rule: 'network-not-here',
    output: /\bnetwork (?<name>[\w.-]+) not found/,
    values: ({ name = '' }, situation) => {
      const exists = Object.values(situation.view?.swarm?.networks ?? {}).some((network) => network.name === name);
      return exists && !membershipOf(situation)?.manager ? { name, ...hostAndManager(situation) } : undefined;
    },
    message: text(
      '{name} 네트워크는 스웜에 있지만 {host}에는 없어요. 오버레이 네트워크는 필요한 노드에만 생기거든요. {holder} 탭에서 확인하세요.',
      '{name} exists in the swarm but not on {host}, because an overlay network only appears on nodes that need it. Check in the {holder} tab.',
    ),
  },
  {
    rule: 'token-of-another-swarm',
    output: /remote CA does not match fingerprint/,
    values: (_, situation) => hostAndManager(situation),
    message: text(
      '이 스웜의 토큰이 아니에요. 예시에 나온 토큰이거나 오타일 수 있어요. {holder} 탭에서 `docker swarm join-token worker`를 실행하고, 출력된 명령을 복사하세요.',
      "This token doesn't match your swarm: it may come from an example, or have a typo. Run `docker swarm join-token worker` in the {holder} tab and copy the command it prints.",
    ),
  },
  {
    rule: 'token-refused',
    output: /invalid join token|A valid join token is necessary/,
    values: (_, situation) => hostAndManager(situation),
    message: text(
      '토큰이 잘렸거나 더 이상 유효하지 않아요. {holder} 탭에서 `docker swarm join-token worker`를 실행하고, 출력된 명령을 복사하세요.',
      'This token is incomplete or no longer valid. Run `docker swarm join-token worker` in the {holder} tab and copy the command it prints.',
    ),
  },
  {
    rule: 'role-missing',
    docker: ['swarm join-token'],
    output: /requires 1 argument|unknown role/,
    message: text(
      '어떤 토큰이 필요한지 명령 끝에 `worker`나 `manager`를 붙여 알려 주세요.',
      'Add `worker` or `manager` at the end to say which token you want.',
    ),
  },
  {
    rule: 'swarm-exists',
    docker: ['swarm init'],
    output: alreadyMember,
    values: (_, { host }) => ({ host }),
    message: text(
      '{host|은/는} 이미 스웜에 속해 있어서 스웜을 새로 만들 필요가 없어요.',
      "{host} is already in a swarm, so you don't need to create one.",
    ),
  },
  {
    rule: 'join-on-manager',
    output: alreadyMember,
    values: (_, situation) => {
      if (!joinsOwnSwarm(situation) || !membershipOf(situation)?.manager) return undefined;
      const next = Object.values(situation.view?.hosts ?? {}).find(
        (host) => isUp(host) && host.swarm.state === 'inactive',
      );
      return next && { host: situation.host, holder: next.name };
    },
    message: text(
      '여기는 매니저인 {host|이에요/예요}. 참가 명령은 {holder}처럼 새로 추가할 호스트의 탭에서 실행하세요.',
      "You're on {host}, the manager. Run the join command in the tab of the host you want to add, such as {holder}.",
    ),
  },
  {
    rule: 'joined-as-worker',
    output: alreadyMember,
    values: (_, situation) => {
      const own = ownSwarm(situation);
      const wantsToManage = own && situation.command.includes(own.managerToken) && !membershipOf(situation)?.manager;
      return wantsToManage
        ? { ...hostAndManager(situation), typed: `\`docker node promote ${situation.host}\`` }
        : undefined;
    },
    message: text(
      '{host|은/는} 이미 워커로 참가했어요. 매니저로 바꾸려면 {holder} 탭에서 {typed} 명령을 실행하세요.',
      '{host} has already joined as a worker. To make it a manager, run {typed} in the {holder} tab.',
    ),
  },
  {
    rule: 'joined-already',
    output: alreadyMember,
    values: (_, situation) => (joinsOwnSwarm(situation) ? { host: situation.host } : undefined),
    message: text(
      '{host|은/는} 이미 이 스웜에 속해 있어요. 다른 호스트를 추가하려면 그 호스트의 탭에서 실행하세요.',
      "{host} is already in this swarm. To add another host, run the command in that host's tab.",
    ),
  },
  {
    rule: 'in-empty-swarm',
    output: alreadyMember,
    values: (_, situation) => {
      const separate = separateSwarm(situation);
      if (!separate || Object.keys(separate.services).length > 0) return undefined;
      const force = membershipOf(situation)?.manager ? ' --force' : '';
      return { host: situation.host, typed: `\`docker swarm leave${force}\`` };
    },
    message: text(
      '{host|은/는} 서비스가 하나도 없는 별도의 스웜에 속해 있어요. 실수로 만든 스웜이라면 {host}에서 {typed} 명령으로 나간 뒤 다시 참가하세요.',
      '{host} is in a separate swarm that has no services. If you created it by mistake, run {typed} on {host}, then join again.',
    ),
  },
  {
    rule: 'no-longer-listed',
    output: alreadyMember,
    values: (_, situation) => {
      // A locked engine is a manager too, although it doesn't say so.
      const { manager = true, state } = membershipOf(situation) ?? {};
      const isUnlisted = situation.view?.swarm && !ownSwarm(situation) && !manager && state !== 'locked';
      return isUnlisted ? { host: situation.host } : undefined;
    },
    message: text(
      '{host|은/는} 노드 목록에 없는데도 예전 참가 정보가 남아 있어요. {host}에서 `docker swarm leave`로 정리한 뒤 다시 참가하세요.',
      "{host} isn't in the node list, but it still remembers an earlier join. Clear that with `docker swarm leave` on {host}, then join again.",
    ),
  },
  {
    rule: 'already-in-a-swarm',
    output: alreadyMember,
    values: (_, { host }) => ({ host }),
    message: text(
      '{host|은/는} 이미 스웜에 속해 있고, 호스트는 한 스웜에만 속할 수 있어요. 참가시키려던 호스트의 탭이 맞는지 확인하세요.',
      "{host} is already in a swarm, and a host can only be in one. Check that you're in the tab of the host you want to add.",
    ),
  },
  {
    rule: 'leave-on-manager',
    output: /attempting to leave the swarm on a node that is participating as a manager/,
    values: (_, situation) => (separateSwarm(situation) ? undefined : { host: situation.host }),
    message: text(
      '{host|은/는} 매니저라서 강제로 내보내면 스웜이 망가질 수 있어요. 워커를 내보내려던 거라면 그 워커의 탭에서 실행하세요.',
      "{host} is a manager, so forcing it out can break the swarm. If you meant to take a worker out, run this in that worker's tab.",
    ),
  },
  {
    rule: 'wrong-twin',
    output: nodeIsUp,
    values: ({ id = '' }, situation) => {
      const name = nodeWithId(id, situation)?.hostname;
      const nodes = Object.values(ownSwarm(situation)?.nodes ?? {});
      const twin = nodes.find(({ hostname, state }) => hostname === name && state === 'down');
      return twin && { name: twin.hostname };
    },
    message: text(
      '이 ID는 지금 동작 중인 {name|이에요/예요}. 예전 항목을 지우려면 `docker node ls`에서 Down인 줄의 ID를 쓰세요.',
      "That ID belongs to the {name} that's still running. To remove the old entry, use the ID from the Down row of `docker node ls`.",
    ),
  },
  {
    rule: 'not-noticed-yet',
    output: nodeIsUp,
    values: ({ id = '' }, situation) => {
      const name = nodeWithId(id, situation)?.hostname;
      const host = situation.view?.hosts[name ?? ''];
      return name && host && (!isUp(host) || host.swarm.nodeId !== id) ? { name } : undefined;
    },
    message: text(
      '{name|이/가} 없어진 것을 매니저가 아직 몰라요. `docker node ls`에 Down으로 나올 때까지 몇 초 기다렸다가 다시 실행하세요.',
      "The managers haven't noticed yet that {name} is gone. Wait a few seconds, until `docker node ls` shows it as Down, and try again.",
    ),
  },
  {
    rule: 'node-is-up',
    output: nodeIsUp,
    values: ({ id = '' }, situation) => ({ name: nodeWithId(id, situation)?.hostname ?? text('그 노드', 'that node') }),
    message: text(
      'Ready인 노드는 지울 수 없어요. 정말 빼려면 {name}에서 `docker swarm leave`를 실행하고 Down이 될 때까지 기다리세요.',
      "You can't remove a node while it's Ready. If you do want it gone, run `docker swarm leave` on {name} and wait until it's Down.",
    ),
  },
];
