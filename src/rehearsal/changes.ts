import type { ServiceSpec } from '../emulator/api/index.ts';
import type { ServiceView, View } from '../lab/index.ts';
import { compareSpecs } from './fields.ts';
import type { Scene } from './scene.ts';
import { servicesOf, type Output } from './stage.ts';
import type { FieldChange, ServiceChange } from './types.ts';

/** The IDs of a service's tasks that are meant to run. */
const tasksOf = ({ swarm }: View, { id }: ServiceView): string[] =>
  Object.values(swarm?.tasks ?? {}).flatMap((task) =>
    task.serviceId === id && task.desiredState === 'running' ? [task.id] : [],
  );

/** The service that an error of `docker stack deploy` names. */
const refusedIn = (error: string, stack: string): string | undefined =>
  new RegExp(`failed to (?:create|update) service ${stack}_(\\S+?):`).exec(error)?.[1];

/** The services that `docker stack deploy` has sent, or tried to. */
const sentIn = (printed: string, stack: string): string[] =>
  [...printed.matchAll(new RegExp(`^(?:Creating|Updating) service ${stack}_(\\S+)`, 'gm'))].map(
    ([, name = '']) => name,
  );

interface Views {
  /** Before the deployment, right after the command, and when the swarm has settled. */
  readonly before: View;
  readonly after: View;
  readonly settled: View;
}

/**
 * What a deployment has done to each service, in the order of the file.
 *
 * @param names the services of the file
 * @param output what `docker stack deploy` printed
 */
export function changesOf(
  stack: string,
  names: readonly string[],
  { before, after, settled }: Views,
  output: Output,
  { lines, showValues }: Pick<Scene, 'lines' | 'showValues'>,
): ServiceChange[] {
  const [old, current] = [servicesOf(before, stack), servicesOf(after, stack)];
  const refused = output.exit === 0 ? undefined : refusedIn(output.stderr, stack);
  const sent = sentIn(output.stdout, stack);
  const networks = after.swarm?.networks ?? {};
  /** A spec with the names of networks in place of their IDs. */
  const named = ({ TaskTemplate, ...spec }: ServiceSpec): ServiceSpec => ({
    ...spec,
    TaskTemplate: {
      ...TaskTemplate,
      Networks: (TaskTemplate.Networks ?? []).map((each) => ({
        ...each,
        Target: networks[each.Target]?.name ?? each.Target,
      })),
    },
  });
  const changeOf = (service: string): ServiceChange => {
    const [from, to] = [old.get(service), current.get(service)];
    const unchanged = { service, fields: [], replaced: 0, ran: from ? tasksOf(before, from).length : 0 };
    if (service === refused) return { ...unchanged, change: 'refused' };
    // Without names, the client has refused the files.
    if (names.length > 0 && !names.includes(service)) return { ...unchanged, change: to ? 'left' : 'removed' };
    if (!to || !sent.includes(service)) return { ...unchanged, change: 'unreached' };
    if (!from) return { ...unchanged, change: 'made' };
    const fields = compareSpecs(named(from.spec), named(to.spec), showValues).map((difference): FieldChange => {
      const place = lines.lineOf(['services', service, ...difference.field.split('.')]);
      return { ...difference, ...(place ? { place } : {}) };
    });
    const [was, is] = [tasksOf(before, from), tasksOf(settled, to)];
    const kept = was.filter((id) => is.includes(id)).length;
    // Fewer replicas end tasks without replacing them.
    const replaced = Math.max(0, Math.min(was.length, to.desired) - kept);
    return { service, change: fields.length === 0 ? 'same' : 'updated', fields, replaced, ran: was.length };
  };
  return [...new Set([...names, ...old.keys()])].map(changeOf);
}
