import { extname } from 'node:path';
import type { AstroIntegration } from 'astro';
import { buildScripts, type BuiltFiles } from './scripts.ts';

/** Never change the version of an existing address: other sites' pages contain it. */
const folder = 'embed/v1/';

/** The pages of embedded labs, and their scripts during development. `src/publish` builds those for a site. */
export function embeddedLabs(): AstroIntegration {
  return {
    name: 'swarmbox:embedded-labs',
    hooks: {
      'astro:config:setup': ({ injectRoute }) => {
        injectRoute({ pattern: `/${folder}[locale]/[...lesson]`, entrypoint: './src/embed/frame/Frame.astro' });
        for (const file of ['[lesson].js', '[locale]/[lesson].js'])
          injectRoute({ pattern: `/${folder}texts/${file}`, entrypoint: './src/embed/build/text-route.ts' });
        // Not `[language]`: the middleware would refuse English and Korean in a course that has neither.
        injectRoute({
          pattern: `/${folder}[tag]/[lesson]/[experiment]`,
          entrypoint: './src/embed/experiment/ExperimentFrame.astro',
        });
        injectRoute({
          pattern: `/${folder}experiments/[lesson]/[experiment]/[run].js`,
          entrypoint: './src/embed/experiment/run-route.ts',
        });
      },
      'astro:server:setup': ({ server }) => {
        let built: Promise<BuiltFiles> | undefined;
        server.middlewares.use(`/${folder}`, (request, response, next) => {
          const name = (request.url ?? '').slice(1).replace(/\?.*/, '');
          if (!(extname(name) in types) || /^(lessons|texts|experiments)\//.test(name)) return next();
          void (built ??= buildScripts()).then((files) => {
            const file = files.get(name);
            response.writeHead(file ? 200 : 404, { 'content-type': types[extname(name)] }).end(file);
          }, next);
        });
      },
    },
  };
}

const types: Readonly<Record<string, string>> = {
  '.js': 'text/javascript',
  '.css': 'text/css',
  '.woff2': 'font/woff2',
};
