import type { View } from '../../lab/index.ts';
import { runningTasks, serviceNamed } from './lookup.ts';
import { messages } from './messages.ts';
import { met, stateless, unmet, type Predicate } from './predicate.ts';

/* Checks on the voting app's database, whose files are read from the volume of the emulated postgres. */

const folder = '/var/lib/postgresql/data';

/** The text of a database file; undefined when it does not exist, or is too big for the view. */
function onDisk(now: View, S: string, name: string): string | undefined {
  const container = now.containers[runningTasks(now, S)[0]?.containerId ?? ''];
  const volume = container?.mounts.find(({ Destination }) => Destination === folder)?.Name ?? '';
  return now.hosts[container?.host ?? '']?.volumeFiles[`${volume}/${name}`];
}

interface Databases {
  readonly postgres?: { readonly votes?: { readonly rows: readonly unknown[] } };
}

/** The number of stored votes; undefined when no database runs, Infinity when its file is too big for the view. */
function stored(now: View, S: string): number | undefined {
  const text = onDisk(now, S, 'base/databases.json');
  if (text !== undefined) return (JSON.parse(text) as Databases).postgres?.votes?.rows.length ?? 0;
  return onDisk(now, S, 'PG_VERSION') === undefined ? undefined : Infinity;
}

/** At least `n` votes are stored in the database that the service runs. */
export function votes(S: string, n: number): Predicate {
  return stateless(`votes(${S})>=${n}`, (now) => {
    if (!serviceNamed(now, S)) return unmet(messages.missing, { S });
    const have = stored(now, S) ?? 0;
    return have >= n ? met : unmet(have === 0 ? messages.noVotes : messages.votes, { S, have, n });
  });
}

/** Votes are still stored although the container that stored them was replaced. */
export function outlived(S: string): Predicate {
  return {
    name: `outlived(${S})`,
    begin: () => {
      let first: string | undefined;
      return ({ now }) => {
        const have = stored(now, S);
        const task = runningTasks(now, S)[0]?.id;
        if (have === 0) first = undefined;
        else if (have !== undefined) first ??= task;
        return have === undefined || first === undefined || first === task ? unmet(messages.notOutlived, { S }) : met;
      };
    },
  };
}

/** The database was created with this password. */
export function opens(S: string, password: string): Predicate {
  return stateless(`opens(${S},${password})`, (now) => {
    if (!serviceNamed(now, S)) return unmet(messages.missing, { S });
    const accounts = JSON.parse(onDisk(now, S, 'accounts.json') ?? '{}') as Readonly<Record<string, string>>;
    return Object.values(accounts).includes(password) ? met : unmet(messages.shut, { S, want: password });
  });
}
