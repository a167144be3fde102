import type { DeploymentDetails, FileEntry, StackDetails } from '../../../../lab/details/stack.ts';
import type { ServiceView } from '../../../../lab/index.ts';
import type { Scene } from '../diagram.ts';

/** How a service stands to its stack's file, as that was last deployed. */
export interface Standing {
  readonly name: string;
  readonly entry: FileEntry | undefined;
  readonly service: ServiceView | undefined;
  /** Whether a deployment in this step has updated it. */
  readonly isNews: boolean;
  readonly is: 'created' | 'changed' | 'untouched' | 'drifted' | 'unlisted' | 'removed' | 'matching';
}

export const stackOf = ({ spec }: ServiceView): string | undefined => spec.Labels['com.docker.stack.namespace'];

export const servicesOf = (stack: string, { view }: Scene): ServiceView[] =>
  Object.values(view.swarm?.services ?? {}).filter((each) => stackOf(each) === stack);

/** The learner's choice, or else the latest deployment of a stack in focus. */
export function chosenDeployment(
  { deployments }: StackDetails,
  { subject, focus }: Scene,
): DeploymentDetails | undefined {
  const isNamed = (stack: string, name: string): boolean => name === stack || name.startsWith(`${stack}_`);
  return (
    deployments.find(({ stack }) => subject !== undefined && isNamed(stack, subject)) ??
    deployments.findLast(({ stack }) => focus.length === 0 || focus.some((name) => isNamed(stack, name)))
  );
}

/** The file's services in its order, and then those of the stack that it doesn't have. */
export function standingsOf({ stack, entries, at = 0, refused }: DeploymentDetails, scene: Scene): Standing[] {
  const services = servicesOf(stack, scene);
  const tasks = Object.values(scene.view.swarm?.tasks ?? {});
  // What an earlier step's deployment did is no longer news.
  const isNews = at >= (scene.since ?? 0) && refused.length === 0;
  const kindOf = (entry: FileEntry | undefined, service: ServiceView | undefined): Standing['is'] => {
    if (!service) return 'removed';
    if (!entry) return 'unlisted';
    if (entry.drift.length > 0) return 'drifted';
    if (!isNews) return 'matching';
    if (service.createdAt >= at) return 'created';
    return tasks.some((task) => task.serviceId === service.id && task.createdAt >= at) ? 'changed' : 'untouched';
  };
  return [...new Set([...entries, ...services].map(({ name }) => name))].map((name) => {
    const [entry, service] = [entries.find((each) => each.name === name), services.find((each) => each.name === name)];
    return {
      name,
      entry,
      service,
      isNews: (isNews && (service?.update?.startedAt ?? 0) >= at) || kindOf(entry, service) === 'changed',
      is: kindOf(entry, service),
    };
  });
}
