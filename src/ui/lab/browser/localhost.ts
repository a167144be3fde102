import type { View } from '../../../lab/index.ts';
import { publishedPorts } from '../map/model/published-ports.ts';

/** Where to go instead of `localhost`, which is the browser's own machine and not a node. */
export interface NodeAddress {
  readonly url: string;
  /** The port that was asked for. */
  readonly port: number;
  /** Whether a service publishes a port at `url`. */
  readonly isPublished: boolean;
}

const loopback = /^(?:\w+:\/\/)?(?:localhost|127(?:\.\d+){3}|0\.0\.0\.0|\[::1\])(?::(\d+))?([/?#].*)?$/i;

/**
 * The same page at a node's address; undefined unless `address` names the browser's own machine. If the port is only a
 * container's, the result has the port that publishes it.
 */
export function insteadOfLocalhost(address: string, view: View): NodeAddress | undefined {
  const [isLoopback, given, path = '/'] = loopback.exec(address) ?? [];
  if (!isLoopback) return undefined;
  const [scheme, usual] = /^https:/i.test(address) ? ['https', 443] : ['http', 80];
  const port = Number(given ?? usual);
  const open = publishedPorts(view).flatMap(({ protocol, target, at }) =>
    protocol === 'tcp' ? at.map(({ host, number }) => ({ host, number, target })) : [],
  );
  const found = open.find(({ number }) => number === port) ?? open.find(({ target }) => target === port);
  const host = found?.host ?? Object.values(view.hosts).find(({ powered }) => powered);
  if (!host) return undefined;
  const number = found?.number ?? port;
  const url = `${scheme}://${host.address}${number === usual ? '' : `:${number}`}${path}`;
  return { url, port, isPublished: found !== undefined };
}
