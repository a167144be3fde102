import { cpSync, mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { createServer, type IncomingMessage, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join, relative, sep } from 'node:path';
import { siteFiles } from '../../../src/bin/shared/site-files.ts';
import { filesIn } from '../../../src/course/files/files-in.ts';
import { makeRelease } from '../../../src/publish/offline.ts';
import { readToolkitManifest } from '../../../src/publish/toolkit.ts';

/**
 * A server that tests of offline use can switch off and give new releases. It lets browsers keep nothing in their HTTP
 * cache, so all that works without it comes from the service worker.
 */
export class OfflineServer {
  /** The built sites, by the folders in which they are served: `/docs/swarm/`. */
  readonly sites = new Map<string, string>();
  /** The paths of all requests that were answered. */
  readonly requests: string[] = [];
  /** Requests for which this returns true lose their connection. */
  drops: (path: string) => boolean = () => false;
  /** Requests for which this returns true get no answer. */
  holds: (path: string) => boolean = () => false;
  origin = '';
  readonly #server = createServer((request, response) => this.#answer(request, response));

  static async start(sites: Readonly<Record<string, string>>): Promise<OfflineServer> {
    const made = new OfflineServer();
    for (const [folder, site] of Object.entries(sites)) made.sites.set(folder, site);
    await new Promise<void>((resolve) => made.#server.listen(0, '127.0.0.1', resolve));
    made.origin = `http://127.0.0.1:${(made.#server.address() as AddressInfo).port}`;
    return made;
  }

  switchOff(): void {
    this.drops = () => true;
  }

  switchOn(): void {
    this.drops = () => false;
  }

  close(): void {
    this.#server.close();
    this.#server.closeAllConnections();
  }

  #answer(request: IncomingMessage, response: ServerResponse): void {
    const { pathname } = new URL(request.url ?? '/', this.origin);
    if (this.drops(pathname)) return void request.socket.destroy();
    this.requests.push(pathname);
    if (this.holds(pathname)) return;
    const [folder] = [...this.sites.keys()]
      .filter((each) => pathname.startsWith(each))
      .sort((a, b) => b.length - a.length);
    if (folder === undefined) return void response.writeHead(404).end('Another site');
    const setHeader = response.setHeader.bind(response);
    response.setHeader = (name, value) => setHeader(name, name.toLowerCase() === 'cache-control' ? 'no-store' : value);
    request.url = pathname.slice(folder.length - 1);
    siteFiles(this.sites.get(folder)!)(request, response);
  }
}

/** One lesson, the menu and the glossary in English, with all scripts but the editors. */
const small =
  /^(?:|[^/]+\.\w+|search.*|lessons(?:\/en(?:\/service-modes\.json)?)?|en|en\/(?:index\.html|(?:service-modes|menu|glossary)(?:\/.*)?)|_astro(?:\/(?!Pretendard|CodeEditor|LightEditor).*)?)$/;

/**
 * Makes a release from a part of the built site, which is quick to download, in a temporary folder. Its pages have its
 * name in `<body data-release>` and in the menu, and only this release has the script `_astro/NAME.js`.
 */
export async function smallRelease(name: string): Promise<string> {
  const folder = mkdtempSync(join(tmpdir(), 'swarmbox-release-'));
  cpSync('dist', folder, {
    recursive: true,
    filter: (file) => small.test(relative('dist', file).replaceAll(sep, '/')),
  });
  for (const page of ['service-modes', 'menu', 'glossary']) {
    const file = join(folder, 'en', page, 'index.html');
    const named = readFileSync(file, 'utf8')
      .replace('<body', `<body data-release="${name}"`)
      .replace(/<div class="menu_menu"[^>]*>/, `$&<p>Menu of the ${name} release</p>`);
    writeFileSync(file, named);
  }
  writeFileSync(join(folder, `_astro/${name}.js`), `export default '${name}';`);
  const files = filesIn(folder).map((file) => relative(folder, file).replaceAll(sep, '/'));
  await makeRelease(folder, files, readToolkitManifest().serviceWorker);
  return folder;
}
