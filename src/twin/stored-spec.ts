import {
  asStored,
  defaultedFields,
  looksAlike,
  same,
  spelledLike,
  updateDefaults,
  withDefaults,
  withoutDefaults,
  type DefaultedField,
  type ServiceSpec,
  type TaskSpec,
} from '../lab/rules/spec-defaults.ts';

/*
 * Recovers a service's spec as the swarm stores it. `docker service inspect` fills in defaults, but whether a deployment
 * restarts tasks depends on the spec without them.
 */

/** The parts of a task's spec that replace the task whenever they change. */
function essentials(spec: TaskSpec): unknown {
  const { ContainerSpec, Resources, RestartPolicy, Networks, ForceUpdate } = asStored(withDefaults(spec));
  const [limits, reservations] = [Resources?.Limits ?? {}, Resources?.Reservations ?? {}];
  return [ContainerSpec, limits, reservations, RestartPolicy, Networks, ForceUpdate];
}

/** Whether two specs describe the same task, apart from its placement and from how they spell defaults. */
export const isSameTask = (a: TaskSpec, b: TaskSpec): boolean => same(essentials(a), essentials(b));

interface Evidence {
  /** A spec that is known to be stored in the same way, such as that of an up-to-date task. */
  readonly exact: TaskSpec | undefined;
  /** An earlier spec. Its author probably still spells the defaults in the same way. */
  readonly earlier: TaskSpec | undefined;
}

/** The stored form of an inspected spec, and the fields in which that is a guess. */
export function storedSpec(
  inspected: ServiceSpec,
  { exact, earlier }: Evidence,
): { readonly spec: ServiceSpec; readonly uncertain: readonly DefaultedField[] } {
  const { UpdateConfig, RollbackConfig, ...rest } = inspected;
  const shown = inspected.TaskTemplate;
  const shortest = withoutDefaults(shown);
  const model = exact ?? earlier;
  const TaskTemplate = defaultedFields.reduce(
    (spec, field) => (model && looksAlike(spec, model, field) ? spelledLike(spec, model, field) : spec),
    shortest,
  );
  // A value that differs from the default was certainly spelled out.
  const isAmbiguous = (field: DefaultedField): boolean => !same(spelledLike(shown, shortest, field), shown);
  return {
    spec: {
      ...rest,
      TaskTemplate,
      ...(UpdateConfig && !same(UpdateConfig, updateDefaults) ? { UpdateConfig } : {}),
      ...(RollbackConfig && !same(RollbackConfig, updateDefaults) ? { RollbackConfig } : {}),
    },
    uncertain: exact ? [] : defaultedFields.filter(isAmbiguous),
  };
}
