import { millisecond, second, type Co } from '../../sim/index.ts';
import { headersIn } from '../../text/http.ts';
import { Failure, program, readOptions } from '../shared/options.ts';
import { parseUrl, type Address } from './client.ts';
import { mean, percentile, sendAll, type Result } from './load.ts';

const TITLE = `This is ApacheBench, Version 2.3 <$Revision: 1903618 $>
Copyright 1996 Adam Twiss, Zeus Technology Ltd, http://www.zeustech.net/
Licensed to The Apache Software Foundation, http://www.apache.org/

`;

const USAGE =
  '\nUsage: ab [options] [http[s]://]hostname[:port]/path\nOptions are:\n    -n requests     how many requests to send\n    -c concurrency  how many of them at the same time\n    -t timelimit    seconds after which to stop';

/** Up to this many requests, ab does not print its progress after each tenth. */
const QUIET = 150;

function row(name: string, values: readonly number[]): string {
  const sorted = [...values].sort((a, b) => a - b);
  const average = mean(values);
  const spread =
    (values.reduce((sum, value) => sum + (value - average) ** 2, 0) / Math.max(1, values.length - 1)) ** 0.5;
  const ms = (value: number, width: number): string => String(Math.round(value / millisecond)).padStart(width);
  return `${name.padEnd(12)}${ms(sorted[0] ?? 0, 5)} ${ms(average, 4)} ${(spread / millisecond).toFixed(1).padStart(5)} ${ms(percentile(sorted, 50), 6)} ${ms(sorted.at(-1) ?? 0, 7)}\n`;
}

function report(address: Address, shots: readonly Result[], took: number, together: number): string {
  const answered = shots.filter(({ answer }) => typeof answer === 'object');
  const first = answered[0]?.answer;
  const length = answered[0]?.size ?? 0;
  const odd = answered.filter(({ size }) => size !== length).length;
  const wrong = answered.filter(({ answer }) => typeof answer === 'object' && answer.response.status >= 300).length;
  const sum = (key: 'size' | 'transferred'): number => shots.reduce((total, shot) => total + shot[key], 0);
  const seconds = took / second;
  const times = shots.map((shot) => shot.took);
  const sorted = [...times].sort((a, b) => a - b);
  const percents = [50, 66, 75, 80, 90, 95, 98, 99].map(
    (percent) =>
      `  ${String(percent)}%  ${String(Math.round(percentile(sorted, percent) / millisecond)).padStart(5)}\n`,
  );
  const line = (name: string, value: string): string => `${`${name}:`.padEnd(24)}${value}\n`;
  return [
    `\n\n${line('Server Software', typeof first === 'object' ? (first.response.headers['server'] ?? '') : '')}`,
    line('Server Hostname', address.host),
    `${line('Server Port', String(address.port))}\n`,
    line('Document Path', address.target),
    `${line('Document Length', `${String(length)} bytes`)}\n`,
    line('Concurrency Level', String(together)),
    line('Time taken for tests', `${seconds.toFixed(3)} seconds`),
    line('Complete requests', String(shots.length)),
    line('Failed requests', String(odd)),
    odd > 0 ? `   (Connect: 0, Receive: 0, Length: ${String(odd)}, Exceptions: 0)\n` : '',
    wrong > 0 ? line('Non-2xx responses', String(wrong)) : '',
    line('Total transferred', `${String(sum('transferred'))} bytes`),
    line('HTML transferred', `${String(sum('size'))} bytes`),
    line('Requests per second', `${(shots.length / seconds).toFixed(2)} [#/sec] (mean)`),
    line('Time per request', `${((seconds * 1000 * together) / shots.length).toFixed(3)} [ms] (mean)`),
    line(
      'Time per request',
      `${((seconds * 1000) / shots.length).toFixed(3)} [ms] (mean, across all concurrent requests)`,
    ),
    line('Transfer rate', `${(sum('transferred') / 1024 / seconds).toFixed(2)} [Kbytes/sec] received`),
    `\nConnection Times (ms)\n              min  mean[+/-sd] median   max\n`,
    row(
      'Connect:',
      times.map(() => 0),
    ),
    row('Processing:', times),
    row('Waiting:', times),
    row('Total:', times),
    shots.length > 1
      ? `\nPercentage of the requests served within a certain time (ms)\n${percents.join('')} 100%  ${String(Math.round((sorted.at(-1) ?? 0) / millisecond)).padStart(5)} (longest request)\n`
      : '',
  ].join('');
}

/** ApacheBench 2.3: sends many requests and measures the answers. */
export const main = program(function* (self) {
  const options = yield* readOptions(self, 'n= c= t= H= m= p= T= q r i k');
  const [url = ''] = options.operands;
  const address = parseUrl(url);
  if (!address || !/^(?:\w+:\/\/)?[^/]+\//.test(url))
    throw new Failure(`${url === '' ? 'wrong number of arguments' : 'invalid URL'}${USAGE}`);
  const limit = options.value('t');
  const requests = Number(options.value('n') ?? (limit === undefined ? 1 : 50_000));
  const together = Number(options.value('c') ?? 1);
  if (together > requests)
    throw new Failure(`Cannot use concurrency level greater than total number of requests${USAGE}`);
  const beats = requests > QUIET && !options.has('q') ? Math.max(100, Math.floor(requests / 10)) : 0;
  yield* self.print(`${TITLE}Benchmarking ${address.host} (be patient)${beats > 0 ? '\n' : '...'}`);
  const headers = {
    host: address.port === 80 ? address.host : `${address.host}:${String(address.port)}`,
    'user-agent': 'ApacheBench/2.3',
    accept: '*/*',
    ...(options.has('T') ? { 'content-type': options.value('T') ?? '' } : {}),
    ...headersIn(options.values('H')),
  };
  const posted = options.value('p');
  const body = posted === undefined ? {} : { body: self.space.files.readFile(self.resolve(posted)) };
  const begun = self.clock.now;
  let fault = '';
  const shots = yield* sendAll(
    self,
    {
      address,
      requests,
      together,
      keepAlive: options.has('k'),
      method: options.value('m') ?? (posted === undefined ? (options.has('i') ? 'HEAD' : 'GET') : 'POST'),
      headers,
      ...body,
      ...(limit === undefined ? {} : { until: begun + Number(limit) * second }),
    },
    function* (done): Co<boolean> {
      const last = done.at(-1)?.answer;
      if (typeof last === 'string' && !options.has('r')) {
        fault = last;
        return false;
      }
      if (beats > 0 && done.length % beats === 0) yield* self.printError(`Completed ${String(done.length)} requests\n`);
      return true;
    },
  );
  if (fault !== '') {
    const [words, code] = faults[fault] ?? ['Connection refused', 111];
    yield* self.printError(
      fault === 'no such host'
        ? `\nab: Could not resolve host: apr_sockaddr_info_get() for ${address.host}: Name or service not known (670002)\n`
        : `\napr_socket_recv: ${words} (${String(code)})\n${shots.length > 1 ? `Total of ${String(shots.length - 1)} requests completed\n` : ''}`,
    );
    return code & 255;
  }
  yield* beats > 0 ? self.printError(`Finished ${String(shots.length)} requests\n`) : self.print('..done\n');
  yield* self.print(report(address, shots, self.clock.now - begun, together));
  return 0;
});

const faults: Readonly<Record<string, readonly [words: string, code: number]>> = {
  'connection refused': ['Connection refused', 111],
  'connection reset by peer': ['Connection reset by peer', 104],
  'connection timed out': ['Connection timed out', 110],
  'no route to host': ['No route to host', 113],
};
