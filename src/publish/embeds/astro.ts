import { readFileSync } from 'node:fs';
import { extname, join, relative, sep } from 'node:path';
import { text } from 'node:stream/consumers';
import { fileURLToPath } from 'node:url';
import type { AstroIntegration } from 'astro';
import { lookup } from 'mrmime';
import { filesIn } from '../../course/files/files-in.ts';
import { writeFiles } from '../write-site.ts';
import { embedFiles, embedFolder, type Selection } from './embed-files.ts';
import { mistakesOn } from './page-mistakes.ts';
import { checkScript, pageScript, pathPattern, type RunButtons } from './page-script.ts';

/* What other sites import as `swarmbox/astro`. */

export interface SwarmboxOptions extends Selection {
  /** Adds Run buttons to the shell blocks of every page, or of some. */
  readonly runButtons?: boolean | RunButtons | undefined;
}

const folder = `swarmbox/${embedFolder}/`;
/** Only in the preview. */
const checkRoute = 'swarmbox/check/';

function checkKeys(owner: string, options: object, names: readonly string[]): void {
  const unknown = Object.keys(options).find((name) => !names.includes(name));
  if (unknown) throw new Error(`${owner} has no option "${unknown}". Its options are ${names.join(', ')}.`);
}

/** A config file is often JavaScript, which no type checker reads. */
function checkOptions(options: SwarmboxOptions): void {
  checkKeys('swarmbox()', options, ['lessons', 'languages', 'runButtons']);
  checkKeys('runButtons', Object(options.runButtons) as object, ['paths', 'blocks', 'hosts', 'swarm', 'engine']);
  for (const name of ['lessons', 'languages'] as const)
    if (options[name] !== undefined && !Array.isArray(options[name]))
      throw new Error(`swarmbox() needs a list for "${name}": ${name}: [${JSON.stringify(options[name])}]`);
}

/** Lets every page of an Astro or Starlight site use `<swarm-lab>`, in `astro dev` and in the build. */
export default function swarmbox(options: SwarmboxOptions = {}): AstroIntegration {
  let files: ReturnType<typeof embedFiles>;
  let base: string;
  return {
    name: 'swarmbox',
    hooks: {
      'astro:config:setup': ({ command, config, injectScript }) => {
        checkOptions(options);
        files = embedFiles(options);
        base = new URL(`/${config.base}/`.replace(/\/+/g, '/'), 'http://site').pathname;
        const { runButtons } = options;
        injectScript(
          'head-inline',
          pageScript(base, `${folder}embed.js`, runButtons === true ? {} : runButtons || undefined),
        );
        if (command === 'dev') injectScript('head-inline', checkScript(base + checkRoute));
      },
      'astro:server:setup': ({ server, logger }) => {
        server.middlewares.use((request, response, next) => {
          // Astro has already taken the base off `url`.
          const [path = '', query] = (request.originalUrl ?? '').split('?');
          if (path === base + checkRoute)
            return void text(request).then((html) => {
              const mistakes = mistakesOn(html, files);
              for (const mistake of mistakes) logger.warn(`${new URLSearchParams(query).get('page')}: ${mistake}`);
              response.end(JSON.stringify(mistakes));
            }, next);
          if (!path.startsWith(base + folder)) return next();
          const file = path.slice((base + folder).length).replace(/\/$/, '/index.html');
          const read = files.get(file);
          response.writeHead(read ? 200 : 404, { 'content-type': (read && lookup(extname(file))) ?? 'text/plain' });
          response.end(read?.() ?? 'Not found');
        });
      },
      'astro:build:done': ({ dir, logger }) => {
        const site = fileURLToPath(dir);
        const pages = filesIn(site).filter((path) => path.endsWith('.html'));
        const addresses = pages.map((page) => decodeURI(base) + relative(site, page).replaceAll(sep, '/'));
        for (const path of [(Object(options.runButtons) as RunButtons).paths ?? []].flat())
          if (!addresses.some((address) => pathPattern(base, [path]).test(address)))
            logger.warn(`runButtons: no page is in "${path}". Name a folder without wildcards, such as "/guides/".`);
        for (const page of pages)
          for (const mistake of mistakesOn(readFileSync(page, 'utf8'), files))
            logger.warn(`${relative(site, page)}: ${mistake}`);
        writeFiles(
          join(site, folder),
          [...files].map(([file, read]) => [file, read()] as const),
        );
        logger.info(`Added ${files.size} files for labs to ${folder}`);
      },
    },
  };
}
