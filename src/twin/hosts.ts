import { isPlain, type Plain } from '../lab/script/guards.ts';
import type { HostSpec } from '../lab/index.ts';
import { list, number, plain, text } from './objects.ts';

/** A node with its host in the lab. */
export interface ImportedNode {
  readonly id: string;
  readonly host: HostSpec;
  readonly manager: boolean;
  readonly off: boolean;
  /** Whether its host has another address than the original. */
  readonly isReaddressed: boolean;
  /** The node as the lab's header stores it. */
  readonly object: Plain;
}

/** The order of the hosts: the leader first, because it creates the swarm, and at the end those that are off. */
function rankOf({ ManagerStatus, Status }: Plain): number {
  if (plain(Status)['State'] === 'down') return 3;
  return plain(ManagerStatus)['Leader'] === true ? 0 : isPlain(ManagerStatus) ? 1 : 2;
}

/** A host's name as a lab allows it. */
export const hostName = (name: string): string =>
  name
    .replace(/[^\w.-]/g, '-')
    .slice(0, 63)
    .replace(/^[_.-]+|[_.-]+$/g, '');

const [megabyte, terabyte] = [1e6, 1e12];
const within = (low: number, value: number, high: number): number => Math.min(high, Math.max(low, Math.round(value)));

/** Loopback, the bridges on every host of a lab, and the lab's name server. */
const unusable = /^(0\.|127\.|172\.1[78]\.|192\.168\.99\.1$)/;

/** A node's IPv4 address. A manager may report itself as 0.0.0.0 or 127.0.0.1, but advertises its real address. */
const addressOf = ({ Status, ManagerStatus }: Plain): string | undefined =>
  [Status, ManagerStatus]
    .map((status) => text(plain(status)['Addr']).replace(/:\d+$/, ''))
    .find((each) => /^((25[0-5]|(2[0-4]|1\d|[1-9])?\d)(\.(?!$)|$)){4}$/.test(each) && !unusable.test(each));

const builtIn = new Set(
  'awslogs fluentd gcplogs gelf journald json-file local logentries splunk syslog bridge host ipvlan macvlan null overlay'.split(
    ' ',
  ),
);

export const isPlugin = (driver: string): boolean => driver !== '' && driver !== 'none' && !builtIn.has(driver);

function objectOf({ ID, Spec, Description }: Plain): Plain {
  const { Platform, Resources, Engine } = plain(Description);
  const { Labels, Plugins } = plain(Engine);
  const { GenericResources } = plain(Resources);
  const plugins = list(Plugins).filter((each) => isPlugin(text(plain(each)['Name'])));
  return {
    ID: text(ID),
    Spec,
    ...(Object.keys(plain(Labels)).length > 0 ? { EngineLabels: Labels } : {}),
    ...(isPlain(Platform) ? { Platform } : {}),
    ...(plugins.length > 0 ? { Plugins: plugins } : {}),
    ...(list(GenericResources).length > 0 ? { GenericResources } : {}),
  };
}

/**
 * The nodes that have a host of their own. A machine that joined again after a loss leaves a node with the same name behind,
 * which is down: `skipped` has the names of such nodes.
 */
export function nodesOf(described: readonly Plain[]): { readonly nodes: ImportedNode[]; readonly skipped: string[] } {
  const skipped: string[] = [];
  const nodes = new Map<string, ImportedNode>();
  const reserved = new Set(described.map(addressOf));
  const taken = new Set<string>();
  let last = 100;
  const freeAddress = (): string => (reserved.has(`192.168.99.${++last}`) ? freeAddress() : `192.168.99.${last}`);
  for (const node of [...described].sort((a, b) => rankOf(a) - rankOf(b))) {
    const { Hostname, Resources, Engine } = plain(node['Description']);
    const id = text(node['ID']);
    const name = hostName(text(Hostname)) || hostName(id);
    if (nodes.has(name)) {
      skipped.push(name);
      continue;
    }
    const { NanoCPUs, MemoryBytes } = plain(Resources);
    const [engine] = /^(?:1[7-9]|[2-9]\d)(?:\.\d{1,2}){2}/.exec(text(plain(Engine)['EngineVersion'])) ?? [];
    const own = addressOf(node);
    const address = own === undefined || taken.has(own) ? freeAddress() : own;
    taken.add(address);
    nodes.set(name, {
      id,
      host: {
        name,
        address,
        ...(number(NanoCPUs) > 0 ? { cpus: within(1, number(NanoCPUs) / 1e9, 1_000) } : {}),
        ...(number(MemoryBytes) > 0 ? { memory: within(megabyte, number(MemoryBytes), terabyte) } : {}),
        ...(engine === undefined ? {} : { engine }),
      },
      manager: plain(node['Spec'])['Role'] === 'manager',
      off: rankOf(node) === 3,
      isReaddressed: address !== own,
      object: objectOf(node),
    });
  }
  return { nodes: [...nodes.values()], skipped };
}
