import { repositoryOf } from '../../../lab/rules/workloads.ts';
import { say } from '../../../i18n/text.ts';
import { leftOut } from '../../../twin/index.ts';
import type { RehearsalSetup } from './setup.ts';
import type { ServiceContent, StackContent } from './stack-content.ts';
import { folder, type Supplied } from './supply/index.ts';
import type { Facts, ServiceChange, Unknown } from './types.ts';

const texts = {
  image: {
    ko: '레지스트리에 {name} 이미지가 있는지 확인하세요. 리허설은 있다고 가정해요. 없으면 새 태스크가 시작되지 않아요.',
    en: "Does the registry have {name}? The rehearsal assumes so. If it doesn't, the new tasks won't start.",
  },
  'bind-source': {
    ko: '{service|이/가} 실행될 수 있는 모든 노드에 {name} 경로가 있는지 확인하세요. Swarm은 경로를 만들어 주지 않고 태스크를 거부해요.',
    en: 'Does {name} exist on every node that can run {service}? Swarm rejects the task rather than create the path.',
  },
  'secret-content': {
    ko: '{name} 시크릿의 내용이 그대로인지 확인하세요. 스웜은 시크릿의 내용을 알려 주지 않아요. 이름은 같은데 내용이 다르면 Docker가 배포를 거부해요.',
    en: 'Is the content of the secret {name} unchanged? A swarm never reveals it. Docker refuses new content under the same name.',
  },
  external: {
    ko: '스웜에 {name|이/가} 있는지 확인하세요. 리허설은 있다고 가정해요. external로 선언한 것이 없으면 Docker가 배포를 거부해요.',
    en: "Does the swarm already have {name}? The rehearsal assumes so. Docker refuses the deployment if something that's declared as external is missing.",
  },
  constraint: {
    ko: '{name} 조건에 맞는 노드가 있는지 확인하세요. 리허설은 있다고 가정해요. 없으면 {service}의 태스크를 배치할 수 없어요.',
    en: "Does a node match {name}? The rehearsal assumes so. If none does, the tasks of {service} can't be placed.",
  },
  'check-program': {
    ko: '{service}의 이미지에 헬스 체크가 쓰는 프로그램({name})이 있는지 확인하세요. slim 이미지에는 없을 때가 많고, 없으면 태스크가 끝내 준비되지 않아요.',
    en: "Does the image of {service} have {name}? Slim images often don't. Then its health check fails, and no task ever becomes ready.",
  },
  'update-race': {
    ko: '{service}의 태스크가 더 내려가도 괜찮은지 확인하세요. Docker가 업데이트 실패를 알아채기 전에 다음 태스크의 교체를 시작할 때도 있어서, 실제로 교체되는 수는 리허설과 다를 수 있어요.',
    en: 'Can {service} afford to lose more tasks? Docker sometimes starts on the next batch before it notices that an update has failed, so it may replace more or fewer tasks than it did here.',
  },
} satisfies Record<Unknown['kind'], object>;

/** A constraint that an invented swarm meets only because its nodes were named and labeled to fit. */
const isTailored = (constraint: string): boolean => /^\s*(node\.hostname|\w+\.labels\.[^=!]+)\s*==/i.test(constraint);

/**
 * Whether timing decides how far a failed update gets. Without a delay, SwarmKit's updater hands out the next slot and
 * learns of the failure at the same moment (moby/swarmkit manager/orchestrator/update).
 */
function isRace({ updateState, ran }: ServiceChange, { deploy }: ServiceContent): boolean {
  const { parallelism = 1, delay = '0s' } = deploy?.update_config ?? {};
  const hasFailed = updateState !== undefined && updateState !== 'updating';
  return hasFailed && delay === '0s' && parallelism > 0 && ran > parallelism;
}

/** What a deployment newly relies on, and that only the real registry, nodes or swarm could confirm. */
export function unknownsOf(
  { isInvented, ownImages, lines }: RehearsalSetup,
  { changes, notUp, refusal }: Facts,
  content: StackContent,
  supplied: readonly Supplied[],
): Unknown[] {
  if (refusal !== undefined) return [];
  const { services = {} } = content;
  const unknown = (kind: Unknown['kind'], name: string, path: readonly string[], service?: string): Unknown => {
    const place = lines.lineOf(path);
    const what = say(texts[kind], { name, service: service ?? '' });
    return { kind, name, ...(service === undefined ? {} : { service }), ...(place ? { place } : {}), what };
  };
  const isSupplied = (path: string): boolean => supplied.some(({ kind, name }) => kind === 'file' && name === path);
  const ofService = ({ service, change, fields }: ServiceChange): Unknown[] => {
    const { image, volumes = [], healthcheck, deploy } = services[service] ?? {};
    if (image === undefined || notUp.some((each) => each.service === service)) return [];
    const added = (key: string): string | undefined => fields.find(({ field }) => field === key)?.to;
    const isNewImage = (change === 'made' || added('image') !== undefined) && !image.includes(leftOut);
    // An empty swarm knows which tags the well-known images have.
    const isUnverified = !isInvented || ownImages.includes(repositoryOf(image));
    const sources = volumes
      .flatMap(({ type, source = '' }) => (type === 'bind' && isSupplied(source) ? source : []))
      .filter((source) => change === 'made' || added('volumes')?.includes(`${source}:`))
      .map((source) => source.replace(`${folder}/`, './'));
    const constraints = (deploy?.placement?.constraints ?? [])
      .filter((each) => isInvented && isTailored(each))
      .filter((each) => change === 'made' || added('deploy.placement.constraints')?.includes(each));
    const isNewCheck = change === 'made' || fields.some(({ field }) => field.startsWith('healthcheck'));
    const programs = new Set(healthcheck?.test?.join(' ').match(/\b(curl|wget|nc)\b/g));
    const mayLackProgram = isNewCheck && programs.size > 0 && ownImages.includes(repositoryOf(image));
    const program = [...programs].join('/');
    const placement = ['services', service, 'deploy', 'placement', 'constraints'];
    return [
      ...(isNewImage && isUnverified ? [unknown('image', image, ['services', service, 'image'], service)] : []),
      ...(mayLackProgram ? [unknown('check-program', program, ['services', service, 'healthcheck'], service)] : []),
      ...sources.map((path) => unknown('bind-source', path, ['services', service, 'volumes', `${path}:`], service)),
      ...constraints.map((each) => unknown('constraint', each, [...placement, each], service)),
    ];
  };
  const ofObject = ({ kind, name }: Supplied): Unknown[] => {
    if (kind === 'secret-content') return [unknown(kind, name, ['secrets', name])];
    if (kind !== 'network' && kind !== 'secret' && kind !== 'config') return [];
    const section = `${kind}s` as const;
    const declared: Readonly<Record<string, { readonly name?: string } | null>> = content[section] ?? {};
    const key = Object.keys(declared).find((each) => declared[each]?.name === name) ?? name;
    return [unknown('external', name, [section, key])];
  };
  const races = changes
    .filter((change) => isRace(change, services[change.service] ?? {}))
    .map(({ service }) => unknown('update-race', service, ['services', service, 'deploy', 'update_config'], service));
  return [...changes.flatMap(ofService), ...supplied.flatMap(ofObject), ...races];
}
