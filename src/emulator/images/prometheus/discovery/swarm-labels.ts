import type { Labels } from '../promql/values.ts';

/* The objects of the Engine API, and their `__meta_dockerswarm_…` labels. */

export interface Port {
  readonly Name?: string;
  readonly Protocol?: string;
  readonly PublishedPort?: number;
  readonly PublishMode?: string;
}

export interface Node {
  readonly ID: string;
  readonly Spec: { readonly Role?: string; readonly Availability?: string; readonly Labels?: Labels };
  readonly Description?: {
    readonly Hostname?: string;
    readonly Platform?: { readonly Architecture?: string; readonly OS?: string };
    readonly Engine?: { readonly EngineVersion?: string };
  };
  readonly Status: { readonly State?: string; readonly Addr?: string };
  readonly ManagerStatus?: { readonly Leader?: boolean; readonly Reachability?: string; readonly Addr?: string };
}

export interface Service {
  readonly ID: string;
  readonly Spec: {
    readonly Name: string;
    readonly Labels?: Labels;
    readonly Mode?: { readonly Global?: object; readonly Replicated?: object };
    readonly TaskTemplate: { readonly ContainerSpec?: { readonly Image?: string; readonly Hostname?: string } };
  };
  readonly UpdateStatus?: { readonly State?: string };
  readonly Endpoint?: {
    readonly Ports?: readonly Port[];
    readonly VirtualIPs?: readonly { readonly NetworkID: string; readonly Addr?: string }[];
  };
}

export interface Task {
  readonly ID: string;
  readonly ServiceID?: string;
  readonly NodeID?: string;
  readonly Slot?: number;
  readonly DesiredState: string;
  readonly Spec: { readonly ContainerSpec?: { readonly Labels?: Labels } };
  readonly Status: {
    readonly State: string;
    readonly ContainerStatus?: { readonly ContainerID?: string };
    readonly PortStatus?: { readonly Ports?: readonly Port[] };
  };
  readonly NetworksAttachments?: readonly {
    readonly Network: { readonly ID: string };
    readonly Addresses?: readonly string[];
  }[];
}

export interface Network {
  readonly Id: string;
  readonly Name: string;
  readonly Scope: string;
  readonly Internal?: boolean;
  readonly Ingress?: boolean;
  readonly Labels?: Labels | null;
}

type Values = Readonly<Record<string, string | number | boolean | undefined>>;

/** Labels named `__meta_dockerswarm_<prefix>_<key>`, where characters that a label name can't have become `_`. */
export const meta = (prefix: string, values: Values | null = {}): Labels =>
  Object.fromEntries(
    Object.entries(values ?? {}).map(([key, value = '']) => [
      `__meta_dockerswarm_${prefix}_${key.replace(/\W/gu, '_')}`,
      String(value),
    ]),
  );

/** The labels that a node's tasks have too. */
export const nodeLabels = ({ ID, Spec, Description, Status }: Node): Labels => ({
  ...meta('node', {
    id: ID,
    role: Spec.Role,
    availability: Spec.Availability,
    hostname: Description?.Hostname,
    platform_architecture: Description?.Platform?.Architecture,
    platform_os: Description?.Platform?.OS,
    status: Status.State,
    address: Status.Addr,
  }),
  ...meta('node_label', Spec.Labels),
});

/** The labels that only the role `nodes` has. */
export const nodeDetails = ({ Description, ManagerStatus: manager }: Node): Labels =>
  meta('node', {
    engine_version: Description?.Engine?.EngineVersion,
    manager_leader: manager && manager.Leader === true,
    manager_reachability: manager?.Reachability,
    manager_address: manager?.Addr,
  });

/** The labels that a service's tasks have too. Jobs have no mode. */
export const serviceLabels = ({ ID, Spec: { Name, Mode, Labels: labels } }: Service): Labels => ({
  ...meta('service', { id: ID, name: Name, mode: Mode?.Global ? 'global' : Mode?.Replicated && 'replicated' }),
  ...meta('service_label', labels),
});

/** The labels that only the role `services` has. */
export const serviceDetails = ({ Spec, UpdateStatus }: Service): Labels =>
  meta('service', {
    task_container_image: Spec.TaskTemplate.ContainerSpec?.Image,
    task_container_hostname: Spec.TaskTemplate.ContainerSpec?.Hostname,
    updating_status: UpdateStatus?.State,
  });

export const taskLabels = ({ ID, DesiredState, Slot = 0, Status, Spec }: Task): Labels => ({
  ...meta('task', {
    id: ID,
    desired_state: DesiredState,
    state: Status.State,
    slot: Slot,
    container_id: Status.ContainerStatus?.ContainerID,
  }),
  ...meta('container_label', Spec.ContainerSpec?.Labels),
});

export const networkLabels = ({
  Id,
  Name,
  Scope,
  Internal = false,
  Ingress = false,
  Labels: labels,
}: Network): Labels => ({
  ...meta('network', { id: Id, name: Name, scope: Scope, internal: Internal, ingress: Ingress }),
  ...meta('network_label', labels),
});
