import { ApiError, type ContainerCreate } from '../../api/index.ts';
import { isShared, prefix } from './shared.ts';

/**
 * Throws ApiError 400 for settings that only the container with the network can have (moby runconfig
 * validateNetContainerMode).
 */
export function checkShared({ HostConfig = {}, ...config }: ContainerCreate): void {
  if (!isShared({ hostConfig: HostConfig })) return;
  if (HostConfig.NetworkMode === prefix)
    throw new ApiError(400, 'invalid network mode: invalid container format container:<name|id>');
  const some = (value: object | null | undefined): boolean => Object.keys(value ?? {}).length > 0;
  const conflicts: readonly (readonly [boolean, string])[] = [
    [Boolean(config.Hostname), 'hostname and the network mode'],
    [
      some(HostConfig.Links),
      "container type network can't be used with links. This would result in undefined behavior",
    ],
    [some(HostConfig.Dns), 'dns and the network mode'],
    [some(HostConfig.ExtraHosts), 'custom host-to-IP mapping and the network mode'],
    [
      some(HostConfig.PortBindings) || Boolean(HostConfig.PublishAllPorts),
      'port publishing and the container type network mode',
    ],
    [some(config.ExposedPorts), 'port exposing and the container type network mode'],
  ];
  const found = conflicts.find(([given]) => given);
  if (found) throw new ApiError(400, `conflicting options: ${found[1]}`);
}
