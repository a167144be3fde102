import { utf8Length } from '../../sim/index.ts';
import type { Daemon } from '../daemon.ts';
import type { Container } from './container.ts';
import { inspect } from './present.ts';

type Fields = Record<string, unknown>;

const pick = (from: unknown, keys: string): Fields =>
  Object.fromEntries(keys.split(' ').map((key) => [key, (from as Fields)[key] ?? null]));

/** The content of config.v2.json: mostly what an inspection shows, under partly different names. */
function storedConfig(container: Container, shown: Fields): Fields {
  return {
    StreamConfig: {},
    State: pick(
      shown['State'],
      'Running Paused Restarting OOMKilled Dead Pid ExitCode Error StartedAt FinishedAt Health',
    ),
    ID: container.id,
    Created: shown['Created'],
    Managed: container.task !== undefined,
    ...pick(shown, 'Path Args Config Image'),
    NetworkSettings: pick(shown['NetworkSettings'], 'Bridge SandboxID SandboxKey Networks Ports'),
    ...pick(shown, 'LogPath Name Driver'),
    OS: 'linux',
    RestartCount: container.restartCount,
    HasBeenStartedBefore: container.startedAt !== undefined,
    HasBeenManuallyStopped: container.manuallyStopped,
    MountPoints: Object.fromEntries(container.mounts.map(({ point }) => [point.Destination, point])),
    ...pick(shown, 'MountLabel ProcessLabel AppArmorProfile HostnamePath HostsPath ResolvConfPath'),
  };
}

/**
 * Creates /var/lib/docker/containers/ID with the files that a container has before its first start. They show the
 * container's current state; the emulated daemon never reads them.
 */
export function createFolder(daemon: Daemon, container: Container): void {
  const { files } = daemon.host.root;
  files.mkdir(container.folder, { parents: true, mode: 0o710 });
  files.mkdir(`${container.folder}/checkpoints`, { parents: true, mode: 0o700 });
  const show = (name: string, part: (shown: Fields) => unknown): void => {
    const content = (): string => `${JSON.stringify(part(inspect(daemon, container)))}\n`;
    files.writeGenerated(`${container.folder}/${name}`, content, 0o600, { size: () => utf8Length(content()) });
  };
  show('config.v2.json', (shown) => storedConfig(container, shown));
  show('hostconfig.json', (shown) => shown['HostConfig']);
}
