import { isPlain, type Plain } from '../lab/script/guards.ts';
import type { Twin } from '../lab/index.ts';
import type { ServiceSpec } from '../lab/rules/spec-defaults.ts';
import { allowed, environmentOf, healthTest, isSwitch, keep, labels, type AllowList } from './allow-list.ts';
import { list, plain, text } from './objects.ts';
import { leftOut, type Placeholders } from './placeholders.ts';
import { isSameTask } from './stored-spec.ts';

/*
 * The parts of an imported swarm that labs, links and reports may contain. A service must lose the same fields here as in
 * `src/features/rehearsal/model/hiding/stack-file.ts`, or replaying a deployment would update it for no reason.
 */

const fileTarget = keep('Name UID GID Mode');

const container: AllowList = {
  ...keep(`Image Init ReadOnly TTY OpenStdin StopSignal StopGracePeriod CapabilityAdd CapabilityDrop Ulimits Isolation
    OomScoreAdj`),
  Secrets: { ...keep('SecretID SecretName'), File: fileTarget },
  Configs: { ...keep('ConfigID ConfigName Runtime'), File: fileTarget },
  Mounts: {
    ...keep('Type Source Target ReadOnly Consistency BindOptions TmpfsOptions'),
    VolumeOptions: {
      ...keep('NoCopy Subpath'),
      Labels: labels,
      DriverConfig: (driver) => (plain(driver)['Name'] ? { Name: plain(driver)['Name'] } : undefined),
    },
  },
  Healthcheck: { ...keep('Interval Timeout Retries StartPeriod StartInterval'), Test: healthTest },
  Privileges: { NoNewPrivileges: true, CredentialSpec: () => null, SELinuxContext: () => null },
  Labels: labels,
};

/** The harmless fields of a service's spec. Its variables get placeholders, see `publicContainer`. */
export const serviceFields = {
  ...keep('Name Mode UpdateConfig RollbackConfig EndpointSpec'),
  Labels: labels,
  TaskTemplate: {
    ...keep('Resources RestartPolicy Placement ForceUpdate Runtime'),
    Networks: keep('Target Aliases'),
    LogDriver: keep('Name'),
    ContainerSpec: container,
  },
} satisfies AllowList;

/** @param needsTerminal whether a container without its command gets a terminal, which keeps a shell from exiting */
function publicContainer(spec: Plain, needsTerminal: boolean): Plain {
  const variables = list(spec['Env'])
    .map(text)
    .map((each) => [each.replace(/=.*/s, ''), each.replace(/^[^=]*=?/, '')] as const);
  const files = list(spec['Secrets']).map((each) => text(plain(plain(each)['File'])['Name']));
  const Env = environmentOf(variables, files).map(([name, value]) => `${name}=${value}`);
  const hasCommand = list(spec['Command']).length + list(spec['Args']).length > 0;
  return {
    ...(allowed(container, spec) as Plain),
    ...(Env.length > 0 ? { Env } : {}),
    ...(hasCommand && needsTerminal ? { TTY: true, OpenStdin: true } : {}),
  };
}

function publicSpec(spec: ServiceSpec, isForScript: boolean): ServiceSpec {
  const isJob = Boolean(spec.Mode.ReplicatedJob ?? spec.Mode.GlobalJob);
  const ContainerSpec: AllowList = (each) => (isPlain(each) ? publicContainer(each, isForScript && !isJob) : undefined);
  const fields = { ...serviceFields, TaskTemplate: { ...serviceFields.TaskTemplate, ContainerSpec } };
  return allowed(fields, spec) as ServiceSpec;
}

/** Keeps a message that matches a pattern as a whole. Any other message may quote a value. */
const message =
  (pattern: RegExp): AllowList =>
  (value) =>
    pattern.test(text(value)) ? value : leftOut;

const taskError = message(
  /^(task: non-zero exit \(\d+\)(: dockerexec: unhealthy container)?|No such image: [\w./:@-]+|invalid mount config for type "bind": bind source path does not exist: [\w./@+-]+)$/,
);
const updateMessage = message(
  /^((update|rollback) (in progress|completed)|manually requested rollback|(update|rollback) (paused|rolled back) due to failure or early termination of task [a-z\d]{25})$/,
);
const outcome: AllowList = { State: true, Error: taskError };

type Service = Twin['objects']['services'][number];

function publicService(service: Service, isForScript: boolean): Plain {
  const fields: AllowList = {
    ...keep('ID Ports Uncertain'),
    VirtualIPs: keep('NetworkID Addr'),
    UpdateStatus: { State: true, Message: updateMessage },
    Outcome: outcome,
    PreviousOutcome: outcome,
    FailsOn: { '*': outcome },
  };
  const rest = allowed(fields, service) as Plain;
  const Spec = publicSpec(service.Spec, isForScript);
  if (!service.PreviousSpec) return { ...rest, Spec };
  const previous = publicSpec(service.PreviousSpec, isForScript);
  const task = previous.TaskTemplate;
  // If the last update changed only hidden values, a rollback must still replace the tasks.
  const needsMark =
    isSameTask(Spec.TaskTemplate, task) && !isSameTask(service.Spec.TaskTemplate, service.PreviousSpec.TaskTemplate);
  const ContainerSpec = { ...task.ContainerSpec, Labels: { ...task.ContainerSpec?.Labels, [leftOut]: 'previous' } };
  return {
    ...rest,
    Spec,
    PreviousSpec: needsMark ? { ...previous, TaskTemplate: { ...task, ContainerSpec } } : previous,
  };
}

/** Keys of node labels that describe a place or hardware, even if no service refers to them yet. */
const placementKey =
  /(^|[./])(zone|az|region|dc|datacenter|site|location|rack|role|tier|pool|type|env|environment|disk|storage|gpu|arch|os)$/i;

interface PublicOptions {
  readonly placeholders: Placeholders;
  readonly keepConfigs?: boolean;
  /** Set for the script of a rehearsal: the constraints and preferences of the stacks that it deploys. */
  readonly placement?: readonly string[];
}

/** An imported swarm without its free-form values. */
export function publicSwarm(twin: Twin, { placeholders, keepConfigs = false, placement }: PublicOptions): Twin {
  const tasks = twin.objects.services
    .flatMap(({ Spec, PreviousSpec }) => (PreviousSpec ? [Spec, PreviousSpec] : Spec))
    .map(({ TaskTemplate }) => TaskTemplate);
  const rules = tasks.flatMap(({ Placement }) => [
    ...list(Placement?.Constraints),
    ...list(Placement?.Preferences).map((each) => plain(plain(each)['Spread'])['SpreadDescriptor']),
  ]);
  const usedKeys = new Set(
    [...(placement ?? []), ...rules].map((rule) => /^\s*(?:node|engine)\.labels\.([^\s=!]+)/i.exec(text(rule))?.[1]),
  );
  const nodeLabels: AllowList = {
    '*': (value, key) =>
      usedKeys.has(key) || placementKey.test(key) || value === '' || isSwitch(text(value))
        ? value
        : placeholders.word(text(value)),
  };
  const targets = new Map(
    tasks
      .flatMap(({ ContainerSpec }) => list(ContainerSpec?.Configs).map(plain))
      .map(({ ConfigName, File }) => [ConfigName, text(plain(File)['Name'])]),
  );
  const named = { Name: true, Labels: labels } as const;
  const config: AllowList = (spec) => {
    const { Name, Data } = plain(spec);
    const data = keepConfigs ? Data : btoa(placeholders.encodedFile(text(Data), targets.get(Name) ?? ''));
    return { ...(allowed(named, spec) as Plain), Data: data };
  };
  const fields: AllowList = {
    ...keep('ids images off notes'),
    objects: {
      nodes: {
        ...keep('ID GenericResources'),
        Spec: { ...keep('Name Role Availability'), Labels: nodeLabels },
        EngineLabels: nodeLabels,
        Platform: keep('Architecture OS'),
        Plugins: keep('Type Name'),
      },
      networks: {
        ID: true,
        Spec: {
          ...named,
          ...keep('Driver Scope Internal Attachable Ingress EnableIPv6'),
          IPAM: { Driver: true, Config: keep('Subnet IPRange Gateway') },
          Options: {
            encrypted: (value) => (isSwitch(text(value)) ? value : ''),
            'com.docker.network.driver.mtu': (value) => (/^\d{3,5}$/.test(text(value)) ? value : undefined),
          },
        },
      },
      secrets: { ID: true, Spec: { ...named, Data: () => btoa(leftOut) } },
      configs: { ID: true, Spec: config },
      services: (all) => (all as readonly Service[]).map((each) => publicService(each, placement !== undefined)),
      tasks: { ...keep('ID ServiceID NodeID Slot State Previous'), Error: taskError },
    },
  };
  return allowed(fields, twin) as Twin;
}
