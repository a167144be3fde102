import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { readFileSync } from 'node:fs';
import { lessonPath } from '../scripts/size/first-load.ts';
import { siteFiles } from '../src/bin/shared/site-files.ts';

/** What a lesson's page does to start sooner, each with the pattern in its HTML whose removal turns it off. */
export const optimizations: Readonly<Record<string, RegExp>> = {
  'the worker starts in the head': / data-worker="[^"]*"/,
  'components wait for the prompt': /classList\.add\('starting'\);/,
  'scripts are preloaded': /<link rel="modulepreload"[^>]*>/g,
  'drawing waits for the whole page': /<link rel="expect"[^>]*>/,
};

export interface Site {
  readonly origin: string;
  readonly close: () => void;
}

/** Serves a built site. The measured lesson lacks what `without` matches, and its policy, which has hashes of scripts. */
export async function serveSite(folder: string, without?: RegExp): Promise<Site> {
  const files = siteFiles(folder);
  const built = readFileSync(`${folder}${lessonPath}index.html`, 'utf8');
  if (without && !built.match(without)) throw new Error(`The lesson has nothing like ${without}.`);
  const lesson = built.replace(without ?? '', '').replace(/<meta http-equiv="Content-Security-Policy"[^>]*>/, '');
  const server = createServer((request, response) => {
    const html =
      request.url === lessonPath ? lesson : request.url === '/link' ? `<a href="${lessonPath}">Lesson</a>` : '';
    if (html === '') files(request, response);
    else response.writeHead(200, { 'content-type': 'text/html; charset=utf-8' }).end(html);
  });
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  return { origin: `http://127.0.0.1:${(server.address() as AddressInfo).port}`, close: () => server.close() };
}
