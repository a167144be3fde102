import type { ImageDefinition, Program } from '../../host/index.ts';
import { unemulatedIn } from '../../programs/index.ts';
import { image, type ImageOptions } from '../define.ts';
import { lazy, load } from '../../sim/index.ts';

const code = () => import('./server.ts');

/** A program of `server.ts` for a version. */
const later = (name: 'server' | 'configured', version: string): Program =>
  function* (self) {
    const programs = yield* load(code);
    return yield* programs[name](version)(self);
  };

/** The common options of all versions' images. */
export const redisOptions = (
  version: string,
  base: ImageOptions['base'],
): Pick<ImageOptions, 'base' | 'config' | 'files' | 'user'> => ({
  base,
  user: ['redis', 999],
  config: {
    Env: [`REDIS_VERSION=${version}`],
    Entrypoint: ['docker-entrypoint.sh'],
    Cmd: ['redis-server'],
    ExposedPorts: ['6379/tcp'],
    Volumes: ['/data'],
    WorkingDir: '/data',
  },
  files: {
    '/data': { directory: true, uid: 999 },
    '/usr/local/bin/docker-entrypoint.sh': later('configured', version),
    '/usr/local/bin/redis-server': later('server', version),
    '/usr/local/bin/redis-sentinel': later('server', version),
    '/usr/local/bin/redis-cli': lazy(() => import('./client.ts'), 'client'),
    ...unemulatedIn('/usr/local/bin', 'redis-benchmark'),
  },
});

export const redisImages: readonly ImageDefinition[] = (
  [
    ['8.2.2', ['latest', '8', '8.2'], '2025-10-03T19:12:40Z', [78_600_000, 58_900_000]],
    ['7.4.6', ['7', '7.4'], '2025-10-03T19:10:11Z', [78_600_000, 38_600_000]],
    ['3.0.7', ['3.0.7', '3.0'], '2016-05-24T00:35:21Z', [125_100_000, 57_500_000]],
    ['3.0.6', ['3.0.6'], '2016-01-25T22:48:09Z', [125_100_000, 26_200_000]],
  ] as const
).map(([version, tags, created, layers]) =>
  image('redis', { tags, created, layers, ...redisOptions(version, 'debian') }),
);
