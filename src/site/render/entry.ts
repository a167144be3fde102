/* The entry of the renderer, which Astro builds as it would a server. */
import { createApp } from 'astro/app/entrypoint';
import { pathsOf } from './paths.ts';
import type { CreateRenderer } from './renderer.ts';
import { Site } from '../../ui/render/site.ts';

export const createRenderer: CreateRenderer = (source) => {
  const app = createApp({ streaming: false });
  const site = new Site(source);
  return {
    paths: () => Promise.resolve(pathsOf(site)),
    async render(path) {
      const errors: unknown[] = [];
      const locals = { site, onError: (error: unknown) => errors.push(error) };
      const response = await app.render(new Request(`http://localhost${path}`), { locals });
      if (errors.length > 0) throw errors[0];
      if (!response.ok && !/^\/404($|\?)/.test(path))
        throw new Error(`${path} could not be rendered: ${response.status}`);
      return response.text();
    },
  };
};
