import type { Container } from '../../emulator/engine/containers/container.ts';
import type { Daemon } from '../../emulator/engine/daemon.ts';

/** A port of a host that leads to a port of one container. */
export interface PortMapping {
  readonly published: number;
  readonly target: number;
  readonly protocol: string;
}

/** Each once, although Docker binds it for IPv4 and for IPv6. */
export const mappingsOf = ({ ports }: Daemon, container: Container): PortMapping[] => [
  ...new Map(
    ports
      .of(container)
      .map(({ hostPort: published, containerPort: target, protocol }) => [
        `${published}/${protocol}`,
        { published, target, protocol },
      ]),
  ).values(),
];
