import { isPlain } from '../../../../lab/script/guards.ts';
import { isTraefik, lacksVipLabel, swarmLabelPrefix } from '../../../../lab/rules/workloads.ts';
import { say, text } from '../../../../i18n/text.ts';
import { listOf, type Edit } from '../fixes/edit.ts';
import { at, contentFor, perService, runningContent, servicesIn, type Context } from './context.ts';
import { shareNetwork } from './services.ts';

/* Findings about routes through Traefik. They come from the settings and its log, because no trial sends requests along a route. */

const texts = {
  misplaced: {
    ko: '{service}의 traefik 라벨이 labels에 있어서 컨테이너에 붙어요. 스웜에서 Traefik은 deploy.labels만 읽기 때문에 이 서비스로 가는 요청에 404를 돌려줘요.',
    en: 'The traefik labels of {service} are under labels, which puts them on its containers. In a swarm, Traefik only reads deploy.labels, so requests for it get a 404.',
  },
  move: text(
    '{service}의 traefik 라벨을 deploy.labels로 옮겨요.',
    'Move the traefik labels of {service} to deploy.labels.',
  ),
  lost: {
    ko: '{need|이/가} 빠져서 Traefik이 {service|으로/로} 요청을 전달하지 못할 수 있어요.',
    en: 'Traefik may stop routing requests to {service}, because this change removes {need}.',
  },
  tooOld: {
    ko: '{service}의 Traefik은 Docker Engine 29가 거부하는 옛 API 버전을 써서 라우트를 하나도 찾지 못해요. 3.6.1이나 2.11.31 이상으로 올리세요. 스웜이 Engine 28이라면 그 버전으로 리허설하세요(--engine).',
    en: 'In {service}, Traefik finds no routes, because Docker Engine 29 refuses its old API version. Upgrade it to at least 3.6.1 or 2.11.31. If your swarm runs Engine 28, rehearse on that (--engine).',
  },
  stale: {
    ko: '릴리스 중에 Traefik이 이미 내려간 {service}의 태스크로 요청을 보내요. 태스크 목록을 15초마다 갱신하기 때문이에요.',
    en: 'In a release, Traefik sends requests to tasks of {service} that are gone, because its list of them can be 15 seconds old.',
  },
  useVip: text(
    'Traefik이 요청을 {service}의 VIP로 보내게 해요.',
    'Have Traefik send requests to the VIP of {service}.',
  ),
  enable: text('traefik.enable 라벨', 'the traefik.enable label'),
  port: text('서비스의 포트를 지정하는 라벨', "the label with the service's port"),
  network: text('Traefik과 함께 쓰는 네트워크', 'the network that they share'),
  socket: text('Traefik의 Docker 소켓 마운트', "Traefik's mount of the Docker socket"),
};

const isForTraefik = (label: string): boolean => /^traefik\./i.test(label);

export const hasRoute = (labels: Readonly<Record<string, string>> = {}): boolean =>
  Object.entries(labels).some(
    ([key, value]) => isForTraefik(key) && !(/^traefik\.enable$/i.test(key) && value === 'false'),
  );

/** Whether the stack has a Traefik that reads the labels of containers, as it does outside a swarm. */
const readsContainerLabels = (context: Context): boolean =>
  servicesIn(context).some(([, { image = '', command, environment }]) => {
    const options = JSON.stringify([command, environment]);
    return (
      /traefik/.test(image) &&
      /providers[._]docker|--docker\b/i.test(options) &&
      !/swarm_?mode(?!\W+false)/i.test(options)
    );
  });

/** Moves Traefik's labels from `labels` to `deploy.labels`, in the form that each of them has. */
function movingLabels(context: Context, service: string): Edit {
  const entriesOf = (labels: unknown): [string, unknown][] =>
    isPlain(labels) ? Object.entries(labels) : listOf(labels).map((item) => [String(item), item]);
  const update = (old: unknown): unknown => {
    if (!isPlain(old)) return old;
    const deploy = isPlain(old['deploy']) ? old['deploy'] : {};
    const [from, to] = [old['labels'], deploy['labels'] ?? (isPlain(old['labels']) ? {} : [])];
    const moved = entriesOf(from).filter(([key]) => isForTraefik(key));
    const kept = entriesOf(from).filter(([key]) => !isForTraefik(key));
    const items = moved.map(([key, value]) => (isPlain(from) ? `${key}=${String(value)}` : key));
    const pairs = isPlain(from) ? moved : items.map((item) => item.split(/=(.*)/s, 2));
    const rest = isPlain(from) ? Object.fromEntries(kept) : kept.map(([, item]) => item);
    const labels: unknown = isPlain(to) ? { ...to, ...Object.fromEntries(pairs) } : [...listOf(to), ...items];
    return { ...old, labels: kept.length > 0 ? rest : undefined, deploy: { ...deploy, labels } };
  };
  const file = context.lines.lineOf(['services', service, 'labels'])?.file;
  return { path: ['services', service], update, ...(file === undefined ? {} : { file }) };
}

/** Routes on a service's containers, where Traefik doesn't look in a swarm. */
export const traefikLabels = perService((context, service, { labels, deploy }) => {
  if (!hasRoute(labels) || hasRoute(deploy?.labels) || readsContainerLabels(context)) return [];
  return {
    kind: 'traefik-labels',
    severity: hasRoute(runningContent(context, service)?.deploy?.labels) ? 'error' : 'warning',
    weight: 'serious',
    ...at(context, service, 'labels'),
    what: say(texts.misplaced, { service }),
    proposal: { summary: say(texts.move, { service }), edits: [movingLabels(context, service)] },
    lesson: 'front-door#route',
  };
});

/** A routed service that stays up in a release, but whose tasks Traefik chooses by itself. */
export const staleTasks = perService((context, service, { image = '', deploy }) => {
  const keys = Object.keys(deploy?.labels ?? {});
  const { release, changes } = context.facts;
  const isReleased =
    release?.updated?.includes(service) ?? changes.some((each) => each.service === service && each.replaced > 0);
  const staysUp = release?.services.some((each) => each.service === service && each.fewest > 0);
  const isRouted = hasRoute(deploy?.labels) && keys.some((key) => key.startsWith('traefik.http.'));
  if (!isReleased || !staysUp || !isRouted || isTraefik(image) || !lacksVipLabel(keys)) return [];
  if (deploy?.labels?.['traefik.enable'] === 'false' || deploy?.endpoint_mode === 'dnsrr') return [];
  const proxy = servicesIn(context).find(([, each]) => isTraefik(each.image))?.[1];
  // Traefik refuses a mix of the two prefixes.
  const prefix = keys.map((key) => /^traefik\.(docker|swarm)\./.exec(key)?.[0]).find(Boolean);
  const label = `${prefix ?? swarmLabelPrefix(proxy?.image)}lbswarm`;
  const path = ['services', service, 'deploy', 'labels'];
  const file = context.lines.lineOf(path)?.file;
  const update = (old: unknown): unknown =>
    isPlain(old) ? { ...old, [label]: 'true' } : [...listOf(old), `${label}=true`];
  return {
    kind: 'stale-tasks',
    weight: 'serious',
    ...at(context, service, 'deploy.labels'),
    what: say(texts.stale, { service }),
    proposal: {
      summary: say(texts.useVip, { service }),
      edits: [{ path, update, ...(file !== undefined && { file }) }],
    },
    lesson: 'front-door#release',
  };
});

export const oldClients = perService((context, service, { image = '' }) => {
  if (!context.observed.oldClients?.includes(service)) return [];
  const [place, what] = [at(context, service, 'image'), say(texts.tooOld, { service })];
  return { kind: 'old-client', subject: image, weight: 'serious', ...place, what, lesson: 'front-door#route' };
});

/** What a service's route lacks. A Traefik in another stack can only reach it over an external network. */
function lacksOf(context: Context, service: string) {
  const { deploy, networks = {} } = contentFor(context, service);
  const has = (label: RegExp): boolean => Object.keys(deploy?.labels ?? {}).some((key) => label.test(key));
  const proxies = servicesIn(context).filter(([, { image }]) => isTraefik(image));
  const isMet = {
    enable: has(/^traefik\.enable$/i),
    port: has(/^traefik\.(.*\.)?(port|url)$/i),
    network:
      proxies.some(([proxy]) => shareNetwork(context, service, proxy)) ||
      Object.keys(networks).some((key) => context.content.networks?.[key]?.external),
    socket: proxies.every(([, proxy]) => /docker\.sock|endpoint|docker_host/i.test(JSON.stringify(proxy))),
  };
  return (['enable', 'port', 'network', 'socket'] as const).filter((need) => !isMet[need]);
}

/** A route that stays in the file, but loses something that it needs. */
export const brokenRoutes = perService((context, service, { deploy: { labels = {} } = {} }) => {
  const { running } = context;
  if (!running || !runningContent(context, service) || !hasRoute(labels) || labels['traefik.enable'] === 'false')
    return [];
  const need = lacksOf(context, service).find((each) => !lacksOf(running, service).includes(each));
  if (!need) return [];
  const place = at(context, service, need === 'network' ? 'networks' : 'deploy.labels');
  const what = say(texts.lost, { service, need: texts[need] });
  return { kind: 'traefik-labels', subject: need, weight: 'serious', ...place, what, lesson: 'front-door#route' };
});
