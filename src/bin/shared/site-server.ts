import { existsSync } from 'node:fs';
import { createServer, type IncomingMessage, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import compression from 'compression';
import { cannotListen, fail } from '../../cli/options.ts';
import { siteFiles } from './site-files.ts';
import { siteFolder } from '../../publish/toolkit.ts';

/**
 * Serves a built site, by default ours, compressed.
 *
 * @param before handles other requests, and returns true for those
 * @returns the port, once the server listens; an error before that ends the program
 */
export function serveSite(
  { port, host, folder = siteFolder }: { port: number; host: string; folder?: string | undefined },
  before: (request: IncomingMessage, response: ServerResponse) => boolean = () => false,
): Promise<number> {
  if (!existsSync(join(folder, 'index.html')))
    fail(`The site hasn't been built yet (${folder}). Run npm run build first.`);
  const compress = compression({
    // Do not compress partial answers: their ranges count the bytes of the uncompressed file.
    filter: (request, response) => response.statusCode !== 206 && compression.filter(request, response),
  });
  const files = siteFiles(folder);
  const server = createServer((request, response) => {
    if (before(request, response)) return;
    // The types are those of Express, but the middleware uses only Node's part of request and response.
    compress(request as never, response as never, () => files(request, response));
  });
  server.on('error', (error) => cannotListen(error, `${host}:${port}`));
  return new Promise((done) => server.listen(port, host, () => done((server.address() as AddressInfo).port)));
}
