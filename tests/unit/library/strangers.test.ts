import { once } from 'node:events';
import { request, type IncomingMessage } from 'node:http';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { createLab, serve } from '../../../src/library/index.ts';

const lab = createLab({ nodes: 1 });
let served: Awaited<ReturnType<typeof serve>>;
beforeAll(async () => {
  await lab.run('docker run -d -p 18473:80 nginx');
  served = await serve(lab);
});
afterAll(() => served.close());

async function statusOf(url: string, headers: Record<string, string>, body?: string): Promise<number | undefined> {
  const sent = request(url, { method: body === undefined ? 'GET' : 'POST', headers }).end(body);
  const [answer] = (await once(sent, 'response')) as [IncomingMessage];
  return answer.resume().statusCode;
}

const browser = { 'user-agent': 'Mozilla/5.0' };

test.each<[Record<string, string>, number]>([
  [{ origin: 'https://example.com', 'content-type': 'text/plain' }, 403],
  [{ origin: 'null' }, 403],
  [{ 'sec-fetch-site': 'cross-site' }, 403],
  [{ host: 'rebound.example.com:23750' }, 403],
  [{ host: '127.0.0.1.example.com' }, 403],
  [{ origin: 'https://example.com', connection: 'upgrade', upgrade: 'websocket' }, 403],
  [{}, 201],
  [{ host: 'LOCALHOST:23750' }, 201],
  [{ host: '[::1]:23750' }, 201],
  [{ host: 'host.docker.internal:23750' }, 201],
])('an engine answers %j with %i', async (headers, status) => {
  const engine = served.dockerHosts['swarm-manager']!.replace('tcp', 'http');
  expect(await statusOf(`${engine}/volumes/create`, headers, '{}')).toBe(status);
});

test.each<[Record<string, string>, number]>([
  [{ ...browser, origin: 'https://example.com' }, 403],
  [{ ...browser, 'sec-fetch-site': 'cross-site', 'sec-fetch-mode': 'no-cors' }, 403],
  [{ ...browser, host: 'rebound.example.com' }, 403],
  [{ ...browser, 'sec-fetch-site': 'cross-site', 'sec-fetch-mode': 'navigate' }, 200],
  [{ ...browser, origin: 'http://127.0.0.1:8080' }, 200],
  [{ host: 'shop.example.com' }, 200],
])('a published port answers %j with %i', async (headers, status) => {
  expect(await statusOf(await served.published(18_473), headers)).toBe(status);
});
