import type { View } from '../../../lab/index.ts';
import { publishedPorts } from '../map/model/published-ports.ts';

const pageAt = (address: string, port: number): string => `http://${address}${port === 80 ? '' : `:${port}`}/`;

/** The view doesn't list the ports of standalone containers, but visitors may have found one. */
function visitedPages({ visitors, hosts }: View): string[] {
  const visit = visitors?.recent.at(-1);
  return visit && !visit.failure ? [pageAt(hosts[visit.entry]!.address, visitors!.port)] : [];
}

/** The addresses of published ports with a running task, in the order of the services. */
export function publishedPages(view: View): string[] {
  const ports = publishedPorts(view);
  if (ports.length === 0) return visitedPages(view);
  return ports.flatMap(({ protocol, isServed, at: [first] }) =>
    protocol === 'tcp' && isServed && first ? pageAt(first.host.address, first.number) : [],
  );
}
