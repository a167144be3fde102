import type { ImageDefinition, Program, TreeSource } from '../../host/index.ts';
import { curl, envsubst } from '../../programs/index.ts';
import { image, type ImageOptions } from '../define.ts';
import { mainConfiguration, packaged, START_FOLDER, startScripts, welcome } from './files.ts';
import { lazy, load } from '../../sim/index.ts';

const root = '/usr/share/nginx/html';

const server = () => import('./server.ts');

/** A program of `server.ts` for a version. */
const later = (name: 'nginx' | 'configured', version: string): Program =>
  function* (self) {
    const code = yield* load(server);
    return yield* code[name](version)(self);
  };

const scripts = Object.fromEntries(
  Object.values(startScripts).map((name) => [`${START_FOLDER}/${name}`, lazy(server, 'startScript')]),
);

/** The options of an nginx image. From 1.19 on it has an entrypoint that prepares the configuration. */
export function nginxOptions(
  version: string,
  base: ImageOptions['base'],
): Pick<ImageOptions, 'base' | 'config' | 'user'> & { files: TreeSource } {
  const old = Number(version.split('.')[1]) < 19;
  return {
    base,
    user: ['nginx', 101],
    config: {
      Env: [`NGINX_VERSION=${version}`],
      ...(old ? {} : { Entrypoint: ['/docker-entrypoint.sh'] }),
      Cmd: ['nginx', '-g', 'daemon off;'],
      ExposedPorts: old ? ['443/tcp', '80/tcp'] : ['80/tcp'],
      Labels: { maintainer: 'NGINX Docker Maintainers <docker-maint@nginx.com>' },
      ...(old ? {} : { StopSignal: 'SIGQUIT' }),
    },
    files: {
      '/usr/sbin/nginx': later('nginx', version),
      ...(old ? {} : { '/docker-entrypoint.sh': later('configured', version), ...scripts }),
      '/etc/nginx/nginx.conf': mainConfiguration,
      '/etc/nginx/mime.types':
        '# Swarmbox has the common content types built in. The real file lists about a hundred.\n',
      '/etc/nginx/conf.d/default.conf': packaged,
      '/var/cache/nginx': { directory: true },
      '/var/log/nginx/access.log': { link: '/dev/stdout' },
      '/var/log/nginx/error.log': { link: '/dev/stderr' },
      [`${root}/index.html`]: welcome,
    },
  };
}

export const nginxImages: readonly ImageDefinition[] = [
  {
    version: '1.29.3',
    tags: ['latest', '1.29', '1.29.3'],
    created: '2025-10-28T23:52:45Z',
    layers: [78_600_000, 73_600_000],
  },
  { version: '1.27.5', tags: ['1.27', '1.27.5'], created: '2025-04-16T14:50:31Z', layers: [74_800_000, 117_600_000] },
  { version: '1.25.5', tags: ['1.25', '1.25.5'], created: '2024-04-16T14:29:59Z', layers: [74_800_000, 113_000_000] },
  { version: '1.11.13', tags: ['1.11', '1.11.13'], created: '2017-04-04T20:39:40Z', layers: [123_400_000, 59_100_000] },
  { version: '1.10.3', tags: ['1.10', '1.10.3'], created: '2017-01-31T21:15:55Z', layers: [123_400_000, 57_200_000] },
  {
    version: '1.29.3',
    tags: ['alpine', '1.29-alpine'],
    created: '2025-10-28T23:52:45Z',
    base: 'alpine' as const,
    layers: [8_310_000, 44_500_000],
  },
].map(({ version, base, ...release }) => {
  const { files, ...options } = nginxOptions(version, base ?? 'debian');
  return image('nginx', {
    ...release,
    ...options,
    files: { ...files, '/usr/bin/curl': curl, '/usr/bin/envsubst': envsubst },
  });
});
