import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { createServer, request, type IncomingHttpHeaders, type Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { siteFiles } from '../../../src/bin/shared/site-files.ts';

const folder = mkdtempSync(join(tmpdir(), 'site-'));
const site = join(folder, 'site');
const script = 'export const one = 1;\n';
let server: Server;

beforeAll(async () => {
  for (const name of ['ko', '_astro']) mkdirSync(join(site, name), { recursive: true });
  writeFileSync(join(folder, 'secret.txt'), 'outside');
  writeFileSync(join(site, '.hidden'), 'hidden');
  writeFileSync(join(site, 'ko/index.html'), '<h1>안녕</h1>');
  writeFileSync(join(site, '_astro/page.D3adB33f.js'), script);
  writeFileSync(join(site, '404.html'), '<h1>nothing here</h1>');
  server = createServer(siteFiles(site));
  await new Promise<void>((done) => server.listen(0, '127.0.0.1', done));
});
afterAll(() => {
  server.close();
  rmSync(folder, { recursive: true });
});

interface Answer {
  status: number | undefined;
  headers: IncomingHttpHeaders;
  body: string;
}

/** Sends a path unchanged. Browsers and `fetch` would normalize it first. */
async function ask(path: string, headers: Record<string, string> = {}, method = 'GET'): Promise<Answer> {
  const { port } = server.address() as AddressInfo;
  return new Promise((done, failed) => {
    const sent = request({ host: '127.0.0.1', port, path, headers, method, agent: false }, (response) => {
      text(response).then((body) => done({ status: response.statusCode, headers: response.headers, body }), failed);
    });
    sent.on('error', failed).end();
  });
}

describe('the files of the site', () => {
  it('have their content types; browsers check pages for changes each time, but not files with a hash in their name', async () => {
    expect(await ask('/ko/')).toMatchObject({
      status: 200,
      headers: { 'content-type': 'text/html; charset=utf-8', 'cache-control': 'no-cache' },
      body: '<h1>안녕</h1>',
    });
    expect(await ask('/_astro/page.D3adB33f.js?v=1')).toMatchObject({
      status: 200,
      headers: {
        'content-type': 'text/javascript; charset=utf-8',
        'cache-control': 'public, max-age=31536000, immutable',
      },
      body: script,
    });
  });

  it('are sent without a body if the browser has them already, or for HEAD', async () => {
    const head = await ask('/ko/', {}, 'HEAD');
    expect(head).toMatchObject({ status: 200, body: '', headers: { 'content-length': '15' } });
    const { etag = '', 'last-modified': since = '' } = head.headers;
    expect(await ask('/ko/', { 'if-none-match': etag })).toMatchObject({ status: 304, body: '' });
    expect(await ask('/ko/', { 'if-modified-since': since })).toMatchObject({ status: 304, body: '' });
    expect(await ask('/ko/', { 'if-none-match': '"other"' })).toMatchObject({ status: 200 });
  });

  it('redirect a folder to its address with a slash, never to another host', async () => {
    expect(await ask('/ko')).toMatchObject({ status: 301, headers: { location: './ko/' } });
    expect(await ask('//ko')).toMatchObject({ status: 301, headers: { location: './ko/' } });
    expect(await ask('/ko?slides')).toMatchObject({ status: 301, headers: { location: './ko/?slides' } });
  });

  it('are sent in part if a range is requested', async () => {
    expect(await ask('/_astro/page.D3adB33f.js', { range: 'bytes=0-5' })).toMatchObject({
      status: 206,
      body: 'export',
    });
    expect(await ask('/_astro/page.D3adB33f.js', { range: 'bytes=900-' })).toMatchObject({
      status: 416,
      headers: { 'content-range': `bytes */${script.length}` },
    });
  });

  it.each([
    '/nope',
    '/_astro/',
    '/ko/nope/',
    '/.hidden',
    '/../secret.txt',
    '/%2e%2e/secret.txt',
    '/ko/..%2f..%2fsecret.txt',
  ])('answer %s with the 404 page', async (path) => {
    const { status, headers, body } = await ask(path);
    expect([status, body]).toEqual([404, '<h1>nothing here</h1>']);
    expect(headers['cache-control'] ?? '').not.toContain('immutable');
  });

  it('refuse invalid paths and other methods than GET and HEAD', async () => {
    expect(await ask('/%00')).toMatchObject({ status: 400 });
    expect(await ask('/%')).toMatchObject({ status: 400 });
    expect(await ask('/ko/', {}, 'POST')).toMatchObject({ status: 405, headers: { allow: 'GET, HEAD' } });
  });
});
