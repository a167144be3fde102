import { createServer } from 'node:http';
import { siteFiles } from '../src/bin/site-files.ts';
import { promptText } from '../scripts/first-load.ts';

/** A worker that answers a new terminal with a prompt, and does nothing else. */
const worker = `postMessage({ type: 'ready' });
onmessage = ({ data: { input } }) => {
  if (input?.type === 'terminal.open')
    postMessage({ type: 'terminal.output', terminal: input.terminal, data: '${promptText}:~# ' });
};`;

/** Serves the built site with that worker in place of the emulator's: what is left is the time of the page itself. */
export async function serveWithoutEmulator(): Promise<{ origin: string; close: () => void }> {
  const files = siteFiles('dist');
  const server = createServer((request, response) => {
    if (request.url?.startsWith('/_astro/worker-'))
      response.writeHead(200, { 'content-type': 'text/javascript' }).end(worker);
    else files(request, response);
  });
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  const address = server.address();
  if (address === null || typeof address === 'string') throw new Error('The server has no port.');
  return { origin: `http://127.0.0.1:${address.port}`, close: () => server.close() };
}
