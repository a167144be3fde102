import { deprecated, unsupported } from '../../../../lab/rules/compose-files.ts';
import { say, type Text } from '../../../../i18n/text.ts';
import { leftOut } from '../../../../twin/index.ts';
import { merging } from '../fixes/edit.ts';
import type { NetworkState } from '../observations.ts';
import type { NetworkContent } from '../stack-content.ts';
import { buildFor, imageFor } from './build.ts';
import { at, contentFor, linesFor, perService, quote } from './context.ts';
import type { Context, Draft, Rule } from './context.ts';
import { ignoredAddress } from './ports.ts';

/* Findings about parts of a stack file that Docker accepts, but doesn't apply. */

const explanations: Readonly<Record<string, Text>> = {
  container_name: {
    ko: '스웜은 {service}의 container_name을 무시해요. 다른 서비스에서는 서비스 이름으로 접속해야 해요.',
    en: 'Swarm ignores container_name, so other services must reach {service} by its service name.',
  },
  build: {
    ko: '스웜은 이미지를 빌드하지 않아요. 모든 노드가 접근할 수 있는 레지스트리에 {image} 이미지를 올리세요.',
    en: "Swarm doesn't build images. Push {image} to a registry that all nodes can reach.",
  },
  depends_on: {
    ko: '스웜은 depends_on을 무시하고 모든 서비스를 동시에 시작해요. {service|은/는} 필요한 서비스가 뜰 때까지 재시도해야 해요.',
    en: 'Swarm ignores depends_on and starts all services at once, so {service} has to retry until the others are up.',
  },
  tmpfs: {
    ko: '스웜은 {service}의 tmpfs 키를 경고 없이 무시해요. volumes에 type: tmpfs로 써야 마운트돼요.',
    en: 'Swarm silently ignores the tmpfs key of {service}. To mount one, list it under volumes with type: tmpfs.',
  },
  network_mode: {
    ko: '스웜은 {service}의 network_mode를 무시해요. 호스트 네트워크를 쓰려면 host라는 외부 네트워크에 연결하세요.',
    en: "Swarm ignores the network_mode of {service}. To use the host's network, attach the service to the external network named host.",
  },
  ipv4_address: {
    ko: '스웜은 {service}의 고정 IP 주소를 경고 없이 무시해요. 태스크의 주소는 매번 바뀌니 서비스 이름으로 접속하세요.',
    en: 'Swarm silently ignores the fixed IP address of {service}. Each task gets a new address, so connect by service name.',
  },
};

const other: Text = { ko: '스웜은 {service}의 {key} 설정을 무시해요.', en: 'Swarm ignores {key} in {service}.' };

// `restart` is on Docker's list too, but has an effect. `expose` has none anywhere.
const keys = ['depends_on', 'tmpfs', ...Object.keys(deprecated), ...unsupported].filter(
  (key) => key !== 'restart' && key !== 'expose',
);

/** Keys that most files for `docker compose` have, and that a service rarely depends on. */
const harmless = new Set(['depends_on', 'container_name', 'links', 'build']);

/** Turns the `tmpfs` key into mounts, which Swarm does apply. */
function tmpfsMounts(context: Context, service: string): Pick<Draft, 'suggestion' | 'proposal'> {
  const { tmpfs = [] } = contentFor(context, service);
  const volumes = tmpfs.map((entry) => ({ type: 'tmpfs', target: entry.replace(/:.*/, '') }));
  const suggestion = linesFor(service, { volumes });
  // Options such as `size` and `mode` would get lost.
  if (tmpfs.some((entry) => entry.includes(':'))) return { suggestion };
  const summary = { ko: '{service}의 tmpfs를 volumes로 옮겨요.', en: 'Move the tmpfs mounts of {service} to volumes.' };
  const removal = { path: ['services', service, 'tmpfs'], update: () => undefined };
  const edits = [...merging({ services: { [service]: { volumes } } }), removal];
  return { suggestion, proposal: { summary: say(summary, { service }), edits } };
}

export const ignoredKeys = perService((context, service, { networks = {} }) => {
  const addresses = Object.keys(networks).flatMap((network) =>
    ['ipv4_address', 'ipv6_address'].map((key) => ['networks', network, key]),
  );
  const has = (path: readonly string[]): boolean => context.lines.has(['services', service, ...path]);
  return [...keys.map((key) => [key]).filter(has), ...addresses.filter(has).slice(0, 1)].map((path): Draft => {
    const key = path.length > 1 ? 'ipv4_address' : (path[0] ?? '');
    return {
      kind: 'ignored-key',
      subject: key,
      isGeneral: harmless.has(key),
      weight: 'note',
      ...at(context, service, path),
      what: say(explanations[key] ?? other, { service, key, image: imageFor(context, service) }),
      ...(key === 'build' && { suggestion: buildFor(context, service) }),
      ...(key === 'tmpfs' && tmpfsMounts(context, service)),
      lesson: 'stacks#compose-keys',
    };
  });
});

export const furtherDocuments: Rule = ({ lines }) =>
  lines.ignoredDocuments.map((place) => ({
    kind: 'second-document',
    weight: 'serious',
    place,
    what: {
      ko: 'Docker는 파일의 첫 번째 YAML 문서만 읽어요. --- 다음의 내용은 배포되지 않아요.',
      en: 'Docker only reads the first YAML document in a file, so nothing after the --- is deployed.',
    },
    lesson: 'stacks#deploy',
  }));

/** Warnings that Docker prints while it deploys, unless another finding explains them. */
export const dockerWarnings: Rule = (context) => {
  const logged = [...context.observed.stderr.matchAll(/^time="[^"]*" level=warning msg=(".*")$/gm)];
  return logged.flatMap(([line, json = '""']): Draft[] => {
    if (ignoredAddress.test(line)) return [];
    const message = JSON.parse(json) as string;
    const [, section = '', name = ''] = /^(\w+) (\S+): \w+\.external\.name/.exec(message) ?? [];
    const place = context.lines.lineOf([`${section}s`, name, 'external']);
    const what = { ko: 'Docker가 경고를 출력해요: {message}', en: 'Docker prints a warning: {message}' };
    return [
      {
        kind: 'docker-warning',
        isGeneral: place !== undefined,
        weight: 'note',
        place,
        what: say(what, { message: quote(context, line) === line ? message : quote(context, message) }),
        lesson: 'stacks#compose-keys',
      },
    ];
  });
};

/** The keys in which the file's definition of a network differs from the network that exists. */
function differences(wanted: NetworkContent, actual: NetworkState): string[] {
  const { driver = 'overlay', attachable = false, internal = false, driver_opts: options = {}, ipam } = wanted;
  const subnet = ipam?.config?.[0]?.subnet;
  const isSet = ([key, value]: [string, string]): boolean => [value, leftOut].includes(actual.options[key] ?? '\0');
  // Docker adds options of its own, so of those that the file lacks only this one counts.
  const staysEncrypted = 'encrypted' in actual.options && !('encrypted' in options);
  return [
    ...(driver === actual.driver ? [] : ['driver']),
    ...(attachable === actual.attachable ? [] : ['attachable']),
    ...(internal === actual.internal ? [] : ['internal']),
    ...(Object.entries(options).every(isSet) && !staysEncrypted ? [] : ['driver_opts']),
    ...(subnet === undefined || subnet === actual.subnet ? [] : ['ipam']),
  ];
}

/** `docker stack deploy` creates missing networks, but never updates one. */
export const unchangedNetworks: Rule = ({ content, observed, facts, lines }) =>
  Object.entries(content.networks ?? {}).flatMap(([key, wanted]): Draft[] => {
    const actual = observed.networks.find(({ name }) => name === (wanted?.name ?? `${facts.name}_${key}`));
    const changed = actual && !wanted?.external ? differences(wanted ?? {}, actual) : [];
    const place = lines.lineOf(['networks', key, changed[0] ?? '']);
    if (changed.length === 0) return [];
    const what = {
      ko: 'Docker는 이미 있는 네트워크를 수정하지 않아서 {key} 네트워크의 {keys} 설정이 적용되지 않아요. 네트워크 이름을 바꾸거나 스택을 지우고 다시 배포하세요.',
      en: "Docker doesn't update existing networks, so it won't apply {keys} to the network {key}. Rename the network, or remove the stack and deploy it again.",
    };
    return [
      {
        kind: 'unchanged-network',
        weight: 'note',
        place,
        what: say(what, { key, keys: changed.join(', ') }),
        lesson: 'stack-data#rename',
      },
    ];
  });

/** A node that has a volume already keeps it with the driver and options that it was created with. */
export const unchangedVolumes = perService((context, service) => {
  const { before, deployed } = context.observed;
  const [old = [], mounts = []] = [before, deployed].map(
    (state) => state.get(service)?.spec.TaskTemplate.ContainerSpec?.Mounts,
  );
  const driverOf = ({ VolumeOptions }: (typeof mounts)[number]): string => {
    const { Name, Options = {} } = VolumeOptions?.DriverConfig ?? {};
    return JSON.stringify([Name || 'local', Object.entries(Options).sort()]);
  };
  const changed = mounts.find((mount) =>
    old.some(
      (each) =>
        each.Type === 'volume' && each.Source && each.Source === mount.Source && driverOf(each) !== driverOf(mount),
    ),
  );
  if (!changed) return [];
  const what = {
    ko: '{volume} 볼륨이 이미 있는 노드에서는 새 드라이버 설정이 적용되지 않아서 {service|이/가} 기존 볼륨을 그대로 써요. 볼륨 이름을 바꾸세요.',
    en: 'Nodes that already have the volume {volume} ignore its new driver settings, so {service} keeps using the old one there. Give the volume a new name.',
  };
  return {
    kind: 'unchanged-volume',
    weight: 'note',
    ...at(context, service, 'volumes'),
    what: say(what, { service, volume: changed.Source ?? '' }),
    lesson: 'volumes#mount',
  };
});
