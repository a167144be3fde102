import type { ContainerView, View } from '../../lab/index.ts';
import { invocationsIn, leadingDocker } from '../../shell/invocations.ts';
import type { Rule, Situation } from './diagnosis.ts';
import { serviceNamed } from '../checks/shared/lookup.ts';
import { serviceLine } from './service-verbs.ts';
import { text } from '../../i18n/text.ts';

/*
 * Explains why Docker does not find a container: each engine knows only the containers of its own host, by their full
 * names or IDs.
 */

/** Docker found no container for a command that needs one. */
const notFound = /No such (?:container|object): |'docker (?:container )?\w+' requires /;

/** The `docker ps` that looks up IDs inside a command. */
const queryIn = (command: string) =>
  invocationsIn(command).find(({ depth, docker }) => depth > 0 && docker?.name === 'ps')?.docker;

type Matches = (container: ContainerView) => boolean;

/** The filter of the `docker ps` inside the command; undefined where there is none. */
function queried(command: string): Matches | undefined {
  const options = queryIn(command)?.words.join(' ');
  if (options === undefined) return undefined;
  const [, kind, value = ''] = /\b(name|ancestor|id)=(\S+)/.exec(options) ?? [];
  return ({ name, image, id, state }) => {
    if (state !== 'running') return false;
    if (kind === 'ancestor') return image.startsWith(value);
    return kind === 'id' ? id.startsWith(value) : name.includes(value.replace(/^\^?\/?/, '').replace(/\$$/, ''));
  };
}

/**
 * The containers that the learner probably meant: by the command's own query, or by a name, the beginning of one, or an
 * ID.
 */
function meant({ command, view }: Situation, wanted: string): ContainerView[] {
  const own: Matches = ({ name, id }) =>
    name === wanted || name.startsWith(`${wanted}.`) || (/^[0-9a-f]{4,}$/.test(wanted) && id.startsWith(wanted));
  return Object.values(view?.containers ?? {}).filter(queried(command) ?? own);
}

/** The hosts of containers, in the order of the map. */
const hostsOf = (found: readonly ContainerView[], view: View | undefined): string[] =>
  Object.keys(view?.hosts ?? {}).filter((host) => found.some((each) => each.host === host));

const serviceNotContainer = text(
  '{name|은/는} 컨테이너가 아니라 서비스예요. {meant|을/를} 쓰세요.',
  '{name} is a service, not a container. Use {meant}.',
);

export const containerRules: readonly Rule[] = [
  {
    rule: 'ids-only',
    output: /No such container: CONTAINER/,
    values: (_, { command }) => (queryIn(command)?.has('-q', '--quiet') === false ? {} : undefined),
    message: text(
      '`docker ps`에 `-q`를 붙이면 ID만 나와요. 그래야 다른 명령에 넣을 수 있어요.',
      'Add `-q` to `docker ps` so that it prints only the IDs, which is what the outer command expects.',
    ),
  },
  {
    rule: 'several-containers',
    output: /exec: "[0-9a-f]{12}": executable file not found/,
    values: (_, { command }) => queryIn(command) && { typed: '`docker ps -q … | head -1`' },
    message: text(
      '조건에 맞는 컨테이너가 여러 개예요. {typed}처럼 하나만 고르세요.',
      'More than one container matches. Pick the first with {typed}.',
    ),
  },
  {
    rule: 'service-on-network',
    docker: ['network connect', 'network disconnect'],
    values: (_, { docker, view }) => {
      const [network = '', name = ''] = docker!.operands;
      const option = docker!.name === 'network connect' ? '--network-add' : '--network-rm';
      return view && serviceNamed(view, name)
        ? { name, meant: `\`docker service update ${option} ${network} ${name}\`` }
        : undefined;
    },
    message: serviceNotContainer,
  },
  {
    rule: 'service-for-container',
    // Not `kill` or `rm`: with those, learners remove one container to watch the swarm replace it.
    docker: ['stop', 'pause', 'start', 'unpause', 'restart'],
    output: /No such container: /,
    values: (_, { docker, view }) => {
      const name = docker!.operands.join(' ');
      const meant = serviceLine(docker!.name, name, view);
      return view && serviceNamed(view, name) && meant ? { name, meant } : undefined;
    },
    message: serviceNotContainer,
  },
  {
    rule: 'container-elsewhere',
    output: /(?:[Nn]o such (?:container|object): |'docker (?:container )?\w+' requires )(?<wanted>\S*)/,
    values: ({ wanted = '' }, situation) => {
      const hosts = hostsOf(meant(situation, wanted), situation.view);
      const isForSwarm = leadingDocker(situation.command, 'service', 'stack', 'node', 'swarm');
      return isForSwarm || hosts.length === 0 || hosts.includes(situation.host)
        ? undefined
        : { host: situation.host, holder: hosts[0]! };
    },
    message: text(
      '그 컨테이너는 {host|이/가} 아니라 {holder}에 있어요. {holder} 탭에서 실행해 보세요.',
      'That container is on {holder}, not {host}. Run the command in the {holder} tab.',
    ),
  },
  {
    rule: 'name-not-whole',
    docker: [],
    output: /[Nn]o such (?:container|object): (?<name>[\w.-]+)/,
    values: ({ name = '' }, situation) => {
      const found = meant(situation, name).some(({ host }) => host === situation.host);
      const line = situation.command.replace(name, `$(docker ps -q -f name=${name} | head -1)`);
      return found && !queryIn(situation.command) ? { name, typed: `\`${line}\`` } : undefined;
    },
    message: text(
      '서비스의 컨테이너는 {name} 뒤에 태스크 ID 등이 붙은 긴 이름을 써요. {typed}처럼 쓰면 그중 하나를 찾아 줘요.',
      "{name} is only the start of the container's name. Let Docker look up the rest: {typed}.",
    ),
  },
  {
    rule: 'nothing-matches',
    output: notFound,
    values: (_, { command }) => queryIn(command) && {},
    message: text(
      '`docker ps`의 조건에 맞는 컨테이너가 없어요. 이름을 확인해 보세요.',
      'No running container matches the `docker ps` filter. Check the name.',
    ),
  },
  {
    rule: 'still-running',
    docker: ['rm'],
    output: /cannot remove container "\/?(?<name>[\w.-]+)": container is running/,
    message: text(
      '실행 중인 컨테이너는 그냥 지워지지 않아요. `docker rm -f {name}` 명령을 쓰면 멈추고 지워요.',
      'That container is still running. To stop and remove it, use `docker rm -f {name}`.',
    ),
  },
  {
    rule: 'container-left-out',
    docker: ['exec'],
    output: /No such container: (?:ls|cat|touch|env|sh|bash)$/m,
    message: text(
      '`docker exec` 뒤에는 컨테이너 이름을 먼저 적고, 그다음에 명령을 적어요.',
      "`docker exec` takes the container's name first, and then the command.",
    ),
  },
];
