import { expect, it } from 'vitest';
import { readRequest } from '../../../src/embed/read-request.ts';

it('reads the requests of pages, without other fields', () => {
  expect(readRequest({ swarmbox: 1, id: 3, type: 'run' })).toEqual({ type: 'run' });
  expect(readRequest({ type: 'goto', step: 'scale', extra: 1 })).toEqual({ type: 'goto', step: 'scale' });
});

it.each([
  [{ type: 'stop' }, 'the request has no type "stop". The types are run, reset, goto'],
  [{ type: 'goto' }, 'goto: step is missing. It must be a string'],
  [{ type: 'theme', theme: 'blue' }, 'theme: theme must be one of auto, light, dark, not "blue"'],
  [{ type: 'script', script: 'a'.repeat(300_000) }, 'script: script is longer than 256 KB'],
])('says what is wrong with a request', (request, why) => {
  expect(() => readRequest(request)).toThrow(why);
});
