import { node } from './node/group.ts';
import { service } from './service/group.ts';
import type { Part } from '../sim/index.ts';
import type { Group } from './command.ts';
import { swarm } from './swarm/group.ts';

/** A group, or the module that exports it. */
export type GroupEntry = Group | Part<{ group: Group }>;

/**
 * `docker GROUP …`. Groups that most lessons use are loaded with the client, except their longer commands. The others
 * are loaded on first use.
 */
export const groups: Readonly<Record<string, GroupEntry>> = {
  service,
  node,
  swarm,
  container: () => import('./container/group.ts'),
  image: () => import('./image/group.ts'),
  network: () => import('./network/group.ts'),
  volume: () => import('./volume/group.ts'),
  secret: () => import('./secret/group.ts'),
  config: () => import('./config/group.ts'),
  stack: () => import('./stack/group.ts'),
  system: () => import('./system/group.ts'),
  context: () => import('./context/group.ts'),
  plugin: () => import('./plugin/group.ts'),
  buildx: () => import('./buildx/group.ts'),
  compose: () => import('./compose/group.ts'),
};

/** Commands that belong to no group. */
export const top: GroupEntry = () => import('./top/group.ts');

/** Commands of the real client and its usual plugins that are not emulated. */
export const refused: readonly string[] = 'bake checkpoint completion manifest model sbom scout trust'.split(' ');

/**
 * The command line after it has been forwarded to plugins: `build` and `builder` go to buildx unless DOCKER_BUILDKIT is
 * off; their help is the client's. Models docker/cli cmd/docker/builder.go.
 */
export function forwarded(words: readonly string[], buildKit: string | undefined): readonly string[] {
  const [name, command, ...rest] = words;
  if (name === 'compose') return ['compose', ...projectFirst(words.slice(1))];
  if (name === 'builder') return ['buildx', ...words.slice(1)];
  if (/^(?:0|f|false)$/i.test(buildKit ?? '') || words.includes('--help') || words.includes('-h')) return words;
  if (name === 'build') return ['buildx', ...words];
  return name === 'image' && command === 'build' ? ['buildx', 'build', ...rest] : words;
}

const long: Readonly<Record<string, string>> = { '-f': '--file', '-p': '--project-name' };

/** Moves flags of `docker compose` after its command, because all commands here accept them. */
function projectFirst(words: readonly string[]): string[] {
  const before: string[] = [];
  let at = 0;
  for (; words[at]?.startsWith('-') && words[at] !== '--help'; at++) {
    const word = words[at] as string;
    if (word === '--version' || word === '-v') return ['version'];
    before.push(long[word] ?? word);
    if (!word.includes('=')) before.push(words[++at] ?? '');
  }
  const [command, ...rest] = words.slice(at);
  return command === undefined ? [] : [command, ...before, ...rest];
}

const legacyBuilder = `DEPRECATED: The legacy builder is deprecated and will be removed in a future release.
            BuildKit is currently disabled; enable it by removing the DOCKER_BUILDKIT=0
            environment-variable.

`;

/** The warning before a build without BuildKit, otherwise ''; models docker/cli cmd/docker/builder.go. */
export const legacyNotice = ([name, command]: readonly string[], buildKit = ''): string =>
  /^(?:0|f|false)$/i.test(buildKit) &&
  (name === 'build' || name === 'builder' || (name === 'image' && command === 'build'))
    ? legacyBuilder
    : '';
