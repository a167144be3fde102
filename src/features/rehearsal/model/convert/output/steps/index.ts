import { isWithin, repositoryOf } from '../../../../../../lab/rules/workloads.ts';
import { shellWord } from '../../../../../../shell/shell-word.ts';
import type { Fields, Plan, Store } from '../../plan.ts';
import { networkName } from '../../rules/networks.ts';
import { shellTemplate } from '../../templates.ts';
import { stepWords } from '../../words/steps.ts';
import { composeCommand } from '../commands.ts';
import { shellPath } from '../shell.ts';
import { backups } from './backups.ts';
import { basics } from './basics.ts';
import { check } from './check.ts';
import { images } from './images.ts';
import { move } from './move.ts';
import { networks } from './networks.ts';

/*
 * steps.sh has the steps of DEPLOY.md that touch the data. As a script, they stop at the first error and can undo their
 * work, whichever shell the owner uses. Only the lists at its top differ from app to app.
 */

/** Whether a copy would land in the wrong place: in a plain volume instead of a driver's storage, or over the project. */
export const isUncopyable = (plan: Plan, store: Store): boolean =>
  store.kind === 'volume'
    ? store.storage === 'own'
    : store.kind === 'path' && isWithin(plan.folder.directory, store.path);

function isWritten({ read: { project } }: Plan, store: Store): boolean {
  if (store.kind !== 'path') return true;
  return Object.values(project.services).some(({ volumes = [] }) =>
    volumes.some(
      ({ source = '', read_only: isReadOnly }) =>
        !isReadOnly && (project.volumes[source]?.driver_opts?.['device'] ?? source) === store.path,
    ),
  );
}

export const backedUp = (plan: Plan): Store[] => [...plan.work.stores.values()].filter((each) => isWritten(plan, each));

function lists(plan: Plan, isRemote: boolean): string[] {
  const { name, work, drafts, read } = plan;
  const stores = [...work.stores.values()];
  const list = (key: string, words: readonly string[]): string => `${key}=(${words.join(' ')})`;
  const names = (key: string, all: Iterable<string>): string => list(key, [...all].map(shellWord));
  const places = (key: string, all: readonly Store[]): string =>
    list(
      key,
      all.map((store) => (store.kind === 'path' ? shellPath(plan, store.path) : shellWord(store.name))),
    );
  const ofUnnamed = (key: 'service' | 'target'): string[] =>
    stores.flatMap((store) => (store.kind === 'unnamed' ? `[${shellWord(store.name)}]=${shellWord(store[key])}` : []));
  const versions = [...work.versions].map(([variable, { service, key }]) =>
    key === 'image'
      ? `digest ${variable} ${shellWord(service)} ${shellWord(repositoryOf(read.project.services[service]?.image ?? ''))}`
      : `host_name ${variable} ${shellWord(service)}`,
  );
  return [
    `project=${shellWord(read.project.name)} stack=${name} is_remote=${isRemote}`,
    names('services', drafts.keys()),
    names('outside', work.outside),
    names(
      'pinned',
      [...drafts.values()].flatMap((each) =>
        each.constraints.has(plan.pin) ? `${name}_${plan.serviceName(each.name)}` : [],
      ),
    ),
    names(
      'networks',
      Object.entries(plan.sections.networks).flatMap(([key, network]) =>
        (network as Fields)['external'] ? [] : networkName(plan, key),
      ),
    ),
    names('shared_networks', work.networks),
    places(
      'paths',
      stores.filter(({ kind }) => kind === 'path'),
    ),
    '# What the earlier steps of DEPLOY.md create.',
    list('required', [
      ...[...work.builds.keys()].map((image) => `"image ${image}"`),
      ...(['secret', 'config'] as const).flatMap((kind) =>
        (Object.values(plan.sections[`${kind}s`]) as Fields[]).flatMap(({ name: text, external }) =>
          external ? (shellTemplate(`${kind} ${String(text)}`) ?? []) : [],
        ),
      ),
    ]),
    '# What no image may take to a registry.',
    list(
      'private',
      [...work.privateInBuilds].map((path) => shellPath(plan, path)),
    ),
    '# What each backup has.',
    places('backed_up', backedUp(plan)),
    '# What comes from the old server.',
    places(
      'copied',
      stores.filter((store) => isRemote && store.kind !== 'unnamed' && !isUncopyable(plan, store)),
    ),
    "# The stack's new volumes, and where a container has their data today.",
    `declare -A ${list('owners', ofUnnamed('service'))} ${list('targets', ofUnnamed('target'))}`,
    '# The anonymous volumes that only hold files from the image.',
    names(
      'scratch',
      [...drafts.values()].flatMap(({ name: service, spec, out }) =>
        (spec.volumes ?? []).flatMap(({ target }) =>
          (out['volumes'] as unknown[] | undefined)?.includes(target) ? `${service} ${target!}` : [],
        ),
      ),
    ),
    `versions() {\n  ${versions.join('\n  ') || 'true'}\n}`,
    `compose() { ${composeCommand(plan, '"$@"')}; }`,
  ];
}

/**
 * steps.sh. It's private, because names and paths may come from variables.
 *
 * @param isRemote whether the Compose app runs on another server
 */
export function stepsFile(plan: Plan, isRemote: boolean): string {
  const said = (key: keyof typeof stepWords): string =>
    `"${stepWords[key][plan.options.language ?? 'en'].replace(/["`$\\]/g, '\\$&').replace(/\{\w+\}/g, '$$$&')}"`;
  const start = [
    '# The steps of DEPLOY.md that touch the data. Run them as it says: bash steps.sh STEP',
    'cd "$(dirname "$0")" && . ./variables.sh || exit',
    'set -euo pipefail',
    'shopt -s inherit_errexit',
    'umask 077',
  ];
  const parts = [basics, images, backups, networks, check, move].map((part) => part(said));
  return `${[start.join('\n'), lists(plan, isRemote).join('\n'), ...parts].join('\n\n')}\n`;
}
