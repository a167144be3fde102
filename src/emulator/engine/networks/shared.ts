import { ApiError } from '../../api/index.ts';
import type { Container } from '../containers/container.ts';
import type { Daemon } from '../daemon.ts';

/*
 * `--network container:NAME`: the container uses the network of another container (models moby getNetworkedContainer).
 */

export const prefix = 'container:';

/** Whether a container has no network of its own. */
export const isShared = ({ hostConfig }: Pick<Container, 'hostConfig'>): boolean =>
  hostConfig.NetworkMode?.startsWith(prefix) ?? false;

/** The running container whose network a container uses; undefined if it has its own network. Throws ApiError. */
export function networkOwner(daemon: Daemon, container: Container): Container | undefined {
  if (!isShared(container)) return undefined;
  const failed = (status: number, why: string): ApiError =>
    new ApiError(status, `failed to set up container networking: ${why}`);
  let other: Container;
  try {
    other = daemon.containers.get(container.hostConfig.NetworkMode?.slice(prefix.length) ?? '');
  } catch (error) {
    if (!(error instanceof ApiError)) throw error;
    throw failed(500, `joining network namespace of container: ${error.message}`);
  }
  if (other === container) throw failed(500, 'cannot join own network namespace');
  if (!other.running)
    throw failed(
      409,
      `cannot join network namespace of a non running container: container ${other.name} is ${other.status}`,
    );
  return other;
}
