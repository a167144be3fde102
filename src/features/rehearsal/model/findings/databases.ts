import { say } from '../../../../lessons/model/text.ts';
import { at, hasChanged, perService, runningContent } from './context.ts';
import { guessAt } from './guessed-variables.ts';
import { databaseFolder, dataMounts, isDatabaseServer } from './services.ts';

/* Findings about settings that a database's official image rejects or ignores. */

const texts = {
  readOnly: {
    ko: '데이터 폴더 {path|이/가} 읽기 전용이라 {S|이/가} 시작하지 못해요.',
    en: "{S} can't start, because its data folder {path} is mounted read-only.",
  },
  credentials: {
    ko: '{S|은/는} 데이터 폴더가 비어 있을 때만 {key|을/를} 적용해요. 기존 데이터베이스에서는 직접 바꿔야 해요.',
    en: '{S} only applies {key} when its data folder is empty. Make the same change inside the existing database.',
  },
};

export const readOnlyData = perService((context, service, content) => {
  const mount = content.volumes?.find(({ target, read_only: isReadOnly }) => isReadOnly && databaseFolder.test(target));
  if (!mount || !isDatabaseServer(content) || dataMounts(content).length > 0) return [];
  const [place, what] = [at(context, service, 'volumes'), say(texts.readOnly, { S: service, path: mount.target })];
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
  const place = at(context, service, ['environment', `${key}=`], ['environment', key], 'env_file');
  const what = say(texts.credentials, { S: service, key });
  return { kind: 'ignored-key', subject: key, weight: 'serious', ...place, what, lesson: 'volumes#mount' };
});
