import { deprecated, unsupported } from '../../lab/compose-files.ts';
import { say, type Text } from '../../lessons/text.ts';
import { localVolumes } from '../stack-content.ts';
import {
  at,
  buildFor,
  contentFor,
  hasData,
  imageFor,
  linesFor,
  oneTaskPerNode,
  runsOnce,
  seemsDatabase,
  writesToFolder,
  written,
  type Context,
  type Draft,
  type Rule,
} from './context.ts';

/* Findings about the text of stack files, which need no trial. */

const services = ({ content }: Context) => Object.entries(content.services ?? {});

/** What the author of a key should know that a swarm ignores. */
const ignored: Readonly<Record<string, { readonly what: Text; readonly cure?: typeof buildFor }>> = {
  container_name: {
    what: {
      ko: '스웜은 container_name을 무시해요. 컨테이너마다 {stack}_{S}.1.… 같은 이름이 붙어요. 다른 서비스에서는 {S|이라는/라는} 이름으로 찾을 수 있어요.',
      en: 'A swarm ignores container_name: containers are called {stack}_{S}.1.… Other services find it by the name {S}.',
    },
  },
  build: {
    what: {
      ko: '스웜은 이미지를 빌드하지 않아요. 모든 노드가 받을 수 있는 레지스트리에 {image} 이미지를 올려야 해요.',
      en: 'A swarm does not build images. Push {image} to a registry that all nodes can reach.',
    },
    cure: buildFor,
  },
  depends_on: {
    what: {
      ko: '스웜은 depends_on을 무시하고 모든 서비스를 동시에 시작해요. {S|은/는} 필요한 서비스에 연결될 때까지 다시 시도해야 해요.',
      en: 'A swarm ignores depends_on, and starts all services at once. {S} has to retry until the others answer.',
    },
  },
};

const other: Text = {
  ko: '스웜은 {key} 설정을 무시해요.',
  en: 'A swarm ignores {key}.',
};

// `restart` is on Docker's list too, but has an effect.
const keys = ['depends_on', ...Object.keys(deprecated), ...unsupported].filter(
  (key) => key !== 'restart' && key !== 'expose',
);

export const ignoredKeys: Rule = (context) =>
  services(context).flatMap(([service]) =>
    keys
      .filter((key) => context.lines.has(['services', service, key]))
      .map((key): Draft => {
        const { what = other, cure } = ignored[key] ?? {};
        const image = imageFor(context, service);
        return {
          kind: 'ignored-key',
          weight: 'note',
          ...at(context, service, key),
          what: say(what, { S: service, key, image, stack: context.facts.name }),
          ...(cure ? { cure: cure(context, service) } : {}),
          lesson: 'stacks#compose-keys',
        };
      }),
  );

/** Images whose name may mean another version tomorrow. */
export const movingTags: Rule = (context) =>
  services(context).flatMap(([service, { image = '' }]): Draft[] => {
    if (image === '') return [];
    const name = image.replace(/^.*\//, '');
    // Only the shell that deploys the stack knows the version.
    if (context.lines.textOf(['services', service, 'image'])?.includes('$')) return [];
    if (image.includes('@') || (name.includes(':') && !name.endsWith(':latest'))) return [];
    return [
      {
        kind: 'latest-image',
        weight: 'note',
        ...at(context, service, 'image'),
        what: say(
          {
            ko: '{image} 이미지에는 버전이 없어서, 다음 배포 때 파일이 그대로여도 다른 버전으로 바뀔 수 있어요. 롤백할 때 어떤 버전이었는지도 알기 어려워요.',
            en: '{image} names no version: the next deployment may bring another one although the file is the same, and a rollback is hard to follow.',
          },
          { image },
        ),
        lesson: 'rolling-updates#update',
      },
    ];
  });

export const furtherDocuments: Rule = ({ lines }) =>
  lines.ignoredDocuments.map((place) => ({
    kind: 'second-document',
    weight: 'serious',
    place,
    what: {
      ko: 'Docker는 파일에서 첫 번째 YAML 문서만 읽어요. --- 다음에 있는 내용은 배포되지 않아요.',
      en: 'Docker reads only the first YAML document of a file. What follows this --- is not deployed.',
    },
    lesson: 'stacks#deploy',
  }));

const mounted = {
  file: {
    ko: '{S|이/가} 마운트하는 {path} 파일은 모든 노드의 같은 경로에 있어야 해요. 없는 노드에서는 태스크가 거부돼요. 설정 파일이면 이 줄을 지우고 컨피그를 쓰세요.',
    en: '{S} mounts the file {path}, which must be at the same place on every node: the others reject its tasks. If it has settings, use a config in place of this line.',
  },
  folder: {
    ko: '{S|이/가} 마운트하는 {path} 폴더는 모든 노드의 같은 경로에 있어야 해요. 없는 노드에서는 태스크가 거부돼요. 프로그램의 파일이면 이미지에 넣으세요.',
    en: '{S} mounts the folder {path}, which must be at the same place on every node: the others reject its tasks. If it has the program, put that into the image.',
  },
} as const;

/** Files beside the stack file that tasks mount: they are on the machine of the author only. */
export const mountedFiles: Rule = (context) =>
  services(context).flatMap(([service, { volumes = [] }]) =>
    volumes
      .filter(({ type, source = '' }) => type === 'bind' && source.startsWith('/root/stack'))
      .slice(0, 1)
      .map(({ source = '', target }): Draft => {
        const path = `.${source.replace('/root/stack', '')}`;
        const isFile = /\.\w+$/.test(path);
        return {
          kind: 'mounted-file',
          weight: 'note',
          ...at(context, service, ['volumes', `${path}:`], 'volumes'),
          what: say(isFile ? mounted.file : mounted.folder, { S: service, path }),
          ...(isFile
            ? {
                cure: {
                  lines: written({
                    services: { [service]: { configs: [{ source: `${service}_file`, target }] } },
                    configs: { [`${service}_file`]: { file: path } },
                  }),
                },
              }
            : {}),
          lesson: 'volumes#bind',
        };
      }),
  );

/** Several tasks of a service with a local volume: each node has its own. */
export const dividedData: Rule = (context) =>
  services(context).flatMap(([service, content]): Draft[] => {
    const [volume] = localVolumes(context.content, content);
    const { mode = 'replicated', replicas = 1 } = content.deploy ?? {};
    if (volume === undefined || mode !== 'replicated' || replicas < 2) return [];
    return [
      {
        kind: 'divided-data',
        weight: 'serious',
        ...at(context, service, 'deploy.replicas', 'volumes'),
        what: say(
          {
            ko: '{S}의 태스크 {replicas}개는 {volume} 볼륨을 함께 쓰지 않아요. 노드마다 볼륨이 따로 있어서 데이터가 서로 달라져요.',
            en: 'The {replicas} tasks of {S} do not share the volume {volume}: each node has its own, with other data.',
          },
          { S: service, replicas, volume },
        ),
        lesson: 'volumes#moved',
      },
    ];
  });

/** Databases that write to one folder of a node, if several of their tasks run there. */
export const sharedFolders: Rule = (context) =>
  services(context).flatMap(([service, content]): Draft[] => {
    const { mode = 'replicated', replicas = 1, placement } = content.deploy ?? {};
    const folder = content.volumes?.find(
      ({ type, source = '', read_only: isFixed }) => type === 'bind' && !isFixed && !source.endsWith('.sock'),
    );
    const isDivided = mode !== 'replicated' || replicas < 2 || placement?.max_replicas_per_node === 1;
    if (!folder || isDivided || !seemsDatabase(context, service)) return [];
    return [
      {
        kind: 'shared-folder',
        weight: 'serious',
        ...at(context, service, 'volumes'),
        what: say(
          {
            ko: '{S}의 태스크가 한 노드에 여러 개 있으면 모두 {path} 폴더에 써요. 데이터베이스라면 데이터가 망가질 수 있으니, 노드마다 태스크를 하나만 두세요.',
            en: 'Tasks of {S} on the same node all write to its folder {path}. That can damage the data of a database: allow one task per node.',
          },
          { S: service, path: folder.source ?? '' },
        ),
        cure: linesFor(service, { deploy: { placement: { max_replicas_per_node: 1 } } }),
        lesson: 'placement#max',
      },
    ];
  });

/** Values of variables that contain their quotes, since only whole entries of a list can be in quotes. */
export const quotedValues: Rule = (context) =>
  services(context).flatMap(([service, { environment = {} }]): Draft[] => {
    const quoted = Object.entries(environment).filter(([, value]) => /^(["']).*\1$/.test(value ?? ''));
    const [first] = quoted[0] ?? [];
    // Only a list has entries with `=`.
    if (first === undefined || !context.lines.has(['services', service, 'environment', `${first}=`])) return [];
    return [
      {
        kind: 'quoted-value',
        weight: 'note',
        ...at(context, service, `environment.${first}=`),
        what: say(
          {
            ko: '{S}의 환경 변수 값에 따옴표까지 들어가요: {names}. 목록으로 쓸 때는 값에서 따옴표를 빼세요.',
            en: 'The quotes become part of the values that {S} gets: {names}. In a list, write values without them.',
          },
          { S: service, names: quoted.map(([name]) => name).join(', ') },
        ),
        lesson: 'stacks#compose-keys',
      },
    ];
  });

/** Images that are often used for data that may get lost. */
const caches = /redis|valkey|memcached/;

/** Only config servers of sharded clusters write here. Every MongoDB image has a volume for it. */
const ofConfigServers = '/data/configdb';

/** A name for a service's new volume that the stack file doesn't use yet. */
function freeVolumeName({ content: { volumes = {} } }: Context, service: string): string {
  let name = `${service}-data`;
  for (let n = 2; Object.hasOwn(volumes, name); n++) name = `${service}-data${n}`;
  return name;
}

/** Data in volumes that are new with every container, because the file names none. */
export const unnamedData: Rule = (context) => {
  const isWritten = ({ service, path }: { service: string; path: string }): boolean =>
    path !== ofConfigServers || JSON.stringify(contentFor(context, service).command ?? '').includes('--configsvr');
  return context.facts.unnamedVolumes.filter(isWritten).map(({ service, path }): Draft => {
    const volume = freeVolumeName(context, service);
    const deploy = oneTaskPerNode(contentFor(context, service));
    const settings = deploy && {
      volumes: [`${volume}:${path}`],
      ...(Object.keys(deploy).length > 0 ? { deploy } : {}),
    };
    return {
      kind: 'unnamed-volume',
      weight: caches.test(contentFor(context, service).image ?? '') ? 'note' : 'serious',
      ...at(context, service, 'volumes', 'image'),
      what: say(
        {
          ko: '{S|은/는} {path}에 데이터를 저장하는데 파일에 볼륨 이름이 없어요. 업데이트하거나 태스크가 바뀔 때마다 빈 볼륨으로 시작해요.',
          en: '{S} keeps its data in {path}, for which the file names no volume: every new task starts with an empty one.',
        },
        { S: service, path },
      ),
      ...(settings
        ? { cure: { lines: written({ services: { [service]: settings }, volumes: { [volume]: {} } }) } }
        : {}),
      lesson: 'volumes#mount',
      moment: { trial: 'release', at: context.facts.deployedAt },
    };
  });
};

/** Databases without any volume. Their images name none either, so the folder of their data is unknown. */
export const withoutVolume: Rule = (context) =>
  services(context).flatMap(([service, content]): Draft[] => {
    const { refusal, notUp, unchecked = [] } = context.facts;
    // Only a container that runs shows the volumes of its image.
    if (refusal !== undefined || [...notUp, ...unchecked].some((each) => each.service === service)) return [];
    if (!seemsDatabase(context, service) || runsOnce(context, service) || caches.test(content.image ?? '')) return [];
    // Tools are often named after the database that they serve.
    if (/exporter|admin|express|backup|migrat|proxy|[-_]ui\b/i.test(`${service} ${content.image ?? ''}`)) return [];
    if (hasData(context, service) || writesToFolder(content)) return [];
    return [
      {
        kind: 'no-volume',
        weight: 'note',
        ...at(context, service, 'image'),
        what: say(
          {
            ko: '{S|은/는} 데이터베이스로 보이는데 볼륨이 없어요. 업데이트하거나 태스크가 바뀌면 저장한 데이터가 사라져요.',
            en: '{S} seems to be a database, but has no volume: what it has stored is lost with every new task.',
          },
          { S: service },
        ),
        lesson: 'volumes#mount',
      },
    ];
  });
