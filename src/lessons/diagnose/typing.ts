import type { Rule } from './diagnosis.ts';
import { latinKeys } from '../../text/keyboard.ts';
import { nearest } from '../../text/nearest.ts';
import { serviceLine } from './service-verbs.ts';

/* Explains mistakes in typing and pasting: the line differs from the one that the learner meant. */

/** Words after `docker` that the course and its learners use. */
const commands = (
  'service node swarm stack secret config network volume container image create inspect logs list update scale rollback ' +
  'deploy services demote promote init join join-token leave unlock prune exec pull push build stop start restart rm ls ps'
).split(' ');

/** Options that learners type most. */
const options = (
  'name replicas publish mount network constraint mode env image label secret config limit-memory reserve-memory user ' +
  'update-delay update-parallelism update-order update-failure-action restart-condition detach force filter format quiet ' +
  'advertise-addr token availability role driver subnet attachable publish-add publish-rm env-add env-rm compose-file ' +
  'pretty no-trunc follow tail since all rotate autolock force-new-cluster placement-pref endpoint-mode hostname ' +
  'constraint-add constraint-rm secret-add secret-rm config-add config-rm network-add network-rm mount-add mount-rm ' +
  'label-add label-rm health-cmd health-interval health-timeout health-retries health-start-period no-healthcheck ' +
  'limit-cpu reserve-cpu replicas-max-per-node restart-delay restart-max-attempts stop-grace-period update-monitor ' +
  'update-max-failure-ratio rollback with-registry-auth prune resolve-image'
).split(' ');

const promptMessage = {
  ko: '맨 앞의 `$`나 `#` 기호는 프롬프트예요. 그 뒤의 명령만 입력하세요.',
  en: "The leading `$` or `#` is the shell's prompt. Type only what comes after it.",
};

/** Commands that people type without their group. */
const verbsOf: Readonly<Record<string, readonly string[]>> = {
  service: ['ls', 'scale', 'rollback'],
  node: ['promote', 'demote'],
  stack: ['deploy'],
  swarm: ['init', 'join', 'leave', 'unlock'],
};

/** Options of `service create` that `service update` splits into two. */
const split = 'publish env mount network secret config constraint label host group placement-pref container-label';
const shortOptions: Readonly<Record<string, string>> = { p: 'publish', e: 'env', l: 'label' };

export const typingRules: readonly Rule[] = [
  {
    rule: 'full-width',
    // Within quotes, such characters are usually meant. A Japanese keyboard types the long vowel mark for a hyphen.
    command: /^(?<line>[^'"`]*(?:[\u3000\uff01-\uff5e]|[ -~]ー)[^'"`]*)(?<rest>.*)/,
    output: /not found|invalid|unknown|no such|error|usage:/i,
    values: ({ line = '', rest }) => ({
      typed: `\`${line.normalize('NFKC').replace(/(?<=[ -~]ー*)ー/g, '-')}${rest ? '…' : ''}\``,
    }),
    message: {
      ko: '명령에 전각 문자가 들어 있어요. 반각으로 바꾼 뒤 {typed}처럼 입력하세요.',
      en: 'This line has full-width characters. Switch your keyboard to half-width input, and type {typed}.',
    },
  },
  {
    rule: 'prompt-pasted',
    output: /(?:^|\s)(?:\$|[\w-]+@[\w.-]+:\S*[#$]): command not found/,
    message: promptMessage,
  },
  { rule: 'prompt-pasted', command: /^[#$>] *(?:sudo |docker |curl )/, message: promptMessage },
  {
    rule: 'semicolon-for-colon',
    command: / (?:-p|--publish(?:-add)?)[ =](?<published>\d+);(?<target>\d+)\b/,
    values: ({ published = '', target = '' }) => ({ typed: `\`${published}:${target}\`` }),
    message: {
      ko: '세미콜론(`;`)을 쓰면 명령이 거기서 끝나요. 두 포트는 {typed}처럼 콜론으로 이어 쓰세요.',
      en: 'A semicolon ends the command. Join the two ports with a colon: {typed}.',
    },
  },
  {
    rule: 'line-split',
    // An option, a join token, an image with its tag, an address with its port, or an operator of the shell.
    command: /^(?<start>--?[a-z][\w-]*|SWMTKN|[\w][\w./:-]*:\w[\w.-]*(?= |$)|&&?|\|\|?)/,
    output: /^-?bash: .*(?:command not found|No such file or directory|syntax error near unexpected token)/m,
    values: ({ start = '' }) => ({ typed: `\`${start}\`` }),
    message: {
      ko: '{typed} 부분은 앞 명령에 이어지는 내용 같아요. 화면에서 줄이 바뀌어 보여도 명령은 한 줄이니, 끝까지 입력한 뒤 Enter를 누르세요.',
      en: '{typed} looks like the rest of the previous command. A command that wraps on screen is still one line, so type all of it before you press Enter.',
    },
  },
  {
    rule: 'line-unfinished',
    command: /(?:^| )(?<last>[<>]|--?[a-z][\w-]*)$/,
    output: /flag needs an argument: |syntax error near unexpected token `newline'/,
    values: ({ last = '' }) => ({ typed: `\`${last}\`` }),
    message: {
      ko: '{typed} 뒤에 올 내용이 빠졌어요. 화면에서 줄이 바뀌어 보여도 명령은 한 줄이니, 끝까지 입력한 뒤 Enter를 누르세요.',
      en: 'Something is missing after {typed}. A command that wraps on screen is still one line, so type all of it before you press Enter.',
    },
  },
  {
    rule: 'docker-missing',
    command: /^(?:sudo )?(?<line>(?:service|swarm|node|stack|network|volume|secret|config) [a-z-]+)/,
    output: /command not found|unrecognized service|^Usage: service|Cannot find module/m,
    values: ({ line = '' }) => ({ typed: `\`docker ${line}\`` }),
    message: {
      ko: '앞에 `docker`가 빠졌어요. {typed}처럼 쓰세요.',
      en: 'The command needs `docker` in front: {typed}.',
    },
  },
  {
    rule: 'hangul',
    command: /^(?:docker (?:[a-z]+ )?)?(?<hangul>[ㄱ-ㅣ가-힣]\S*)/,
    values: ({ hangul = '' }) => ({ typed: `\`${latinKeys(hangul)}\`` }),
    message: {
      ko: '한글 자판으로 입력한 것 같아요. {typed|을/를} 입력하려던 건가요?',
      en: 'Is your keyboard set to Korean? This looks like {typed}.',
    },
  },
  {
    rule: 'help',
    command: /^(?:help|man|도움말)\b/,
    message: {
      ko: '`docker --help`를 실행하면 Docker 명령이 나와요. 수업에서는 목표 아래에 힌트도 있어요.',
      en: "`docker --help` lists Docker's commands. In a lesson, you'll also find hints below the goal.",
    },
  },
  {
    rule: 'quotes-missing',
    command: /`|[^$]\(/,
    output: /syntax error near unexpected token|: command not found/,
    message: {
      ko: "괄호나 백틱이 있는 값은 작은따옴표(`'`)로 감싸세요. 그러지 않으면 셸이 명령으로 읽어요.",
      en: "Put single quotes (`'`) around a value that contains parentheses or backticks, or the shell will try to run it.",
    },
  },
  {
    rule: 'docker-misspelt',
    output: /(?<wrong>[^\s:]+): command not found/,
    values: ({ wrong = '' }) => (nearest(wrong, ['docker']) ? { wrong } : undefined),
    message: {
      ko: '`{wrong}` 명령은 없어요. `docker`를 입력하려던 건가요?',
      en: "`{wrong}` isn't a command. Did you mean `docker`?",
    },
  },
  {
    rule: 'no-such-verb',
    command: /\bservice [a-z]+ +(?<name>[a-z][\w.-]*)?/,
    output: /unknown command: docker service (?<wrong>[a-z]+)/,
    values: ({ name, wrong = '' }, { view }) => {
      const meant = serviceLine(wrong, name, view);
      return meant === undefined ? undefined : { wrong, meant };
    },
    message: {
      ko: '서비스에는 `{wrong}` 명령이 없어요. 대신 {meant|을/를} 쓰세요.',
      en: "There's no `{wrong}` command for services. Try {meant} instead.",
    },
  },
  {
    rule: 'group-missing',
    output: /unknown command: docker (?<wrong>[a-z]+)$/m,
    values: ({ wrong = '' }) => {
      const group = Object.keys(verbsOf).find((each) => verbsOf[each]!.includes(wrong));
      return group === undefined ? undefined : { typed: `\`docker ${group} ${wrong}\`` };
    },
    message: {
      ko: '전체 명령은 {typed|이에요/예요}.',
      en: 'The full command is {typed}.',
    },
  },
  {
    rule: 'command-misspelt',
    output: /unknown command: (?<before>docker(?: [\w-]+)*) (?<wrong>[\w-]+)$/m,
    values: ({ before = '', wrong = '' }) => {
      // `docker services` is no command, though `docker stack services` is one.
      const meant = nearest(
        wrong,
        commands.filter((each) => each !== wrong),
      );
      return meant === undefined ? undefined : { typed: `\`${before} ${wrong}\``, meant: `\`${before} ${meant}\`` };
    },
    message: {
      ko: '{typed} 명령은 없어요. {meant|을/를} 입력하려던 건가요?',
      en: "{typed} isn't a command. Did you mean {meant}?",
    },
  },
  {
    rule: 'update-adds',
    docker: ['service update'],
    output: /unknown flag: --(?<name>[\w-]+)$|unknown shorthand flag: '(?<short>\w)' in -\w(?: |$)/m,
    values: ({ name = '', short = '' }) => {
      const option = shortOptions[short] ?? name;
      return split.split(' ').includes(option) ? { name: option } : undefined;
    },
    message: {
      ko: '이미 있는 서비스를 바꿀 때는 `--{name}-add`나 `--{name}-rm`을 써요.',
      en: 'To change an existing service, use `--{name}-add` or `--{name}-rm`.',
    },
  },
  {
    rule: 'single-hyphen',
    output: /unknown shorthand flag: '\w' in -(?<name>[a-z][\w-]{2,})/,
    values: ({ name = '' }) => (options.includes(name) ? { name } : undefined),
    message: {
      ko: '`{name}` 앞에는 하이픈이 두 개예요. `--{name}`처럼 쓰세요.',
      en: '`{name}` needs two hyphens: `--{name}`.',
    },
  },
  {
    rule: 'not-a-number',
    output:
      /invalid argument "(?<have>[^"]*)" for "[^"]*" flag: strconv\.Parse(?:Ui|I)nt|invalid replicas value (?<wrong>\S+):/,
    values: ({ have, wrong }) => ({ have: `\`${have ?? wrong ?? ''}\`` }),
    message: {
      ko: '{have} 자리에는 0 이상의 정수를 쓰세요.',
      en: 'Replace {have} with a whole number, 0 or greater.',
    },
  },
  {
    rule: 'option-misspelt',
    output: /unknown flag: --(?<wrong>[\w-]+)$/m,
    values: ({ wrong = '' }) => {
      const meant = nearest(wrong, options);
      return meant === undefined || meant === wrong ? undefined : { wrong, meant: `\`--${meant}\`` };
    },
    message: {
      ko: '`--{wrong}` 옵션은 없어요. {meant|을/를} 입력하려던 건가요?',
      en: "There's no `--{wrong}` option. Did you mean {meant}?",
    },
  },
  {
    rule: 'variable-in-lowercase',
    docker: ['run', 'service create'],
    command: / (?:-e|--env)[ =](?<wrong>(?:postgres|mysql|mariadb)_[a-z_]*password)=/,
    values: ({ wrong = '' }) => ({ typed: `\`${wrong.toUpperCase()}\`` }),
    message: {
      ko: '환경 변수는 대소문자를 구분해요. 이 이미지는 {typed|을/를} 읽어요.',
      en: 'Environment variables are case-sensitive, and this image reads {typed}.',
    },
  },
  {
    rule: 'curly-quotes',
    docker: [],
    command: /[“”‘’]/,
    message: {
      ko: '명령에 둥근따옴표(“ ”)가 있어요. 셸은 곧은따옴표(`"`, `\'`)만 따옴표로 읽어요.',
      en: 'This command contains curly quotes (“ ”). The shell only understands straight ones: `"` and `\'`.',
    },
  },
  {
    rule: 'long-dash',
    docker: [],
    command: / -?[–—]-?(?<name>[a-z][\w-]*)/,
    message: {
      ko: '`{name}` 앞에 긴 줄표가 있어요. `--{name}`처럼 하이픈 두 개를 쓰세요.',
      en: "There's a long dash before `{name}`. Type two hyphens instead: `--{name}`.",
    },
  },
  {
    rule: 'backslash-within-line',
    docker: [],
    command: /\\ +-/,
    message: {
      ko: '`\\`는 줄 맨 끝에서만 다음 줄로 이어 줘요. 한 줄에 쓸 때는 지우세요.',
      en: "A `\\` only continues a command when it's the last character on the line. If you type everything on one line, leave it out.",
    },
  },
];
