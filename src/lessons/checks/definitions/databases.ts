import { text } from '../../../i18n/text.ts';
import type { View } from '../../../lab/index.ts';
import { defineCheck } from '../define.ts';
import { met, sentence, unmet } from '../predicate.ts';
import { runningTasks } from '../shared/lookup.ts';
import { countLines, listTasks } from '../shared/real-swarm.ts';
import { withService } from '../shared/sentences.ts';

/* Checks on a PostgreSQL service, such as the voting app's. They read the files of the emulated server from its volume. */

const dataFolder = '/var/lib/postgresql/data';

/** The content of a database file; undefined if it doesn't exist, or is too big for the view. */
function onDisk(now: View, service: string, name: string): string | undefined {
  const container = now.containers[runningTasks(now, service)[0]?.containerId ?? ''];
  const volume = container?.mounts.find(({ Destination }) => Destination === dataFolder)?.Name ?? '';
  return now.hosts[container?.host ?? '']?.volumeFiles[`${volume}/${name}`];
}

interface Databases {
  readonly postgres?: { readonly votes?: { readonly rows: readonly unknown[] } };
}

/** The number of stored votes; undefined if no database runs, and Infinity if its file is too big for the view. */
function countVotes(now: View, service: string): number | undefined {
  const content = onDisk(now, service, 'base/databases.json');
  if (content !== undefined) return (JSON.parse(content) as Databases).postgres?.votes?.rows.length ?? 0;
  return onDisk(now, service, 'PG_VERSION') === undefined ? undefined : Infinity;
}

export const databaseVotes = defineCheck('database.votes', {
  description: 'The `votes` table has this many rows.',
  value: (is) => is.minimum,
  goals: {
    oneVote: text('{service}에 표가 저장됨', 'A vote is stored in {service}'),
    votes: text('{service}에 표가 {n}개 이상 저장됨', '{n} votes are stored in {service}'),
  },
  messages: {
    votes: text(
      '{service}에 저장된 표가 {have}개예요. {n}개가 필요해요.',
      '{service} holds {have} {have|vote|votes}, and you need {n}.',
    ),
    noVotes: text('{service}에 저장된 표가 아직 없어요.', 'No vote is stored in {service} yet.'),
  },
  create: ({ goals, messages }, service, n) => ({
    goal: sentence(n === 1 ? goals.oneVote : goals.votes, { service, n }),
    judge: withService(service, (_, now) => {
      const have = countVotes(now, service) ?? 0;
      return have >= n ? met : unmet(have === 0 ? messages.noVotes : messages.votes, { service, have, n });
    }),
    onRealSwarm: countLines(
      `ssh $(${listTasks(service, '{{.Node}}')} | head -1) 'docker exec $(docker ps -q -f name=${service}) psql -U postgres -tAc "SELECT vote FROM votes"'`,
      '.',
      ['>=', n],
    ),
  }),
});

export const votesSurvived = defineCheck('database.votes-survived', {
  description: 'The votes are still there after the container was replaced.',
  value: (is) => is.yes,
  goals: {
    votesSurvive: text(
      '{service}의 컨테이너가 교체돼도 표가 남아 있음',
      "Votes survive when {service}'s container is replaced",
    ),
  },
  messages: {
    notSurvived: text(
      '{service}의 컨테이너가 교체된 뒤에도 표가 남는지 아직 확인하지 못했어요.',
      "No vote has survived the replacement of {service}'s container yet.",
    ),
  },
  create: ({ goals, messages }, service) => ({
    goal: sentence(goals.votesSurvive, { service }),
    begin: () => {
      /** The task that first had votes. */
      let first: string | undefined;
      return ({ now }) => {
        const have = countVotes(now, service);
        const task = runningTasks(now, service)[0]?.id;
        if (have === 0) first = undefined;
        else if (have !== undefined) first ??= task;
        return have === undefined || first === undefined || first === task
          ? unmet(messages.notSurvived, { service })
          : met;
      };
    },
  }),
});

export const databasePassword = defineCheck('database.password', {
  description: 'The database was initialized with this password.',
  value: (is) => is.text,
  goals: {
    password: text(
      '비밀번호 {password|으로/로} {service}에 접속할 수 있음',
      '{service} accepts the password {password}',
    ),
  },
  messages: {
    wrongPassword: text(
      '비밀번호 {want|으로/로} {service}에 접속할 수 없어요.',
      "{service} doesn't accept the password {want}.",
    ),
  },
  create: ({ goals, messages }, service, password) => ({
    goal: sentence(goals.password, { service, password }),
    judge: withService(service, (_, now) => {
      const accounts = JSON.parse(onDisk(now, service, 'accounts.json') ?? '{}') as Readonly<Record<string, string>>;
      return Object.values(accounts).includes(password)
        ? met
        : unmet(messages.wrongPassword, { service, want: password });
    }),
  }),
});
