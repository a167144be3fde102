import type { ServiceView, TaskView, View } from '../../../lab/index.ts';
import { defaultedFields, isRespelled, spelledLike, type ServiceSpec } from '../../../lab/rules/spec-defaults.ts';
import { compareSpecs, keyOfField } from './fields.ts';
import type { RehearsalSetup } from './setup.ts';
import { servicesOf, tasksByService } from './stack-view.ts';
import type { Output } from './stack-lab.ts';
import type { ServiceChange } from './types.ts';

/** The tasks of a service that run, and are meant to. */
const runningTasks = (view: View, { id }: ServiceView): TaskView[] =>
  tasksByService(view)(id).filter(({ state, desiredState }) => state === 'running' && desiredState === 'running');

/** The slot of a task or, in a global service, its node. */
const placeOf = ({ slot, nodeId }: TaskView): number | string => slot || nodeId;

/** The places in which a service got a new task between two views. */
const newPlacesOf = (service: ServiceView, from: View, to: View): Set<number | string> =>
  new Set(
    Object.values(to.swarm?.tasks ?? {})
      .filter(({ id, serviceId }) => serviceId === service.id && !from.swarm?.tasks[id])
      .map(placeOf),
  );

/**
 * The fields in which the import had guessed another spelling of a default than the deployment has. The swarm has taken the
 * deployment's word for them, and shows that in its previous spec.
 */
const guessedIn = ({ spec: old }: ServiceView, { spec, previousSpec = spec }: ServiceView) =>
  defaultedFields.filter(
    (field) =>
      isRespelled(old.TaskTemplate, spec.TaskTemplate, field) &&
      !isRespelled(previousSpec.TaskTemplate, spec.TaskTemplate, field),
  );

/** The service that an error of `docker stack deploy` names. */
const refusedIn = (error: string, stack: string): string | undefined =>
  new RegExp(`failed to (?:create|update) service ${stack}_(\\S+?):`).exec(error)?.[1];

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
  { lines, showValues }: Pick<RehearsalSetup, 'lines' | 'showValues'>,
): ServiceChange[] {
  const [old, current] = [servicesOf(before, stack), servicesOf(after, stack)];
  const refused = output.exit === 0 ? undefined : refusedIn(output.stderr, stack);
  const sent: string[] = output.stdout.match(/(?<=^(?:Creating|Updating) service )\S+/gm) ?? [];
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
    const unchanged = { service, fields: [], replaced: 0, ran: from ? runningTasks(before, from).length : 0 };
    if (service === refused) return { ...unchanged, change: 'refused' };
    // Without names, the client has refused the files.
    if (names.length > 0 && !names.includes(service)) return { ...unchanged, change: to ? 'left' : 'removed' };
    if (!to || !sent.includes(`${stack}_${service}`)) return { ...unchanged, change: 'unreached' };
    if (!from) return { ...unchanged, change: 'made' };
    const guessed = guessedIn(from, to);
    const TaskTemplate = guessed.reduce(
      (spec, field) => spelledLike(spec, to.spec.TaskTemplate, field),
      from.spec.TaskTemplate,
    );
    const fields = compareSpecs(named({ ...from.spec, TaskTemplate }), named(to.spec), showValues).map((each) => ({
      ...each,
      place: lines.lineOf(['services', service, ...each.field.split('.')]),
    }));
    const was = runningTasks(before, from);
    const staying = new Set(runningTasks(settled, to).map(({ id }) => id));
    const refilled = newPlacesOf(to, before, settled);
    // Any deployment resumes a paused update. Otherwise, tasks that end without a change have ended by themselves.
    const isRolledOut = fields.some(({ restarts }) => restarts) || was.some(({ upToDate }) => !upToDate);
    // Fewer replicas, or a constraint on a global service, end tasks without replacing them.
    const replaced = isRolledOut
      ? was.filter((task) => !staying.has(task.id) && refilled.has(placeOf(task))).length
      : 0;
    const isJob = to.mode.endsWith('job');
    const mayRestart = guessed.length > 0 && replaced === 0 && was.length > 0;
    const updateState = settled.swarm?.services[to.id]?.update?.state ?? 'completed';
    return {
      service,
      change: fields.length > 0 || isJob || replaced > 0 ? 'updated' : 'same',
      fields,
      replaced,
      ran: was.length,
      ...(mayRestart ? { mayRestart: guessed.map(keyOfField) } : {}),
      ...(isJob ? { runsAgain: true } : {}),
      ...(updateState === 'completed' ? {} : { updateState }),
    };
  };
  return [...new Set([...names, ...old.keys()])].map(changeOf);
}
