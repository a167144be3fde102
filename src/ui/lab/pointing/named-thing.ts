import type { DockerCommand } from '../../../shell/docker.ts';
import type { Thing } from '../map/model/things.ts';
import type { Entry } from './directory.ts';
import { only } from './slot-task.ts';

/* A service, a network and a volume can have the same name, and that can also be an image's, or an ordinary word. */

type Kinds = readonly Thing['kind'][];

/** A word's surroundings. */
export interface Setting {
  /** The rest of its line. */
  readonly before: string;
  readonly after: string;
  /** That of its column, in a table. */
  readonly heading: string | undefined;
  readonly dockers: readonly DockerCommand[];
  readonly isCommand: boolean;
  /** The host whose volumes and containers are meant. */
  readonly host: string | undefined;
  /** The things whose IDs are in its line. */
  readonly identified: readonly Entry[];
  readonly likelyKind: Thing['kind'] | undefined;
}

const kinds = ['service', 'node', 'network', 'volume', 'secret', 'config', 'container'] as const;

/** What the text before a name says about it. */
const leads: readonly (readonly [RegExp, Kinds])[] = [
  ...kinds.map((kind) => [new RegExp(`(?:^|[\\s("]|--)${kind}(?:-add|-rm)?[ =:]{1,2}["']?$`, 'i'), [kind]] as const),
  [/\b(?:source|src)=$/, ['volume', 'secret', 'config']],
  [/(?: -v |\/volumes\/)$/, ['volume']],
  [/\/run\/secrets\/$/, ['secret']],
  [/\btasks\.$/, ['service']],
];

/** The columns that hold no names of things. */
const otherColumns = /^(?:IMAGE|REPOSITORY|TAG|DRIVER|MODE|SCOPE|COMMAND|CREATED|UPDATED|AVAILABILITY)$|STAT(?:E|US)$/;

/** Docker's own networks. */
const usualWords = new Set(['host', 'none', 'bridge']);

/** What a command's operands are, or what it lists. Undefined if that can be anything. */
function subjectOf({ name }: DockerCommand): Kinds | undefined {
  if (name === 'stack services') return ['service'];
  if (/^network (?:dis)?connect$/.test(name)) return ['network', 'container'];
  if (/^(?:inspect|events|info)$|^(?:system|compose|swarm) /.test(name)) return undefined;
  if (/^(?:stack|image|context|buildx) |^(?:images|pull|push|tag|rmi|build)$/.test(name)) return [];
  return [kinds.find((kind) => name.startsWith(`${kind} `)) ?? 'container'];
}

/** The kinds that a word must be of. Undefined if nothing says so. */
function requiredKinds(word: string, { before, heading, dockers, isCommand }: Setting): Kinds | undefined {
  if (otherColumns.test(heading ?? '')) return [];
  if (heading === 'VOLUME NAME') return ['volume'];
  if (heading === 'NODE' || heading === 'HOSTNAME') return ['node'];
  if (isCommand && dockers.some(({ name }) => `docker ${name} `.includes(`${before.split(' ').at(-2)} ${word} `)))
    return [];
  const lead = leads.find(([pattern]) => pattern.test(before));
  if (lead) return lead[1];
  const docker = only(dockers);
  if (!docker) return undefined;
  if (/--name[ =]$/.test(before)) return subjectOf(docker);
  if (docker.operands.some((operand) => operand.split('=')[0] === word)) {
    // The operand of these is an image.
    if (!/^(?:run|(?:service )?create)$/.test(docker.name)) return subjectOf(docker);
    if (isCommand) return [];
  }
  const isListed = /^(?:ps|images|stack services)$| ls$/.test(docker.name) && !isCommand;
  return isListed && (before === '' || /^NAMES?$/.test(heading ?? '')) ? subjectOf(docker) : undefined;
}

/** Whether a word is part of a path or a sentence. */
function isIncidental(word: string, { before, after, isCommand }: Setting): boolean {
  if (/(?:\/\/|"\/)$/.test(before)) return false;
  if (before.endsWith('/') || after.startsWith('/') || usualWords.has(word)) return true;
  if (isCommand) return before === '';
  return /^[a-z]+$/i.test(word) && (/[a-z] $/i.test(before) || /^ [a-z]/i.test(after));
}

/**
 * The thing that a word means. Undefined if it means none, or could mean several.
 * @param entries those that have the word as their name
 */
export function namedThing(word: string, entries: readonly Entry[], setting: Setting): Entry | undefined {
  const { host, dockers, identified, likelyKind } = setting;
  const required = requiredKinds(word, setting) ?? (likelyKind && usualWords.has(word) ? [likelyKind] : undefined);
  if (!required && isIncidental(word, setting)) return undefined;
  const fitting = entries.filter(
    (entry) => (required?.includes(entry.thing.kind) ?? true) && (entry.host ?? host) === (host ?? entry.host),
  );
  const likely = [
    ...identified.filter(({ name }) => name === word).map(({ thing }) => thing.kind),
    likelyKind,
    ...dockers.flatMap((docker) => subjectOf(docker) ?? []),
  ].find((kind) => fitting.some(({ thing }) => thing.kind === kind));
  const left = fitting.filter(({ thing }) => thing.kind === (likely ?? thing.kind));
  const areVolumes = left.length > 0 && left.every(({ thing }) => thing.kind === 'volume');
  return areVolumes && host === undefined ? { thing: { kind: 'volume', key: word }, name: word } : only(left);
}
