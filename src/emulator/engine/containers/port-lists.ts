import type { Port } from '../../api/index.ts';
import type { Container } from './container.ts';
import type { Binding } from './ports.ts';

/* A container's published ports as the API shows them. */

/** `NetworkSettings.Ports` of inspect: each binding once per address family. */
export function portMap(
  container: Container,
  bindings: readonly Binding[],
): Record<string, { HostIp: string; HostPort: string }[] | null> {
  const map: Record<string, { HostIp: string; HostPort: string }[] | null> = {};
  if (!container.running && !container.lostPower) return map;
  for (const port of Object.keys(container.config.ExposedPorts)) map[port] = null;
  for (const { hostIp, hostPort, containerPort, protocol } of bindings) {
    const key = `${containerPort}/${protocol}`;
    const list = (map[key] ??= []);
    for (const HostIp of families(hostIp)) list.push({ HostIp, HostPort: String(hostPort) });
  }
  return map;
}

/** The `Ports` of a list row. */
export function portList(container: Container, bindings: readonly Binding[]): Port[] {
  if (!container.running && !container.lostPower) return [];
  const rows: Port[] = [];
  for (const key of Object.keys(container.config.ExposedPorts)) {
    const [port = '', Type = 'tcp'] = key.split('/');
    const published = bindings.filter((b) => b.containerPort === Number(port) && b.protocol === Type);
    if (published.length === 0) rows.push({ PrivatePort: Number(port), Type });
    for (const b of published)
      for (const IP of families(b.hostIp))
        rows.push({ IP, PrivatePort: b.containerPort, PublicPort: b.hostPort, Type });
  }
  return rows;
}

const families = (hostIp: string): string[] => (hostIp === '0.0.0.0' ? ['0.0.0.0', '::'] : [hostIp]);
