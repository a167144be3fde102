import { say } from '../lessons/text.ts';
import type { Scene } from './scene.ts';
import type { StackContent } from './stack-content.ts';
import { folder, repositoryOf, type Supplied } from './supply/index.ts';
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
} satisfies Record<Unknown['kind'], object>;

/** What a deployment newly relies on, and that only the real registry, nodes or swarm could confirm. */
export function unknownsOf(
  { input, isInvented, ownImages, lines }: Scene,
  { changes, notUp, refusal }: Facts,
  { services = {} }: StackContent,
  supplied: readonly Supplied[],
): Unknown[] {
  // For a first deployment on an empty swarm, the assumptions say all of this more briefly.
  if (refusal !== undefined || (isInvented && !input.before)) return [];
  const unknown = (kind: Unknown['kind'], name: string, path: readonly string[], service?: string): Unknown => {
    const place = lines.lineOf(path);
    const what = say(texts[kind], { name, service: service ?? '' });
    return { kind, ...(service === undefined ? {} : { service }), ...(place ? { place } : {}), what };
  };
  const isSupplied = (path: string): boolean => supplied.some(({ kind, name }) => kind === 'file' && name === path);
  const ofService = ({ service, change, fields }: ServiceChange): Unknown[] => {
    const { image, volumes = [] } = services[service] ?? {};
    if (image === undefined || notUp.some((each) => each.service === service)) return [];
    const added = (key: string): string | undefined => fields.find(({ field }) => field === key)?.to;
    const isNewImage = change === 'made' || added('image') !== undefined;
    // An empty swarm knows which tags the well-known images have.
    const isUnverified = !isInvented || ownImages.includes(repositoryOf(image));
    const sources = volumes
      .flatMap(({ type, source = '' }) => (type === 'bind' && isSupplied(source) ? source : []))
      .filter((source) => change === 'made' || added('volumes')?.includes(`${source}:`))
      .map((source) => source.replace(`${folder}/`, './'));
    return [
      ...(isNewImage && isUnverified ? [unknown('image', image, ['services', service, 'image'], service)] : []),
      ...sources.map((path) => unknown('bind-source', path, ['services', service, 'volumes', `${path}:`], service)),
    ];
  };
  return [
    ...changes.flatMap(ofService),
    ...supplied.flatMap(({ kind, name }) => (kind === 'secret-content' ? unknown(kind, name, ['secrets', name]) : [])),
  ];
}
