import { isDict, textOf, type Dict, type Value } from '../../../text/yaml/value.ts';
import { mountOf } from '../../compose-file/volume-spec.ts';
import { parseShort } from '../../flags/ports.ts';
import { isList, mapValues } from './shapes.ts';

/* The long forms of what a Compose file may abbreviate. Each function leaves other values as they are. */

/** `8080:80` becomes one port, and a range of container ports several. */
export function longPorts(ports: Value): Value {
  if (!isList(ports)) return ports;
  return ports.flatMap((port): Dict[] => {
    if (isDict(port)) return [{ mode: 'ingress', protocol: 'tcp', ...port }];
    const { bindings, hostRange } = parseShort(textOf(port));
    return bindings.slice(0, hostRange === undefined ? undefined : 1).map(({ ip, host, container, protocol }) => ({
      mode: 'ingress',
      host_ip: ip,
      target: container,
      published: hostRange ?? host ?? '',
      protocol,
    }));
  });
}

/** `./html:/html:ro`. Unlike in the long form, a missing host path is created. */
export function longMount(spec: Value): Value {
  if (typeof spec !== 'string') return spec;
  const { type = '', source = '', target = '', read_only = false, bind, volume } = mountOf(spec);
  const mount = { type, source, target, read_only };
  const selinux = /:.*:(?:.*,)?([zZ])(?:,|$)/.exec(spec)?.[1] ?? '';
  return mount.type === 'bind'
    ? { ...mount, bind: { ...bind, selinux, create_host_path: true } }
    : { ...mount, volume: { ...volume } };
}

/** A list of names as a map, in which each has the same value. */
export const namesAsKeys = (names: Value, value: Value): Value =>
  isList(names) ? Object.fromEntries(names.map((name) => [textOf(name), value])) : names;

export function longDependencies(dependencies: Value): Value {
  const all = namesAsKeys(dependencies, { condition: 'service_started' });
  return isDict(all) ? mapValues(all, (each) => (isDict(each) ? { required: true, ...each } : each)) : all;
}

/** A string that stands for a map with only this key. */
export const stringAs =
  (key: string) =>
  (value: Value): Value =>
    typeof value === 'string' ? { [key]: value } : value;

/** The deprecated `external: {name: …}`. */
export const withoutExternalName = (resource: Value): Value =>
  isDict(resource) && isDict(resource['external'])
    ? { ...resource['external'], ...resource, external: true }
    : resource;
