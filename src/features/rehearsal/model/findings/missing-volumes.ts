import { isDatabaseServer, isWithin } from '../../../../lab/rules/workloads.ts';
import { say, type Text } from '../../../../i18n/text.ts';
import { localVolumes } from '../stack-content.ts';
import type { VariableUse } from '../variables.ts';
import { adding, at, contentFor, endsTasks, joined, perService, runningContent, whenDeployed } from './context.ts';
import type { Context, Draft, Rule } from './context.ts';
import { dataFoldersIn, keepsDataElsewhere, mountsInside, ofConfigServers, settingsOf } from './data-folders.ts';
import { aboutVariable, guessAt } from './guessed-variables.ts';
import { isStandIn } from './guesses.ts';
import { isCache, keepsRecords, oneTaskPerNode, seemsValuable } from './services.ts';

/* Findings about data that has no named volume, and so goes away with its task. */

const texts = {
  unnamed: {
    ko: '{service|은/는} {path}의 데이터를 익명 볼륨에 저장해서, 태스크가 바뀔 때마다 빈 상태로 시작해요. 그 경로에 이름 있는 볼륨을 마운트하세요.',
    en: '{service} keeps {path} in an anonymous volume, so every new task starts with an empty one. Mount a named volume there.',
  },
  none: {
    ko: '{service}의 데이터 폴더가 볼륨에 들어 있지 않아서, 태스크가 바뀔 때마다 저장한 데이터가 사라져요.',
    en: "The data folder of {service} isn't on a volume, so it loses its data whenever its task is replaced.",
  },
  first: {
    ko: '지금 {service}의 데이터는 컨테이너 안에만 있어서 새 볼륨으로 옮겨지지 않아요. 먼저 백업하고, 배포한 뒤에 복원하세요.',
    en: "The data of {service} is only in its container so far, and doesn't move to the new volume. Back it up first, and restore it afterwards.",
  },
  now: {
    ko: '이번 배포에서 지금의 태스크가 내려가니 먼저 백업하세요.',
    en: 'This deployment ends the running task, so back up the data first.',
  },
  mount: {
    ko: '{service}의 {path}에 {volume} 볼륨을 마운트해요.',
    en: 'Mount a volume named {volume} at {path} in {service}.',
  },
};

/** A name for a service's new volume that the stack file doesn't use yet. */
function freeVolumeName({ content: { volumes = {} } }: Context, service: string, skipped: number): string {
  let name = `${service}-data`;
  for (let n = 2; Object.hasOwn(volumes, name) || skipped-- > 0; n++) name = `${service}-data${n}`;
  return name;
}

/** A variable that the rehearsal lacks may decide where a volume is mounted, or where the database looks for it. */
function guessAboutFolders(context: Context, service: string): Text | undefined {
  const { volumes = [] } = contentFor(context, service);
  const isTarget = ({ path, text }: VariableUse): boolean =>
    path[1] === service && path[2] === 'volumes' && (path.at(-1) === 'target' || /:(?![-?]).*\$/.test(text));
  if (!volumes.some(({ target }) => seemsValuable('', target))) return undefined;
  const variable = context.variables.assumed.find(({ uses }) => uses.some(isTarget));
  return aboutVariable(variable) ?? guessAt(context, service, 'environment.PGDATA', 'image');
}

/** Anonymous volumes in a stack file mostly shield a folder of the image from a bind mount, but not at such a path. */
const dataFolder = /\/(data|db|uploads?|media|storage)\/?$/;

/** Data in anonymous volumes, which are new with every task. */
export const unnamedData: Rule = (context) =>
  context.facts.unnamedVolumes.flatMap(({ service, path }, i, all): Draft[] => {
    const content = contentFor(context, service);
    const isUnused = path === ofConfigServers && !settingsOf(content).includes('--configsvr');
    if (!content.image || isUnused || keepsDataElsewhere(content, path)) return [];
    const hasData = seemsValuable('', path) && !mountsInside(content, path);
    const isDatabase = hasData && isDatabaseServer(content);
    const isDeclared =
      !isCache(content) && dataFolder.test(path) && content.volumes?.some(({ target }) => target === path);
    const isKept = keepsRecords(content) || isDeclared === true;
    const volume = freeVolumeName(
      context,
      service,
      all.slice(0, i).filter((each) => each.service === service && seemsValuable('', each.path)).length,
    );
    const values = { service, path, volume };
    const deploy = oneTaskPerNode(content);
    const settings = { volumes: [`${volume}:${path}`], ...(Object.keys(deploy ?? {}).length > 0 && { deploy }) };
    const { suggestion, proposal } = adding(
      { services: { [service]: settings }, volumes: { [volume]: {} } },
      say(texts.mount, values),
    );
    const guess = guessAboutFolders(context, service);
    const happensNow = endsTasks(context, service);
    // Settings that we can't see often give these another store, or fill them from files.
    const mayNotCare = isDeclared === true || /prometheus|grafana|registry|wordpress/.test(content.image);
    // A new volume would replace the data of a running service.
    const isSafe = !guess && !runningContent(context, service) && !isStandIn(context, service);
    return [
      {
        kind: 'unnamed-volume',
        ...(isDatabase ? { severity: 'error' } : { isGeneral: !(hasData && isKept), subject: path }),
        ...(hasData && isKept && (happensNow || !mayNotCare) && { severity: 'error' }),
        guess,
        happensNow,
        weight: isDatabase || isKept ? 'serious' : 'note',
        ...at(context, service, 'volumes', 'image'),
        what: joined(say(texts.unnamed, values), happensNow && texts.now),
        ...(deploy && { suggestion, ...(isSafe && { proposal }) }),
        lesson: 'volumes#mount',
        ...whenDeployed(context),
      },
    ];
  });

/** Whether a database has no volume for its data, or its settings put the data outside all of them. */
function lacksVolume(context: Context, service: string): boolean {
  const content = contentFor(context, service);
  const anonymous = context.facts.unnamedVolumes.flatMap((each) => (each.service === service ? each.path : []));
  // This includes a tmpfs, on which a database is meant to be temporary.
  const targets = [...anonymous, ...(content.volumes ?? []).map(({ target }) => target)];
  const [folder] = dataFoldersIn(settingsOf(content));
  const mayHaveData = (target: string): boolean =>
    folder ? isWithin(folder, target) || isWithin(target, folder) : seemsValuable('', target);
  return isDatabaseServer(content) && !targets.some(mayHaveData);
}

export const withoutVolume = perService((context, service, content) => {
  if (!lacksVolume(context, service)) return [];
  const [folder] = dataFoldersIn(settingsOf(content));
  const happensNow = endsTasks(context, service);
  return {
    kind: 'no-volume',
    severity: 'error',
    guess: guessAboutFolders(context, service),
    happensNow,
    weight: 'serious',
    ...at(context, service, ...(folder ? ['environment.PGDATA', 'command', 'environment'] : ['image'])),
    what: joined(say(texts.none, { service }), happensNow && texts.now),
    lesson: 'volumes#mount',
  };
});

/** A database that gets its first volume, which doesn't have what the old container had. */
export const firstVolume = perService((context, service, content) => {
  const { running } = context;
  const hadNone = running && lacksVolume(running, service) && endsTasks(context, service);
  if (!hadNone || lacksVolume(context, service) || !content.volumes) return [];
  // The user may have copied the data to a folder or volume that exists already.
  const isEmpty = localVolumes(context.content, content).some((key) => !context.content.volumes?.[key]?.external);
  return {
    kind: 'replaced-volume',
    severity: isEmpty ? 'error' : 'warning',
    weight: 'serious',
    ...at(context, service, 'volumes'),
    what: say(texts.first, { service }),
    lesson: 'volumes#mount',
    ...whenDeployed(context),
  };
});
