import { say, type Text } from '../../../../i18n/text.ts';
import { record, serviceFields } from '../../../../lab/rules/compose-files.ts';
import { listOf, type Proposal } from '../fixes/edit.ts';
import { resolvedText } from '../resolved.ts';
import { at, perService, servicesIn, whenDeployed, type Context, type Draft, type Rule } from './context.ts';
import { aboutVariable } from './guessed-variables.ts';
import { guessForPort } from './guesses.ts';

/* Findings about published ports. */

/** Docker's warning about a port with a host address. */
export const ignoredAddress = /ignoring IP-address \((.+):(\d*):(\d+)\/(\w+)\)/;

/** Loopback, link-local, private and VPN addresses. */
const localAddress =
  /^\[?(127\.|10\.|192\.168\.|172\.(1[6-9]|2\d|3[01])\.|169\.254\.|100\.(6[4-9]|[7-9]\d|1[01]\d|12[0-7])\.|::1\]?$|f[cde][\da-f]{2}:)/i;

/** The entry of a service's ports, as it's written, about which the client prints a warning. */
const entryBehind = ({ lines, variables }: Context, service: string, warning: string): string | undefined =>
  lines.itemsOf(['services', service, 'ports']).find((entry) => {
    const messages: string[] = [];
    try {
      record(serviceFields)(
        { ports: [resolvedText(entry, variables.values)] },
        (message) => void messages.push(message),
      );
    } catch {
      // Then the client refuses this entry, and warns of another.
    }
    return messages.some((message) => message.startsWith(warning));
  });

/** Proposes not publishing a port. Other services still reach it over the stack's networks. */
function unpublishing(service: string, entry: string, port: string): Proposal {
  const update = (old: unknown): unknown => {
    const rest = listOf(old).filter((item) => item !== entry);
    return rest.length > 0 ? rest : undefined;
  };
  return {
    summary: say(
      {
        ko: '{service}의 {port}번 포트를 공개하지 않아요. 같은 네트워크의 서비스는 계속 접속할 수 있지만, 호스트의 프로그램은 접속할 수 없게 돼요.',
        en: 'Stop publishing port {port} of {service}. Services on its networks can still reach it, but programs on the host no longer can.',
      },
      { service, port },
    ),
    edits: [{ path: ['services', service, 'ports'], update }],
  };
}

/** Ports that the file binds to one address, which Swarm publishes on all addresses of all nodes. */
export const exposedPorts = perService((context, service, { ports = [] }) => {
  const reported = new Set<string>();
  return context.observed.stderr.split('\n').flatMap((line): Draft[] => {
    const [warning = '', address, published = '', target = ''] = ignoredAddress.exec(line) ?? [];
    const isOwn = ports.some((each) => `${each.published ?? ''}:${each.target}` === `${published}:${target}`);
    if (address === undefined || /^\[?::\]?$/.test(address) || !isOwn) return [];
    const entry = entryBehind(context, service, warning);
    // The warning names no service, and several can have the same target without a published port.
    if (!entry && servicesIn(context).some(([other]) => entryBehind(context, other, warning))) return [];
    // A range has a warning for each of its ports.
    if (reported.has(entry ?? warning)) return [];
    reported.add(entry ?? warning);
    const variable = context.variables.assumed.find(
      ({ value, uses }) =>
        value.includes(address) && uses.some(({ text }) => text === entry && !text.includes(address)),
    );
    const port = published || target;
    const wasOpen = context.observed.before.get(service)?.ports.some(({ TargetPort }) => String(TargetPort) === target);
    return [
      {
        kind: 'exposed-port',
        severity: localAddress.test(address) ? 'error' : 'warning',
        subject: port,
        guess: aboutVariable(variable),
        weight: 'serious',
        ...at(context, service, ['ports', entry ?? ''], 'ports'),
        what: say(
          {
            ko: '스웜은 {address} 주소를 무시하고 {service}의 {port}번 포트를 모든 노드의 모든 주소에 열어요. 포트를 공개하지 않거나 방화벽으로 막으세요.',
            en: 'Swarm ignores the address {address} and opens port {port} of {service} on every address of every node. Stop publishing it, or block it with a firewall.',
          },
          { service, address, port },
        ),
        // Programs on the host may depend on a port that is open already.
        ...(!wasOpen && entry && { proposal: unpublishing(service, entry, port) }),
        lesson: 'ingress#any-door',
        ...whenDeployed(context),
      },
    ];
  });
});

/** Ports that the running version publishes and the new one doesn't. */
export const removedPorts = perService((context, service) => {
  const { before, deployed } = context.observed;
  const publishedBy = (state: typeof before, name: string): string[] =>
    (state.get(name)?.spec.EndpointSpec?.Ports ?? []).flatMap(({ PublishedPort, Protocol = 'tcp' }) =>
      PublishedPort ? [Protocol === 'tcp' ? String(PublishedPort) : `${PublishedPort}/${Protocol}`] : [],
    );
  const open = new Set([...deployed.keys()].flatMap((name) => publishedBy(deployed, name)));
  const ports = publishedBy(before, service).filter((port) => !open.has(port));
  if (ports.length === 0) return [];
  const what = {
    ko: '{service|이/가} {ports}번 포트를 더는 공개하지 않아요. 이 포트로 접속하던 클라이언트는 연결할 수 없게 돼요.',
    en: '{service} no longer publishes {noun} {ports}, so clients that still connect there will fail.',
  };
  return {
    kind: 'removed-port',
    severity: 'warning',
    weight: 'note',
    ...at(context, service, 'ports'),
    what: say(what, { service, ports: ports.join(', '), noun: ports.length > 1 ? 'ports' : 'port' }),
    lesson: 'ingress#publish',
    ...whenDeployed(context),
  };
});

const silence: Text = {
  ko: '{service|은/는} 실행 중인데 {port}번 포트가 응답하지 않아요. 프로그램이 컨테이너의 {target}번 포트에서 요청을 받는지 확인하세요.',
  en: "{service} runs, but port {port} doesn't respond. Check that its program listens on port {target} in the container.",
};

const noTasks: Text = {
  ko: '{service}의 레플리카가 0개라서 {port}번 포트가 응답하지 않아요.',
  en: "{service} is scaled to 0 replicas, so port {port} doesn't respond.",
};

const serverError: Text = {
  ko: '{service|은/는} 실행 중인데 {port}번 포트가 {status} 오류로 응답해요. 로그와 이 서비스가 의존하는 서비스를 확인하세요.',
  en: '{service} runs, but port {port} responds with status {status}. Check its logs and the services that it depends on.',
};

const leftOut: Text = {
  ko: '{service|은/는} 실행 중인데 {port}번 포트가 닫혀요. Engine 29.7 이전에는 start-first 서비스의 포트를 바꾸면 모든 포트가 닫히거든요. 엔진을 업그레이드하거나, 이번 배포만 stop-first로 하세요.',
  en: '{service} runs, but port {port} is closed. Before Engine 29.7, changing the ports of a start-first service closes all of them. Upgrade the engine, or use stop-first for this deployment.',
};

/** Whether the deployment has met the bug in emulator/engine/networks/port-generations.ts. */
function isLeftOut({ engine, observed }: Context, service: string, port: number): boolean {
  const inMesh = (state: typeof observed.before) =>
    state.get(service)?.ports.filter(({ PublishMode }) => PublishMode !== 'host') ?? [];
  const [before, now] = [inMesh(observed.before), inMesh(observed.deployed)];
  const hasChanged = before.length > 0 && JSON.stringify(before) !== JSON.stringify(now);
  const startsFirst = observed.deployed.get(service)?.spec.UpdateConfig?.Order === 'start-first';
  return engine === 28 && startsFirst && hasChanged && now.some(({ PublishedPort }) => PublishedPort === port);
}

/** Published ports on which nothing responds although the service runs. */
export const silentPorts: Rule = (context) =>
  context.facts.silentPorts.flatMap((port): Draft[] => {
    const [service, content] =
      servicesIn(context).find(([, { ports }]) => ports?.some((each) => each.published === port)) ?? [];
    // A service that doesn't run has a finding of its own.
    if (!service || !content || context.facts.notUp.some((each) => each.service === service)) return [];
    const target = content.ports?.find(({ published }) => published === port)?.target ?? 80;
    const isClosed = isLeftOut(context, service, port);
    const guess = isClosed ? undefined : guessForPort(context, service);
    // Only ports that responded before the deployment get requests during it.
    const { isNext = true, services = [] } = context.facts.release ?? {};
    const responded = !isNext && services.some(({ ports }) => ports.some((each) => each.port === port));
    const status = context.observed.statuses?.get(port) ?? 0;
    // Many files publish a spare port, such as 443 before there is a certificate.
    const isSpare = content.ports?.some(({ published = 0 }) => !context.facts.silentPorts.includes(published)) ?? false;
    const isGeneral = !responded && (guess !== undefined || isSpare || status >= 500);
    const text = content.deploy?.replicas === 0 ? noTasks : status >= 500 ? serverError : isClosed ? leftOut : silence;
    return [
      {
        kind: 'silent-port',
        subject: String(port),
        ...(responded ? { severity: 'error' } : { isGeneral }),
        guess,
        weight: isGeneral ? 'note' : 'serious',
        ...at(context, service, `ports.${port}:`, 'ports'),
        what: say(text, { service, port, target, status }),
        lesson: 'ingress#publish',
        ...whenDeployed(context),
      },
    ];
  });
