import type { Route } from '../api/call.ts';
import { sizesOf } from '../containers/changes.ts';
import { cacheRecords } from '../images/build/cache.ts';
import { summary } from '../containers/present.ts';
import type { Daemon } from '../daemon.ts';
import { eventStream } from './events.ts';
import { info, version } from './info.ts';

/** /version, /info, /events, /system/df. */
export function routes(daemon: Daemon): Route[] {
  return [
    [
      'GET',
      '/version',

      function* () {
        return { body: version(daemon) };
      },
    ],
    [
      'GET',
      '/info',
      function* () {
        return { body: yield* info(daemon) };
      },
    ],
    [
      'GET',
      '/events',

      function* (call) {
        return eventStream(daemon, call);
      },
    ],
    [
      'GET',
      '/system/df',

      function* () {
        return { body: diskUsage(daemon) };
      },
    ],
  ];
}

function diskUsage(daemon: Daemon): Record<string, unknown> {
  const { images, containers, volumes } = daemon;
  const layers = new Map<string, { size: number; images: number }>();
  for (const { remote } of images.all)
    for (const { id, size } of remote.layers) layers.set(id, { size, images: (layers.get(id)?.images ?? 0) + 1 });
  return {
    LayersSize: [...layers.values()].reduce((sum, { size }) => sum + size, 0),
    Images: images.all.map((image) => ({
      Id: image.id,
      RepoTags: [...image.tags].sort(),
      RepoDigests: [...image.digests].sort(),
      Created: Math.floor(image.created / 1_000_000),
      Size: image.remote.size,
      SharedSize: image.remote.layers.reduce((sum, { id, size }) => sum + (layers.get(id)?.images === 1 ? 0 : size), 0),
      Containers: containers.all.filter((container) => container.image === image).length,
    })),
    Containers: containers.all.map((container) => ({
      ...summary(daemon, container),
      ...sizesOf(daemon, container),
    })),
    Volumes: volumes.all.map((volume) => ({
      Name: volume.name,
      Driver: 'local',
      Mountpoint: volumes.mountpoint(volume),
      Labels: volume.labels,
      Options: volume.options,
      Scope: 'local',
      UsageData: { RefCount: volumes.users(volume, containers.all).length, Size: volumes.size(volume) },
    })),
    BuildCache: cacheRecords(daemon),
  };
}
