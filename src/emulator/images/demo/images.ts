import type { ImageDefinition, Program } from '../../host/index.ts';
import { python } from '../../programs/index.ts';
import { image } from '../define.ts';
import { lazy } from '../../sim/index.ts';

/* The lessons' own images: small servers, each of which demonstrates one behaviour. */

const layers = [3_640_000, 1_200_000];

/** The images whose real programs in `kit/demo` are written in Python. */
const inPython = /^(api|pager|pool|shop)$/;

export const demo = (repository: string, tag: string, program: Program, owner = 'demo'): ImageDefinition =>
  image(`${owner}/${repository}`, {
    tags: [tag],
    base: 'alpine',
    created: '2026-10-01T09:00:00Z',
    layers,
    content: tag,
    config: { Cmd: [repository], ExposedPorts: ['80/tcp'] },
    files: {
      [`/usr/local/bin/${repository}`]: program,
      ...(inPython.test(repository) && { '/usr/local/bin/python': python, '/usr/local/bin/python3': python }),
    },
  });

const servers = () => import('./servers.ts');

export const demoImages: readonly ImageDefinition[] = (
  [
    ['web', '1.0', 'web10'],
    ['web', '1.1', 'web11'],
    ['web', '2.0-crash', 'crash'],
    ['web', '2.0-sick', 'sick'],
    ['slow', '1', 'slow'],
    ['api', '1', 'api'],
    ['pool', '1', 'pool'],
    ['chatty', '1', 'chatty'],
  ] as const
)
  .map(([repository, tag, program]) => demo(repository, tag, lazy(servers, program)))
  .concat(demo('indexer', '1.4', lazy(servers, 'indexer'), 'search'));
