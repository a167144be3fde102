import type { DockerCommand } from '../../shell/docker.ts';
import { firstDiagnosis, type Rule } from './diagnosis.ts';
import { knownImage } from './nearest-image.ts';
import { text, type Text } from '../../i18n/text.ts';

/* Explains commands whose words are in the wrong order, or incomplete. */

/** Docker's own options: after the image, Docker passes them to the container. */
const ofDocker =
  /^(-[pd]|--(name|replicas|publish|network|mount|mode|constraint|detach|env|secret|config|(update|health|limit|reserve)-\w+)(=.*)?)$/;

/** In these, Docker takes the first word that belongs to no option for the image. */
const starters = ['service create', 'run', 'create'];

/** Finds a word that Docker takes for the image, although a known image follows it. */
function takenForImage({ words, operands: [image = ''], process }: DockerCommand) {
  const meant = process.find((word) => knownImage(word));
  const before = words.slice(0, -process.length - 1).join(' ');
  return meant === undefined || knownImage(image) ? undefined : { wrong: image, before, meant };
}

/** Explanations of the words in capitals in Docker's usage lines. */
const nouns: Readonly<Record<string, Text>> = {
  SERVICE: text('서비스 이름', 'a service name'),
  NODE: text('노드 이름', 'a node name'),
  NETWORK: text('네트워크 이름', 'a network name'),
  SECRET: text('시크릿 이름', 'a secret name'),
  CONFIG: text('컨피그 이름', 'a config name'),
  STACK: text('스택 이름', 'a stack name'),
  CONTAINER: text('컨테이너 이름', 'a container name'),
  IMAGE: text('이미지 이름', 'an image name'),
  VOLUME: text('볼륨 이름', 'a volume name'),
  PATH: text('`Dockerfile`이 있는 폴더(보통 `.`)', 'the folder that contains the `Dockerfile` (usually `.`)'),
  'HOST:PORT': text('매니저의 주소', "a manager's address"),
};

export const orderRules: readonly Rule[] = [
  {
    rule: 'name-as-image',
    docker: starters,
    values: (_, { docker }) => {
      const taken = takenForImage(docker!);
      return taken && /^$|(?:^| )-\S*$|--name[ =]\S+$/.test(taken.before) ? taken : undefined;
    },
    message: text(
      'Docker는 {wrong|을/를} 이미지로 읽었어요. 이름은 `--name` 뒤에 공백 없이 쓰고, {meant|은/는} 맨 끝에 쓰세요.',
      'Docker read {wrong} as the image. Put the name after `--name`, without spaces, and put {meant} last.',
    ),
  },
  {
    rule: 'blank-in-value',
    command: /^(?!.*, )/,
    docker: starters,
    values: (_, { docker }) => takenForImage(docker!),
    message: text(
      '앞에 공백이 있어서 Docker가 {wrong|을/를} 이미지 이름으로 읽었어요. 옵션 값은 공백 없이 붙여 쓰세요.',
      "Docker read {wrong} as the image because of the space before it. Write the option's value without spaces.",
    ),
  },
  {
    rule: 'option-after-image',
    docker: starters,
    values: (_, { docker, output }) => {
      const [image = '', next = ''] = [...docker!.operands, ...docker!.process];
      // An image's entrypoint may have options such as `-e` of its own, but then the container starts.
      const isProgram = next.startsWith('-') && output.includes(`exec: "${next}"`);
      return isProgram || ofDocker.test(next) ? { image, wrong: `\`${next}\`` } : undefined;
    },
    message: text(
      '{wrong|은/는} 이미지 이름 앞에 쓰세요. {image} 뒤에 쓴 것은 컨테이너가 실행할 명령이 돼요.',
      "Put {wrong} before the image. Anything after {image} becomes the container's command.",
    ),
  },
  {
    rule: 'tag-as-command',
    docker: starters,
    values: (_, { docker }) => {
      const [image = '', tag = ''] = [...docker!.operands, ...docker!.process];
      const isTag = knownImage(image) && !image.includes(':') && /^(?:latest|v?\d+(?:\.\d+)*(?:-[\w.]+)?)$/.test(tag);
      return isTag ? { wrong: `\`${tag}\``, meant: `\`${image}:${tag}\`` } : undefined;
    },
    message: text(
      'Docker는 {wrong|을/를} 컨테이너가 실행할 명령으로 읽었어요. 이미지와 태그는 {meant}처럼 콜론으로 이어 쓰세요.',
      "Docker read {wrong} as the container's command. Join the image and its tag with a colon: {meant}.",
    ),
  },
  {
    rule: 'blank-in-image',
    command: /--image[ =](?<image>[\w./-]+):? +(?<tag>\d[\w.-]*) /,
    output: /requires 1 argument/,
    values: ({ image = '', tag = '' }) => ({ image, meant: `\`${image}:${tag}\`` }),
    message: text(
      '이미지 이름과 태그는 {meant}처럼 콜론으로 붙여 쓰세요.',
      'Join the image and its tag with a colon and no space: {meant}.',
    ),
  },
  {
    rule: 'driver-missing',
    docker: ['service create', 'service update'],
    values: (_, { docker }) => (docker!.has('--log-opt') && !docker!.has('--log-driver') ? {} : undefined),
    message: text(
      '`--log-opt`는 `--log-driver`와 함께 써야 적용돼요. 기본 드라이버라면 `--log-driver json-file`을 붙이세요.',
      '`--log-opt` has no effect without `--log-driver`. For the default driver, add `--log-driver json-file`.',
    ),
  },
  {
    rule: 'image-without-option',
    docker: ['service update'],
    output: /requires 1 argument/,
    values: (_, { docker }) => {
      const image = docker!.has('--image') ? undefined : docker!.operands.find((word) => knownImage(word));
      return image === undefined ? undefined : { meant: `\`--image ${image}\`` };
    },
    message: text('새 이미지는 {meant|으로/로} 지정하세요.', 'Pass the new image as {meant}.'),
  },
  {
    rule: 'swapped',
    docker: ['service update', 'node update'],
    output: /\w+ \S+ not found/,
    values: (_, { docker }) => {
      const { name, operands, words, value } = docker!;
      const flag = name === 'node update' ? '--label-add' : '--image';
      const [given = '', last = ''] = [value(flag), operands[0]];
      const isSwapped =
        /^[\w-]+$/.test(given) && !!words.at(-2)?.endsWith(given) && (flag !== '--image' || knownImage(last));
      return isSwapped ? { typed: `\`docker ${name} ${flag} ${last} ${given}\`` } : undefined;
    },
    message: text(
      '마지막 두 값의 순서가 바뀌었어요. {typed}처럼 쓰세요.',
      'The last two arguments are in the wrong order. Try {typed}.',
    ),
  },
  {
    rule: 'one-file-per-option',
    command:
      /\bstack (?:deploy|up|config)\b.* (?:-c|--compose-file)[ =](?<files>\S+\.ya?ml(?:,? +[\w./~][^\s,]*\.ya?ml)+)/,
    values: ({ files = '' }) => ({ typed: `\`-c ${files.split(/,? +/).join(' -c ')}\`` }),
    message: text('파일마다 `-c`를 따로 붙여야 해요. {typed}처럼 쓰세요.', 'Each file needs its own `-c`: {typed}.'),
  },
  {
    rule: 'takes-no-name',
    output: /'docker (?<wrong>(?:service |node )?(?:ps|ls))' accepts no arguments/,
    docker: ['ps', 'service ls', 'node ls'],
    values: ({ wrong = '' }, { docker }) => {
      const [name = ''] = docker!.operands;
      const [kind] = /^node/.exec(wrong) ?? ['service'];
      return /^\w/.test(name) ? { wrong: `\`docker ${wrong}\``, typed: `\`docker ${kind} ps ${name}\`` } : undefined;
    },
    message: text(
      '{wrong} 뒤에는 이름을 쓸 수 없어요. 태스크를 보려면 {typed|을/를} 실행하세요.',
      "{wrong} doesn't take a name. To see its tasks, run {typed}.",
    ),
  },
  {
    rule: 'name-missing',
    output: /requires (?:at least |exactly )?1 argument[^]*?Usage: +docker [a-z -]+(?:\[OPTIONS\] )?(?<what>[A-Z:]+)/,
    docker: [],
    values: ({ what = '' }, { docker }) => {
      const noun = nouns[what];
      return noun && docker!.operands.length === 0 ? { what: noun } : undefined;
    },
    message: text('명령 끝에 {what|이/가} 빠졌어요.', 'The command needs {what} at the end.'),
  },
  {
    rule: 'scale-form',
    command: /\bservice scale (?:(?<name>[a-z][\w-]*)[ :=]*(?<n>\d+)?|(?<first>\d+) (?<last>[a-z][\w-]*))/,
    output: /invalid scale specifier/,
    values: ({ name, n, first, last }) => ({
      typed: `\`docker service scale ${name ?? last ?? ''}=${n ?? first ?? '3'}\``,
    }),
    message: text(
      '이름과 개수는 공백 없이 `=`로 연결해서 {typed}처럼 쓰세요.',
      'Join the name and the number with `=` and no spaces: {typed}.',
    ),
  },
];

/** What is wrong with the order of a command's words, as far as the command alone tells. */
export function wrongOrder(command: string): Text | undefined {
  // A missing driver is no reason for a service to fail.
  const slips = orderRules.filter(({ rule, output }) => !output && rule !== 'driver-missing');
  return firstDiagnosis(slips, { command, host: '', output: '' })?.message;
}
