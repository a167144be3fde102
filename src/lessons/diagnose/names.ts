import type { TaskView, View } from '../../lab/index.ts';
import type { Rule } from './diagnosis.ts';
import { nearest } from '../../text/nearest.ts';
import { beforeRejectedImage, failedPull } from './images.ts';
import { imageMeant, knownImage } from './nearest-image.ts';
import { serviceNamed, tagged, tasksOf } from '../checks/shared/lookup.ts';
import { text } from '../../i18n/text.ts';

/* Explains names that do not exist, or are in use already. If the lab's view is given, it shows which names exist. */

const namesOf = (things: Readonly<Record<string, { readonly name: string }>> | undefined): string[] =>
  Object.values(things ?? {}).map(({ name }) => name);

/** The names of all objects of a kind in the swarm. */
const names: Readonly<Record<string, (view: View) => string[]>> = {
  service: ({ swarm }) => namesOf(swarm?.services),
  node: ({ swarm }) => Object.values(swarm?.nodes ?? {}).map(({ hostname }) => hostname),
  network: ({ swarm }) => namesOf(swarm?.networks),
  secret: ({ swarm }) => namesOf(swarm?.secrets),
  config: ({ swarm }) => namesOf(swarm?.configs),
  stack: ({ swarm }) => [
    ...new Set(
      Object.values(swarm?.services ?? {}).flatMap(({ spec }) => spec.Labels['com.docker.stack.namespace'] ?? []),
    ),
  ],
  host: ({ hosts }) => [...Object.keys(hosts), 'localhost'],
};

const isStack = (name: string, view: View | undefined): boolean =>
  view !== undefined && names['stack']!(view).includes(name);

/**
 * The name that the learner probably meant: a similar one, or the only one that contains the typed text, such as
 * `worker1`.
 */
function nameMeant(kind: string, typed: string, view: View | undefined): string | undefined {
  const all = view ? (names[kind]?.(view) ?? []) : [];
  const parts = all.filter(
    (name) =>
      name.split(/[-_]/).length > 1 && `_${name.replaceAll('-', '_')}_`.includes(`_${typed.replaceAll('-', '_')}_`),
  );
  return parts.length === 1 ? parts[0] : nearest(typed, all);
}

/** Whether a task is running or starting. */
const isAlive = ({ state, error }: TaskView): boolean =>
  (state === 'pending' && error === '') || /^(new|assigned|accepted|preparing|ready|starting|running)$/.test(state);

/** The service that was created or changed with an image; the latest if there are several. */
const withImage = (view: View, image: string): string | undefined =>
  Object.values(view.swarm?.services ?? {}).findLast(
    ({ spec }) => tagged(spec.TaskTemplate.ContainerSpec?.Image ?? '') === tagged(image),
  )?.name;

/** Docker's errors for an image that no registry has. */
const noImage = new RegExp(
  `(?:${beforeRejectedImage})(?<image>[\\w./:-]+)|image (?<other>\\S+) could not be accessed on a registry`,
);

const taken = /(?:in use by service '|conflicts with an existing object: service )(?<holder>[\w.-]+)/;

export const nameRules: readonly Rule[] = [
  {
    rule: 'image-misspelt',
    docker: ['service ps', 'service create', 'service update'],
    output: noImage,
    values: ({ image, other }, { view, chain }) => {
      if (chain && failedPull(chain)?.reason !== 'missing') return undefined;
      const wrong = image ?? other ?? '';
      const service = view && withImage(view, wrong);
      const meant = imageMeant(wrong);
      if (meant === undefined || (view && !service)) return undefined;
      return { wrong, meant, typed: `\`docker service update --image ${meant} ${service ?? 'NAME'}\`` };
    },
    message: text(
      '{wrong} 이미지는 없어요. {meant|을/를} 쓰려던 건가요? 서비스는 그대로 있으니 {typed|으로/로} 고치세요.',
      "There's no image called {wrong}. Did you mean {meant}? The service still exists, so you can fix it with {typed}.",
    ),
  },
  {
    rule: 'broken-before',
    output: taken,
    question: ({ holder = '' }, { view }) => {
      const tasks = view ? tasksOf(view, holder).filter(({ upToDate }) => upToDate) : [];
      const task = tasks.findLast(({ state }) => state === 'rejected');
      return task && !tasks.some(({ state }) => state === 'running') ? { about: 'task', id: task.id } : undefined;
    },
    values: ({ holder = '' }, { chain, command }) => {
      const { reason, image = '' } = failedPull(chain) ?? {};
      if (reason !== 'missing') return undefined;
      // In most cases, the failed command itself contains the right image.
      const meant = command.split(/\s+/).find((word) => knownImage(word)) ?? imageMeant(image) ?? 'IMAGE';
      return { holder, image, typed: `\`docker service update --image ${meant} ${holder}\`` };
    },
    message: text(
      '서비스 {holder|이/가} 이미 있는데, 존재하지 않는 이미지 {image|을/를} 쓰고 있어요. 새로 만들지 않아도 {typed|으로/로} 고칠 수 있어요.',
      "The {holder} service already exists, but its image, {image}, doesn't. You can fix it in place with {typed}.",
    ),
  },
  {
    rule: 'idle-before',
    output: taken,
    values: ({ holder = '' }, { view }) => {
      const service = view && serviceNamed(view, holder);
      if (!service || service.desired === 0) return undefined;
      return tasksOf(view, holder).some(isAlive) ? undefined : { holder };
    },
    message: text(
      '서비스 {holder|이/가} 이미 있는데, 실행 중인 태스크가 없어요. `docker service ps --no-trunc {holder}` 명령으로 이유를 확인해 보세요.',
      'The {holder} service already exists, but none of its tasks are running. Find out why with `docker service ps --no-trunc {holder}`.',
    ),
  },
  {
    rule: 'name-taken',
    docker: ['service create'],
    output: taken,
    values: ({ holder }, { docker, view }) => {
      const [name, mode] = [docker!.value('--name') ?? '', docker!.value('--mode')];
      const have = view && mode && name === holder ? serviceNamed(view, name)?.mode : undefined;
      return have === undefined || have === mode ? undefined : { name, have };
    },
    message: text(
      '{name} 서비스가 이미 {have} 모드로 있고, 모드는 나중에 바꿀 수 없어요. 다른 이름을 쓰거나, 교체하려는 거라면 먼저 `docker service rm {name}` 명령으로 지우세요.',
      "{name} already exists in {have} mode, and a service's mode can't be changed. Choose another name or, if you mean to replace it, run `docker service rm {name}` first.",
    ),
  },
  {
    rule: 'name-taken',
    docker: [],
    output: taken,
    values: ({ holder = '' }, { docker }) => (docker!.value('--name') === holder ? { name: holder } : undefined),
    message: text(
      '{name|이라는/라는} 서비스가 이미 있어요. 새로 만들려면 먼저 `docker service rm {name}` 명령으로 지우세요.',
      'A service named {name} already exists. To create it again, first remove it with `docker service rm {name}`.',
    ),
  },
  {
    rule: 'container-name-taken',
    output: /The container name "\/(?<name>[\w.-]+)" is already in use/,
    values: ({ name = '' }, { host }) => ({ host, name }),
    message: text(
      '{host}에 {name|이라는/라는} 컨테이너가 이미 있어요. 새로 띄우려면 먼저 `docker rm -f {name}` 명령으로 지우세요.',
      '{host} already has a container named {name}. To replace it, first remove it with `docker rm -f {name}`.',
    ),
  },
  {
    rule: 'comma-between-names',
    command: /\w, /,
    output:
      /(?:(?:service|node|network|secret|config|stack) |no such \w+: |stack: )(?<name>[\w.-]+),(?: not found)?$/im,
    message: text(
      '`{name}` 뒤의 쉼표를 지우세요. 이름은 공백으로만 구분해요.',
      'Remove the comma after `{name}`. Separate names with spaces only.',
    ),
  },
  {
    rule: 'stack-not-service',
    docker: ['service rm'],
    output: /(?:no such service: |\bservice (?=\S+ not found))(?<name>[\w.-]+)/,
    values: ({ name = '' }, { view }) => (isStack(name, view) ? { name } : undefined),
    message: text(
      '{name|은/는} 서비스가 아니라 스택이에요. 서비스 이름은 `docker stack services {name}` 명령으로 확인하세요. `docker stack rm {name}` 명령은 스택의 서비스를 모두 지워요.',
      '{name} is a stack, not a service. `docker stack services {name}` lists its services, and `docker stack rm {name}` removes all of them.',
    ),
  },
  {
    rule: 'stack-not-service',
    docker: ['service'],
    output: /(?:no such service: |\bservice (?=\S+ not found))(?<name>[\w.-]+)/,
    values: ({ name = '' }, { docker, view }) => {
      if (!isStack(name, view)) return undefined;
      const same = docker!.name === 'service ps' ? 'ps' : 'services';
      return { name, typed: `\`docker stack ${same} ${name}\`` };
    },
    message: text(
      '{name|은/는} 서비스가 아니라 스택이에요. {typed} 명령을 써 보세요.',
      '{name} is a stack, not a service. Try {typed}.',
    ),
  },
  {
    rule: 'name-misspelt',
    output:
      /(?:(?:(?<kind>service|node|network|secret|config) (?=\S+ not found)|no such (?:task or )?service: |no such object: )(?<name>[\w.-]+)|(?<other>secret|config) not found: (?<missing>[\w.-]+)|(?<stack>nothing found in stack: )(?<gone>[\w.-]+)|(?<host>Could not resolve host(?:name)?:? |ping: (?=\S+ Name or service not known))(?<unknown>[\w.-]+))/i,
    values: ({ kind, name, other, missing, stack, gone, host, unknown }, { view }) => {
      const typed = name ?? missing ?? gone ?? unknown ?? '';
      const meant = nameMeant(host ? 'host' : stack ? 'stack' : (kind ?? other ?? 'service'), typed, view);
      return meant === undefined || meant === typed ? undefined : { name: typed, meant };
    },
    message: text(
      '{name|은/는} 없어요. {meant|을/를} 입력하려던 건가요?',
      "{name} doesn't exist. Did you mean {meant}?",
    ),
  },
  {
    rule: 'no-such-service',
    output: /(?:no such (?:task or )?service: |\bservice (?=\S+ not found))(?<name>[\w.-]+)/,
    message: text(
      '{name|이라는/라는} 서비스가 없어요. `docker service ls`로 이름을 확인해 보세요.',
      "There's no service named {name}. Check the name with `docker service ls`.",
    ),
  },
  {
    rule: 'no-such-node',
    output: /\bnode (?<name>[\w.-]+) not found/,
    message: text(
      '{name|이라는/라는} 노드가 없어요. `docker node ls`로 이름을 확인해 보세요.',
      "There's no node named {name}. Check the name with `docker node ls`.",
    ),
  },
  {
    rule: 'no-overlay',
    docker: ['service create', 'service update'],
    output: /\bnetwork (?<name>[\w.-]+) (?:not found|cannot be used with services)/,
    values: ({ name = '' }, { view, host }) =>
      view?.hosts[host]?.networks.some((each) => each.name === name && each.scope === 'local') &&
      !/^(bridge|host|none|docker_gwbridge)$/.test(name)
        ? { name }
        : undefined,
    message: text(
      '{name|은/는} 이 호스트에만 있는 네트워크예요. 서비스에는 오버레이가 필요하니 `docker network rm {name}` 명령으로 지우고 `docker network create -d overlay {name}` 명령으로 다시 만드세요.',
      '{name} exists on this host only, and services need an overlay network. Remove it with `docker network rm {name}`, then run `docker network create -d overlay {name}`.',
    ),
  },
  {
    rule: 'no-overlay',
    docker: ['service create', 'service update'],
    output: /\bnetwork (?<name>[\w.-]+) not found/,
    message: text(
      '스웜에 {name|이라는/라는} 네트워크가 없어요. 서비스가 쓸 네트워크는 `docker network create -d overlay {name}` 명령으로 만들어요.',
      'The swarm has no network named {name}. Services need an overlay network, which you can create with `docker network create -d overlay {name}`.',
    ),
  },
  {
    rule: 'not-created',
    output:
      /\b(?:(?<kind>network|secret|config) (?=\S+ not found)|(?<other>secret|config) not found: )(?<name>[\w.-]+)/,
    values: ({ kind, other, name = '' }) => ({ name, typed: `\`docker ${kind ?? other} ls\`` }),
    message: text(
      '{name|은/는} 아직 없어요. 먼저 만들거나 {typed|으로/로} 이름을 확인해 보세요.',
      "{name} doesn't exist yet. Create it first, or check the name with {typed}.",
    ),
  },
];
