import type { ContainerSpec } from '../api/index.ts';
import type { Functions } from '../template/functions.ts';
import { parseTemplate } from '../template/index.ts';
import { Pointer, Struct } from '../template/values.ts';

/** The data that templates in a spec can refer to (models moby/swarmkit template/context.go). */
export interface TemplateContext {
  readonly Service: { readonly ID: string; readonly Name: string; readonly Labels: Readonly<Record<string, string>> };
  readonly Node: {
    readonly ID: string;
    readonly Hostname: string;
    readonly Platform: { readonly Architecture: string; readonly OS: string };
  };
  readonly Task: { readonly ID: string; readonly Name: string; readonly Slot: string };
}

const join: Functions[string] = {
  takes: [],
  more: 'string',
  call: (separator, ...parts) => {
    if (separator === undefined) throw new Error('runtime error: slice bounds out of range [1:0]');
    return parts.join(separator as string);
  },
};

const struct = (type: string, fields: object): Struct => new Struct(type, new Map(Object.entries(fields)), fields);

/** The context with its Go types, which errors name. */
function typed({ Service, Node, Task }: TemplateContext, type: string): Pointer {
  const Platform = struct('template.Platform', Node.Platform);
  const context = struct(type, {
    Service: struct('struct { ID string; Name string; Labels map[string]string }', Service),
    Node: struct('struct { ID string; Hostname string; Platform template.Platform }', { ...Node, Platform }),
    Task: struct('struct { ID string; Name string; Slot string }', Task),
  });
  return new Pointer(`*${type}`, context);
}

/**
 * Executes a text as a template. Throws an Error with the message of Go's text/template.
 *
 * @param lookups the functions that only secrets and configs have, such as `env "NAME"`
 */
export function expandTemplate(
  text: string,
  context: TemplateContext,
  lookups?: Readonly<Record<string, (name: string) => string>>,
): string {
  if (!text.includes('{{')) return text;
  const functions: Record<string, Functions[string]> = { join };
  for (const [name, lookUp] of Object.entries(lookups ?? {}))
    functions[name] = { takes: ['string'], call: (key) => lookUp(key as string) };
  const data = typed(context, lookups ? 'template.PayloadContext' : 'template.Context');
  return parseTemplate(text, 'expansion', functions)(data, { functions, missingKey: 'error' });
}

/** A text of a spec in which templates are filled in. */
interface Place {
  readonly path: readonly (string | number)[];
  /** What errors say that was being expanded, from the outside in. */
  readonly what: readonly string[];
  /** Where the template begins in the text. */
  readonly from?: number;
}

/** The entries of a map below a mount. */
const entriesAt = (path: Place['path'], what: Place['what'], map: Readonly<Record<string, string>> = {}): Place[] =>
  Object.entries(map).map(([key, text]) => ({
    path: [...path, key],
    what: [...what, `map entry ${JSON.stringify(key)}=${JSON.stringify(text)}`],
  }));

/** All places for templates, in the order in which a node expands them: the first error counts. */
function placesIn({ Env = [], Mounts = [], Hostname }: ContainerSpec): Place[] {
  const variables = Env.flatMap((pair, i): Place[] => {
    const from = pair.indexOf('=') + 1;
    return from > 0 ? [{ path: ['Env', i], what: ['env failed', `env ${JSON.stringify(pair)}`], from }] : [];
  });
  const mounts = Mounts.flatMap(({ Source, Target, VolumeOptions }, i) => {
    const [at, what] = [['Mounts', i], ['mounts failed']];
    const { Labels, DriverConfig } = VolumeOptions ?? {};
    return [
      ...(Source ? [{ path: [...at, 'Source'], what: [...what, `mount source ${JSON.stringify(Source)}`] }] : []),
      { path: [...at, 'Target'], what: [...what, `mount target ${JSON.stringify(Target)}`] },
      ...entriesAt([...at, 'VolumeOptions', 'Labels'], [...what, 'volume labels'], Labels),
      ...entriesAt(
        [...at, 'VolumeOptions', 'DriverConfig', 'Options'],
        [...what, 'volume driver config'],
        DriverConfig?.Options,
      ),
    ];
  });
  return [...variables, ...mounts, ...(Hostname ? [{ path: ['Hostname'], what: ['hostname failed'] }] : [])];
}

/** A copy of a value with another text at a path. */
function changedAt<T>(value: T, [key, ...rest]: Place['path'], change: (text: string) => string): T {
  if (key === undefined) return change(value as string) as T;
  const copy = (Array.isArray(value) ? [...(value as unknown[])] : { ...value }) as Record<string | number, unknown>;
  copy[key] = changedAt(copy[key], rest, change);
  return copy as T;
}

/** A container's spec with its templates filled in. */
export function expandContainer(spec: ContainerSpec, context: TemplateContext): ContainerSpec {
  return placesIn(spec).reduce(
    (filled, { path, what, from = 0 }) =>
      changedAt(filled, path, (text) => {
        try {
          return text.slice(0, from) + expandTemplate(text.slice(from), context);
        } catch (error) {
          const doing = what.map((each) => `expanding ${each}: `).join('');
          throw new Error(doing + (error as Error).message, { cause: error });
        }
      }),
    spec,
  );
}
