import { createServer, type IncomingMessage, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { lookup } from 'mrmime';
import { previewPaths, reloadScript } from '../../publish/preview-page.ts';
import { Preview, type PreviewFile } from '../../publish/preview.ts';
import { siteFolder } from '../../publish/toolkit.ts';
import { browserAddress, openBrowser } from './start.ts';
import { endWhenTold } from '../../cli/shutdown.ts';
import { cannotListen, fail, readOptions, wholeOf } from '../../cli/options.ts';
import { requireCourse, requireToolkit } from '../shared/own-course.ts';
import { siteFiles } from '../shared/site-files.ts';

// Not the port of `swarmbox`: its site may have left an offline copy in the browser, which would hide the preview.
const usage = `usage: swarmbox dev [COURSE] [OPTIONS]
  Previews a course as you write it. Pages reload whenever you save, and stay on the same step.
  COURSE     a course's folder, the folder of a single lesson, or NAME.lab.md (default: the current folder)
  --port P   port to listen on (default: 4322)
  --host H   address to listen on (default: localhost); use 0.0.0.0 to allow other machines
  --open     open the preview in your browser`;

const { positionals, values } = readOptions(usage, {
  allowPositionals: true,
  options: {
    port: { type: 'string', default: '4322' },
    host: { type: 'string', default: 'localhost' },
    open: { type: 'boolean', default: false },
  },
});
if (positionals.length > 1) fail(usage);
const [folder = '.'] = positionals;
const port = wholeOf('port', values.port, 0, 65_535);
requireCourse(folder);

const toolkit = await requireToolkit();
let reported: string | undefined;
const preview = new Preview(folder, toolkit, (mistakes) => {
  if (mistakes !== reported) process.stdout.write(`\n${mistakes ?? 'No mistakes left.'}\n`);
  reported = mistakes;
});
const assets = new Set(toolkit.assets);
const serveAsset = siteFiles(siteFolder);

async function answer(request: IncomingMessage, response: ServerResponse): Promise<void> {
  const [path = '/', query] = (request.url ?? '/').split('?');
  const send = ({ status, file, content }: PreviewFile): void => {
    const type = lookup(file) ?? 'application/octet-stream';
    response.writeHead(status, { 'content-type': `${type}; charset=utf-8`, 'cache-control': 'no-store' }).end(content);
  };
  if (assets.has(path.slice(1))) return serveAsset(request, response);
  if (path === previewPaths.version) return send({ status: 200, file: 'version.txt', content: preview.version() });
  if (path === previewPaths.script) return send({ status: 200, file: path, content: reloadScript });
  if (/^(\/[\w-]+)+$/.test(path))
    return void response.writeHead(302, { location: `${path}/${query ? `?${query}` : ''}` }).end();
  send(await preview.read(path.replace(/\/$/, '/index.html').slice(1)));
}

const server = createServer((request, response) => void answer(request, response));
server.on('error', (error) => cannotListen(error, `${values.host}:${port}`));
server.listen(port, values.host, () => {
  const address = browserAddress(values.host, (server.address() as AddressInfo).port);
  process.stdout.write(`Previewing ${folder} at ${address}  (Ctrl-C ends it)\n`);
  if (values.open) openBrowser(address);
});
endWhenTold();
// Mistakes also appear in the terminal while no page is open.
setInterval(() => void preview.site().catch(() => undefined), 500);
