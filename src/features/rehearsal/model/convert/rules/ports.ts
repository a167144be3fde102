import type { Port } from '../../../../../lab/rules/compose-project.ts';
import { databaseName } from '../../../../../lab/rules/workloads.ts';
import { append, isSingle, type Draft, type Plan } from '../plan.ts';
import type { Subject } from '../types.ts';

/** Host mode has no ranges, so each port takes an entry. */
const MOST_HOST_PORTS = 20;

/** Consecutive ports that were written as one range. */
interface Run {
  readonly port: Port;
  readonly index: number;
  length: number;
}

function runsOf(ports: readonly Port[]): Run[] {
  const runs: Run[] = [];
  for (const [index, port] of ports.entries()) {
    const last = runs.at(-1);
    const follows =
      last &&
      (['host_ip', 'protocol', 'mode'] as const).every((key) => last.port[key] === port[key]) &&
      (['target', 'published'] as const).every((key) => Number(port[key]) === Number(last.port[key]) + last.length);
    if (follows && port.mode !== 'host') last.length++;
    else runs.push({ port, index, length: 1 });
  }
  return runs;
}

const range = (first: number, length: number): string =>
  length === 1 ? String(first) : `${first}-${first + length - 1}`;

const addressOf = (port: Port): string => (port.host_ip ?? '').replace(/^\[|\]$/g, '');
const publishedOf = (port: Port): number => Number.parseInt(port.published ?? '0', 10) || 0;
const isEverywhere = (address: string): boolean => /^(|0\.0\.0\.0|::)$/.test(address);

/** Where a port opens: `mesh` and `published` on every node, `host` on its task's, and `unpublished` nowhere. */
function wayIn(plan: Plan, { name, spec, path, hasData }: Draft, { port, index, length }: Run): string {
  const { target = 0, protocol } = port;
  const [address, published] = [addressOf(port), publishedOf(port)];
  const at = [...path, 'ports', index];
  const values = { port: range(published || target, length) + (protocol === 'tcp' ? '' : `/${protocol}`), address };
  const id = `${name}.port.${address}:${values.port}`;
  // The routing mesh needs a VIP.
  const needsHost = port.mode === 'host' || spec.deploy?.endpoint_mode === 'dnsrr';
  if (!isEverywhere(address)) {
    // One answer for all would open a database together with the app's front door.
    const group = databaseName.test(`${name} ${spec.image ?? ''}`) ? 'database-ports' : 'private-ports';
    const explains = (): Subject[] =>
      Array.from({ length }, (_, i) => `${target + i}/${protocol}`).flatMap((each) =>
        ['', ' on one address', ' on other nodes'].map(
          (place) => ({ aspect: 'ports', subject: each + place }) as const,
        ),
      );
    const choices = ['unpublished', 'host', 'published'] as const;
    const choice = plan.decide('bound-port', at, { id, group, choices, values }, explains);
    return needsHost && choice === 'published' ? 'host' : choice;
  }
  if (needsHost || !published) {
    plan.note(needsHost ? 'host-port' : 'random-port', at, values);
    return needsHost ? 'host' : 'mesh';
  }
  const choices = ['mesh', 'host'] as const;
  // One task that has to stay with its data gains little from the mesh, and would no longer see who is calling.
  const isDirect = hasData && isSingle(spec) && spec.ports!.length <= MOST_HOST_PORTS;
  const question = { id, group: `${name}.ports`, choices, safe: isDirect ? 'host' : 'mesh', values };
  return plan.decide(isDirect ? 'host-port' : 'published-port', at, question);
}

/** Runs after the mounts. */
export function convertPorts(plan: Plan, draft: Draft): void {
  const { spec, path, out } = draft;
  const seen = new Set<string>();
  for (const run of runsOf(spec.ports ?? [])) {
    const { port, index, length } = run;
    const { target = 0, protocol } = port;
    const at = [...path, 'ports', index];
    const published = publishedOf(port);
    const suffix = protocol === 'tcp' ? '' : `/${protocol}`;
    if (spec.network_mode === 'host') {
      plan.gather('dropped', at, 'ports');
      continue;
    }
    // IPv4 and IPv6 may each have an entry.
    const key = `${published}:${target}${suffix}`;
    if (seen.has(key) && isEverywhere(addressOf(port))) continue;
    const way = wayIn(plan, draft, run);
    if (way === 'unpublished' || seen.has(key)) continue;
    seen.add(key);
    const isOnHost = way === 'host';
    // Visitors know the current server's address.
    if (isOnHost) draft.constraints.add(plan.pin);
    for (const field of ['name', 'app_protocol'] as const)
      if (port[field]) plan.gather('dropped', at, `ports.${field}`);
    if (length > 1 && !isOnHost) {
      append(out, 'ports', `${range(published, length)}:${range(target, length)}${suffix}`);
      continue;
    }
    for (let i = 0; i < length; i++) {
      const long = {
        target: plan.number([...at, 'target'], target + i, -1),
        ...(published && { published: plan.number([...at, 'published'], published + i) }),
        ...(suffix && { protocol }),
        ...(isOnHost && { mode: 'host' }),
      };
      // In the long form, a variable can't bring in an address, which Swarm would ignore.
      const isPlain = !isOnHost && typeof long.target === 'number' && typeof long.published === 'number';
      append(out, 'ports', isPlain ? key : long);
    }
  }
}
