import type { ContainerSpec, ServiceSpec } from '../../emulator/api/index.ts';
import { isPlain, type Plain } from '../../lab/checks.ts';
import type { Twin } from '../../lab/index.ts';
import { leftOut } from '../../twin/index.ts';
import { allowed, environmentOf, healthTest, keep, labels, type AllowList } from './allow-list.ts';
import type { Placeholders } from './placeholders.ts';

/*
 * The parts of an imported swarm that a report's scripts may contain. A service must lose the same fields here as in
 * `stack-file.ts`, or replaying the deployment would update it for no reason.
 */

const container: AllowList = {
  ...keep(`Image Secrets Configs Init ReadOnly TTY OpenStdin StopSignal StopGracePeriod CapabilityAdd CapabilityDrop
    Ulimits Isolation`),
  Mounts: {
    ...keep('Type Source Target ReadOnly Consistency BindOptions TmpfsOptions'),
    VolumeOptions: { ...keep('NoCopy Subpath'), Labels: labels, DriverConfig: keep('Name') },
  },
  Healthcheck: { ...keep('Interval Timeout Retries StartPeriod StartInterval'), Test: healthTest },
  Privileges: { NoNewPrivileges: true, CredentialSpec: () => null, SELinuxContext: () => null },
  Labels: labels,
};

function publicContainer(spec: ContainerSpec, isJob: boolean): Plain {
  const variables = (spec.Env ?? []).map((each) => [each.replace(/=.*/s, ''), each.replace(/^[^=]*=?/, '')] as const);
  const files = (spec.Secrets ?? []).map(({ File }) => File?.Name ?? '');
  const Env = environmentOf(variables, files).map(([name, value]) => `${name}=${value}`);
  const hasCommand = (spec.Command?.length ?? 0) + (spec.Args?.length ?? 0) > 0;
  return {
    ...(allowed(container, spec) as Plain),
    ...(Env.length > 0 ? { Env } : {}),
    ...(hasCommand && !isJob ? { TTY: true, OpenStdin: true } : {}),
  };
}

const serviceSpec: AllowList = (spec) => {
  const { Mode } = spec as Partial<ServiceSpec>;
  const isJob = Boolean(Mode?.ReplicatedJob ?? Mode?.GlobalJob);
  const list: AllowList = {
    ...keep('Name Mode UpdateConfig RollbackConfig EndpointSpec'),
    Labels: labels,
    TaskTemplate: {
      ...keep('Resources RestartPolicy Placement ForceUpdate Runtime'),
      Networks: keep('Target Aliases'),
      LogDriver: keep('Name'),
      ContainerSpec: (each) => (isPlain(each) ? publicContainer(each, isJob) : undefined),
    },
  };
  return allowed(list, spec);
};

/**
 * An imported swarm without its free-form values.
 *
 * @param constraints the placement constraints of the rehearsed stacks
 */
export function publicSwarm(twin: Twin, constraints: readonly string[], placeholders: Placeholders): Twin {
  const specs = twin.objects.services.flatMap(({ Spec, PreviousSpec }) => (PreviousSpec ? [Spec, PreviousSpec] : Spec));
  const all = [...constraints, ...specs.flatMap(({ TaskTemplate }) => TaskTemplate?.Placement?.Constraints ?? [])];
  const required = new Set(
    all.map((each) =>
      each
        .replace(/^.*?[=!]=/, '')
        .trim()
        .toLowerCase(),
    ),
  );
  // Constraints must still match, and placement preferences must still tell different values apart.
  const nodeLabels: AllowList = {
    '*': (value) => (required.has(String(value).toLowerCase()) ? value : placeholders.word(String(value))),
  };
  const targets = new Map(
    specs
      .flatMap(({ TaskTemplate }) => TaskTemplate?.ContainerSpec?.Configs ?? [])
      .map(({ ConfigName, File }) => [ConfigName, File?.Name ?? '']),
  );
  const named = { Name: true, Labels: labels } as const;
  const config: AllowList = (spec) => {
    const { Name, Data = '' } = spec as { Name: string; Data?: string };
    return { ...(allowed(named, spec) as Plain), Data: btoa(placeholders.encodedFile(Data, targets.get(Name) ?? '')) };
  };
  const list: AllowList = {
    ...keep('ids images off'),
    objects: {
      nodes: { ID: true, Spec: { ...keep('Name Role Availability'), Labels: nodeLabels }, EngineLabels: nodeLabels },
      networks: {
        ID: true,
        Spec: { ...named, ...keep('Driver Scope Internal Attachable Ingress EnableIPv6 IPAM') },
      },
      secrets: { ID: true, Spec: { ...named, Data: () => btoa(leftOut) } },
      configs: { ID: true, Spec: config },
      services: {
        ...keep('ID Ports'),
        Spec: serviceSpec,
        PreviousSpec: serviceSpec,
        UpdateStatus: { State: true, Message: () => leftOut },
      },
      tasks: keep('ID ServiceID NodeID Slot'),
    },
  };
  return allowed(list, twin) as Twin;
}
