import type { Chain } from '../../lab/why/types.ts';
import { text } from '../../i18n/text.ts';
import type { Rule } from './diagnosis.ts';
import { imageMeant } from './nearest-image.ts';
import { taskErrors } from '../../lab/rules/task-errors.ts';

/* Explains why a service didn't get its image. Its error is cut off, or only says `No such image`, so the lab is asked. */

/** The tips for each reason that a node records. */
export const pullTips = {
  missing: {
    rule: 'no-such-image',
    message: text(
      '`{image}` 이미지가 레지스트리에 없어요. 이름과 태그를 확인해 보세요. 서비스는 그대로 있으니 이미지만 바꾸면 돼요.',
      "`{image}` isn't in the registry, so check the name and tag. The service still exists, and you only need to update its image.",
    ),
  },
  login: {
    rule: 'image-not-pulled',
    message: text(
      '`{image}` 이미지를 내려받으려면 로그인이 필요해요. `docker login`만으로는 노드에 로그인 정보가 가지 않으니, 로그인한 뒤 `--with-registry-auth`를 붙여 다시 배포하거나 업데이트하세요.',
      "The nodes need a login to pull `{image}`. Once you're logged in, deploy or update again with `--with-registry-auth`, because `docker login` alone doesn't give them your credentials.",
    ),
  },
  other: {
    rule: 'pull-failed',
    message: text(
      '{host}에서 `{image}` 이미지를 내려받지 못했어요: `{what}`',
      "{host} couldn't pull `{image}`: `{what}`",
    ),
  },
};

/** The failed pull in an answer about a task, unless it belongs to a service that the task depends on. */
export function failedPull(chain: Chain | undefined) {
  const event = chain?.events.findLast(({ kind }) => kind === 'agent.no-image' || kind === 'agent.no-login');
  if (!event || event.facts['service'] !== chain?.question.facts['service']) return undefined;
  const { image, host, reason } = event.facts as { image: string; host: string; reason: keyof typeof pullTips };
  return { reason, image, host, what: event.quote ?? '' };
}

const pullError = taskErrors['no-image'];

/** What precedes the image's name where a task's error shows that its pull failed. */
export const beforeRejectedImage = [
  // In a list of tasks, the error may be cut off before the name, but the row has it in its IMAGE column.
  ` (?=\\S+ +\\S+ +\\w+ +Rejected .*"(?:${pullError.source}))`,
  /(?:Rejected .*|\d+\/\d+: )(?:No such image: |pull access denied for |manifest for |failed to resolve reference "(?:docker\.io\/(?:library\/)?)?)/
    .source,
].join('|');

/** A task's error, or the client's warning before any node has tried. */
const noImage = {
  docker: ['service ps', 'service create', 'service update', 'stack ps', 'stack deploy'],
  output: new RegExp(
    `(?:${beforeRejectedImage}|image (?=\\S+ could not be accessed on a registry(?![^]*converged)))(?<image>[\\w./:-]+)`,
  ),
};

const question: Rule['question'] = ({ image = '' }, { command, output, view }) => {
  const words = new Set(`${command} ${output}`.split(/[\s=]/));
  const task = Object.values(view?.swarm?.tasks ?? {})
    .filter((each) => each.state === 'rejected' && each.image.startsWith(image))
    .sort((a, b) => b.createdAt - a.createdAt)
    .find(({ id, upToDate, serviceName }) => output.includes(id.slice(0, 12)) || (upToDate && words.has(serviceName)));
  return task && { about: 'task', id: task.id };
};

const warning = ({ source }: RegExp): RegExp =>
  new RegExp(`image (?<image>${source}) could not be accessed on a registry(?![^]*(?:converged|${pullError.source}))`);

const eitherCause = text(
  '레지스트리에서 `{image}` 이미지를 가져오지 못했어요. 이름과 태그를 확인해 보세요. 비공개 이미지라면 `docker login`과 `--with-registry-auth`가 둘 다 필요해요.',
  "Docker couldn't get `{image}` from the registry, so check the name and tag. A private image needs both `docker login` and `--with-registry-auth`.",
);

/** Client 29 doesn't warn about the image of an update, and may stop before it has shown the task's error. */
const pausedUpdate: Pick<Rule, 'docker' | 'output' | 'question'> = {
  docker: ['service update'],
  output: /update paused due to failure or early termination of task (?<id>\w+)/,
  question: ({ id = '' }, { view }) =>
    view?.swarm?.tasks[id]?.state === 'rejected' ? { about: 'task', id } : undefined,
};

export const imageRules: readonly Rule[] = [
  ...[{ ...noImage, question }, pausedUpdate].flatMap((symptom) =>
    Object.entries(pullTips).map(([reason, tip]): Rule => ({
      ...tip,
      ...symptom,
      values: (_, { chain }) => (failedPull(chain)?.reason === reason ? failedPull(chain) : undefined),
    })),
  ),
  {
    rule: 'run-image-misspelt',
    docker: ['run', 'pull'],
    output: /pull access denied for (?<wrong>[\w./-]+)/,
    values: ({ wrong = '' }) => {
      const meant = imageMeant(wrong);
      return meant === undefined ? undefined : { wrong, meant };
    },
    message: text(
      '{wrong} 이미지는 없어요. {meant|을/를} 쓰려던 건가요?',
      "There's no image called {wrong}. Did you mean {meant}?",
    ),
  },
  // Courses can refer to tips by name, so the client's warning keeps its own two.
  { rule: 'image-needs-login', ...noImage, output: warning(/[\w-]+[.:][\w.:-]+\/\S+/), message: eitherCause },
  { rule: 'image-not-found', ...noImage, output: warning(/\S+/), message: eitherCause },
  { rule: 'no-such-image', ...noImage, message: eitherCause },
];
