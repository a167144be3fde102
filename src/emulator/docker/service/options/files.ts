import type { Config, ConfigReference, ContainerSpec, Mount, Secret, SecretReference } from '../../../api/index.ts';
import type { Co } from '../../../sim/index.ts';
import type { Api } from '../../api.ts';
import type { Call } from '../../command.ts';
import { Failure } from '../../failure.ts';
import type { Flags } from '../../flags/flags.ts';
import type { ServiceFlags } from './flags.ts';
import { order } from './lists.ts';

export const fileFlags: ServiceFlags = {
  create: {
    '--config config': 'Specify configurations to expose to the service',
    '--mount mount': 'Attach a filesystem mount to the service',
    '--secret secret': 'Specify secrets to expose to the service',
  },
  update: {
    '--config-add config': 'Add or update a config file on a service',
    '--config-rm list': 'Remove a configuration file',
    '--mount-add mount': 'Add or update a mount on a service',
    '--mount-rm list': 'Remove a mount by its target path',
    '--secret-add secret': 'Add or update a secret on a service',
    '--secret-rm list': 'Remove a secret',
  },
};

/** What a new container finds in its files: secrets and configs with their IDs, and mounts. */
export function* filesOf(call: Call): Co<Pick<ContainerSpec, 'Secrets' | 'Configs' | 'Mounts'>> {
  const { api, flags } = call;
  return {
    Mounts: absolute(call, flags.all<Mount>('mount')),
    Secrets: yield* resolveSecrets(api, flags.all<SecretReference>('secret')),
    Configs: yield* resolveConfigs(api, flags.all<ConfigReference>('config')),
  };
}

/** The same after an update. */
export function* changedFiles(
  call: Call,
  old: ContainerSpec,
): Co<Pick<ContainerSpec, 'Secrets' | 'Configs' | 'Mounts'>> {
  const { api, flags } = call;
  const gone = (flag: string): Set<string> => new Set(flags.all(flag));
  const goneSecrets = gone('secret-rm');
  const goneConfigs = gone('config-rm');
  const secrets = (old.Secrets ?? []).filter((each) => !goneSecrets.has(each.SecretName));
  const configs = (old.Configs ?? []).filter((each) => !goneConfigs.has(each.ConfigName));
  secrets.push(...(yield* resolveSecrets(api, flags.all<SecretReference>('secret-add'))));
  configs.push(...(yield* resolveConfigs(api, flags.all<ConfigReference>('config-add'))));
  // Clients before 29.8 sort the mounts in every update, which replaces the tasks if they weren't in order (recording 250).
  const keepsOrder =
    !flags.has('mount-add', 'mount-rm') && call.self.host.olderRules?.has('an update keeps the order of mounts');
  const mounts = keepsOrder
    ? (old.Mounts ?? [])
    : changedMounts(flags, old.Mounts ?? [], absolute(call, flags.all<Mount>('mount-add')));
  return { Mounts: mounts, Secrets: secrets, Configs: configs };
}

/** Resolves relative bind sources from the client's directory. */
export function absolute({ self }: Call, mounts: readonly Mount[]): Mount[] {
  return mounts.map((mount) =>
    mount.Source?.startsWith('.') ? { ...mount, Source: self.resolve(mount.Source) } : mount,
  );
}

/** Mounts sorted by source, then target; an added one replaces that at the same target. */
function changedMounts(flags: Flags, mounts: readonly Mount[], added: readonly Mount[]): Mount[] {
  const byTarget = new Map<string, Mount>();
  for (const mount of added) {
    if (byTarget.has(mount.Target)) throw new Failure('duplicate mount target');
    byTarget.set(mount.Target, mount);
  }
  for (const mount of mounts) if (!byTarget.has(mount.Target)) byTarget.set(mount.Target, mount);
  for (const target of flags.all('mount-rm')) byTarget.delete(target);
  return [...byTarget.values()].sort((a, b) => order(a.Source ?? '', b.Source ?? '') || order(a.Target, b.Target));
}

export function* resolveSecrets(api: Api, wanted: readonly SecretReference[]): Co<SecretReference[]> {
  const ids = yield* idsOf(
    api,
    'secret',
    wanted.map((each) => [each.SecretName, each.File?.Name ?? '']),
  );
  return wanted.map((each) => ({ ...each, SecretID: ids.get(each.SecretName) ?? '' }));
}

export function* resolveConfigs(api: Api, wanted: readonly ConfigReference[]): Co<ConfigReference[]> {
  const ids = yield* idsOf(
    api,
    'config',
    wanted.map((each) => [each.ConfigName, each.File?.Name ?? '']),
  );
  return wanted.map((each) => ({ ...each, ConfigID: ids.get(each.ConfigName) ?? '' }));
}

function* idsOf(
  api: Api,
  kind: 'secret' | 'config',
  wanted: readonly (readonly [name: string, target: string])[],
): Co<Map<string, string>> {
  const targets = new Set<string>();
  for (const [name, target] of wanted) {
    if (targets.has(target)) throw new Failure(`duplicate ${kind} target for ${name} not allowed`);
    targets.add(target);
  }
  if (wanted.length === 0) return new Map();
  const names = wanted.map(([name]) => name);
  const found = yield* api.get<(Secret | Config)[]>(`/${kind}s`, { filters: { name: names } });
  const ids = new Map(found.map(({ ID, Spec }) => [Spec.Name, ID]));
  for (const name of names) if (!ids.has(name)) throw new Failure(`${kind} not found: ${name}`);
  return ids;
}
