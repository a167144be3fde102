import { ApiError } from '../../api/index.ts';
import { rfc3339, second } from '../../sim/index.ts';
import { objectBody } from '../api/body.ts';
import { Filters, namePattern } from '../api/parameters.ts';
import { flag } from '../api/query.ts';
import type { Route } from '../api/call.ts';
import type { Daemon } from '../daemon.ts';
import { searchPlugin } from '../plugins.ts';
import { createVolume } from './create.ts';
import { anonymousLabel, type Volume } from './store.ts';

interface VolumeCreate {
  Name?: string;
  Driver?: string;
  Labels?: Record<string, string> | null;
  DriverOpts?: Record<string, string> | null;
  ClusterVolumeSpec?: unknown;
}

/** An empty map counts as absent. */
const filled = (map: Record<string, string> | null | undefined): Record<string, string> | null =>
  map && Object.keys(map).length > 0 ? map : null;

/** /volumes (models moby volume/service). */
export function routes(daemon: Daemon): Route[] {
  const { volumes } = daemon;
  const used = (volume: Volume): boolean => volumes.users(volume, daemon.containers.all).length > 0;

  /** A manager also looks among the swarm's cluster volumes, and reports the error of that lookup. */
  const lookUp = (name: string): Volume => {
    if (!volumes.find(name) && daemon.swarm.member.control) throw new ApiError(404, `volume ${name} not found`);
    return volumes.get(name);
  };

  const present = (volume: Volume): Record<string, unknown> => ({
    CreatedAt: rfc3339(Math.floor(volume.createdAt / second) * second),
    Driver: 'local',
    Labels: volume.labels,
    Mountpoint: volumes.mountpoint(volume),
    Name: volume.name,
    Options: volume.options,
    Scope: 'local',
  });

  return [
    [
      'GET',
      '/volumes',

      function* ({ query }) {
        const filters = new Filters(query, ['dangling', 'driver', 'label', 'name']);
        const found = volumes.all.filter(
          (volume) =>
            filters.any('name', (name) => namePattern(name).test(volume.name)) &&
            filters.is('driver', 'local') &&
            filters.labels('label', volume.labels ?? {}) &&
            filters.any('dangling', (value) => ['true', '1'].includes(value) !== used(volume)),
        );
        return { body: { Volumes: found.map(present), Warnings: null } };
      },
    ],
    [
      'POST',
      '/volumes/create',

      function* (call) {
        const body = objectBody<VolumeCreate>(call, 'volume.CreateOptions');
        if (body.ClusterVolumeSpec) throw new ApiError(501, 'cluster volumes are not emulated by Swarmbox');
        const { maxTasks } = daemon.clock.budget;
        if (volumes.all.length >= maxTasks && !volumes.find(body.Name ?? ''))
          throw new ApiError(400, `more than ${maxTasks} volumes on a host are not emulated by Swarmbox`);
        const driver = body.Driver || 'local';
        if (driver !== 'local' && !volumes.find(body.Name ?? '')) yield* searchPlugin(daemon);
        const volume = createVolume(daemon, {
          name: body.Name || daemon.chance.hex('volume', daemon.host.name),
          driver,
          labels: filled({ ...body.Labels, ...(body.Name ? {} : anonymousLabel) }),
          options: filled(body.DriverOpts),
          anonymous: !body.Name,
        });
        return { status: 201, body: present(volume) };
      },
    ],
    [
      'POST',
      '/volumes/prune',

      function* ({ query }) {
        const filters = new Filters(query, ['all', 'label', 'label!']);
        const all = filters.get('all').some((value) => ['true', '1'].includes(value));
        const gone = volumes.all.filter(
          (volume) => !used(volume) && (all || volume.anonymous) && filters.prunes(volume.labels),
        );
        const SpaceReclaimed = gone.reduce((sum, volume) => sum + volumes.size(volume), 0);
        for (const volume of gone) volumes.remove(volume, daemon.containers.all);
        daemon.events.pruned('volume', SpaceReclaimed);
        return { body: { VolumesDeleted: gone.map(({ name }) => name), SpaceReclaimed } };
      },
    ],
    [
      'GET',
      '/volumes/{id*}',

      function* ({ id }) {
        return { body: present(lookUp(id)) };
      },
    ],
    [
      'DELETE',
      '/volumes/{id*}',

      function* ({ id, query }) {
        if (!volumes.find(id) && flag(query, 'force')) return { status: 204 };
        volumes.remove(lookUp(id), daemon.containers.all);
        return { status: 204 };
      },
    ],
  ];
}
