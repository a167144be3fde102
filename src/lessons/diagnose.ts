import type { View } from '../lab/index.ts';
import { containerRules } from './diagnose-containers.ts';
import { nameRules } from './diagnose-names.ts';
import { orderRules } from './diagnose-order.ts';
import { portRules } from './diagnose-ports.ts';
import { presentRows, schedulingRules } from './diagnose-scheduling.ts';
import type { Diagnosis, FinishedCommand, Rule } from './diagnosis.ts';
import { say, type Text } from './text.ts';
import { typingRules } from './diagnose-typing.ts';
import { unpulledImage } from './unpulled-image.ts';

const text = (ko: string, en: string): Text => ({ ko, en });

/** Common mistakes. The first rule that matches is used. */
const rules: readonly Rule[] = [
  ...typingRules,
  ...containerRules,
  ...orderRules,
  {
    rule: 'no-swarm',
    output: /^(?:Error response from daemon: )?this node is not a swarm manager\. Use "docker swarm init"/im,
    message: text(
      '이 호스트는 아직 스웜에 참가하지 않았어요. 매니저가 있다면 그 탭에서 실행하고, 없다면 `docker swarm init`부터 실행하세요.',
      'This host is not part of a swarm yet. Use the tab of a manager, or start with `docker swarm init`.',
    ),
  },
  {
    rule: 'on-a-worker',
    // Logs of programs that asked a worker have the same words within their lines.
    output: /^Error response from daemon: This node is not a swarm manager/m,
    values: (_, { view }) => ({
      H: Object.values(view?.swarm?.nodes ?? {}).find(({ leader }) => leader)?.hostname ?? 'swarm-manager',
    }),
    message: text(
      '이 명령은 매니저에서만 실행돼요. {H} 탭을 눌러 보세요.',
      'This command only works on a manager. Open the {H} tab.',
    ),
  },
  {
    rule: 'engine-stopped',
    output: /^Cannot connect to the Docker daemon at unix:/m,
    message: text(
      '이 호스트의 Docker가 멈춰 있어요. `systemctl start docker`로 시작하거나 다른 호스트의 탭에서 실행하세요.',
      'Docker is stopped on this host. Start it with `systemctl start docker`, or use the tab of another host.',
    ),
  },
  {
    rule: 'misspelt',
    output: /unknown command: (?<wrong>docker[\w -]*)/,
    message: text(
      '`{wrong}` 명령은 없어요. 오타가 없는지 확인해 보세요.',
      'There is no `{wrong}` command. Check the spelling.',
    ),
  },
  ...nameRules,
  ...portRules,
  {
    rule: 'mode-is-fixed',
    command: /service update\b.*--mode/,
    output: /unknown flag: --mode/,
    message: text(
      '모드는 서비스를 만들 때만 정할 수 있어요. 서비스를 지우고 다시 만드세요.',
      'You can only set the mode when you create a service. Remove it and create it again.',
    ),
  },
  {
    rule: 'global-scale',
    output: /(?:scale|replicas) can only be used with replicated/,
    message: text(
      '글로벌 서비스는 레플리카 수를 정할 수 없어요. 노드마다 태스크가 하나씩 떠요.',
      "You can't scale a global service. It always runs one task per node.",
    ),
  },
  {
    rule: 'blank-in-image',
    output: /"(?<image>[^"]*:)" is not a valid repository\/tag/,
    message: text(
      '`{image}` 뒤에 공백이 있어요. 이미지 이름과 태그는 붙여 쓰세요.',
      'There is a space after `{image}`. Write the image and its tag without one.',
    ),
  },
  {
    rule: 'blank-in-image',
    command: / (?<image>[\w./-]+:) +\S/,
    output: /invalid reference format/,
    message: text(
      '`{image}` 뒤에 공백이 있어요. 이미지 이름과 태그는 붙여 쓰세요.',
      'There is a space after `{image}`. Write the image and its tag without one.',
    ),
  },
  {
    rule: 'service-for-network',
    command: /\bservice create\b/,
    output: /unknown flag: --(?:subnet|gateway|ip-range|attachable|ingress|internal)\b/,
    message: text(
      '네트워크를 만드는 명령은 `docker network create`예요.',
      'The command that creates a network is `docker network create`.',
    ),
  },
  {
    rule: 'no-such-driver',
    command: /\bnetwork create\b/,
    output: /plugin "(?<wrong>[^"]+)" not found/,
    message: text(
      '`{wrong}` 드라이버는 없어요. 스웜의 네트워크에는 `overlay`를 쓰세요.',
      'There is no driver `{wrong}`. For a network of the swarm, use `overlay`.',
    ),
  },
  {
    rule: 'path-not-absolute',
    output: /(?:invalid mount path: '|must be an absolute path: )(?<path>[^'\s]+)/,
    message: text(
      '컨테이너 안의 경로는 `/`로 시작해야 해요. `/{path}`처럼 쓰세요.',
      'The path inside the container must begin with `/`. Write `/{path}`.',
    ),
  },
  {
    rule: 'token-refused',
    output: /invalid join token|A valid join token is necessary/,
    message: text(
      '이 토큰으로는 참가할 수 없어요. 매니저에서 `docker swarm join-token worker`를 실행하면 전체 명령이 나와요.',
      'The swarm does not accept this token. On a manager, `docker swarm join-token worker` prints the whole command.',
    ),
  },
  {
    rule: 'bad-name',
    output: /name must be valid as a DNS name component/,
    message: text(
      '서비스 이름에는 영문자, 숫자, `-`, `_`만 쓸 수 있어요.',
      'The name of a service may have letters, digits, `-` and `_` only.',
    ),
  },
  {
    rule: 'constraint-kept',
    command: /--constraint-rm[ =](?<typed>"[^"]*"|'[^']*'|\S+)/,
    values: ({ typed = '' }, { view }) => {
      const given = typed.replace(/^["']|["']$/g, '');
      const bare = (line: string): string => line.replace(/\s/g, '').replace('==', '=');
      const kept = Object.values(view?.swarm?.services ?? {})
        .flatMap(({ spec }) => spec.TaskTemplate.Placement?.Constraints ?? [])
        .find((line) => line !== given && bare(line) === bare(given));
      return kept === undefined ? undefined : { have: `\`${kept}\`` };
    },
    message: text(
      '제약 조건은 공백까지 똑같이 써야 지워져요. 지금 있는 것은 {have|이에요/예요}.',
      'A constraint is only removed if it is written exactly as it is, spaces too: {have}.',
    ),
  },
  {
    rule: 'no-such-availability',
    output: /invalid Availability: "(?<wrong>[^"]*)"/,
    message: text(
      '{wrong} 대신 `active`, `pause`, `drain` 중 하나를 쓰세요.',
      'Instead of {wrong}, use `active`, `pause` or `drain`.',
    ),
  },
  {
    rule: 'memory-in-bytes',
    output: /invalid memory value (?<have>\d+): /,
    message: text(
      '단위가 없으면 바이트로 읽어요. `{have}M`처럼 쓰세요.',
      'Without a unit, memory is counted in bytes. Write `{have}M`.',
    ),
  },
  {
    rule: 'stack-without-file',
    output: /Specify a Compose file/,
    message: text(
      '스택 파일은 `-c`로 지정하세요. `docker stack deploy -c docker-compose.yml` 뒤에 스택 이름을 쓰면 돼요.',
      'Name the file with `-c`: `docker stack deploy -c docker-compose.yml`, then the name of the stack.',
    ),
  },
  {
    rule: 'no-such-file',
    command: /^docker /,
    output: /(?:\bopen (?<path>[^\s/]+)|^bash: (?:line \d+: )?(?<read>[^\s/]+)): no such file or directory/im,
    values: ({ path, read = '' }, { host }) => ({ H: host, path: path ?? read }),
    message: text(
      '{H}의 이 디렉터리에는 {path} 파일이 없어요. `ls`로 확인해 보세요.',
      'There is no {path} in this directory of {H}. `ls` lists what there is.',
    ),
  },
  {
    rule: 'variable-missing',
    output: /invalid image reference for service (?<S>\S+): invalid reference format/,
    message: text(
      '{S}의 이미지 이름이 올바르지 않아요. 파일에 `$TAG` 같은 변수가 있으면 `TAG=1.0 docker …`처럼 값을 주세요.',
      'The image of {S} has no valid name. If the file has a variable such as `$TAG`, set it: `TAG=1.0 docker …`.',
    ),
  },
  {
    rule: 'registry-missing',
    command: /\bpush\b/,
    output: /repository \[docker\.io\/library\/(?<name>[\w.-]+)\][^]*(?:denied: |does not exist locally)/,
    message: text(
      '이름에 주소가 없어서 Docker Hub에 올리려고 했어요. `docker tag`로 `주소/{name}` 이름을 붙이고 그 이름을 올리세요.',
      'The name has no address, so Docker tried Docker Hub. Use `docker tag` to add the name `ADDRESS/{name}`, and push that.',
    ),
  },
  {
    rule: 'not-logged-in',
    command: /\b(?:push|pull|build|run) .*?(?<name>[\w.-]+:\d+|[\w-]+\.[\w.-]+)\//,
    output: /no basic auth credentials/,
    message: text(
      '이 호스트에서 아직 레지스트리에 로그인하지 않았어요. 먼저 `docker login {name}` 명령으로 로그인하세요.',
      'You are not logged in to the registry on this host. Run `docker login {name}` first.',
    ),
  },
  {
    rule: 'swarm-exists',
    command: /\bswarm init\b/,
    output: /This node is already part of a swarm/,
    message: text(
      '이 호스트는 이미 스웜에 속해 있어서 새로 만들 필요가 없어요.',
      'This host is in a swarm already, so there is none to create.',
    ),
  },
  {
    rule: 'role-missing',
    command: /\bswarm join-token\b/,
    output: /requires 1 argument|unknown role/,
    message: text(
      '어느 토큰인지 끝에 `worker`나 `manager`로 쓰세요.',
      'Say whose token at the end: `worker` or `manager`.',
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
    rule: 'already-in-a-swarm',
    output: /This node is already part of a swarm/,
    message: text(
      '이 호스트는 이미 스웜에 속해 있어요. 다른 스웜에 참가하려면 먼저 `docker swarm leave`로 나가세요. 매니저라면 `--force`도 붙이세요.',
      'This host is in a swarm already. To join another one, leave it with `docker swarm leave` first. A manager also needs `--force`.',
    ),
  },
  {
    rule: 'colon-after-option',
    output: /unknown flag: (?<wrong>--[\w-]+):/,
    message: text(
      '`{wrong}` 뒤에 콜론(`:`)이 있어요. 콜론을 지우고 한 칸 띄우세요.',
      'There is a colon after `{wrong}`. Use a space instead.',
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
  {
    rule: 'node-is-up',
    command: /\bnode rm\b/,
    output: /is not down and can't be removed/,
    message: text(
      'Ready인 노드는 지울 수 없어요. 그 노드에서 `docker swarm leave`를 실행하고 Down이 될 때까지 기다리세요.',
      "You can't remove a node that is Ready. Run `docker swarm leave` on it and wait until it is Down.",
    ),
  },
  ...schedulingRules,
  {
    rule: 'image-not-pulled',
    command: /\bservice (?:ps|create|update)\b/,
    output: /(?:Rejected .*|\d+\/\d+: )No such image: /,
    values: (_, { command, view }) => {
      const image = Object.values(view?.swarm?.tasks ?? {})
        .filter(({ serviceName }) => command.split(/[ =]/).includes(serviceName))
        .map(unpulledImage)
        .find((found) => found !== undefined);
      return image === undefined ? undefined : { image };
    },
    message: text(
      '노드가 `{image}` 이미지를 내려받지 못했어요. 이름과 태그가 맞다면 `--with-registry-auth`로 로그인 정보를 함께 보내세요.',
      'The nodes could not pull `{image}`. If the name and the tag are right, send your login with `--with-registry-auth`.',
    ),
  },
  {
    rule: 'no-such-image',
    command: /\bservice (?:ps|create|update)\b/,
    output: /(?:Rejected .*|\d+\/\d+: )No such image: (?<image>[\w./:-]+)/,
    message: text(
      '`{image}` 이미지가 레지스트리에 없어요. 태그를 확인해 보세요. 서비스는 그대로 있으니 이미지만 바꾸면 돼요.',
      'The registry has no image `{image}`. Check the tag. The service still exists, so you only need to update its image.',
    ),
  },
  {
    rule: 'image-needs-login',
    command: /\bservice (?:create|update)\b(?!.*--with-registry-auth)/,
    output: /image (?<image>[\w.-]+:\d+\/\S+) could not be accessed on a registry(?![^]*converged)/,
    message: text(
      '레지스트리에서 `{image}` 이미지를 조회하지 못했어요. 이름과 태그가 맞다면 `--with-registry-auth`로 로그인 정보를 함께 보내세요.',
      'Docker could not look up `{image}` in the registry. If the name and the tag are right, send your login with `--with-registry-auth`.',
    ),
  },
  {
    rule: 'image-not-found',
    command: /\bservice (?:create|update)\b/,
    output: /image (?<image>\S+) could not be accessed on a registry(?![^]*converged)/,
    message: text(
      '레지스트리에서 `{image}` 이미지를 찾지 못했어요. 이름과 태그를 확인해 보세요. 서비스는 그대로 있으니 이미지만 바꾸면 돼요.',
      'Docker could not find `{image}` in the registry. Check the name and the tag. The service still exists, so you only need to update its image.',
    ),
  },
  {
    rule: 'stack-data-is-fixed',
    output: /failed to update (?:secret|config) (?<name>[\w.-]+): .*only updates to Labels are allowed/,
    message: text(
      '{name}의 내용은 바꿀 수 없어요. 스택 파일에서 이름을 바꾸면 새로 만들어져요.',
      "You can't change the content of {name}. Give it a new name in the stack file, and a new one is created.",
    ),
  },
  {
    rule: 'data-is-fixed',
    output: /(?:secret|config) (?<name>[\w.-]+) already exists/,
    message: text(
      '{name|이라는/라는} 이름은 이미 있어요. 저장한 내용은 바꿀 수 없으니 새 이름으로 만드세요.',
      "{name} already exists, and its content can't be changed. Create a new one under another name.",
    ),
  },
  {
    rule: 'blank-after-comma',
    command: /, /,
    output: /invalid field '' must be a key=value pair|invalid field: *$/m,
    message: text(
      '쉼표 뒤에 공백이 있어요. 옵션 값은 공백 없이 붙여 쓰세요.',
      'There is a space after the comma. Write the value of the option without spaces.',
    ),
  },
  {
    rule: 'in-use',
    output: /(?:secret|config) '(?<name>[^']+)' is in use by the following services?: (?<holder>\S.*)/,
    message: text(
      '{name|은/는} 서비스 {holder|이/가} 쓰고 있어요. 서비스에서 먼저 빼야 지울 수 있어요.',
      '{name} is in use by {holder}. Take it out of the service first.',
    ),
  },
  {
    rule: 'not-attachable',
    output: /network (?<name>[\w.-]+) not manually attachable/,
    message: text(
      '{name} 네트워크에는 서비스만 연결할 수 있어요. `--attachable`로 만든 오버레이를 쓰세요.',
      'Only services can use {name}. For a container, use an overlay created with `--attachable`.',
    ),
  },
  {
    rule: 'volume-flag',
    command: /service create\b.* -v /,
    message: text('서비스에는 `-v` 대신 `--mount`를 써요.', 'Services use `--mount` instead of `-v`.'),
  },
  {
    rule: 'in-background',
    output: /Operation continuing in background/,
    message: text(
      'Ctrl-C를 눌러도 화면에서 기다리는 것만 멈춰요. 스웜은 작업을 계속해요.',
      'Ctrl-C only stops the waiting. The swarm carries on with the work.',
    ),
  },
];

/** Rules that explain a problem of the swarm, not of the command. In a challenge, the learner has to find those. */
const causes: ReadonlySet<string> = new Set([
  ...schedulingRules.map(({ rule }) => rule).filter((rule) => rule !== 'bracket-cut'),
  'no-such-image',
  'image-not-pulled',
  'image-misspelt',
  'not-published',
]);

export const tellsCause = ({ rule }: Diagnosis): boolean => causes.has(rule);

/**
 * Explains why a command failed; undefined when no rule matches.
 * @param view the lab after the command: some rules need it to find out what the learner meant
 */
export function diagnose(ran: FinishedCommand, view?: View): Diagnosis | undefined {
  const situation = { ...ran, output: presentRows(ran.output), view };
  for (const { rule, message, values, ...patterns } of rules) {
    const onCommand = patterns.command?.exec(situation.command);
    const onOutput = patterns.output?.exec(situation.output);
    if ((patterns.command && !onCommand) || (patterns.output && !onOutput)) continue;
    const groups = { ...onCommand?.groups, ...onOutput?.groups };
    const filled = values ? values(groups, situation) : groups;
    if (filled) return { rule, message: say(message, filled) };
  }
  return undefined;
}

/** The messages of all rules, for tests of their wording. */
export const diagnosisMessages: readonly Text[] = rules.map((rule) => rule.message);
