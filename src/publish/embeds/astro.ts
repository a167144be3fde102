import { readFileSync } from 'node:fs';
import type { IncomingMessage, ServerResponse } from 'node:http';
import { extname, join, relative, resolve, sep } from 'node:path';
import { text } from 'node:stream/consumers';
import { fileURLToPath } from 'node:url';
import type { AstroIntegration, HookParameters } from 'astro';
import { lookup } from 'mrmime';
import { filesIn } from '../../course/files/files-in.ts';
import { warningLine, type Mistake } from '../../course/mistakes.ts';
import { writeFiles } from '../write-site.ts';
import { AstroSite, type SiteOptions } from './astro-site.ts';
import { embedFolder } from './embed-files.ts';
import { mayHaveLabs } from './page-labs.ts';
import { checkScript, pageScript, pathPattern, savedEvent, type RunButtons } from './page-script.ts';

/* What other sites import as `swarmbox/astro`. */

export interface SwarmboxOptions extends SiteOptions {
  /** Adds Run buttons to the shell blocks of every page, or of some. */
  readonly runButtons?: boolean | RunButtons | undefined;
}

const folder = `swarmbox/${embedFolder}/`;
/** Only in the preview. With an extension, it doesn't depend on `trailingSlash`. */
const checkRoute = 'swarmbox/check.json';

function checkKeys(owner: string, options: object, names: readonly string[]): void {
  const unknown = Object.keys(options).find((name) => !names.includes(name));
  if (unknown) throw new Error(`${owner} has no option "${unknown}". Its options are ${names.join(', ')}.`);
}

/** A config file is often JavaScript, which no type checker reads. */
function checkOptions(options: SwarmboxOptions): void {
  checkKeys('swarmbox()', options, ['lessons', 'languages', 'course', 'labs', 'runButtons']);
  checkKeys('runButtons', Object(options.runButtons) as object, ['paths', 'blocks', 'hosts', 'swarm', 'engine']);
  for (const name of ['lessons', 'languages'] as const)
    if (options[name] !== undefined && !Array.isArray(options[name]))
      throw new Error(`swarmbox() needs a list for "${name}": ${name}: [${JSON.stringify(options[name])}]`);
  for (const name of ['course', 'labs'] as const)
    if (options[name] !== undefined && typeof options[name] !== 'string')
      throw new Error(`swarmbox() needs the path of one folder for "${name}": ${name}: './${name}'`);
}

const lineOf = ({ file, line, message }: Mistake): string => `${file}:${line}: ${message}`;

/** Astro prints a stack unless it's empty, and ours would only hide the author's mistakes. */
function failIfAny(mistakes: readonly Mistake[]): void {
  if (mistakes.length === 0) return;
  const message = `${mistakes.length === 1 ? 'A lab has a mistake' : 'The labs have mistakes'}:\n${mistakes.map(lineOf).join('\n')}`;
  throw Object.assign(new Error(message), { stack: '' });
}

/** Serves the labs' files, checks the pages that are opened, and has them look again when a file is saved. */
function preview(site: AstroSite, { server, logger }: HookParameters<'astro:server:setup'>): void {
  const { base, labs, course } = site;
  server.watcher.add([labs, ...(course === undefined ? [] : [course])]);
  server.watcher.on('all', (_, changed) => {
    const path = resolve(changed);
    const isInCourse = course !== undefined && path.startsWith(course + sep);
    const mayBeLab = /\.(?:md|svg|png|jpe?g|gif|webp)$/i.test(path) || isInCourse;
    if (mayBeLab) site.refresh();
    const mayBeExercise = path.endsWith('.json') && path.startsWith(resolve(server.config.publicDir) + sep);
    if (mayBeLab || mayBeExercise) server.ws.send({ type: 'custom', event: savedEvent });
  });
  const answer = async (request: IncomingMessage, response: ServerResponse, url: URL): Promise<void> => {
    response.setHeader('cache-control', 'no-store');
    if (url.pathname === base + checkRoute) {
      const address = url.searchParams.get('page') ?? base;
      const page = { name: address.replace(/\/?$/, '/index.html'), address, html: await text(request) };
      const versions = await site.versionsOn(page);
      const { mistakes, warnings } = await site.check([page]);
      const lines = { mistakes: mistakes.map(lineOf), warnings: warnings.map(warningLine) };
      for (const line of [...lines.mistakes, ...lines.warnings]) logger.warn(line);
      return void response.end(JSON.stringify({ ...lines, versions }));
    }
    const file = url.pathname.slice((base + folder).length).replace(/\/$/, '/index.html');
    const read = (await site.copy()).served.get(file);
    response.writeHead(read ? 200 : 404, { 'content-type': (read && lookup(extname(file))) ?? 'text/plain' });
    response.end(read?.() ?? 'Not found');
  };
  server.middlewares.use((request, response, next) => {
    // Astro has already taken the base off `url`.
    const address = request.originalUrl ?? '';
    if (!address.startsWith(base + folder) && !address.startsWith(base + checkRoute)) return next();
    answer(request, response, new URL(address, 'http://site')).catch(next);
  });
}

/** Lets every page of an Astro or Starlight site use `<swarm-lab>`, in `astro dev` and in the build. */
export default function swarmbox(options: SwarmboxOptions = {}): AstroIntegration {
  let site: AstroSite;
  let hasBareAddresses: boolean;
  return {
    name: 'swarmbox',
    hooks: {
      'astro:config:setup': ({ command, config, injectScript, logger }) => {
        checkOptions(options);
        site = new AstroSite(options, config);
        hasBareAddresses = config.trailingSlash === 'never';
        if (command === 'build') failIfAny(site.misplacedLabs());
        if (command === 'dev') for (const mistake of site.misplacedLabs()) logger.warn(lineOf(mistake));
        const { runButtons } = options;
        injectScript(
          'head-inline',
          pageScript(site.base, `${folder}embed.js`, runButtons === true ? {} : runButtons || undefined),
        );
        if (command === 'dev') injectScript('page', checkScript(site.base + checkRoute));
      },
      'astro:server:setup': (parameters) => preview(site, parameters),
      'astro:build:done': async ({ dir, logger }) => {
        const [built, { base }] = [fileURLToPath(dir), site];
        const files = filesIn(built).filter((path) => path.endsWith('.html'));
        const addressOf = (file: string): string => decodeURI(base) + relative(built, file).replaceAll(sep, '/');
        for (const path of [(Object(options.runButtons) as RunButtons).paths ?? []].flat())
          if (!files.some((file) => pathPattern(base, [path]).test(addressOf(file))))
            logger.warn(`runButtons: no page is in "${path}". Name a folder without wildcards, such as "/guides/".`);
        const pages = files.flatMap((file) => {
          const html = readFileSync(file, 'utf8');
          const address = encodeURI(addressOf(file)).replace(/\/index\.html$/, hasBareAddresses ? '' : '/');
          return mayHaveLabs(html) ? { name: relative('', file), address: address || '/', html } : [];
        });
        const { mistakes, warnings } = await site.check(pages, built);
        for (const warning of warnings) logger.warn(warningLine(warning));
        failIfAny(mistakes);
        const { served, labs } = await site.copy();
        writeFiles(
          join(built, folder),
          [...served].map(([file, read]) => [file, read()] as const),
        );
        if (labs.length > 0) logger.info(`Proved your labs: ${labs.join(', ')}`);
        logger.info(`Added ${served.size} files for labs to ${folder}`);
      },
    },
  };
}
