import type { View } from '../../lab/index.ts';
import type { Chain, WhyQuestion } from '../../lab/why/types.ts';
import { containerRules } from './containers.ts';
import { imageRules } from './images.ts';
import { membershipRules } from './membership.ts';
import { nameRules } from './names.ts';
import { orderRules } from './order.ts';
import { portRules } from './ports.ts';
import { presentRows, schedulingRules } from './scheduling.ts';
import { firstDiagnosis, matching, type Diagnosis, type FinishedCommand, type Rule } from './diagnosis.ts';
import { text, type Text } from '../../i18n/text.ts';
import { typingRules } from './typing.ts';

/**
 * Common mistakes. The first rule that matches is used. A tip names the host that it's about, and suggests removing
 * something only if the learner asked for that or there is no other way.
 */
const rules: readonly Rule[] = [
  ...typingRules,
  ...containerRules,
  ...orderRules,
  ...membershipRules,
  {
    rule: 'engine-stopped',
    output: /^(?:Cannot connect to the Docker daemon|failed to connect to the docker API) at unix:/m,
    values: (_, { host }) => ({ host }),
    message: text(
      '{host}의 Docker가 멈춰 있어요. 다른 호스트의 탭에서 실행하거나 `systemctl start docker`로 시작하세요.',
      "Docker isn't running on {host}. Switch to another host's tab, or start it with `systemctl start docker`.",
    ),
  },
  {
    rule: 'misspelt',
    output: /unknown command: (?<wrong>docker[\w -]*)/,
    message: text(
      '`{wrong}` 명령은 없어요. 오타가 없는지 확인해 보세요.',
      "`{wrong}` isn't a command. Check the spelling.",
    ),
  },
  ...nameRules,
  ...portRules,
  {
    rule: 'mode-is-fixed',
    docker: ['service update'],
    output: /unknown flag: --mode/,
    message: text(
      '모드는 서비스를 만들 때만 정할 수 있어요. 모드를 바꾸려면 서비스를 새로 만들어야 해요.',
      "A service's mode is set when you create it, so switching modes means creating a new service.",
    ),
  },
  {
    rule: 'concurrency-is-fixed',
    docker: ['service update'],
    values: (_, { docker }) => (docker!.has('--max-concurrent') ? {} : undefined),
    message: text(
      '`docker service update`는 `--max-concurrent`를 받기만 하고 적용하지 않아요. 바꾸려면 잡을 지우고 다시 만드세요.',
      '`docker service update` accepts `--max-concurrent`, but ignores it. To change it, remove the job and create it again.',
    ),
  },
  {
    rule: 'global-scale',
    output: /(?:scale|replicas) can only be used with replicated/,
    message: text(
      '글로벌 서비스는 레플리카 수를 정할 수 없어요. 노드마다 태스크가 하나씩 떠요.',
      "You can't scale a global service, because it always runs one task per node.",
    ),
  },
  {
    rule: 'blank-in-image',
    output: /"(?<image>[^"]*:)" is not a valid repository\/tag/,
    message: text(
      '`{image}` 뒤에 공백이 있어요. 이미지 이름과 태그는 붙여 쓰세요.',
      'Remove the space after `{image}`. An image and its tag are written as one word.',
    ),
  },
  {
    rule: 'blank-in-image',
    command: / (?<image>[\w./-]+:) +\S/,
    output: /invalid reference format/,
    message: text(
      '`{image}` 뒤에 공백이 있어요. 이미지 이름과 태그는 붙여 쓰세요.',
      'Remove the space after `{image}`. An image and its tag are written as one word.',
    ),
  },
  {
    rule: 'service-for-network',
    docker: ['service create'],
    output: /unknown flag: --(?:subnet|gateway|ip-range|attachable|ingress|internal)\b/,
    message: text(
      '네트워크를 만들 때 쓰는 옵션이에요. `docker network create`를 입력하려던 건가요?',
      'That option is for networks. Did you mean `docker network create`?',
    ),
  },
  {
    rule: 'no-such-driver',
    docker: ['network create'],
    output: /plugin "(?<wrong>[^"]+)" not found/,
    message: text(
      '`{wrong}` 드라이버는 없어요. 여러 노드에 걸친 네트워크에는 `overlay`를 쓰세요.',
      "There's no `{wrong}` driver. For a network that spans the swarm, use `overlay`.",
    ),
  },
  {
    rule: 'path-not-absolute',
    output: /(?:invalid mount path: '|must be an absolute path: )(?<path>[^'\s]+)/,
    message: text(
      '컨테이너 안의 경로는 `/`로 시작해야 해요. `/{path}`처럼 쓰세요.',
      'The path inside the container must start with `/`, as in `/{path}`.',
    ),
  },
  {
    rule: 'bad-name',
    output: /name must be valid as a DNS name component/,
    message: text(
      '서비스 이름에는 영문자, 숫자, `-`, `_`만 쓸 수 있어요.',
      'A service name can only contain letters, digits, `-` and `_`.',
    ),
  },
  {
    rule: 'constraint-kept',
    docker: ['service update'],
    values: (_, { docker, view }) => {
      const given = docker!.value('--constraint-rm') ?? '';
      const bare = (line: string): string => line.replace(/\s/g, '').replace('==', '=');
      const kept = Object.values(view?.swarm?.services ?? {})
        .flatMap(({ spec }) => spec.TaskTemplate.Placement?.Constraints ?? [])
        .find((line) => line !== given && bare(line) === bare(given));
      return kept === undefined ? undefined : { have: `\`${kept}\`` };
    },
    message: text(
      '제약 조건은 공백까지 똑같이 써야 지워져요. 지금 설정된 조건은 {have|이에요/예요}.',
      'To remove a constraint, type it exactly as it was added, including any spaces: {have}.',
    ),
  },
  {
    rule: 'no-such-availability',
    output: /invalid Availability: "(?<wrong>[^"]*)"/,
    message: text(
      '{wrong} 대신 `active`, `pause`, `drain` 중 하나를 쓰세요.',
      'Use `active`, `pause` or `drain` instead of {wrong}.',
    ),
  },
  {
    rule: 'memory-in-bytes',
    // A longer number comes from a unit, as in `1M`, and Docker's message has the minimum.
    output: /invalid memory value (?<have>\d{1,5}): /,
    message: text(
      '단위가 없으면 바이트로 읽어요. `{have}M`처럼 쓰세요.',
      'Without a unit, Docker reads this as bytes. Did you mean `{have}M`?',
    ),
  },
  {
    rule: 'stack-without-file',
    command: /^(?!.* (?:-c|--compose-file)\b)/,
    output: /[Ss]pecify a Compose file|'docker stack deploy' requires 1 argument/,
    message: text(
      '스택 파일은 `-c`로 지정하고 그 뒤에 스택 이름을 써요. `docker stack deploy -c 파일 스택`처럼요.',
      "Pass the stack file with `-c`, then the stack's name: `docker stack deploy -c FILE STACK`.",
    ),
  },
  {
    rule: 'no-such-file',
    docker: [],
    output: /(?:\bopen (?<path>[^\s/]+)|^bash: (?:line \d+: )?(?<read>[^\s/]+)): no such file or directory/im,
    values: ({ path, read = '' }, { host }) => ({ host, path: path ?? read }),
    message: text(
      '{host}의 현재 디렉터리에는 {path} 파일이 없어요. 아직 저장하지 않았나요? 파일은 호스트마다 따로 있으니, 탭이 맞는지 보고 `ls`로 확인해 보세요.',
      "There's no {path} in this directory on {host}. Have you saved it yet? Each host has its own files, so check that you're in the right tab, then look with `ls`.",
    ),
  },
  {
    rule: 'variable-missing',
    output: /invalid image reference for service (?<service>\S+): invalid reference format/,
    message: text(
      '{service}의 이미지 이름이 올바르지 않아요. 파일에 `$TAG` 같은 변수가 있으면 `TAG=1.0 docker …`처럼 값을 주세요.',
      "The image name for {service} isn't valid. If the file uses a variable such as `$TAG`, give it a value: `TAG=1.0 docker …`.",
    ),
  },
  {
    rule: 'registry-missing',
    docker: ['push', 'compose push', 'build'],
    output: /repository \[docker\.io\/library\/(?<name>[\w.-]+)\][^]*(?:denied[:,] |does not exist)/,
    message: text(
      '이미지 이름에 레지스트리 주소가 없어서 Docker Hub에 푸시하려고 했어요. `docker tag`로 `주소/{name}` 형태의 이름을 붙인 뒤 그 이름으로 푸시하세요.',
      "The image name doesn't include a registry, so Docker tried Docker Hub. Use `docker tag` to name it `REGISTRY/{name}`, then push that.",
    ),
  },
  {
    rule: 'not-logged-in',
    command: /\b(?:push|pull|build|run) .*?(?<name>[\w.-]+:\d+|[\w-]+\.[\w.-]+)\//,
    output: /no basic auth credentials/,
    values: ({ name = '' }, { host }) => ({ host, name }),
    message: text(
      '{host}에서는 아직 레지스트리에 로그인하지 않았어요. 먼저 `docker login {name}` 명령으로 로그인하세요.',
      "You haven't logged in to the registry on {host}. Run `docker login {name}` first.",
    ),
  },
  {
    rule: 'several-nodes',
    output: /node (?<name>\S+) is ambiguous/,
    message: text(
      '{name|이라는/라는} 노드가 여러 개예요. 이름 대신 `docker node ls`에 나오는 ID를 쓰세요.',
      'Several nodes are named {name}. Use the ID from `docker node ls` instead.',
    ),
  },
  {
    rule: 'colon-after-option',
    output: /unknown flag: (?<wrong>--[\w-]+):/,
    message: text(
      '`{wrong}` 뒤에 콜론(`:`)이 있어요. 콜론을 지우고 한 칸 띄우세요.',
      'Replace the colon after `{wrong}` with a space.',
    ),
  },
  {
    rule: 'unit-missing',
    output: /missing unit in duration "(?<have>[\d.]+)"/,
    message: text('시간에는 단위가 필요해요. `{have}s`처럼 쓰세요.', 'A duration needs a unit, such as `{have}s`.'),
  },
  {
    rule: 'constraint-operator',
    output: /constraint expected one operator from ==, !=/,
    message: text(
      '제약 조건에는 `==`나 `!=`를 써요. 예를 들면 `node.role==manager`예요.',
      'A constraint uses `==` or `!=`, as in `node.role==manager`.',
    ),
  },
  ...schedulingRules,
  ...imageRules,
  {
    rule: 'stack-conditions',
    output: /services\.\S+\.depends_on must be a list/,
    message: text(
      '스택은 `depends_on`의 `condition`을 지원하지 않고, 시작 순서도 맞춰 주지 않아요. 이 항목을 지우고, 앱이 접속을 재시도하거나 종료 후 다시 시작되게 하세요.',
      'A stack supports no `condition` in `depends_on`, and starts its services in no particular order. Remove it, and let the app retry or be restarted.',
    ),
  },
  {
    rule: 'stack-build',
    output: /Ignoring unsupported options: .*build[^]*service (?<service>\S+): no image specified/,
    message: text(
      '`docker stack deploy`는 이미지를 빌드하지 않아요. 먼저 빌드해서 레지스트리에 푸시한 뒤, `{service}`의 `image`에 그 이름을 적으세요.',
      "`docker stack deploy` doesn't build images. Build one and push it to a registry, then give `{service}` its name as `image`.",
    ),
  },
  {
    rule: 'stack-data-is-fixed',
    output: /failed to update (?:secret|config) (?<name>[\w.-]+): .*only updates to Labels are allowed/,
    message: text(
      '{name}의 내용은 바꿀 수 없어요. 스택 파일에서 이름을 바꾸면 새로 만들어져요.',
      "You can't change the contents of {name}. Give it a new name in the stack file, and the next deployment will create a new one.",
    ),
  },
  {
    rule: 'mode-is-fixed',
    output: /failed to update service (?<service>[\w.-]+): .*service mode change is not allowed/,
    message: text(
      '서비스의 모드는 바꿀 수 없어요. `docker service rm {service}` 명령으로 지운 뒤 다시 배포하세요.',
      "A service's mode can't be changed. Remove it with `docker service rm {service}`, then deploy again.",
    ),
  },
  {
    rule: 'unused-data-is-fixed',
    output: /(?<kind>secret|config) (?<name>[\w.-]+) already exists/,
    values: ({ kind, name = '' }, { view }) => {
      const isUsed = Object.values(view?.swarm?.services ?? {}).some(({ spec }) => {
        const { Secrets = [], Configs = [] } = spec.TaskTemplate.ContainerSpec ?? {};
        return Secrets.some((each) => each.SecretName === name) || Configs.some((each) => each.ConfigName === name);
      });
      return view && !isUsed ? { name, typed: `\`docker ${kind} rm ${name}\`` } : undefined;
    },
    message: text(
      '{name|은/는} 이미 있고, 저장한 내용은 바꿀 수 없어요. 쓰는 서비스가 없으니 {typed} 명령으로 지우고 다시 만들 수 있어요.',
      "{name} already exists, and its contents can't be changed. No service uses it, so you can remove it with {typed} and create it again.",
    ),
  },
  {
    rule: 'target-taken',
    docker: ['service update'],
    output: /(?<kind>secret|config) references '(?<holder>[^']+)' and '[^']+' have a conflicting target/,
    values: ({ kind, holder = '' }) => ({ holder, typed: `\`--${kind}-rm ${holder}\`` }),
    message: text(
      '그 경로에는 이미 {holder|이/가} 마운트돼 있어요. 교체하려면 같은 명령에 {typed} 옵션을 더하세요.',
      '{holder} is already mounted at that path. To replace it, add {typed} to the same command.',
    ),
  },
  {
    rule: 'data-is-fixed',
    output: /(?:secret|config) (?<name>[\w.-]+) already exists/,
    message: text(
      '{name|이라는/라는} 이름은 이미 있어요. 저장한 내용은 바꿀 수 없으니, 다른 내용을 넣으려면 새 이름으로 만드세요.',
      "{name} already exists, and its contents can't be changed. To store something else, use a new name.",
    ),
  },
  {
    rule: 'blank-after-comma',
    command: /, /,
    output: /invalid field '' must be a key=value pair|invalid field: *$/m,
    message: text(
      '쉼표 뒤에 공백이 있어요. 옵션 값은 공백 없이 붙여 쓰세요.',
      "Remove the space after the comma. This option's value can't contain spaces.",
    ),
  },
  {
    rule: 'in-use',
    output: /(?:secret|config) '(?<name>[^']+)' is in use by the following services?: (?<holder>\S.*)/,
    message: text(
      '{name|은/는} 서비스 {holder|이/가} 쓰고 있어요. 서비스에서 먼저 빼야 지울 수 있어요.',
      '{name} is in use by {holder}. You can only remove it once no service uses it.',
    ),
  },
  {
    rule: 'not-attachable',
    output: /network (?<name>[\w.-]+) not manually attachable/,
    message: text(
      '{name} 네트워크에는 서비스만 연결할 수 있어요. 일반 컨테이너는 `--attachable`로 만든 오버레이 네트워크에 연결하세요.',
      'Only services can use {name}. A standalone container needs an overlay network created with `--attachable`.',
    ),
  },
  {
    rule: 'volume-flag',
    docker: ['service create'],
    values: (_, { docker }) => (docker!.has('-v') ? {} : undefined),
    message: text('서비스에는 `-v` 대신 `--mount`를 써요.', 'Services use `--mount` instead of `-v`.'),
  },
  {
    rule: 'in-background',
    output: /Operation continuing in background/,
    message: text(
      'Ctrl+C를 누르면 진행 상황 표시만 멈춰요. 스웜은 백그라운드에서 작업을 계속해요.',
      'Ctrl+C only stops the progress display. The swarm keeps working in the background.',
    ),
  },
];

/** Rules that explain a problem of the swarm, not of the command. In a challenge, the learner has to find those. */
const causes: ReadonlySet<string> = new Set([
  ...schedulingRules.map(({ rule }) => rule).filter((rule) => rule !== 'bracket-cut'),
  ...imageRules.map(({ rule }) => rule),
  'image-misspelt',
  'not-published',
]);

export const tellsCause = ({ rule }: Diagnosis): boolean => causes.has(rule);

/** What to ask the lab before `diagnose`; undefined if the output says enough. */
export function questionAbout(ran: FinishedCommand, view: View | undefined): WhyQuestion | undefined {
  const found = matching(rules, { ...ran, output: presentRows(ran.output), view });
  return found.flatMap(({ question, groups, situation }) => question?.(groups, situation) ?? [])[0];
}

/**
 * Explains why a command failed; undefined when no rule matches.
 * @param view the lab after the command: some rules need it to find out what the learner meant
 * @param chain the lab's answer to `questionAbout`. Without it, a tip may be less specific
 */
export function diagnose(ran: FinishedCommand, view?: View, chain?: Chain): Diagnosis | undefined {
  return firstDiagnosis(rules, { ...ran, output: presentRows(ran.output), view, chain });
}

/** The messages of all rules, for tests of their wording. */
export const tipMessages: readonly Text[] = rules.map((rule) => rule.message);
