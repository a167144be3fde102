import { osRelease } from '../bases.ts';
import { nginxOptions } from '../nginx/images.ts';
import { redisOptions } from '../redis/images.ts';
import type { ImageOptions } from '../define.ts';
import { registryOptions } from '../registry/image.ts';
import { httpdOptions, whoamiOptions } from '../web/images.ts';
import type { Repository } from './repository.ts';

/* Other versions of the images that every host has. */

const system = (
  base: ImageOptions['base'],
  size: number,
  Cmd: string[],
  release: readonly [name: string, version: string, pretty: string],
): Omit<ImageOptions, 'tags' | 'created'> => ({
  base,
  layers: [size],
  config: { Cmd },
  files: osRelease(...release),
});

const debianNames: Readonly<Record<string, string>> = {
  '8': 'jessie',
  '9': 'stretch',
  '10': 'buster',
  '11': 'bullseye',
  '12': 'bookworm',
  '13': 'trixie',
};
const ubuntuNames: Readonly<Record<string, string>> = {
  '14.04': 'trusty',
  '16.04': 'xenial',
  '18.04': 'bionic',
  '20.04': 'focal',
  '22.04': 'jammy',
  '24.04': 'noble',
  '26.04': 'resolute',
};
const inverse = (names: Readonly<Record<string, string>>): Record<string, string> =>
  Object.fromEntries(Object.entries(names).map(([version, name]) => [name, version]));

export const known: readonly Repository[] = [
  {
    name: 'alpine',
    make: ({ version }) => ({
      ...system(
        'alpine',
        7_000_000,
        ['/bin/sh'],
        ['Alpine', version, `Alpine Linux v${version.replace(/^(\d+\.\d+).*/, '$1')}`],
      ),
    }),
  },
  {
    name: 'busybox',
    make: () => ({ base: 'busybox', layers: [4_280_000], config: { Cmd: ['sh'] } }),
  },
  {
    name: 'debian',
    means: inverse(debianNames),
    make: ({ version, variant }) => {
      const major = version.replace(/\..*/, '');
      const pretty = `Debian GNU/Linux ${major} (${debianNames[major] ?? ''})`;
      return system(
        'debian',
        variant.startsWith('slim') ? 74_800_000 : 116_500_000,
        ['bash'],
        ['Debian', major, pretty],
      );
    },
  },
  {
    name: 'ubuntu',
    means: inverse(ubuntuNames),
    make: ({ version }) => system('debian', 72_800_000, ['/bin/bash'], ['Ubuntu', version, `Ubuntu ${version} LTS`]),
  },
  {
    name: 'nginx',
    means: { stable: '1.30' },
    make: ({ version, variant }) => ({
      ...nginxOptions(version, variant.startsWith('alpine') ? 'alpine' : 'debian'),
      layers: variant.startsWith('alpine') ? [8_310_000, 36_000_000] : [74_800_000, 67_200_000],
    }),
  },
  {
    name: 'redis',
    make: ({ version, variant }) => ({
      ...redisOptions(version, variant.startsWith('alpine') ? 'alpine' : 'debian'),
      layers: variant.startsWith('alpine') ? [8_310_000, 33_100_000] : [74_800_000, 42_000_000],
    }),
  },
  {
    name: 'httpd',
    make: ({ variant }) => httpdOptions(variant.startsWith('alpine') ? 'alpine' : 'debian'),
  },
  {
    name: 'registry',
    make: ({ version }) => registryOptions(version),
  },
  {
    name: 'hello-world',
    make: () => ({ base: 'scratch', layers: [10_100], config: { Cmd: ['/hello'] } }),
  },
  {
    name: 'traefik/whoami',
    make: () => whoamiOptions,
  },
];
