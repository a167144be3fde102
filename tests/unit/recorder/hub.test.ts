import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { answer } from '../../conformance/recorder/lab/dns.ts';
import { challengeFor, tokenFor } from '../../conformance/recorder/lab/hub.ts';

const anonymous = `Bearer ${tokenFor()}`;
const kim = `Bearer ${tokenFor(`Basic ${btoa('kim:secret')}`)}`;

test.each([
  ['GET', '/v2/', undefined, 'asks for a token'],
  ['GET', '/v2/', anonymous, 'allows'],
  ['GET', '/v2/library/nginx/manifests/latest', undefined, 'asks for a token'],
  ['HEAD', '/v2/library/nginx/manifests/latest', anonymous, 'allows'],
  ['GET', '/v2/library/nope/manifests/latest', kim, 'denies'],
  ['POST', '/v2/library/nginx/blobs/uploads/', kim, 'denies'],
  ['POST', '/v2/kim/app/blobs/uploads/', anonymous, 'denies'],
  ['POST', '/v2/kim/app/blobs/uploads/?from=library/nginx', kim, 'allows'],
])('%s %s with %s: the hub %s', (method, url, authorization, expected) => {
  const challenge = challengeFor(method, url, authorization, (name) => name === 'library/nginx');
  const refusal = challenge?.includes('insufficient_scope') ? 'denies' : 'asks for a token';
  expect(challenge === undefined ? 'allows' : refusal).toBe(expected);
});

const names = new Map([['hub.test', '192.168.99.1']]);
const ask = (name: string, type: number): string | undefined =>
  answer(Buffer.from(`\x12\x34\x01\0\0\x01\0\0\0\0\0\0${name}\0\0${String.fromCharCode(type)}\0\x01`), names)?.toString(
    'hex',
  );

test('the name server knows only the IPv4 addresses of its names', () => {
  expect(ask('\x03HUB\x04test', 1)).toMatch(/^1234818000010001.*0004c0a86301$/);
  expect(ask('\x03hub\x04test', 28)).toMatch(/^1234818000010000/);
  expect(ask('\x04else\x04test', 1)).toMatch(/^1234818300010000/);
});

test('no packet makes the name server fail', async () => {
  const packets = fc.uint8Array({ max: 9, maxLength: 40, size: 'max' });
  await fc.assert(
    fc.property(packets, (packet) => void answer(Buffer.from(packet), names)),
    { seed: 1, numRuns: 300 },
  );
});
