import type { ImageDefinition, OwnImage, Program, WebApp } from '../../host/index.ts';
import { load } from '../../sim/index.ts';
import { image } from '../define.ts';

const code = () => import('./web-app.ts');
const usualPort = 8080;

/** A release of the web application in `web-app.ts`, under a name of the lab's maker. */
export function webAppImage(name: string, tag: string, app: WebApp, own: OwnImage): ImageDefinition {
  const [port = usualPort] = [own.port].flat();
  const server: Program = function* (self) {
    const { runWebApp } = yield* load(code);
    return yield* runWebApp(self, app, tag, port, own.startsIn);
  };
  return image(name, {
    tags: [tag],
    base: 'alpine',
    created: '2026-10-01T09:00:00Z',
    layers: [3_640_000, 9_800_000],
    content: `${name}:${tag}`,
    config: { Cmd: ['server'], ExposedPorts: [`${port}/tcp`] },
    files: { '/usr/local/bin/server': server },
  });
}
