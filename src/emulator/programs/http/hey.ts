import { second, type Co } from '../../sim/index.ts';
import { headersIn } from '../../text/http.ts';
import { parseDuration } from '../shared/duration.ts';
import { Failure, program, readOptions } from '../shared/options.ts';
import { parseUrl } from './client.ts';
import { mean, percentile, sendAll } from './load.ts';

/** `hey [-n REQUESTS] [-c WORKERS] [-z DURATION] URL`: sends many requests and prints a summary. */
export const main = program(function* (self) {
  // Each request has a connection of its own.
  const options = yield* readOptions(self, 'n= c= z= m= H= d= T= host=', {
    inert: 'disable-keepalive',
    singleDash: true,
  });
  const [url = ''] = options.operands;
  const address = parseUrl(url);
  if (!address || url === '') throw new Failure('Usage: hey [options...] <url>');
  const duration = parseDuration(options.value('z') ?? '');
  const begun = self.clock.now;
  const together = Number(options.value('c') ?? 50);
  const shots = yield* sendAll(
    self,
    {
      address,
      // Every worker sends the same number of requests.
      requests: duration === undefined ? Math.floor(Number(options.value('n') ?? 200) / together) * together : Infinity,
      together,
      method: options.value('m') ?? 'GET',
      headers: {
        host: options.value('host') ?? address.host,
        'user-agent': 'hey/0.0.1',
        ...headersIn([...options.values('T').map((type) => `Content-Type: ${type}`), ...options.values('H')]),
      },
      ...(options.has('d') ? { body: options.value('d')! } : {}),
      ...(duration === undefined ? {} : { until: begun + duration }),
    },
    function* (): Co<boolean> {
      return true;
    },
  );
  const total = (self.clock.now - begun) / second;
  const good = shots.filter(({ answer }) => typeof answer === 'object');
  const times = good.map(({ took }) => took / second).sort((a, b) => a - b);
  const count = (names: readonly string[]): [string, number][] =>
    [...new Set(names)].sort().map((name) => [name, names.filter((each) => each === name).length]);
  const statuses = count(good.map(({ answer }) => (typeof answer === 'object' ? String(answer.response.status) : '')));
  const faults = count(shots.flatMap(({ answer }) => (typeof answer === 'string' ? [answer] : [])));
  const secs = (value: number): string => `${value.toFixed(4)} secs`;
  yield* self.print(
    [
      `\nSummary:\n  Total:\t${secs(total)}\n  Slowest:\t${secs(times.at(-1) ?? 0)}\n  Fastest:\t${secs(times[0] ?? 0)}\n`,
      `  Average:\t${secs(mean(times))}\n  Requests/sec:\t${(shots.length / total).toFixed(4)}\n  \n`,
      `\nLatency distribution:\n`,
      ...[10, 25, 50, 75, 90, 95, 99].map(
        (percent) => `  ${String(percent)}% in ${secs(percentile(times, percent))}\n`,
      ),
      `\nStatus code distribution:\n`,
      ...statuses.map(([status, n]) => `  [${status}]\t${String(n)} responses\n`),
      faults.length > 0 ? '\nError distribution:\n' : '',
      ...faults.map(([fault, n]) => `  [${String(n)}]\tGet "${url}": dial tcp: ${fault}\n`),
      '\n',
    ].join(''),
  );
  return 0;
});
