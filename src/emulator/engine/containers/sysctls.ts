import type { HostConfig } from '../../api/index.ts';
import { Errno, type Space } from '../../host/index.ts';
import { runcFailure } from './runc.ts';

const namespaced =
  /^(kernel\.(msgmax|msgmnb|msgmni|sem|shmall|shmmax|shmmni|shm_rmid_forced|domainname)|fs\.mqueue\..*|net\..*)$/;

/**
 * The reason why runc refuses a kernel parameter that does not belong to one of the container's namespaces
 * (libcontainer's validator).
 */
export function sysctlProblem(
  sysctls: Readonly<Record<string, string>> = {},
  hostNetwork: boolean,
): string | undefined {
  const shared = hostNetwork && Object.keys(sysctls).find((each) => each.startsWith('net.'));
  if (shared) return `sysctl "${shared}" not allowed in host network namespace`;
  const name = Object.keys(sysctls).find((each) => !namespaced.test(each));
  if (name === 'kernel.hostname')
    return `sysctl "${name}" is not allowed as it conflicts with the OCI "hostname" field`;
  return name === undefined ? undefined : `sysctl "${name}" is not in a separate kernel namespace`;
}

/** What the daemon sets in a new network namespace, so that every user may ping and listen on any port. */
const ofNewNetwork = {
  'net.ipv4.ip_unprivileged_port_start': '0',
  'net.ipv4.ping_group_range': '0 2147483647',
};

/**
 * Sets a container's kernel parameters, then makes them read-only unless it is privileged.
 *
 * @throws ApiError for a parameter that the container's namespaces lack, or a value that the kernel refuses
 */
export function setSysctls(space: Space, { Sysctls, NetworkMode = '', Privileged }: HostConfig): void {
  const isShared = /^(host$|container:)/.test(NetworkMode);
  for (const [name, value] of Object.entries({ ...(isShared ? {} : ofNewNetwork), ...Sysctls }))
    try {
      space.sysctls.set(name.replaceAll('/', '.'), value);
    } catch (error) {
      if (!(error instanceof Errno)) throw error;
      const call = error.code === 'EINVAL' ? 'write' : 'open';
      const hint = error.code === 'EISDIR' ? ': permission denied' : '';
      throw runcFailure(`${call} /proc/sys/${name.replaceAll('.', '/')}: ${error.message.toLowerCase()}`, hint);
    }
  if (Privileged) return;
  space.files.mount({
    target: '/proc/sys',
    source: 'proc',
    type: 'proc',
    readOnly: true,
    options: 'nosuid,nodev,noexec,relatime',
    tree: space.sysctls.tree(),
  });
}
