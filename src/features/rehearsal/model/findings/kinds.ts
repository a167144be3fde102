import { text, type Text } from '../../../../i18n/text.ts';

/* All kinds of findings. docs/reference/rehearsal-report.md lists them too. */

interface Traits {
  /** Docker refuses the files, tasks don't start, an update interrupts a service, or data may get lost or corrupted. */
  readonly topic?: 'refusal' | 'failure' | 'interruption' | 'data';
  /** How the verdict puts it if it is an error. */
  readonly headline?: Text;
  /** What a list calls it, if its name isn't plain enough. */
  readonly label?: Text;
  /** Whether it's general unless its rule says otherwise, and the words for it in the line of general advice. */
  readonly isGeneral?: true;
  readonly advice?: Text;
}

const refused: Traits = { topic: 'refusal' };
const failure = (ko: string, en: string): Traits => ({ topic: 'failure', headline: { ko, en } });
const pending = failure('{service}의 태스크를 받을 노드가 없어요', 'tasks of {service} stay pending');
const failing = failure('{service}의 태스크가 실행되지 못해요', "tasks of {service} don't come up");
const unreachable = { headline: text('{service}에 접속할 수 없게 돼요', '{service} becomes unreachable') };
const data = (ko: string, en: string): Traits => ({ topic: 'data', headline: { ko, en } });
const losesData = data('{service|이/가} 데이터를 잃어요', '{service} loses its data');
const twoWriters = data(
  '{service}의 태스크 여러 개가 같은 데이터에 써요',
  'several tasks of {service} write to the same data',
);
const general = { isGeneral: true } as const;
const interruption: Traits = { topic: 'interruption' };
const healthChecks = { ...general, advice: text('헬스 체크 추가', 'add health checks') };
const rollback = { ...general, advice: text('업데이트 실패 시 자동 롤백', 'roll back failed updates') };

const table = {
  refused,
  'missing-file': refused,
  'missing-object': refused,
  'changed-file': refused,
  'port-taken': refused,
  'too-large': pending,
  'no-place': pending,
  'no-node': pending,
  'host-port-taken': pending,
  'no-image': failure('{service}의 이미지를 받을 수 없어요', "the image of {service} can't be pulled"),
  unhealthy: failing,
  'not-up': failing,
  'unmounted-secret': failing,
  'update-hangs': failure('{service}의 업데이트가 끝나지 않아요', 'the update of {service} never finishes'),

  'exposed-port': {
    headline: text('{service}의 포트가 외부에 노출돼요', 'a local port of {service} is exposed to the network'),
  },
  'silent-port': unreachable,
  'removed-port': {},
  'traefik-labels': unreachable,
  'old-client': {},
  'stale-tasks': {},
  'unknown-host': {},

  gap: {
    ...interruption,
    headline: text('업데이트 중에 {service|이/가} 중단돼요', 'the update takes {service} down'),
  },
  'too-early': {
    ...interruption,
    headline: text('업데이트 중에 {service}의 요청이 실패해요', 'requests to {service} fail during the update'),
  },
  'pause-for-data': interruption,
  'pause-for-database': interruption,
  'ends-meanwhile': interruption,
  'host-port': interruption,
  'lost-requests': interruption,
  'job-runs-again': general,

  'two-writers': twoWriters,
  'shared-folder': twoWriters,
  'update-leaves-data': losesData,
  'left-data': {
    ...data('{service|이/가} 데이터를 잃을 수 있어요', '{service} can lose its data'),
    label: text('노드에 고정되지 않은 데이터', 'data not pinned to a node'),
    advice: text('볼륨을 쓰는 서비스를 노드에 고정', 'pin services with volumes to a node'),
  },
  'replaced-volume': losesData,
  'unnamed-volume': losesData,
  'no-volume': losesData,
  'divided-data': data('{service}의 데이터가 노드마다 달라져요', 'the data of {service} is split between nodes'),
  'shared-volume': {},
  'database-version': {},

  'broken-takes-down': rollback,
  'broken-stops': rollback,
  'broken-unnoticed': healthChecks,
  'pinned-data': general,
  'no-spare-place': general,
  'stays-down': general,
  'not-restarted': general,
  'one-replica': general,
  'no-leader': general,
  'needs-registry': general,

  'unchanged-network': {},
  'unchanged-volume': {},
  'ignored-key': {},
  'unset-variable': {},
  'docker-warning': general,
  'second-document': {},
  'quoted-value': {},
  'local-image': { label: text('레지스트리에 없는 이미지', 'image without a registry') },
  'mounted-file': { ...general, advice: text('마운트할 파일을 모든 노드에 복사', 'copy mounted files to every node') },
  'latest-image': { ...general, advice: text('이미지 버전 고정', 'pin image versions') },
  'invalid-accept': {},
} satisfies Record<string, Traits>;

export type Kind = keyof typeof table;

export const kinds: ReadonlyMap<string, Traits> = new Map(Object.entries(table));
