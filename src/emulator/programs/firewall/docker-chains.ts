import type { Process } from '../../host/index.ts';
import type { Co } from '../../sim/index.ts';
import { bridges, getFromEngine, type ContainerAnswer } from '../shared/engine-api.ts';
import type { ListedChain, Row } from './listing.ts';

/* The chains that Docker creates. They can be listed, but not changed. */

/** The chains of the filter table where forwarded packets begin. */
export const forwardChains: readonly ListedChain[] = [
  { name: 'FORWARD', policy: 'DROP', rules: [{ target: 'DOCKER-USER' }, { target: 'DOCKER-FORWARD' }] },
  { name: 'DOCKER-USER', references: 1, rules: [] },
];

/** The address to which a host forwards connections to ports of the routing mesh (libnetwork's ingress sandbox). */
const INGRESS = '172.18.0.2';

const LOCAL = 'ADDRTYPE match dst-type LOCAL';

/**
 * The rules that moby 28 creates: libnetwork/drivers/bridge setup_ip_tables, libnetwork/service_linux programIngress.
 */
export function* natTable(self: Process): Co<ListedChain[]> {
  const networks = yield* bridges(self);
  const containers = (yield* getFromEngine<ContainerAnswer[]>(self, '/containers/json')) ?? [];
  const mesh = self.host.root.interfaces.has('docker_gwbridge');
  const published = containers.flatMap(({ Ports, NetworkSettings }) => {
    const address = Object.values(NetworkSettings.Networks)[0]?.IPAddress ?? '';
    return Ports.flatMap(({ PublicPort, PrivatePort, Type }) =>
      PublicPort === undefined ? [] : [{ port: PublicPort, to: `${address}:${String(PrivatePort)}`, protocol: Type }],
    );
  });
  const unique = [...new Map(published.map((each) => [each.port, each])).values()];
  const own = new Set([22, 2377, 7946, ...unique.map(({ port }) => port)]);
  const ingress = self.host.plug.listening.filter((port) => !own.has(port)).sort((a, b) => a - b);
  const translate = (port: number, to: string, protocol = 'tcp'): Row => ({
    target: 'DNAT',
    protocol: protocol === 'udp' ? 'udp' : 'tcp',
    match: `${protocol} dpt:${String(port)} to:${to}`,
  });
  const enter: Row[] = mesh ? [{ target: 'DOCKER-INGRESS', match: LOCAL }] : [];
  const subnets = networks.filter(({ Internal }) => !Internal);
  return [
    { name: 'PREROUTING', rules: [...enter, { target: 'DOCKER', match: LOCAL }] },
    { name: 'INPUT', rules: [] },
    { name: 'OUTPUT', rules: [...enter, { target: 'DOCKER', to: '!127.0.0.0/8', match: LOCAL }] },
    {
      name: 'POSTROUTING',
      rules: [
        ...(mesh ? [{ target: 'MASQUERADE', out: 'docker_gwbridge', match: 'ADDRTYPE match src-type LOCAL' }] : []),
        ...subnets.map(({ IPAM, device }): Row => ({
          target: 'MASQUERADE',
          from: IPAM.Config?.[0]?.Subnet ?? '',
          out: `!${device}`,
        })),
      ],
    },
    { name: 'DOCKER', references: 2, rules: unique.map(({ port, to, protocol }) => translate(port, to, protocol)) },
    ...(mesh
      ? [
          {
            name: 'DOCKER-INGRESS',
            references: 2,
            rules: [...ingress.map((port) => translate(port, `${INGRESS}:${String(port)}`)), { target: 'RETURN' }],
          },
        ]
      : []),
  ];
}
