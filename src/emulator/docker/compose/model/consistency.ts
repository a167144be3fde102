import { Failure } from '../../failure.ts';
import { referencesOf, resourceKinds, withDependencies, type Services } from './select.ts';
import type { ComposeProject, Service } from './types.ts';

/* What no schema can check: references, and keys that contradict each other. */

const invalid = (why: string): Failure => new Failure(`${why}: invalid compose project`);

function checkResources(project: ComposeProject): void {
  for (const [key, volume] of Object.entries(project.volumes)) {
    const other = volume.external && (['driver', 'driver_opts', 'labels'] as const).find((each) => volume[each]);
    if (other) throw new Failure(`volumes.${key}: conflicting parameters "external" and "${other}" specified`);
  }
  for (const kind of ['secrets', 'configs'] as const)
    for (const [key, file] of Object.entries(project[kind])) {
      const sources = (['file', 'environment', 'content'] as const).slice(0, kind === 'secrets' ? 2 : 3);
      const given = sources.filter((each) => file[each] !== undefined).length;
      if (given > 1) throw new Failure(`${kind}.${key}: ${sources.join('|')} attributes are mutually exclusive`);
      if (given === 0 && !file.external && !file.driver)
        throw new Failure(`${kind}.${key}: one of ${sources.join('|')} must be set`);
    }
}

/** Settings that have one key in the service, and another under `deploy`. */
function checkTwins(name: string, service: Service): void {
  const { replicas, resources: { limits, reservations } = {} } = service.deploy ?? {};
  const twins = [
    ['scale', 'replicas', replicas],
    ['cpus', 'resources.limits.cpus', limits?.cpus],
    ['mem_limit', 'resources.limits.memory', limits?.memory],
    ['mem_reservation', 'resources.reservations.memory', reservations?.memory],
    ['pids_limit', 'resources.limits.pids', limits?.pids],
  ] as const;
  for (const [key, twin, value] of twins)
    if (service[key] !== undefined && value !== undefined && service[key] !== value)
      throw invalid(`services.${name}: can't set distinct values on '${key}' and 'deploy.${twin}'`);
  if (service.container_name && (service.scale ?? replicas ?? 1) > 1)
    throw invalid(
      `services.${service.scale === undefined ? 'deploy.replicas' : 'scale'}: can't set container_name and ${name} as container name must be unique`,
    );
}

function checkService(name: string, service: Service): void {
  const { build, healthcheck, develop } = service;
  if (!service.image && !build && !service.provider)
    throw invalid(`service "${name}" has neither an image nor a build context specified`);
  if (build?.dockerfile && build.dockerfile_inline)
    throw invalid(`service "${name}" declares mutualy exclusive dockerfile and dockerfile_inline`);
  if (service.network_mode && service.networks)
    throw invalid(`service ${name} declares mutually exclusive \`network_mode\` and \`networks\``);
  if (!['CMD', 'CMD-SHELL', 'NONE'].includes(healthcheck?.test?.[0] ?? 'NONE'))
    throw new Failure('healthcheck.test must start either by "CMD", "CMD-SHELL" or "NONE"');
  if (develop?.watch?.some(({ action, target }) => action.startsWith('sync') && !target))
    throw invalid(`services.${name}.develop.watch: target is required for non-rebuild actions`);
  checkTwins(name, service);
}

/**
 * Throws Failure.
 *
 * @param project with the services of all profiles
 */
export function checkConsistency(project: ComposeProject, enabled: Services): void {
  checkResources(project);
  const containers = new Set<string>();
  for (const [name, service] of enabled) {
    checkService(name, service);
    for (const kind of resourceKinds) {
      const missing = referencesOf(service, kind).find((key) => !Object.hasOwn(project[kind], key));
      if (missing !== undefined) throw invalid(`service "${name}" refers to undefined ${kind.slice(0, -1)} ${missing}`);
    }
    for (const [other, { required }] of Object.entries(service.depends_on ?? {}))
      if (required ? !enabled.has(other) : !Object.hasOwn(project.services, other))
        throw invalid(`service "${name}" depends on undefined service "${other}"`);
    const { container_name: container } = service;
    if (container === undefined) continue;
    // The end of this message is garbled in Compose, too.
    if (containers.has(container))
      throw new Failure(`services.${name}: container name "${container}" is already in use by service {}"`);
    containers.add(container);
  }
  withDependencies(enabled, []);
}
