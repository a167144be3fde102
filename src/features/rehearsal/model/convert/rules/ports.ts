import type { Port } from '../../../../../lab/rules/compose-project.ts';
import { append, type Draft, type Plan } from '../plan.ts';
import type { Subject } from '../types.ts';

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

export function convertPorts(plan: Plan, { name, spec, path, out }: Draft): void {
  const seen = new Set<string>();
  for (const { port, index, length } of runsOf(spec.ports ?? [])) {
    const { target = 0, protocol } = port;
    const address = (port.host_ip ?? '').replace(/^\[|\]$/g, '');
    const at = [...path, 'ports', index];
    const published = Number.parseInt(port.published ?? '0', 10) || 0;
    const suffix = protocol === 'tcp' ? '' : `/${protocol}`;
    const values = { port: range(published || target, length) + suffix, address, target };
    const changes = (...places: readonly string[]): Subject[] =>
      Array.from({ length }, (_, i) => `${target + i}/${protocol}`).flatMap((each) =>
        places.map((place) => ({ aspect: 'ports', subject: each + place }) as const),
      );
    if (spec.network_mode === 'host') {
      plan.gather('dropped', at, 'ports');
      continue;
    }
    if (/^(127\.|::1$|::ffff:127\.|localhost$)/.test(address)) {
      plan.note('loopback-port', at, { values, explains: changes(' on one address') });
      continue;
    }
    if (!/^(|0\.0\.0\.0|::)$/.test(address)) {
      const question = {
        id: `${name}.port.${address}:${values.port}`,
        choices: ['unpublished', 'published'] as const,
        values,
      };
      const explains = (choice: string) => changes(' on one address', ...(choice === 'published' ? [''] : []));
      if (plan.decide('bound-port', at, question, explains) === 'unpublished') continue;
    }
    // IPv4 and IPv6 may each have an entry.
    const key = `${published}:${target}${suffix}`;
    if (seen.has(key)) continue;
    seen.add(key);
    // The routing mesh needs a VIP.
    const isOnHost = port.mode === 'host' || spec.deploy?.endpoint_mode === 'dnsrr';
    const explains = changes(' on other nodes', ...(isOnHost ? [''] : []));
    plan.note(isOnHost ? 'host-port' : published ? 'published-port' : 'random-port', at, { values, explains });
    for (const field of ['name', 'app_protocol'] as const)
      if (port[field]) plan.gather('dropped', at, `ports.${field}`);
    if (length > 1 && !isOnHost) {
      append(out, 'ports', `${range(published, length)}:${range(target, length)}${suffix}`);
      continue;
    }
    for (let i = 0; i < length; i++) {
      const long = {
        target: plan.number([...at, 'target'], target + i, true),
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
