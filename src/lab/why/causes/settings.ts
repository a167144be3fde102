import { withoutDefaults } from '../../../emulator/swarm/defaults.ts';
import type { Service } from '../../../emulator/swarm/objects.ts';
import { replicasOf } from '../../../emulator/swarm/service.ts';
import { term, type Cause } from '../cause.ts';
import { byInput, withRepeats } from './inputs.ts';
import type { Past, Version } from '../past.ts';

/* Who gave a service a setting. A spec is compared as lines such as `Placement.Constraints: node.role==worker`. */

/** The settings that a container's program can notice. */
export const programSettings =
  /^(Image|Command|Args|Env|Dir|User|Mounts|Secrets|Configs|Hosts|Hostname|ReadOnly|TTY|OpenStdin|Capability|Sysctls|DNSConfig|Ulimits|LogDriver)/;
/** Those whose change replaces tasks. */
export const taskSettings = /^(?!Replicas|Mode|UpdateConfig|RollbackConfig)/;

const hiddenKeys = /^(\w+ID|PullOptions|Platforms|Isolation|Runtime|Privileges|com\.docker\.stack\.\w+)$/;
const durationKeys = /(Delay|Monitor|Window|Interval|Timeout|Period)$/;

export const memorySize = (bytes: number): string =>
  bytes % 2 ** 30 === 0 ? `${bytes / 2 ** 30}GiB` : `${Math.round(bytes / 2 ** 20)}MiB`;
export const withoutDigest = (image = ''): string => image.replace(/@.*/, '');

function linesOf(past: Past, key: string, value: unknown): string[] {
  if (Array.isArray(value)) {
    if (/(Command|Args|Test)$/.test(key)) return linesOf(past, key, value.join(' '));
    return value.flatMap((item) =>
      linesOf(
        past,
        key,
        typeof item === 'object'
          ? linesOf(past, '', item)
              .map((line) => line.replace(': ', '='))
              .join(', ')
          : item,
      ),
    );
  }
  if (!value || (key === 'File.Mode' && value === 0o444)) return [];
  if (typeof value === 'object')
    return Object.entries(value)
      .flatMap(([name, inner]) => (hiddenKeys.test(name) ? [] : linesOf(past, key ? `${key}.${name}` : name, inner)))
      .sort();
  let text = typeof value === 'string' ? value : JSON.stringify(value);
  if (key === 'Image') text = withoutDigest(text);
  else if (key === 'Target') text = past.known('network', text)?.spec.Name ?? text;
  else if (key.endsWith('MemoryBytes')) text = memorySize(Number(value));
  else if (typeof value === 'number' && durationKeys.test(key)) text = `${value / 1e9}s`;
  return [`${key}: ${text}`];
}

const imageOf = (service: Service | undefined): string => service?.spec.TaskTemplate.ContainerSpec?.Image ?? '';

/** A digest is only worth showing if the same tag had another one when the service first used it. */
function distinctDigest(past: Past, service: Service): string | undefined {
  const [name, digest] = imageOf(service).split('@sha256:');
  const first = past.versions('service', service.id).find(({ change }) => imageOf(change.after).startsWith(`${name}@`));
  return imageOf(first?.change.after) === imageOf(service) ? undefined : digest?.slice(0, 12);
}

export function settingsOf(past: Past, service: Service, keys: RegExp | ((line: string) => boolean)): string[] {
  const { TaskTemplate, EndpointSpec, UpdateConfig, RollbackConfig, Mode } = service.spec;
  const { ContainerSpec, ...task } = withoutDefaults(TaskTemplate);
  const size = Mode.Replicated ? { Replicas: String(replicasOf(service)) } : { Mode };
  const endpoint = { Ports: EndpointSpec?.Ports, EndpointMode: EndpointSpec?.Mode === 'dnsrr' && 'dnsrr' };
  const lines = linesOf(past, '', {
    ...ContainerSpec,
    ...task,
    ...size,
    ...endpoint,
    ImageDigest: distinctDigest(past, service),
    UpdateConfig,
    RollbackConfig,
  });
  return lines.filter((line) => (typeof keys === 'function' ? keys(line) : keys.test(line)));
}

/** The change that last set some of a service's settings, or else its creation. */
export function whoSet(past: Past, serviceId: string, keys: Parameters<typeof settingsOf>[2]): Cause[] {
  const version = past.lastChange('service', serviceId, (service) => settingsOf(past, service, keys).join('\n'));
  if (!version) return [];
  const change = specChange(past.at(version), version, keys);
  const { before, after } = version.change;
  if (!before || !after) return [change];
  const old = settingsOf(past, before, keys);
  const phrases = settingsOf(past, after, keys).flatMap((line) => {
    const [, key, value = ''] = /^(Replicas|Image|Env|Placement\.Constraints): (.*)/.exec(line) ?? [];
    if (!key || old.includes(line)) return [];
    return key === 'Replicas' ? [`--replicas ${value}`, `${after.spec.Name}=${value}`] : value;
  });
  return [withRepeats(past, version, change, [...phrases, 'stack deploy'])];
}

export function specChange(past: Past, version: Version<'service'>, keys: Parameters<typeof settingsOf>[2]): Cause {
  const {
    change: { before, after },
    leader: host,
  } = version;
  const service = (after ?? before)!.spec.Name;
  if (!after) return byInput(past, version, 'service.removed', { service }, { host });
  const now = settingsOf(past, after, keys);
  if (!before)
    return byInput(
      past,
      version,
      version.parent ? 'service.created' : 'service.imported',
      { service },
      { host, quote: now.join('\n') },
    );
  const old = settingsOf(past, before, keys);
  const [added, dropped] = [now.filter((line) => !old.includes(line)), old.filter((line) => !now.includes(line))];
  const changed = [...dropped, ...added];
  const quote = changed.map((line, n) => `${n < dropped.length ? '-' : '+'} ${line}`).join('\n');
  if (after.updateStatus?.state === 'rollback_started')
    return (
      failedUpdate(past, version, quote) ?? byInput(past, version, 'service.rolled-back', { service }, { host, quote })
    );
  if (changed.every((line) => line.startsWith('ForceUpdate')))
    return byInput(past, version, 'service.forced', { service }, { host });
  if (changed.every((line) => line.startsWith('Replicas')))
    return byInput(
      past,
      version,
      'service.scaled',
      { service, from: replicasOf(before), to: replicasOf(after) },
      { host },
    );
  const change =
    added.length > 0 ? term('added', { lines: added.slice(0, 2) }) : term('dropped', { lines: dropped.slice(0, 2) });
  return byInput(past, version, 'service.changed', { service, change }, { host, quote });
}

/** The updater's decision to pause or roll back, if that's what wrote a version of a service. */
export function failedUpdate(
  past: Past,
  { about, change: { after }, leader: host }: Version<'service'>,
  quote?: string,
): Cause | undefined {
  const failure = past.last('update-failed', about);
  const task = failure && past.known('task', failure.taskId);
  if (!task || !after?.updateStatus?.message.endsWith(task.id)) return undefined;
  const kind = after.updateStatus.state === 'rollback_started' ? 'updater.rolled-back' : 'updater.paused';
  const end: Cause = { causes: [], lead: { endOf: task.id, moment: failure } };
  return past.event(kind, { service: after.spec.Name, task: past.nameOf(task) }, [end], { host, quote });
}

export const whoCreated = (past: Past, serviceId: string): Cause[] => whoSet(past, serviceId, () => false);
