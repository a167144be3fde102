import type { ContainerSpec, Ulimit } from '../../../api/index.ts';
import type { Call } from '../../command.ts';
import { Failure } from '../../failure.ts';
import { unenforced, withoutEffect } from '../../flags/declare.ts';
import { given } from '../../flags/environment.ts';
import type { Flags } from '../../flags/flags.ts';
import { pairs } from '../../flags/text.ts';
import { omitEmpty } from '../../format/omit.ts';
import type { ServiceFlags } from './flags.ts';
import { changedList, changedMap } from './lists.ts';

export const containerFlags: ServiceFlags = {
  create: {
    '--container-label list': 'Container labels',
    '--dns list': 'Set custom DNS servers',
    '--dns-option list': 'Set DNS options',
    '--dns-search list': 'Set custom DNS search domains',
    '-e, --env list': 'Set environment variables',
    '--env-file list': 'Read in a file of environment variables',
    '--group list': 'Set one or more supplementary user groups for the container',
    '--host list': 'Set one or more custom host-to-IP mappings (host:ip)',
    '--sysctl list': 'Sysctl options',
    '--ulimit ulimit': unenforced('Ulimit options (default [])'),
  },
  both: {
    '--credential-spec credential-spec': 'Credential spec for managed service account (Windows only)',
    '--entrypoint command': 'Overwrite the default ENTRYPOINT of the image',
    '--hostname string': 'Container hostname',
    '--init': 'Use an init inside each service container to forward signals and reap processes',
    '--isolation string': 'Service container isolation mode',
    '--oom-score-adj int': withoutEffect("Tune host's OOM preferences (-1000 to 1000) "),
    '--read-only': "Mount the container's root filesystem as read only",
    '--stop-grace-period duration': 'Time to wait before force killing a container (ns|us|ms|s|m|h)',
    '--stop-signal string': 'Signal to stop the container',
    '-t, --tty': 'Allocate a pseudo-TTY',
    '-u, --user string': 'Username or UID (format: <name|uid>[:<group|gid>])',
    '-w, --workdir string': 'Working directory inside the container',
  },
  defaults: {
    'stop-grace-period': '10s',
  },
  update: {
    '--args command': 'Service command args',
    '--container-label-add list': 'Add or update a container label',
    '--container-label-rm list': 'Remove a container label by its key',
    '--dns-add list': 'Add or update a custom DNS server',
    '--dns-option-add list': 'Add or update a DNS option',
    '--dns-option-rm list': 'Remove a DNS option',
    '--dns-rm list': 'Remove a custom DNS server',
    '--dns-search-add list': 'Add or update a custom DNS search domain',
    '--dns-search-rm list': 'Remove a DNS search domain',
    '--env-add list': 'Add or update an environment variable',
    '--env-rm list': 'Remove an environment variable',
    '--group-add list': 'Add an additional supplementary user group to the container',
    '--group-rm list': 'Remove a previously added supplementary user group from the container',
    '--host-add list': 'Add a custom host-to-IP mapping ("host:ip")',
    '--host-rm list': 'Remove a custom host-to-IP mapping ("host:ip")',
    '--image string': 'Service image tag',
    '--sysctl-add list': 'Add or update a Sysctl option',
    '--sysctl-rm list': 'Remove a Sysctl option',
    '--ulimit-add ulimit': unenforced('Add or update a ulimit option (default [])'),
    '--ulimit-rm list': 'Remove a ulimit option',
  },
};

/** Flags of both commands whose value the spec has as it is, by the field. */
const settings = {
  Command: 'entrypoint',
  Hostname: 'hostname',
  Dir: 'workdir',
  User: 'user',
  Init: 'init',
  StopSignal: 'stop-signal',
  TTY: 'tty',
  ReadOnly: 'read-only',
  StopGracePeriod: 'stop-grace-period',
  Isolation: 'isolation',
  OomScoreAdj: 'oom-score-adj',
} as const satisfies { readonly [K in keyof ContainerSpec]?: string };

type Fields = { readonly [K in keyof ContainerSpec]: ContainerSpec[K] | undefined };

/** The fields with the settings that were given. Empty ones are left out, except for pointers. */
function withSettings(flags: Flags, fields: Fields): ContainerSpec {
  const set = Object.entries(settings).filter(([, flag]) => flags.has(flag));
  const all: Fields = {
    ...fields,
    Privileges: privilegesOf(flags, fields.Privileges),
    ...Object.fromEntries(set.map(([field, flag]) => [field, flags.get(flag)])),
  };
  const pointers = (['Init', 'StopGracePeriod', 'Healthcheck', 'DNSConfig'] as const).filter(
    (field) => all[field] !== undefined,
  );
  return { ...omitEmpty<ContainerSpec>(all), ...Object.fromEntries(pointers.map((field) => [field, all[field]])) };
}

/**
 * What the flags say of a new service's containers.
 *
 * @param others the fields that other files here know
 */
export function containerOf({ flags, args }: Call, others: ContainerSpec): ContainerSpec {
  const [image, ...command] = args;
  return withSettings(flags, {
    ...others,
    Image: image,
    Args: command,
    Labels: pairs(flags.all('container-label')),
    Groups: flags.all('group'),
    Init: false,
    Hosts: flags.all('host').map(hostLine),
    DNSConfig: omitEmpty<NonNullable<ContainerSpec['DNSConfig']>>({
      Nameservers: flags.all('dns'),
      Search: flags.all('dns-search'),
      Options: flags.all('dns-option'),
    }),
    Sysctls: pairs(flags.all('sysctl')),
    Ulimits: changedUlimits(flags, []),
  });
}

/** The same after an update. */
export function changedContainer(call: Call, old: ContainerSpec, others: ContainerSpec): ContainerSpec {
  const { flags } = call;
  return withSettings(flags, {
    ...old,
    ...others,
    Image: flags.text('image', old.Image),
    Args: flags.get<string[]>('args') ?? old.Args,
    Labels: changedMap(flags, 'container-label', old.Labels),
    Env: changedEnv(call, old.Env ?? []),
    Groups: changedList(flags, 'group', old.Groups),
    Hosts: flags.has('host-add', 'host-rm')
      ? changedHosts(flags, old.Hosts ?? [], flags.all('host-add').map(hostLine))
      : old.Hosts,
    DNSConfig: changedDns(flags, old.DNSConfig),
    Sysctls: changedMap(flags, 'sysctl', old.Sysctls),
    Ulimits: changedUlimits(flags, old.Ulimits ?? []),
  });
}

/** `host:ip` as a line of a hosts file. */
export const hostLine = (pair: string): string => pair.replace(/^([^:]*):(.*)$/, '$2 $1');

/** `--host-rm name[:ip]` removes a name from every line, or from those of one address. */
function changedHosts(flags: Flags, hosts: readonly string[], added: readonly string[]): string[] {
  const gone = flags.all('host-rm').map((each) => {
    const at = each.indexOf(':');
    return at < 0 ? { name: each, ip: '' } : { name: each.slice(0, at), ip: each.slice(at + 1) };
  });
  const kept = hosts.flatMap((line) => {
    const [ip = '', ...names] = line.split(/\s+/).filter(Boolean);
    const left = names.filter((name) => !gone.some((each) => each.name === name && (each.ip === '' || each.ip === ip)));
    return left.length > 0 ? [`${ip} ${left.join(' ')}`] : [];
  });
  return [...new Set([...kept, ...added])];
}

/** Removes values, then adds others, which replace those of the same name. */
function changedEnv(call: Call, env: readonly string[]): string[] {
  const key = (pair: string): string => pair.split('=')[0] as string;
  const gone = new Set(call.flags.all('env-rm'));
  const byKey = new Map(env.filter((pair) => !gone.has(key(pair))).map((pair) => [key(pair), pair]));
  for (const pair of given(call, 'env-add')) byKey.set(key(pair), pair);
  return [...byKey.values()];
}

function changedDns(flags: Flags, old: ContainerSpec['DNSConfig']): ContainerSpec['DNSConfig'] {
  if (!flags.has('dns-add', 'dns-rm', 'dns-option-add', 'dns-option-rm', 'dns-search-add', 'dns-search-rm')) return old;
  return omitEmpty<NonNullable<ContainerSpec['DNSConfig']>>({
    Nameservers: changedList(flags, 'dns', old?.Nameservers),
    Search: changedList(flags, 'dns-search', old?.Search),
    Options: changedList(flags, 'dns-option', old?.Options),
  });
}

/** One limit per name, by name. */
function changedUlimits(flags: Flags, old: readonly Ulimit[]): Ulimit[] {
  const byName = new Map(old.map((each) => [each.Name, each]));
  for (const name of flags.all('ulimit-rm')) byName.delete(name.split('=')[0] as string);
  for (const each of [...flags.all<Ulimit>('ulimit'), ...flags.all<Ulimit>('ulimit-add')]) byName.set(each.Name, each);
  return [...byName.values()].sort((a, b) => (a.Name < b.Name ? -1 : 1));
}

/** Privileges with `--credential-spec file://…`, which only affects Windows but is stored by a swarm on Linux too. */
function privilegesOf(flags: Flags, old?: ContainerSpec['Privileges']): ContainerSpec['Privileges'] {
  const [kind = '', value = ''] = flags.text('credential-spec').split('://');
  if (!flags.has('credential-spec') || (kind === '' && !old)) return old;
  if (kind === 'config') throw new Failure('docker: credential specs in configs are not emulated by Swarmbox');
  const spec = { Config: '', File: kind === 'file' ? value : '', Registry: kind === 'registry' ? value : '' };
  return {
    CredentialSpec: kind === '' ? null : spec,
    SELinuxContext: old?.['SELinuxContext'] ?? null,
    NoNewPrivileges: old?.['NoNewPrivileges'] ?? false,
  };
}
