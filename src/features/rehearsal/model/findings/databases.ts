import { databaseFolder, isDatabaseServer, repositoryOf } from '../../../../lab/rules/workloads.ts';
import { say } from '../../../../i18n/text.ts';
import { at, atVariable, hasChanged, perService, runningContent } from './context.ts';
import { guessAt } from './guessed-variables.ts';
import { dataMounts } from './services.ts';

/* Findings about settings that a database's official image rejects or ignores, or that don't suit its data. */

const texts = {
  readOnly: {
    ko: '데이터 폴더 {path|이/가} 읽기 전용이라 {service|이/가} 시작하지 못해요.',
    en: "{service} can't start, because its data folder {path} is mounted read-only.",
  },
  version: {
    ko: '{service}의 메이저 버전이 {from}에서 {to|으로/로} 바뀌어요. 먼저 백업하고, 새 버전이 기존 데이터를 열 수 있는지 확인하세요.',
    en: '{service} goes from version {from} to {to}. Back up first, and check that the new version can open the existing data.',
  },
  hostname: {
    ko: 'RabbitMQ는 호스트 이름으로 데이터 폴더를 찾아서, hostname이 바뀌면 {service|이/가} 빈 상태로 시작해요.',
    en: 'RabbitMQ names its data folder after its host name, so {service} starts empty with a different one.',
  },
  credentials: {
    ko: '{service|은/는} 데이터 폴더가 비어 있을 때만 {key|을/를} 적용해요. 기존 데이터베이스에서는 직접 바꿔야 해요.',
    en: '{service} only applies {key} when its data folder is empty. Make the same change inside the existing database.',
  },
};

export const readOnlyData = perService((context, service, content) => {
  const mount = content.volumes?.find(({ target, read_only: isReadOnly }) => isReadOnly && databaseFolder.test(target));
  if (!mount || !isDatabaseServer(content) || dataMounts(content).length > 0) return [];
  const [place, what] = [at(context, service, 'volumes'), say(texts.readOnly, { service, path: mount.target })];
  return { kind: 'not-up', severity: 'error', weight: 'serious', ...place, what, lesson: 'volumes#mount' };
});

const credential = /^(POSTGRES|MYSQL|MARIADB|MONGO_INITDB)_(ROOT_)?(PASSWORD|USER|USERNAME|DB|DATABASE)$/;

export const ignoredCredentials = perService((context, service, content) => {
  const { environment: old = {} } = runningContent(context, service) ?? {};
  const isKept = isDatabaseServer(content) && dataMounts(content)[0] && !hasChanged(context, service, ['volumes']);
  const [key] =
    Object.entries(content.environment ?? {}).find(
      ([name, value]) => credential.test(name) && old[name] && old[name] !== value,
    ) ?? [];
  if (!key || !isKept || !hasChanged(context, service, ['environment'])) return [];
  if ([context, context.running].some((each) => each && guessAt(each, service, `environment.${key}`))) return [];
  const place = atVariable(context, service, key);
  const what = say(texts.credentials, { service, key });
  return { kind: 'ignored-key', subject: key, weight: 'serious', ...place, what, lesson: 'volumes#mount' };
});

/** Changes after which a server may not open the data that it has. */
export const unreadableData = perService((context, service, content) => {
  const { image: old = '', hostname } = runningContent(context, service) ?? {};
  const { image = '', environment = {} } = content;
  if (!isDatabaseServer(content) || !dataMounts(content)[0] || repositoryOf(old) !== repositoryOf(image)) return [];
  const common = { weight: 'serious', ...at(context, service, 'image'), lesson: 'volumes#mount' } as const;
  if (
    /^(docker\.io\/)?(library\/)?rabbitmq/.test(image) &&
    hostname &&
    hasChanged(context, service, ['hostname']) &&
    !environment['RABBITMQ_NODENAME']
  ) {
    const [what, guess] = [say(texts.hostname, { service }), guessAt(context, service, 'hostname', 'env_file')];
    return { kind: 'replaced-volume', severity: 'error', guess, what, ...common };
  }
  const [from, to] = [old, image].map((each) => /:v?(\d+)[^/]*$/.exec(each.replace(/@.*/, ''))?.[1]);
  if (!from || !to || from === to || guessAt(context, service, 'image')) return [];
  return { kind: 'database-version', what: say(texts.version, { service, from, to }), ...common };
});
