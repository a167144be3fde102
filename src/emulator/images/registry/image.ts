import type { ImageDefinition, Program } from '../../host/index.ts';
import { htpasswd } from '../../programs/index.ts';
import { image, type ImageOptions } from '../define.ts';
import { load } from '../../sim/index.ts';

const later = (name: 'registry' | 'entrypoint', version: string): Program =>
  function* (self) {
    const code = yield* load(() => import('./server.ts'));
    return yield* code[name](version)(self);
  };

const config = 'version: 0.1\nstorage:\n  filesystem:\n    rootdirectory: /var/lib/registry\nhttp:\n  addr: :5000\n';

/** The common options of all versions' images. */
export function registryOptions(version: string): Omit<ImageOptions, 'tags' | 'created'> {
  const isNew = version.startsWith('3.');
  const folder = isNew ? '/etc/distribution' : '/etc/docker/registry';
  return {
    base: 'alpine',
    layers: isNew ? [7_830_000, 49_800_000] : [7_340_000, 18_100_000],
    config: {
      Entrypoint: ['/entrypoint.sh'],
      Cmd: [`${folder}/config.yml`],
      ExposedPorts: ['5000/tcp'],
      Volumes: ['/var/lib/registry'],
    },
    files: {
      '/entrypoint.sh': later('entrypoint', version),
      '/bin/registry': later('registry', version),
      // Newer images do not have htpasswd; Apache's image does.
      ...(/^2\.[0-6]\./.test(version) ? { '/usr/bin/htpasswd': htpasswd } : {}),
      [`${folder}/config.yml`]: config,
    },
  };
}

export const registryImages: readonly ImageDefinition[] = (
  [
    ['3.0.0', ['latest', '3'], '2025-04-03T05:07:24Z'],
    ['2.8.3', ['2', '2.8'], '2023-10-02T18:42:13Z'],
    ['2.6.2', ['2.6'], '2019-01-24T23:20:46Z'],
  ] as const
).map(([version, tags, created]) => image('registry', { tags, created, ...registryOptions(version) }));
