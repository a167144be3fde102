import { globSync, readFileSync } from 'node:fs';
import { mkdir, readFile, writeFile } from 'node:fs/promises';
import { extname } from 'node:path';
import { fileURLToPath } from 'node:url';
import { gzipSync } from 'node:zlib';
import type { AstroIntegration } from 'astro';
import { filesMark, type FrameFiles } from '../frame/page.ts';
import { withFramePolicy } from './policy.ts';
import { buildScripts, versionOf, type BuiltFiles } from './scripts.ts';

/** Never change the version of an existing address: other sites' pages contain it. */
const folder = 'embed/v1/';

/** The pages of embedded labs, and the scripts that they load. */
export function embeddedLabs(): AstroIntegration {
  let scripts: Promise<BuiltFiles>;
  return {
    name: 'swarmbox:embedded-labs',
    hooks: {
      'astro:config:setup': ({ injectRoute }) => {
        injectRoute({ pattern: `/${folder}[locale]/[...lesson]`, entrypoint: './src/embed/frame/Frame.astro' });
        injectRoute({ pattern: `/${folder}texts/[lesson].js`, entrypoint: './src/embed/build/text-route.ts' });
      },
      'astro:server:setup': ({ server }) => {
        let built: Promise<BuiltFiles> | undefined;
        server.middlewares.use(`/${folder}`, (request, response, next) => {
          const name = (request.url ?? '').slice(1).replace(/\?.*/, '');
          if (!(extname(name) in types) || name.startsWith('texts/')) return next();
          void (built ??= buildScripts()).then((files) => {
            const file = files.get(name);
            response.writeHead(file ? 200 : 404, { 'content-type': types[extname(name)] }).end(file);
          }, next);
        });
      },
      // The bundler has threads of its own, so it can work while Astro builds the pages.
      'astro:build:start': () => {
        scripts = buildScripts();
        scripts.catch(() => undefined); // reported when the build is done
      },
      'astro:build:done': async ({ dir }) => {
        const out = fileURLToPath(dir);
        const files = await scripts;
        await mkdir(`${out}${folder}lessons`, { recursive: true });
        for (const [name, content] of files) await writeFile(`${out}${folder}${name}`, content);
        const known = filesOf(files, out);
        for (const page of globSync(`${out}${folder}**/*.html`)) {
          const html = await readFile(page, 'utf8');
          const framed = html
            // Remove Astro's script for links to other pages, which a sandboxed frame must not load.
            .replace(/<script type="module"[^>]*><\/script>/g, '')
            .replaceAll(`"${filesMark}"}`, `${JSON.stringify(known)}}`)
            .replaceAll(filesMark, known.version);
          await writeFile(page, withFramePolicy(framed, known.version));
        }
      },
    },
  };
}

const types: Readonly<Record<string, string>> = {
  '.js': 'text/javascript',
  '.css': 'text/css',
  '.woff2': 'font/woff2',
};

function filesOf(files: BuiltFiles, out: string): FrameFiles {
  const [worker = ''] = globSync('_astro/worker-*.js', { cwd: out });
  // The files that the worker loads until the first commands have run: see scripts/worker-chunks.ts.
  const parts = globSync('_astro/{worker,emulator,commands}-*.js', { cwd: out }).map((name) => `${out}${name}`);
  const size = (contents: readonly (string | Uint8Array)[]): number =>
    Math.round(contents.reduce((sum, content) => sum + gzipSync(content).length, 0) / 1000);
  const both = [files.get('lab.js')!, files.get('lab.css')!];
  const texts = globSync('texts/*.js', { cwd: `${out}${folder}` })
    .sort()
    .map((name) => [name, readFileSync(`${out}${folder}${name}`)] as const);
  return {
    version: versionOf(new Map([...files, ...texts])),
    worker,
    sizes: [size([...both, ...parts.map((name) => readFileSync(name))]), size([...both, files.get('emulator.js')!])],
  };
}
