import type { Process } from '../../host/index.ts';

/** Whether a process is root and, in a container, has this capability. */
export const isCapable = ({ user, space }: Process, capability: 'NET_ADMIN' | 'NET_RAW' | 'SYS_ADMIN'): boolean =>
  user.uid === 0 && (space.capabilities?.includes(capability) ?? true);
