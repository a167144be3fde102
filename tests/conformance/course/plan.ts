import type { Text } from '../../../src/lessons/index.ts';

/*
 * Which lessons and challenges are recorded on a real swarm, what their recordings leave out, and why. The reasons are
 * shown on the site. A lesson without a plan counts as not recorded yet.
 */

export interface Omission {
  /** The steps that it applies to; by default all, and the lesson's set-up. */
  steps?: readonly string[];
  /** The commands, and the names of waits and checks, to leave out; by default the whole step. */
  matching?: RegExp;
  reason: Text;
}

/** A change to the files that the lesson writes on a host. The steps that it affects need a caveat. */
export interface Replacement {
  host: string;
  text: string;
  by: string;
}

export interface Plan {
  /** The lesson needs virtual IPs or the routing mesh, which makes its recording slow. */
  mesh?: true;
  /** No step needs the ones before it, so the scenario for one output starts at its step. */
  independentSteps?: true;
  /** A step with faults doesn't need the ones before it, so the scenario for one fault starts there. */
  independentFaults?: true;
  /** Those scenarios need neither virtual IPs nor the routing mesh, although the rest of the lesson does. */
  faultsWithoutMesh?: true;
  omit?: readonly Omission[];
  replace?: Replacement;
  /** By step: how the recorded swarm differs from the one that the lesson describes. */
  caveats?: Readonly<Record<string, Text>>;
}

/** The part of a plan that decides what a scenario contains. */
export interface Scope<O = Pick<Omission, 'steps' | 'matching'>> {
  mesh?: true;
  omit?: readonly O[];
  replace?: Replacement | undefined;
}

const fullDisk: Text = {
  en: "The step fills a host's disk with logs, but the recorder's hosts share the disk of the machine they run on.",
  ko: '로그로 호스트의 디스크를 가득 채우는 단계인데, 기록용 호스트는 한 머신의 디스크를 함께 써요.',
};

const olderEngine: Text = {
  en: 'The hosts ran Engine 28.5.2, while the lesson starts with 28.2.2.',
  ko: '수업은 엔진 28.2.2로 시작하지만, 기록은 28.5.2에서 했어요.',
};

const standIn = (program: string): Text => ({
  en: `A small script stood in for ${program}, which Debian does not package.`,
  ko: `${program} 패키지가 Debian에 없어서 작은 스크립트로 대신했어요.`,
});

const votingScripts: Text = {
  en: "Small scripts stood in for the app's vote, worker and result programs. Redis and PostgreSQL were real.",
  ko: '앱의 vote, worker, result는 작은 스크립트로 대신했어요. Redis와 PostgreSQL은 실제 프로그램이에요.',
};

const noDrills: Text = {
  en: "The recording builds our solution and sees the shop answer. It doesn't stage the test's failures, releases or customers.",
  ko: '예시 풀이대로 구성해서 쇼핑몰이 응답하는 것까지 기록했어요. 테스트의 장애, 배포, 고객은 재현하지 않았어요.',
};

const noMesh: Text = {
  en: 'It was recorded without virtual IPs or the routing mesh. So the shop reached its database at tasks.db, and only got requests from inside its own containers.',
  ko: '가상 IP와 라우팅 메시 없이 기록했어요. 그래서 쇼핑몰은 tasks.db라는 이름으로 DB에 접속했고, 요청은 쇼핑몰의 컨테이너 안에서만 보냈어요.',
};

export const plans: Readonly<Record<string, Plan>> = {
  containers: {},
  'first-swarm': { mesh: true },
  'services-and-tasks': { mesh: true },
  'service-modes': {},
  'self-healing': { independentFaults: true },
  'node-failure': { independentFaults: true },
  rebalancing: {},
  'rolling-updates': { mesh: true },
  'failed-updates': { independentFaults: true },
  'health-checks': { mesh: true, independentFaults: true, faultsWithoutMesh: true },
  stacks: { independentFaults: true },
  secrets: { independentFaults: true },
  configs: { independentFaults: true },
  volumes: { independentFaults: true },
  ingress: {
    mesh: true,
    independentFaults: true,
    omit: [
      {
        matching: /^ufw /,
        reason: {
          en: "The recorder's hosts don't have ufw, so the firewall rules weren't tried.",
          ko: '기록용 호스트에는 ufw가 없어서 방화벽 규칙은 확인하지 못했어요.',
        },
      },
    ],
  },
  'overlay-networks': { mesh: true, independentFaults: true },
  'service-discovery': { mesh: true, independentFaults: true },
  nodes: { independentFaults: true },
  placement: { independentFaults: true, caveats: { role: standIn('Portainer') } },
  'stack-data': {
    independentFaults: true,
    omit: [
      {
        matching: /\bcurl\b/,
        reason: {
          en: 'It was recorded without the routing mesh, so the page was read inside its container instead of being requested.',
          ko: '라우팅 메시 없이 기록해서, 페이지를 요청하는 대신 컨테이너 안에서 파일을 읽어 확인했어요.',
        },
      },
    ],
  },
  jobs: { independentFaults: true },
  quorum: { mesh: true, independentFaults: true, faultsWithoutMesh: true },
  operations: {
    mesh: true,
    independentFaults: true,
    faultsWithoutMesh: true,
    omit: [
      {
        matching: /^sleep 240$/,
        reason: {
          en: 'These pauses only spread out the times of the events.',
          ko: '이벤트가 생긴 시각을 벌려 놓기만 하는 대기예요.',
        },
      },
    ],
  },
  'front-door': { mesh: true },
  delivery: { mesh: true },
  upgrades: {
    mesh: true,
    omit: [
      {
        steps: ['roll', 'on-your-own'],
        reason: {
          en: "The step upgrades Docker's own packages with apt-get, but the recorder has only one version of the engine.",
          ko: 'apt-get으로 Docker 패키지를 업그레이드하는 단계인데, 기록 환경에는 엔진 버전이 하나뿐이에요.',
        },
      },
    ],
    caveats: { backup: olderEngine, disaster: olderEngine },
  },
  watching: {
    mesh: true,
    independentFaults: true,
    faultsWithoutMesh: true,
    omit: [
      { steps: ['full'], reason: fullDisk },
      { matching: /demo\/chatty|^service\.running\(api,=|^sleep 480$/, reason: fullDisk },
    ],
  },
  'network-faults': {
    mesh: true,
    caveats: {
      idle: {
        en: 'The recording shows the connection being reset after 20 minutes. It does not wait another 20 minutes to see the fix work.',
        ko: '20분 뒤에 연결이 끊기는 것까지 기록했어요. 고친 뒤 20분을 더 기다려 보지는 않았어요.',
      },
    },
  },
  'voting-app': { mesh: true, caveats: { write: votingScripts, vote: votingScripts, release: votingScripts } },
  'compose-to-swarm': {
    omit: [{ matching: /^curl .*swarm-manager(:8080)?$/, reason: noMesh }],
    replace: { host: 'swarm-manager', text: 'DB_HOST=db', by: 'DB_HOST=tasks.db' },
    caveats: { quotes: noMesh, data: noMesh, 'cut-over': noMesh, release: noMesh, 'on-your-own': noMesh },
  },
  'shop-servers': { mesh: true, caveats: { survive: noDrills } },
  'shop-releases': { mesh: true, caveats: { release: noDrills } },
  'shop-orders': { mesh: true, caveats: { move: noDrills } },
  'shop-payments': { mesh: true, caveats: { connect: noDrills } },
  'shop-vacation': { mesh: true, caveats: { prepare: noDrills } },
  'shop-production': { mesh: true, caveats: { proxy: noDrills, alert: noDrills, backup: noDrills, finale: noDrills } },
  'common-errors': { mesh: true, independentSteps: true },
  diagnosis: { mesh: true },
  amnesia: { mesh: true },
  'bad-address': { mesh: true },
  ghosts: {},
  'half-and-half': {},
  'impatient-check': {},
  'last-manager': { mesh: true },
  'lazy-node': {},
  'no-way-back': {},
  'one-port-three-hosts': { mesh: true },
  sometimes: { mesh: true },
  'stuck-at-zero': {},
  'wrong-drawer': { caveats: { repair: standIn('MySQL') } },
};

/** The omission that leaves out one command of a step or, without `text`, the whole step. */
export function omissionOf<O extends Pick<Omission, 'steps' | 'matching'>>(
  plan: Scope<O>,
  step: string | undefined,
  text?: string,
): O | undefined {
  return plan.omit?.find(
    ({ steps, matching }) =>
      (!steps || (step !== undefined && steps.includes(step))) &&
      (!matching || (text !== undefined && matching.test(text))),
  );
}
