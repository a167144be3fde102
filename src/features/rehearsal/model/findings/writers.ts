import { isDatabaseServer, isForUploads, isUsualFolder } from '../../../../lab/rules/workloads.ts';
import { say } from '../../../../i18n/text.ts';
import { contentOfSpecs } from '../spec-content.ts';
import { localVolumes, type ServiceContent } from '../stack-content.ts';
import { at, isRestarted, linesFor, perService, type Draft, type Rule } from './context.ts';
import { stoppingFirst } from './failures.ts';
import { guessAt } from './guessed-variables.ts';
import { dataMounts, hasHostPort, isCache, isDatabase, isPerTask, isSingle } from './services.ts';
import { isStartFirst, pinsOf, volumeName } from './services.ts';

/* Findings about several tasks that write to the same data. */

const texts = {
  database: {
    ko: 'start-first에서는 {service}의 기존 태스크와 새 태스크가 {path}에 동시에 써요. 데이터베이스가 손상될 수 있으니 stop-first를 쓰세요.',
    en: 'With start-first, the old and the new task of {service} both write to {path}, which can corrupt a database. Use stop-first.',
  },
  other: {
    ko: 'start-first에서는 {service}의 기존 태스크와 새 태스크가 같은 데이터에 동시에 쓸 수 있어요. SQLite를 쓰는 프로그램처럼 동시 쓰기에 약하다면 stop-first를 쓰세요.',
    en: "With start-first, the old and the new task of {service} can write to the same data. Use stop-first if the program can't handle that, as with an embedded database.",
  },
  replicas: {
    ko: '{service}의 태스크가 한 노드에 여러 개 뜨면 모두 {path}에 써서 데이터베이스가 손상될 수 있어요. 레플리카를 하나만 두거나, 클러스터라면 max_replicas_per_node: 1을 설정하세요.',
    en: 'Tasks of {service} on the same node all write to {path}, which can corrupt a database. Run a single replica, or set max_replicas_per_node: 1 if they form a cluster.',
  },
  renamed: {
    ko: '{other} 서비스는 파일에서 빠졌지만 {service}의 볼륨을 쓰면서 계속 실행돼요. 둘이 같은 데이터에 쓰면 데이터베이스가 손상될 수 있으니 {other} 서비스를 먼저 지우세요.',
    en: '{other} is no longer in the file, but keeps running with the volume of {service}. Two servers on the same data can corrupt a database, so remove {other} first.',
  },
  shared: {
    ko: '{service|과/와} {other|이/가} 같은 곳에 데이터를 저장해요. 한 노드에 함께 뜨면 데이터베이스가 손상될 수 있으니 볼륨을 따로 쓰세요.',
    en: '{service} and {other} keep their data in the same place. On one node, that can corrupt a database, so give each its own volume.',
  },
};

const isOnePerNode = (content: ServiceContent): boolean =>
  hasHostPort(content) || content.deploy?.placement?.max_replicas_per_node === 1;

/** With start-first, the new task opens the data while the old one still has it open. */
export const twoWriters = perService((context, service, content) => {
  const mount = dataMounts(content).find(({ target }) => !isForUploads(target));
  // Redis is no mere cache once it has a volume.
  const isFragile = isDatabase(content) || isCache(content);
  const overlaps = isStartFirst(content) || (isFragile && content.deploy?.rollback_config?.order === 'start-first');
  // Replicas of other programs share their data all the time, so they are presumably made for it.
  if (!mount || !overlaps || !(isFragile || isSingle(content))) return [];
  if (content.deploy?.mode?.endsWith('job') || /\.Task\.(ID|Name)/.test(volumeName(context, mount.source))) return [];
  // Then the new task never runs on the old one's node, and has a finding of its own.
  if (isOnePerNode(content) && localVolumes(context.content, content).includes(mount.source)) return [];
  const key = `deploy.${isStartFirst(content) ? 'update' : 'rollback'}_config.order`;
  const { suggestion, proposal } = stoppingFirst(context, service);
  return {
    kind: 'two-writers',
    ...(isFragile ? { severity: 'error', weight: 'serious', proposal } : { weight: 'note' }),
    guess: guessAt(context, service, key),
    happensNow: isFragile && isStartFirst(content) && isRestarted(context, service),
    ...at(context, service, key),
    what: say(isFragile ? texts.database : texts.other, { service, path: mount.target }),
    suggestion,
    lesson: 'rolling-updates#no-gap',
  };
});

/** Replicas of a database that write to the same volume or folder when they run on the same node. */
export const sharedFolders = perService((context, service, content) => {
  const [mount] = dataMounts(content);
  if (!mount || (content.deploy?.replicas ?? 1) < 2 || isOnePerNode(content)) return [];
  if (!(isDatabase(content) || isCache(content)) || dataMounts(content).some((each) => isPerTask(context, each)))
    return [];
  return {
    kind: 'shared-folder',
    // A custom image may be made for a cluster with one task on each node.
    severity: isDatabaseServer(content) ? 'error' : 'warning',
    guess: guessAt(context, service, 'deploy.replicas'),
    weight: 'serious',
    ...at(context, service, 'deploy.replicas'),
    what: say(texts.replicas, { service, path: mount.target }),
    suggestion: linesFor(service, { deploy: { replicas: 1 } }),
    lesson: 'placement#max',
  };
});

/** Two database services with one volume. Docker doesn't remove the old service of one that was renamed. */
export const sharedDatabases: Rule = (context) => {
  const { services = {} } = contentOfSpecs(context.observed.deployed);
  const servers = Object.entries(services).filter(([, each]) => isDatabaseServer(each) && each.deploy?.replicas !== 0);
  const placesOf = (content: ServiceContent): string[] =>
    dataMounts(content).flatMap(({ source, target }) =>
      isUsualFolder(target) && !source.includes('{{') ? [source, ...pinsOf(content)].join() : [],
    );
  const isInFile = (name: string): boolean => Object.hasOwn(context.content.services ?? {}, name);
  return servers.flatMap(([service, content]): Draft[] => {
    const sharing = servers.filter(([, each]) => placesOf(each).some((place) => placesOf(content).includes(place)));
    const [other] = sharing.find(([name]) => name < service || !isInFile(name)) ?? [];
    if (other === undefined || !isInFile(service)) return [];
    return [
      {
        kind: 'shared-folder',
        subject: other,
        severity: 'error',
        guess: guessAt(context, service, 'volumes', 'deploy.placement'),
        weight: 'serious',
        ...at(context, service, 'volumes'),
        what: say(isInFile(other) ? texts.shared : texts.renamed, { service, other }),
        lesson: 'volumes#mount',
      },
    ];
  });
};
