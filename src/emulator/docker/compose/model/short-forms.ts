import type { Dict, Value } from '../../../text/yaml/value.ts';
import { mountOf } from '../../compose-file/volume-spec.ts';
import { Failure } from '../../failure.ts';
import { parseShort } from '../../flags/ports.ts';
import {
  derived,
  entriesOf,
  fieldsOf,
  hasEntries,
  hasFields,
  mapFields,
  partAt,
  textAt,
  withFields,
  type Part,
} from './parts.ts';
import { mustBe, scalarText } from './shapes.ts';

/* The long forms of what a Compose file may abbreviate. Each function leaves other values as they are. */

type Expand = (part: Part) => Part;

const fromString =
  (expand: (text: string) => Value): Expand =>
  (part) =>
    typeof part.content === 'string' ? derived(part, expand(part.content)) : part;

/** A string that stands for a map with only this key. */
export const stringAs = (key: string): Expand => fromString((text) => ({ [key]: text }));

export const stringAsList: Expand = fromString((text) => [text]);

export const longTest: Expand = fromString((test) => ['CMD-SHELL', test]);

export const longGpus: Expand = fromString((count) => [{ count }]);

export const withDefaults = (part: Part, defaults: Dict): Part =>
  hasFields(part) ? withFields(part, [...fieldsOf(derived(part, defaults)), ...fieldsOf(part)]) : part;

/** A list of strings as a map. */
export const listAsMap =
  (split: (line: string) => readonly [key: string, value: Value]): Expand =>
  (part) => {
    if (!hasEntries(part)) return part;
    const fields = entriesOf(part).map((entry) => {
      const [key, value] = split(typeof entry.content === 'string' ? entry.content : mustBe('string', entry));
      return [key, derived(entry, value)] as const;
    });
    return withFields(part, fields);
  };

export const namesAsKeys: Expand = listAsMap((name) => [name, null]);

function shortPorts(text: string): Dict[] {
  const { bindings, hostRange } = parseShort(text);
  return bindings.slice(0, hostRange === undefined ? undefined : 1).map(({ ip, host, container, protocol }) => ({
    mode: 'ingress',
    host_ip: ip,
    target: container,
    published: hostRange ?? host ?? '',
    protocol,
  }));
}

/** `8080:80` becomes one port, and a range of container ports several. */
export function longPorts(ports: Part): Part {
  if (!hasEntries(ports)) return ports;
  const content = entriesOf(ports).flatMap((port) =>
    hasFields(port)
      ? [withDefaults(port, { mode: 'ingress', protocol: 'tcp' })]
      : shortPorts(scalarText(port, 'number')).map((each) => derived(port, each)),
  );
  return { ...ports, content };
}

/** `./html:/html:ro`. Unlike in the long form, a missing host path is created. */
export const longMount: Expand = fromString((spec) => {
  const { type = '', source = '', target = '', read_only = false, bind, volume } = mountOf(spec);
  const selinux = /:.*:(?:.*,)?([zZ])(?:,|$)/.exec(spec)?.[1];
  const options = { ...bind, ...(selinux && { selinux }), ...(type === 'bind' && { create_host_path: true }) };
  return {
    type,
    source,
    target,
    read_only,
    ...(Object.keys(options).length > 0 && { bind: options }),
    ...(type === 'volume' && { volume: { ...volume } }),
  };
});

/** `/dev/sda:/dev/xvda:r`. */
export const longDevice: Expand = fromString((spec) => {
  const [source = '', target = '', permissions = 'rwm', ...rest] = spec.split(':');
  if (rest.length > 0) throw new Failure(`confusing device mapping, please use long syntax: ${spec}`);
  return { source, target: target || source, permissions };
});

export const longDependencies: Expand = listAsMap((name) => [name, { condition: 'service_started', required: true }]);

/** `extra_hosts` as lines of `host=address`. */
export function longHosts(hosts: Part): Part {
  if (!hasFields(hosts)) return hosts;
  const content = [...fieldsOf(mapFields(hosts, stringAsList))].flatMap(([host, addresses]) =>
    entriesOf(addresses).map((address) => derived(address, `${host}=${scalarText(address, 'string')}`)),
  );
  return { ...hosts, content };
}

/** The deprecated `external: {name: …}`. */
export function withoutExternalName(resource: Part): Part {
  const external = partAt(resource, 'external');
  if (!external || !hasFields(external)) return resource;
  const [place, name, old] = [resource.path.join('.'), textAt(resource, 'name'), textAt(external, 'name')];
  if (old) resource.source.warn(`${place}: external.name is deprecated. Please set name and external: true`);
  if (old && name && name !== old) throw new Failure(`${place}: name and external.name conflict; only use name`);
  return withFields(resource, [...fieldsOf(external), ...fieldsOf(resource), ['external', derived(external, true)]]);
}
