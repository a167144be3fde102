import type { ReadFiles } from './lines.ts';
import { dataOf } from './parse.ts';

/** The parts of a stack file that findings depend on, as `docker stack config` prints them. */
export interface StackContent {
  readonly version?: string;
  readonly services?: Readonly<Record<string, ServiceContent>>;
  readonly volumes?: Readonly<Record<string, VolumeContent | null>>;
  readonly networks?: Readonly<Record<string, NetworkContent | null>>;
  readonly configs?: Readonly<Record<string, FileContent | null>>;
  readonly secrets?: Readonly<Record<string, FileContent | null>>;
}

interface FileContent {
  readonly name?: string;
  readonly external?: boolean;
  readonly file?: string;
}

export interface NetworkContent {
  readonly name?: string;
  readonly external?: boolean;
  readonly driver?: string;
  readonly driver_opts?: Readonly<Record<string, string>>;
  readonly attachable?: boolean;
  readonly internal?: boolean;
  readonly ipam?: { readonly config?: readonly { readonly subnet?: string }[] };
}

export interface ServiceContent {
  readonly image?: string;
  readonly build?: {
    readonly context?: string;
    readonly dockerfile?: string;
    readonly target?: string;
    /** Null: `docker build` takes the value from its shell. */
    readonly args?: Readonly<Record<string, string | null>>;
  };
  readonly command?: string | readonly string[];
  readonly entrypoint?: string | readonly string[];
  readonly environment?: Readonly<Record<string, string | null>>;
  readonly healthcheck?: { readonly disable?: boolean; readonly test?: readonly string[] };
  readonly labels?: Readonly<Record<string, string>>;
  readonly networks?: Readonly<Record<string, { readonly aliases?: readonly string[] } | null>>;
  readonly hostname?: string;
  readonly container_name?: string;
  readonly extra_hosts?: readonly string[];
  readonly tmpfs?: readonly string[];
  readonly ports?: readonly {
    readonly target: number;
    readonly published?: number;
    readonly protocol?: string;
    readonly mode?: string;
  }[];
  readonly volumes?: readonly {
    readonly type: string;
    readonly source?: string;
    readonly target: string;
    readonly read_only?: boolean;
  }[];
  readonly configs?: readonly { readonly source: string; readonly target?: string }[];
  readonly secrets?: readonly { readonly source: string; readonly target?: string }[];
  readonly deploy?: {
    readonly mode?: string;
    readonly replicas?: number;
    readonly endpoint_mode?: string;
    readonly labels?: Readonly<Record<string, string>>;
    readonly resources?: { readonly reservations?: object };
    readonly update_config?: {
      readonly order?: string;
      readonly failure_action?: string;
      readonly parallelism?: number;
      readonly delay?: string;
    };
    readonly rollback_config?: { readonly order?: string };
    readonly restart_policy?: { readonly condition?: string };
    readonly placement?: {
      readonly constraints?: readonly string[];
      readonly preferences?: readonly { readonly spread?: string }[];
      readonly max_replicas_per_node?: number;
    };
  };
}

export interface VolumeContent {
  readonly name?: string;
  readonly external?: boolean;
  readonly driver?: string;
  readonly driver_opts?: Readonly<Record<string, string>>;
}

/** Reads what `docker stack config` printed, and gives the services their order in the files. */
export function contentOf(printed: string, { lineOf }: ReadFiles): StackContent {
  if (printed === '') return {};
  const content = dataOf(printed) as StackContent;
  const position = (name: string): number => lineOf(['services', name])?.line ?? 0;
  const services = Object.entries(content.services ?? {}).sort(([a], [b]) => position(a) - position(b));
  return { ...content, services: Object.fromEntries(services) };
}

/** The local volumes of a service, by their keys in the file: each node has one of its own. */
export function localVolumes({ volumes = {} }: StackContent, { volumes: mounts = [] }: ServiceContent): string[] {
  return mounts.flatMap(({ type, source }) => {
    if (type !== 'volume' || !source) return [];
    const { driver = 'local', driver_opts: options = {} } = volumes[source] ?? {};
    // With a device, it's a file server or a folder of the host, which may be shared.
    return driver === 'local' && options['type'] === undefined && options['device'] === undefined ? [source] : [];
  });
}
