import type { ImageDefinition, Program } from '../../host/index.ts';
import { htpasswd } from '../../programs/index.ts';
import { osRelease } from '../bases.ts';
import { image, type ImageOptions } from '../define.ts';
import { lazy } from '../../sim/index.ts';

const servers = () => import('./servers.ts');
const [httpd, hostname, whoami] = (['httpd', 'hostname', 'whoami'] as const).map((name) => lazy(servers, name)) as [
  Program,
  Program,
  Program,
];

type Options = Omit<ImageOptions, 'tags' | 'created'>;

export const httpdOptions = (base: Options['base']): Options => ({
  base,
  layers: [base === 'alpine' ? 8_310_000 : 74_800_000, 42_000_000],
  config: {
    Cmd: ['httpd-foreground'],
    ExposedPorts: ['80/tcp'],
    StopSignal: 'SIGWINCH',
    WorkingDir: '/usr/local/apache2',
  },
  files: {
    '/usr/local/bin/httpd-foreground': httpd,
    '/usr/local/bin/httpd': httpd,
    '/usr/local/bin/htpasswd': htpasswd,
  },
});

export const whoamiOptions: Options = {
  base: 'scratch',
  layers: [6_610_000],
  config: { Entrypoint: ['/whoami'], ExposedPorts: ['80/tcp'] },
  files: { '/whoami': whoami },
};

export const webImages: readonly ImageDefinition[] = [
  image('httpd', { tags: ['latest', '2.4'], created: '2025-07-23T23:18:15Z', ...httpdOptions('debian') }),
  image('alicek106/book', {
    tags: ['hostname'],
    base: 'debian',
    created: '2018-01-21T10:10:53Z',
    layers: [112_000_000, 93_000_000],
    config: { Cmd: ['/bin/sh', '-c', '/serve.sh'], ExposedPorts: ['80/tcp'] },
    files: { ...osRelease('Ubuntu', '14.04', 'Ubuntu 14.04 LTS'), '/serve.sh': hostname },
  }),
  image('traefik/whoami', {
    tags: ['latest', 'v1.11'],
    created: '2025-04-21T12:28:37Z',
    ...whoamiOptions,
  }),
];
