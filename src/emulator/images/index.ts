import type { HubLoader, ImageDefinition } from '../host/index.ts';
import { baseImages } from './bases.ts';
import { databaseImages } from './sql/images.ts';
import { demoImages } from './demo/images.ts';
import { helloWorld } from './demo/hello-world.ts';
import { nginxImages } from './nginx/images.ts';
import { redisImages } from './redis/images.ts';
import { registryImages } from './registry/image.ts';
import { webImages } from './web/images.ts';

/** The images that every lab's registry has. A lesson or an embedding page can add its own ImageDefinitions. */
export function catalogue(): readonly ImageDefinition[] {
  return [
    ...nginxImages,
    ...redisImages,
    ...webImages,
    ...registryImages,
    ...baseImages,
    ...databaseImages,
    helloWorld,
    ...demoImages,
  ];
}

/** All other images that can be pulled; loaded with the first pull of one. */
export const hub: HubLoader = () => import('./hub/index.ts');
