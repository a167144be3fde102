import type { Text } from '../types.ts';

/* All kinds of findings. docs/rehearsal.md lists them too. */

interface Traits {
  /** The keys of a service that decide it. If the deployment changes none of them, the finding was there before. */
  readonly settings?: readonly string[];
  /** Whether it is only a risk in a new service too, because it follows from Docker's defaults or is often intended. */
  readonly isUsual?: true;
  /** Whether data may get lost or corrupted. That is never an existing risk in a new service. */
  readonly endangersData?: true;
  /** Whether it says that Docker refuses the files. */
  readonly isRefusal?: boolean;
  /** Whether it says that tasks don't start. */
  readonly isFailure?: boolean;
  /** How the verdict puts it if it is an error. */
  readonly headline?: Text;
}

const size = ['deploy.replicas', 'deploy.mode'];
const placement = ['deploy.placement', 'deploy.resources.reservations'];
const order = ['deploy.update_config.order', 'deploy.update_config.parallelism'];
const action = 'deploy.update_config.failure_action';

const refused = { isRefusal: true };
const pending = {
  isFailure: true,
  headline: { ko: '{S}의 태스크를 받을 노드가 없어요', en: 'tasks of {S} stay pending' },
};
const failing = {
  isFailure: true,
  headline: { ko: '{S}의 태스크가 실행되지 못해요', en: "tasks of {S} don't come up" },
};
const down = { headline: { ko: '업데이트 중에 {S|이/가} 중단돼요', en: 'the update takes {S} down' } };
const unreachable = { headline: { ko: '{S}에 접속할 수 없게 돼요', en: '{S} becomes unreachable' } };
const losesData = {
  endangersData: true,
  headline: { ko: '{S|이/가} 데이터를 잃어요', en: '{S} loses its data' },
} as const;
const twoWriters = {
  endangersData: true,
  headline: { ko: '{S}의 태스크 여러 개가 같은 데이터에 써요', en: 'several tasks of {S} write to the same data' },
} as const;

const table = {
  refused,
  'missing-object': refused,
  'changed-file': refused,
  'port-taken': refused,
  'too-large': pending,
  'no-place': pending,
  'no-node': pending,
  'host-port-taken': pending,
  'no-image': {
    isFailure: true,
    headline: { ko: '{S}의 이미지를 받을 수 없어요', en: "the image of {S} can't be pulled" },
  },
  unhealthy: failing,
  'not-up': failing,
  'update-hangs': {
    isFailure: true,
    settings: [...order, ...size, ...placement, 'ports'],
    headline: { ko: '{S}의 업데이트가 끝나지 않아요', en: 'the update of {S} never finishes' },
  },

  'exposed-port': {
    headline: { ko: '{S}의 포트가 외부에 노출돼요', en: 'a local port of {S} is exposed to the network' },
  },
  'silent-port': { settings: ['ports'], ...unreachable },
  'removed-port': {},
  'traefik-labels': { settings: ['labels', 'deploy.labels'], ...unreachable },

  gap: down,
  'too-early': {
    headline: { ko: '업데이트 중에 {S}의 요청이 실패해요', en: 'requests to {S} fail during the update' },
  },
  'pause-for-data': down,
  'pause-for-database': down,
  'ends-meanwhile': {},
  'host-port': {},
  'lost-requests': {},
  'job-runs-again': {},

  'two-writers': { settings: [...order, 'volumes'], ...twoWriters },
  'shared-folder': { settings: [...size, 'volumes', 'deploy.placement'], ...twoWriters },
  'update-leaves-data': losesData,
  'replaced-volume': losesData,
  'unnamed-volume': { settings: ['volumes'], ...losesData },
  'no-volume': { settings: ['volumes'], ...losesData },
  'divided-data': { settings: [...size, 'volumes'] },
  'shared-volume': { settings: ['volumes', 'deploy.placement'] },

  'broken-takes-down': { settings: [action, ...order, ...size], isUsual: true },
  'broken-stops': { settings: [action], isUsual: true },
  'broken-unnoticed': { settings: ['healthcheck'], isUsual: true },
  'left-data': { settings: ['volumes', 'deploy.placement'], endangersData: true },
  'pinned-data': { isUsual: true },
  'no-spare-place': { settings: [...size, ...placement] },
  'stays-down': { settings: [...placement, 'deploy.restart_policy'] },
  'not-restarted': { settings: ['deploy.restart_policy'], isUsual: true },
  'one-replica': { settings: size, isUsual: true },
  'no-leader': { isUsual: true },
  'needs-registry': { isUsual: true },

  'unchanged-network': {},
  'unchanged-volume': {},
  'ignored-key': {},
  'unset-variable': {},
  'docker-warning': {},
  'second-document': {},
  'quoted-value': { settings: ['environment'] },
  'mounted-file': { settings: ['volumes'], isUsual: true },
  'latest-image': { settings: ['image'], isUsual: true },
  'invalid-accept': {},
} satisfies Record<string, Traits>;

export type Kind = keyof typeof table;

export const kinds: ReadonlyMap<string, Traits> = new Map(Object.entries(table));
