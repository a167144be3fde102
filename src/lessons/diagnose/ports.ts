import { invocationsIn } from '../../shell/invocations.ts';
import type { Rule, Situation } from './diagnosis.ts';
import { editDistance } from '../../text/nearest.ts';
import { text } from '../../i18n/text.ts';

/* Explains published ports that are in use, missing, or removed in the wrong way. */

const updatedService = ({ docker, view }: Situation) =>
  Object.values(view?.swarm?.services ?? {}).find(({ name }) => docker!.operands.includes(name));

const portAllocated = /:(?<port>\d+) failed: port is already allocated/;

const holderQuestion: Rule['question'] = (_, { idInLab }) =>
  idInLab === undefined ? undefined : { about: 'command', id: idInLab };

/** The container that has the port, if the lab was asked. `service` is set if it belongs to one. */
function holderIn({ chain, view, host }: Situation): { name: string; service: string | undefined } | undefined {
  const name = chain?.events.find(({ kind }) => kind === 'port.taken')?.facts['container'];
  if (typeof name !== 'string') return undefined;
  const isPlain = Object.values(view?.containers ?? {}).some((each) => each.host === host && each.name === name);
  // The lab calls a task's container by its service, followed by its slot or host.
  return { name, service: isPlain ? undefined : name.split('.')[0] };
}

/** The image of a `docker run`, if it's known to listen on port 80. Its own files, command or `PORT` may change that. */
function plainWebServer({ docker, command }: Situation): string | undefined {
  const { operands, process, has } = docker!;
  const isPlain = process.length === 0 && !has('-v', '--volume', '--mount', '--env-file') && !/\bPORT\b/.test(command);
  return isPlain ? /^(?:nginx|httpd|demo\/web)(?=:|$)/.exec(operands[0] ?? '')?.[0] : undefined;
}

/** What the rules about a new container's `-p` share. Their tips stay while it runs. */
const startedContainer: Pick<Rule, 'docker' | 'output' | 'lasts'> = {
  docker: ['run'],
  output: /^(?<id>[0-9a-f]{64})$/m,
  lasts: ({ id = '' }, { containers }) => containers[id]?.state === 'running',
};

export const portRules: readonly Rule[] = [
  {
    rule: 'port-after-space',
    output: /^curl: /m,
    values: (_, { command }) => {
      const [address = '', port = ''] =
        invocationsIn(command)
          .find(({ program }) => program === 'curl')
          ?.args.slice(-2) ?? [];
      return /^\w[\w.-]+$/.test(address) && /^\d{2,5}$/.test(port) ? { typed: `\`${address}:${port}\`` } : undefined;
    },
    message: text(
      '포트는 띄어 쓰지 않고 {typed}처럼 콜론으로 이어요.',
      'The port goes after a colon, not a space: {typed}.',
    ),
  },
  {
    rule: 'port-after-semicolon',
    command: /\bcurl (?:\S+ )*?(?<address>\w[\w.-]+);(?<port>\d{2,5})\b/,
    values: ({ address, port }) => ({ typed: `\`${address}:${port}\`` }),
    message: text(
      '포트는 세미콜론이 아니라 {typed}처럼 콜론으로 이어요.',
      'The port goes after a colon, not a semicolon: {typed}.',
    ),
  },
  {
    rule: 'address-mistyped',
    // With `-s`, curl prints no error.
    command: /\bcurl [^;|&]*?\b(?<wrong>\d+(?:\.\d+){3})(?![\w${[])/,
    values: ({ wrong = '' }, { view }) => {
      const addresses = Object.values(view?.hosts ?? {}).map(({ address }) => address);
      const hasAnswered = view?.requests.some(({ to, outcome }) => to === wrong && outcome !== 'timed out');
      const meant = addresses.find((address) => editDistance(wrong, address) === 1);
      return meant && !addresses.includes(wrong) && !hasAnswered ? { wrong, meant } : undefined;
    },
    message: text(
      '{wrong} 주소를 쓰는 호스트는 없어요. {meant|을/를} 입력하려던 건가요?',
      'No host has the address {wrong}. Did you mean {meant}?',
    ),
  },
  {
    rule: 'port-taken',
    output: /port '(?<port>\d+)' is already in use by service '(?<holder>[^']+)'/,
    message: text(
      '{port}번 포트는 이미 서비스 {holder|이/가} 쓰고 있어요. 두 서비스가 같은 포트를 공개할 수는 없어요.',
      "The {holder} service already uses port {port}, and two services can't publish the same port.",
    ),
  },
  {
    rule: 'port-busy',
    output: portAllocated,
    question: holderQuestion,
    values: ({ port = '' }, situation) => {
      const holder = holderIn(situation);
      return holder && !holder.service ? { port, name: holder.name } : undefined;
    },
    message: text(
      '{port}번 포트는 이미 {name} 컨테이너가 쓰고 있어요. 더 필요 없는 컨테이너면 `docker rm -f {name}` 명령으로 지우고, 아니면 다른 포트를 고르세요.',
      "The container {name} already has port {port}. If you don't need it any more, remove it with `docker rm -f {name}`. Otherwise, choose a different port.",
    ),
  },
  {
    rule: 'port-busy',
    output: portAllocated,
    question: holderQuestion,
    values: ({ port = '' }, situation) => {
      const service = holderIn(situation)?.service;
      return service ? { port, service, host: situation.host } : undefined;
    },
    message: text(
      '{host}의 {port}번 포트는 이미 {service} 서비스가 쓰고 있어요. 다른 포트를 고르세요.',
      'The {service} service already has port {port} on {host}. Choose a different port.',
    ),
  },
  {
    rule: 'port-busy',
    output: portAllocated,
    values: ({ port = '' }, { host }) => ({ host, port }),
    message: text(
      '{host}의 {port}번 포트는 다른 컨테이너가 쓰고 있어요. `docker ps`로 찾아서 잘못 띄운 것이면 `docker rm -f`로 지우고, 아니면 다른 포트를 고르세요.',
      'Another container has port {port} on {host}. Find it with `docker ps`. If you started it by mistake, remove it with `docker rm -f`, or else choose a different port.',
    ),
  },
  {
    rule: 'port-busy',
    output: /:(?<port>\d+): bind: address already in use/,
    values: ({ port = '' }, { host }) => ({ host, port }),
    message: text(
      '{host}에서 {port}번 포트를 이미 쓰고 있어요. 다른 포트를 고르세요.',
      'Port {port} is already in use on {host}. Choose a different one.',
    ),
  },
  {
    rule: 'not-published',
    output: /Failed to connect to \S+ port (?<port>\d+)/,
    question: ({ port }, { view }) => {
      const request = view?.requests.findLast((each) => String(each.port) === port && each.outcome !== 'answered');
      return request && { about: 'request', id: request.id };
    },
    values: ({ port = '' }, { view, chain }) => {
      if (chain && !chain.events.some(({ kind }) => kind === 'port.unpublished')) return undefined;
      const ports = Object.values(view?.swarm?.services ?? {}).flatMap((service) => service.ports);
      const published = [...new Set(ports.map(({ PublishedPort }) => String(PublishedPort)))];
      return published.length === 0 || published.includes(port) ? undefined : { port, have: published.join(', ') };
    },
    message: text(
      '{port}번 포트를 공개한 서비스가 없어요. 지금 공개된 포트: {have}',
      'No service publishes port {port}. Published ports: {have}.',
    ),
  },
  {
    rule: 'random-port',
    docker: ['service create'],
    values: (_, { docker }) => /^(?<port>\d+)$/.exec(docker!.value('-p', '--publish') ?? '')?.groups,
    message: text(
      '`-p {port}`만 쓰면 임의의 포트로 공개돼요. `-p 8080:80`처럼 공개할 포트와 컨테이너의 포트를 함께 적으세요.',
      "With `-p {port}`, the swarm picks the published port for you. To choose it, put it before the container's port, as in `-p 8080:80`.",
    ),
  },
  {
    rule: 'ports-swapped',
    ...startedContainer,
    values: (_, situation) => {
      const [, port] = /^80:(\d{4,5})$/.exec(situation.docker!.value('-p', '--publish') ?? '') ?? [];
      const image = plainWebServer(situation);
      return port && image ? { image, typed: `\`-p ${port}:80\`` } : undefined;
    },
    message: text(
      '`-p`에는 호스트의 포트를 먼저 적어요. {image|은/는} 80번 포트를 쓰니, 컨테이너를 지우고 {typed|으로/로} 다시 띄우세요.',
      "`-p` takes the host's port first, and {image} listens on port 80. Remove the container, and run it again with {typed}.",
    ),
  },
  {
    rule: 'same-port-twice',
    ...startedContainer,
    values: (_, situation) => {
      const [, port] = /^(\d{4,5}):\1$/.exec(situation.docker!.value('-p', '--publish') ?? '') ?? [];
      const image = plainWebServer(situation);
      return port && image ? { image, typed: `\`-p ${port}:80\`` } : undefined;
    },
    message: text(
      '`-p`의 콜론 뒤에는 컨테이너 안의 포트를 적어요. {image|은/는} 80번 포트를 쓰니, 컨테이너를 지우고 {typed|으로/로} 다시 띄우세요.',
      "After the colon, `-p` takes the container's port, and {image} listens on port 80. Remove the container, and run it again with {typed}.",
    ),
  },
  {
    rule: 'host-port-stays',
    docker: ['service update'],
    output: /duplicate published ports provided/,
    values: (_, situation) => {
      const port = updatedService(situation)?.ports.find(({ PublishMode }) => PublishMode === 'host');
      return port
        ? { typed: `\`--publish-rm published=${port.PublishedPort},target=${port.TargetPort},mode=host\`` }
        : undefined;
    },
    message: text(
      '이 포트는 이미 host 모드로 공개돼 있어요. 바꾸려면 같은 명령에 {typed|을/를} 함께 쓰세요.',
      'This port is already published in host mode. To replace it, add {typed} to the same command.',
    ),
  },
  {
    rule: 'published-already',
    docker: ['service update'],
    output: /duplicate published ports provided/,
    message: text(
      '이 서비스가 이미 공개한 포트예요. 매핑을 바꾸려면 같은 명령에서 `--publish-rm`으로 기존 매핑을 빼세요.',
      'The service already publishes this port. To change its mapping, add `--publish-rm` for the old one to the same command.',
    ),
  },
  {
    rule: 'target-port-wanted',
    docker: ['service update'],
    values: (_, situation) => {
      const [wrong = '', service] = [situation.docker!.value('--publish-rm'), updatedService(situation)];
      const port = service?.ports.find(({ PublishedPort }) => String(PublishedPort) === wrong);
      const before = service?.previousSpec?.EndpointSpec?.Ports ?? [];
      if (!port || before.some(({ TargetPort }) => String(TargetPort) === wrong)) return undefined;
      return { wrong, typed: `\`--publish-rm ${port.TargetPort}\`` };
    },
    message: text(
      '`--publish-rm`에는 컨테이너 안의 포트를 써요. {wrong}번 포트를 없애려면 {typed|을/를} 쓰세요.',
      "`--publish-rm` takes the container's port, not the published one. To close port {wrong}, use {typed}.",
    ),
  },
];
