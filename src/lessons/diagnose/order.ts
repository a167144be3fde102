import { dockerCommand } from './command-line.ts';
import type { Rule } from './diagnosis.ts';
import { knownImage } from './nearest-image.ts';
import { say, type Text } from '../../i18n/text.ts';

/* Explains commands whose words are in the wrong order, or incomplete. */

const text = (ko: string, en: string): Text => ({ ko, en });

/** Docker's own options: after the image, Docker passes them to the container. */
const ofDocker =
  /^(-[pd]|--(name|replicas|publish|network|mount|mode|constraint|detach|env|secret|config|(update|health|limit|reserve)-\w+)(=.*)?)$/;

/**
 * The word that Docker takes for the image in a command that starts containers: the first one that belongs to no
 * option.
 */
function imageIn(command: string): { image: string; before: string; after: readonly string[] } | undefined {
  const typed = dockerCommand(command);
  const [at] = typed?.arguments ?? [];
  if (!typed || at === undefined || !/^(service create|run|create)$/.test(typed.name)) return undefined;
  const { words } = typed;
  return { image: words[at]!, before: words.slice(0, at).join(' '), after: words.slice(at + 1) };
}

/** Finds a word that Docker takes for the image, although a known image follows it. */
function takenForImage(command: string): { wrong: string; before: string; meant: string } | undefined {
  const { image = '', before = '', after = [] } = imageIn(command) ?? {};
  const meant = after.find((word) => knownImage(word));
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
    values: (_, { command }) => {
      const taken = takenForImage(command);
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
    values: (_, { command }) => takenForImage(command),
    message: text(
      '{wrong} 앞에 공백이 있어서 Docker는 이것을 이미지로 읽었어요. 옵션 값은 공백 없이 붙여 쓰세요.',
      "Docker read {wrong} as the image because of the space before it. Write the option's value without spaces.",
    ),
  },
  {
    rule: 'option-after-image',
    values: (_, { command }) => {
      const { image = '', after = [] } = imageIn(command) ?? {};
      return ofDocker.test(after[0] ?? '') ? { image, wrong: `\`${after[0]}\`` } : undefined;
    },
    message: text(
      '{wrong|은/는} 이미지 이름 앞에 쓰세요. {image} 뒤에 쓴 것은 컨테이너가 실행할 명령이 돼요.',
      "Put {wrong} before the image. Anything after {image} becomes the container's command.",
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
    command: /\bservice (?:create|update)\b(?!.*--log-driver).*--log-opt\b/,
    message: text(
      '`--log-opt`는 `--log-driver`와 함께 써야 적용돼요. 기본 드라이버라면 `--log-driver json-file`을 붙이세요.',
      '`--log-opt` has no effect without `--log-driver`. For the default driver, add `--log-driver json-file`.',
    ),
  },
  {
    rule: 'image-without-option',
    command: /\bservice update\b(?!.*--image)/,
    output: /requires 1 argument/,
    values: (_, { command }) => {
      const { words = [], arguments: found = [] } = dockerCommand(command) ?? {};
      const image = found.map((at) => words[at]!).find((word) => knownImage(word));
      return image === undefined ? undefined : { meant: `\`--image ${image}\`` };
    },
    message: text('새 이미지는 {meant|으로/로} 지정하세요.', 'Pass the new image as {meant}.'),
  },
  {
    rule: 'swapped',
    command:
      /\b(?:service update\b.*--image[ =](?<service>[\w-]+) (?<image>\S+)|node update\b.*--label-add[ =](?<node>[\w-]+) (?<label>\S+))$/,
    output: /\w+ \S+ not found/,
    values: ({ service, image = '', node, label }) => {
      if (node !== undefined) return { typed: `\`docker node update --label-add ${label} ${node}\`` };
      return knownImage(image) ? { typed: `\`docker service update --image ${image} ${service}\`` } : undefined;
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
    values: ({ wrong = '' }, { command }) => {
      const { words = [], arguments: [at = -1] = [] } = dockerCommand(command) ?? {};
      const [kind] = /^node/.exec(wrong) ?? ['service'];
      return /^\w/.test(words[at] ?? '')
        ? { wrong: `\`docker ${wrong}\``, typed: `\`docker ${kind} ps ${words[at]}\`` }
        : undefined;
    },
    message: text(
      '{wrong} 뒤에는 이름을 쓸 수 없어요. 태스크를 보려면 {typed|을/를} 실행하세요.',
      "{wrong} doesn't take a name. To see its tasks, run {typed}.",
    ),
  },
  {
    rule: 'name-missing',
    output: /requires (?:at least |exactly )?1 argument[^]*?Usage: +docker [a-z -]+(?:\[OPTIONS\] )?(?<what>[A-Z:]+)/,
    values: ({ what = '' }, { command }) => {
      const noun = nouns[what];
      return noun && dockerCommand(command)?.arguments.length === 0 ? { what: noun } : undefined;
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
  for (const { command: pattern = /^/, output, values, message } of orderRules) {
    const match = output ? null : pattern.exec(command);
    const found = match && values?.({ ...match.groups }, { command, host: '', output: '' });
    if (found) return say(message, found);
  }
  return undefined;
}
