import { repositoryOf } from '../../../lab/rules/workloads.ts';
import { say, type Text, type Values } from '../../../i18n/text.ts';
import { leftOut, type TwinLab } from '../../../twin/index.ts';
import type { Deployment } from './deploy.ts';
import type { RehearsalSetup } from './setup.ts';
import type { ServiceContent } from './stack-content.ts';
import { anyPassword, folder, type Supplied } from './supply/index.ts';
import { nodesOf } from './trials/losses.ts';
import { mostLosses as most } from './trials/plan.ts';
import type { Finding, Unknown } from './types.ts';

/* What a rehearsal assumes, and what it doesn't try. */

/** In English, `{names}` follows the noun, and `{s}` makes that noun plural if there are several names. */
const texts = {
  size: {
    ko: '스웜은 호스트 {hosts}대(매니저 {managers}대)이고, 호스트마다 CPU {cpus}개와 메모리 {memory}GB가 있고 Docker Engine {engine} 버전을 쓴다고 가정했어요.',
    en: 'The swarm has {hosts} {hosts|host|hosts} ({managers} {managers|manager|managers}), with {cpus} {cpus|CPU|CPUs} and {memory} GB of memory per host, and runs Docker Engine {engine}.',
  },
  earlier: {
    ko: '이전 버전을 끝까지 배포하지 못해서 비교 결과가 정확하지 않을 수 있어요: {why}',
    en: "The running version couldn't be fully deployed here, so the comparison may be wrong: {why}",
  },
  routes: {
    ko: 'Traefik 라우트로는 요청을 보내 보지 않았으니 배포한 뒤에 확인하세요: {names}',
    en: "No requests were sent along Traefik's routes, so check those of {names} after you deploy.",
  },
  order: {
    ko: '여기서는 파일에 적힌 순서대로 서비스를 배포했어요. 실제 Docker는 순서가 매번 달라서, 중단되기 전에 배포되는 서비스도 달라질 수 있어요.',
    en: 'Docker deploys services in no fixed order, so different ones may be updated before it hits the error.',
  },
  copy: {
    ko: '가져온 스웜의 복사본(Docker Engine {engine})에서 실행했어요. 이미지 태그는 지금 실행 중인 이미지를 그대로 가리킨다고 가정했어요.',
    en: 'This ran on a copy of your swarm, with Docker Engine {engine}. Image tags are assumed to point to the images that are running now.',
  },
  standIns: {
    ko: '지금 정상인 서비스는 태그나 환경 변수가 바뀌어도 지금처럼 동작한다고 가정했어요.',
    en: 'Services that work in your swarm are assumed to keep working with a new tag or new variables.',
  },
  failing: {
    ko: '지금 태스크가 실패하고 있는 서비스는 이미지나 설정을 바꾸지 않는 한 계속 실패한다고 가정했어요: {names}',
    en: 'Tasks are already failing in the service{s} {names}, and keep failing here unless the image or a setting changes.',
  },
  defaults: {
    ko: '기본값을 그대로 적어 둔 stop_grace_period나 restart_policy를 파일에서 지웠다면 태스크가 재시작될 수 있어요. 스웜 정보에 태스크의 스펙이 없어서 확인하지 못했어요.',
    en: "Tasks may restart if you removed a stop_grace_period or restart_policy that only spelled out the default. The swarm's description has no task specs to tell.",
  },
  drivers: {
    ko: '플러그인 대신 Docker의 기본 드라이버를 썼어요: {names}',
    en: "Docker's built-in drivers stand in for the plugin{s} {names}.",
  },
  rejoined: {
    ko: '같은 이름으로 다시 참가한 노드의 옛 항목은 뺐어요: {names}',
    en: 'Stale entries are ignored for the rejoined node{s} {names}.',
  },
  ownImages: {
    ko: '직접 만든 이미지는 레지스트리에 있고, 시작한 지 {startsIn}초 뒤에 응답한다고 가정했어요: {names}',
    en: 'Your own images are assumed to exist and to answer {startsIn} s after they start: {names}.',
  },
  network: { ko: '스웜에 이 네트워크가 있다고 가정했어요: {names}', en: 'The swarm has the network{s} {names}.' },
  secret: { ko: '스웜에 이 시크릿이 있다고 가정했어요: {names}', en: 'The swarm has the secret{s} {names}.' },
  config: { ko: '스웜에 이 컨피그가 있다고 가정했어요: {names}', en: 'The swarm has the config{s} {names}.' },
  label: { ko: '노드에 이 라벨이 있다고 가정했어요: {names}', en: 'The nodes have the label{s} {names}.' },
  file: {
    ko: '이 파일이나 폴더가 있다고 가정했어요: {names}',
    en: 'The rehearsal made up the missing path{s} {names}.',
  },
  plugin: { ko: '모든 노드에서 쓸 수 있다고 가정했어요: {names}', en: 'Every node can use the {names}.' },
  guessed: {
    ko: '값이 없는 변수는 추측해서 넣었어요: {names}',
    en: 'The rehearsal guessed the unset variable{s} {names}.',
  },
  fromFiles: {
    ko: '값이 없는 변수는 .env 파일이나 예시에 적힌 값을 썼어요: {names}',
    en: 'The rehearsal took the unset variable{s} {names} from .env or an example.',
  },
  unchecked: {
    ko: '{service} 서비스는 확인하지 못했어요. Swarmbox가 에뮬레이션하지 않는 프로그램이나 기능, 또는 변수의 실제 값이 있어야 실행되거든요. 실제 스웜에서는 정상일 수 있어요: {why}',
    en: "{service} couldn't be checked, because it needs something that Swarmbox doesn't emulate, or a variable's real value. It may run fine on a real swarm: {why}",
  },
  ownPrograms: {
    ko: '직접 만든 이미지의 프로그램은 실행하지 않았어요. 실제 시작 시간과 메모리 사용량은 다를 수 있어요.',
    en: "The programs in your own images didn't run, so their real startup time and memory use are unknown.",
  },
  publicPrograms: {
    ko: '공개 이미지의 프로그램은 에뮬레이션한 거예요. 실제로는 시작이 더 오래 걸리거나 HTTP로 응답하지 않을 수 있어요.',
    en: 'The programs in public images are emulated. The real ones may start more slowly, or may not speak HTTP.',
  },
  forced: {
    ko: '다음 배포는 같은 이미지에 --force를 써서 해 봤어요. 실제로 새 이미지를 쓰면 내려받는 시간만큼 더 오래 멈출 수 있어요.',
    en: 'The next release used --force with the same images. Having to download new ones can make each gap longer.',
  },
  chance: {
    ko: '각 상황은 한 번씩만 해 봤어요. 태스크 배치와 타이밍은 할 때마다 달라서 실제 숫자는 다를 수 있어요.',
    en: 'Each trial ran once. Placement and timing are partly chance, so real numbers may differ.',
  },
  unrouted: {
    ko: 'Traefik의 라우트로는 요청을 보내지 않았어요. 요청 수에는 Traefik이 직접 답한 것만 들어 있어요.',
    en: "No requests were sent along Traefik's routes. Requests to its ports only show that Traefik itself answers.",
  },
  udp: { ko: 'UDP 포트에는 요청을 보내지 않았어요: {names}', en: 'No requests were sent to the UDP port{s} {names}.' },
  spared: {
    ko: '이 스택의 태스크가 가장 많은 노드 {most}대만 꺼 봤어요. 나머지 노드: {names}',
    en: 'Node failures were tried only on the {most} nodes with the most tasks of this stack, not on {names}.',
  },
} satisfies Record<string, Text>;

/** Each is an item in a list of guesses, so it doesn't say again that it is one. */
const guesses = {
  size: {
    ko: '노드 {hosts}대(매니저 {managers}대)',
    en: 'The swarm has {hosts} {hosts|node|nodes} ({managers} {managers|manager|managers}).',
  },
  image: { ko: '모든 노드가 받을 수 있는 이미지: {names}', en: 'Every node can get the image{s} {names}.' },
  'local-image': {
    ko: '레지스트리에 푸시했다고 가정하고 나머지를 확인한 이미지: {names}',
    en: 'The rest of this report assumes that you push the image{s} {names} to a registry.',
  },
  'bind-source': { ko: '모든 노드에 있는 경로: {names}', en: 'Every node has the path{s} {names}.' },
  external: { ko: '스웜에 미리 만들어 둔 것: {names}', en: 'The swarm already has {names}.' },
  constraint: { ko: '맞는 노드가 있는 제약 조건: {names}', en: 'Some node meets the constraint{s} {names}.' },
  'check-program': {
    ko: '이미지에 들어 있는 헬스 체크 프로그램: {names}. slim 이미지에는 없을 때가 많아요.',
    en: 'Your images have the programs that their health checks run: {names}. Slim images often lack them.',
  },
  plugin: { ko: '모든 노드에 설치된 플러그인: {names}', en: 'Every node can use the {names}.' },
  variable: { ko: '배포할 때 값이 있는 변수: {names}', en: "You'll set the variable{s} {names} when you deploy." },
} satisfies Record<string, Text>;

/** Guessed values that mean nothing, so that showing them would only confuse. */
const placeholders = new Set([leftOut, anyPassword]);

/** A sentence about some names, or none if there are no names. */
function about(text: Text, all: readonly string[], values: Values = {}): Text[] {
  const names = [...new Set(all)];
  return names.length === 0 ? [] : [say(text, { ...values, names: names.join(', '), s: names.length > 1 ? 's' : '' })];
}

/** What is assumed about the services of the stack that an imported swarm already has. */
function importedServices({ header }: TwinLab, stack: string): Text[] {
  const { services = [], tasks = [] } = header.twin?.objects ?? {};
  const own = services.filter(({ Spec }) => Spec.Name.startsWith(`${stack}_`));
  const failing = own.filter(({ Outcome, FailsOn }) => FailsOn ?? /^(failed|rejected)$/.test(Outcome?.State ?? ''));
  const running = new Set(tasks.flatMap(({ ServiceID, State }) => (State ? [] : ServiceID)));
  return [
    ...(own.length > failing.length ? [texts.standIns] : []),
    ...about(
      texts.failing,
      failing.map(({ Spec }) => Spec.Name),
    ),
    ...(own.some(({ ID, Uncertain }) => Uncertain && running.has(ID)) ? [texts.defaults] : []),
  ];
}

export function caveatsOf(setup: RehearsalSetup, { running, facts, content }: Deployment): Text[] {
  const { exit = 0, stderr = '' } = running?.output ?? {};
  if (facts.missingFiles) return [];
  if (exit !== 0) return [say(texts.earlier, { why: setup.quote(stderr.trim()).split('\n').at(-1) ?? '' })];
  const rerouted = facts.changes.flatMap(({ service, fields }) => {
    const isRouted = Object.keys(content.services?.[service]?.deploy?.labels ?? {}).some((key) =>
      key.startsWith('traefik.'),
    );
    return isRouted && fields.some(({ field }) => field === 'deploy.labels') ? service : [];
  });
  return about(texts.routes, rerouted);
}

/** The size of the swarm, unless the user has stated it or Docker refused the files without looking at it. */
export function guessedSize(setup: RehearsalSetup, { facts }: Deployment): Text[] {
  const isStated = setup.size.hosts === setup.input.assumptions?.hosts;
  return setup.isInvented && !isStated && facts.refusal === undefined ? [say(guesses.size, setup.size)] : [];
}

/** What the deployment newly needs, and only had because the rehearsal supplied it. */
export function guessesOf(
  setup: RehearsalSetup,
  { facts, deployed }: Deployment,
  unknowns: readonly Unknown[],
  findings: readonly Finding[],
): Text[] {
  if (facts.refusal !== undefined) return [];
  const named = (wanted: string, all: readonly (Unknown | Supplied)[]): string[] =>
    all.flatMap(({ kind, name }) => (kind === wanted ? name : []));
  // A finding says that other nodes can't pull these, so a guess must not say that they can.
  const local = unknowns.filter(({ service }) =>
    findings.some((finding) => finding.kind === 'local-image' && finding.service === service),
  );
  const unpushed = named('image', local);
  const pullable = named('image', unknowns).filter((name) => !unpushed.includes(name));
  return [
    ...about(guesses['local-image'], unpushed),
    ...about(guesses.image, pullable),
    ...(['bind-source', 'external', 'constraint'] as const).flatMap((kind) =>
      about(guesses[kind], named(kind, unknowns)),
    ),
    ...about(
      guesses['check-program'],
      unknowns.flatMap(({ kind, name, service }) => (kind === 'check-program' ? `${name} (${service})` : [])),
    ),
    ...about(guesses.plugin, named('plugin', deployed.supplied)),
    ...about(
      guesses.variable,
      setup.variables.assumed.flatMap(({ name, isNamed }) => (isNamed ? name : [])),
    ),
  ];
}

export function assumptionsOf(setup: RehearsalSetup, deployment: Deployment): Text[] {
  const { twin, showValues } = setup;
  const { changes } = deployment.facts;
  const supplied = [...(deployment.running?.supplied ?? []), ...deployment.deployed.supplied];
  const { cpus, memory, startsIn } = setup.assumptions;
  const suppliedAs = (wanted: Supplied['kind']): string[] => {
    const all = supplied.filter(({ kind }) => kind === wanted);
    return all.map(({ name }) => {
      const nodes = [...new Set(all.flatMap((each) => (each.name === name ? (each.node ?? []) : [])))];
      return name.replace(`${folder}/`, './') + (nodes.length === 0 ? '' : ` (${nodes.join(', ')})`);
    });
  };
  const variables = (guessed: boolean): string[] =>
    setup.variables.assumed
      .filter(({ source, isNamed }) => isNamed && source === (guessed ? 'guess' : 'file'))
      .map(({ name, value }) =>
        (guessed ? !placeholders.has(value) : showValues) ? `${name}=${JSON.stringify(value)}` : name,
      );
  // The client iterates over a Go map, whose order is random.
  const isOrderUnknown = changes.length > 1 && changes.some(({ change }) => change === 'refused');
  return [
    say(twin ? texts.copy : texts.size, { ...setup.size, cpus, memory, engine: setup.engine }),
    ...caveatsOf(setup, deployment),
    ...(isOrderUnknown ? [texts.order] : []),
    ...(twin ? importedServices(twin, setup.input.name) : []),
    ...about(texts.drivers, twin?.plugins ?? []),
    ...about(texts.rejoined, twin?.skipped ?? []),
    ...about(texts.ownImages, setup.ownImages, { startsIn }),
    ...(['network', 'secret', 'config', 'label', 'file', 'plugin'] as const).flatMap((kind) =>
      about(texts[kind], suppliedAs(kind)),
    ),
    ...about(texts.fromFiles, variables(false)),
    ...about(texts.guessed, variables(true)),
  ];
}

export function untriedOf(setup: RehearsalSetup, { facts, content: { services = {} }, settled }: Deployment): Text[] {
  const { release, losses, unchecked = [] } = facts;
  const isPublic = ({ image = '' }: ServiceContent): boolean => !setup.ownImages.includes(repositoryOf(image));
  const udp = Object.entries(services).flatMap(([name, { ports = [] }]) =>
    ports
      .filter(({ protocol }) => protocol === 'udp')
      .map(({ published, target }) => `${published ?? target} (${name})`),
  );
  const spared =
    losses.length > 0
      ? nodesOf(settled, facts.name)
          .slice(most)
          .map(({ name }) => name)
      : [];
  return [
    ...unchecked.map(({ service, why }) => say(texts.unchecked, { service, why: setup.quote(why) })),
    ...(setup.ownImages.length > 0 ? [texts.ownPrograms] : []),
    ...(release && Object.values(services).some(isPublic) ? [texts.publicPrograms] : []),
    ...(release?.isNext ? [texts.forced] : []),
    ...(losses.length > 0 ? [texts.chance] : []),
    ...(release?.skipsRoutes ? [texts.unrouted] : []),
    ...about(texts.udp, udp),
    ...about(texts.spared, spared, { most }),
  ];
}
