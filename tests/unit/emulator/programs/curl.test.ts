import * as fc from 'fast-check';
import { beforeAll, describe, expect, it } from 'vitest';
import { CurlOptions, UsageError } from '../../../../src/emulator/programs/http/curl-options.ts';
import { machine, run } from '../bash/machine.ts';

/* The requests and messages are those of curl 7.88.1. */

const on = machine();
const shell = async (line: string): Promise<string> => {
  const { out, err } = await run(['bash', '-c', `cd /tmp; ${line}`], '', on);
  return out + err;
};

beforeAll(() => {
  on.host.root.files.writeFile('/tmp/query', 'a b\nc\n');
  on.host.sockets.set('/tmp/echo.sock', function* ({ method, target, headers, body = '' }) {
    return { status: 200, headers: {}, body: [method, target, headers['content-type'], body].join(' ').trim() };
  });
});

describe('data', () => {
  const form = 'POST / application/x-www-form-urlencoded';
  it.each([
    [`--data-urlencode 'q=up{job="é b"}' -d x=1`, `${form} q=up%7Bjob%3D%22%C3%A9+b%22%7D&x=1`],
    ["--data-urlencode 'a&b' --data-urlencode '=a=b'", `${form} a%26b&a%3Db`],
    ['--data-urlencode q@query', `${form} q=a+b%0Ac%0A`],
    ['-d @query --data-raw @query', `${form} a bc&@query`],
    ['--data-binary @- < query', `${form} a b\nc`],
    [`--json '{"a":' --json 1}`, 'POST / application/json {"a":1}'],
    ["-G --data-urlencode 'q=a b' -d x=1", 'GET /?q=a+b&x=1'],
    ['--get --no-get -d x=1', `${form} x=1`],
    ['--data-u x=1', `${form} x=1`],
  ])('%s', async (options, request) => {
    expect(await shell(`curl -s --unix-socket /tmp/echo.sock ${options} http://echo`)).toBe(request);
  });

  it('follows the query that the URL already has', async () => {
    expect(await shell("curl -sGd x=1 --unix-socket /tmp/echo.sock 'http://echo/a?b=2'")).toBe('GET /a?b=2&x=1');
  });
});

describe('options', () => {
  it.each([
    ['-F a=b', 'curl: option --form is not emulated by Swarmbox'],
    ['-sr 0-9', 'curl: option --range is not emulated by Swarmbox'],
    ['--no-buffer', 'curl: option --no-buffer is not emulated by Swarmbox'],
    ['--nope', 'curl: option --nope: is unknown'],
    ['-s5', 'curl: option -s5: is unknown'],
    ['--dat', 'curl: option --dat: is ambiguous'],
    ['-sd', 'curl: option -sd: requires parameter'],
    ['--no-data', "curl: option --no-data: used '--no-' for option that isn't a boolean"],
    ['-m soon', 'curl: option -m: expected a proper numerical parameter'],
  ])('%s', async (options, message) => {
    expect((await shell(`curl ${options}`)).split('\n')[0]).toBe(message);
  });

  it('are either read or refused with a message', async () => {
    const word = fc.oneof(fc.stringMatching(/^-{0,2}(no-)?[a-zA-Z0-9]{0,3}$/), fc.string());
    await fc.assert(
      fc.property(fc.array(word, { maxLength: 4 }), (words) => {
        try {
          new CurlOptions(words);
        } catch (error) {
          expect(error).toBeInstanceOf(UsageError);
        }
      }),
      { seed: 31, numRuns: 200 },
    );
  });
});
