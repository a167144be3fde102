import type { ImageDefinition } from '../../host/index.ts';
import { image } from '../define.ts';
import { lazy } from '../../sim/index.ts';

export const helloWorld: ImageDefinition = image('hello-world', {
  tags: ['latest'],
  base: 'scratch',
  created: '2025-08-08T19:05:17Z',
  layers: [10_100],
  config: { Cmd: ['/hello'] },
  files: { '/hello': lazy(() => import('./hello.ts'), 'hello') },
});
