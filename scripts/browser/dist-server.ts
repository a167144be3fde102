import { existsSync } from 'node:fs';
import { createServer } from 'node:http';
import { siteFiles } from '../../src/bin/shared/site-files.ts';

/** A server for the built site, for measurements. */
export interface DistServer {
  readonly origin: string;
  /** Called before a file is sent, with its path below dist/. The file is sent when the returned promise resolves. */
  gate: ((path: string) => Promise<void> | undefined) | undefined;
  close: () => void;
}

/**
 * Serves dist/. Throws if the site has not been built.
 *
 * @param port a free one by default
 */
export async function serveDist(port = 0): Promise<DistServer> {
  if (!existsSync('dist/index.html')) throw new Error('Nothing is built: run npm run build first.');
  const files = siteFiles('dist');
  const server = createServer((request, response) => {
    const gate = handle.gate?.(decodeURIComponent(new URL(request.url ?? '/', 'http://dist').pathname));
    if (gate) void gate.then(() => files(request, response));
    else files(request, response);
  });
  const handle: DistServer = { origin: '', gate: undefined, close: () => server.close() };
  await new Promise<void>((resolve) => server.listen(port, '127.0.0.1', resolve));
  const address = server.address();
  if (address === null || typeof address === 'string') throw new Error('The server has no port.');
  return Object.assign(handle, { origin: `http://127.0.0.1:${address.port}` });
}

// `node scripts/browser/dist-server.ts 4420` serves the site for the browser tests, until the process is ended.
if (import.meta.main) await serveDist(Number(process.argv[2]));
