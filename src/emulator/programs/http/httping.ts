import { millisecond, second, type Micros } from '../../sim/index.ts';
import { headOf, reasonOf } from '../../text/http.ts';
import { Failure, program, readOptions } from '../shared/options.ts';
import { parseUrl, sendRequest } from './client.ts';
import { mean } from './load.ts';

const ms = (time: Micros, digits: number): string => (time / millisecond).toFixed(digits);

/** `httping [-c COUNT] [-i SECONDS] HOST[:PORT]`: measures the time that a web server takes to answer. */
export const main = program(function* (self) {
  const options = yield* readOptions(
    self,
    'c|count= i|interval= g|url= h|hostname= p|port= G|get-request s|show-statuscodes',
  );
  const host = options.value('h');
  const place = options.value('g') ?? (host && `${host}:${options.value('p') ?? '80'}`) ?? options.operands[0];
  const address = parseUrl(place ?? '');
  if (!address || place === undefined) throw new Failure('No hostname/getrequest given', 3);
  const name = `${address.host}:${address.port}`;
  const times: Micros[] = [];
  const begun = self.clock.now;
  const limit = Number(options.value('c') ?? Infinity);
  let [sent, stop] = [0, false];
  self.trap('SIGINT', () => {
    stop = true;
  });
  yield* self.print(`PING ${name} (${address.target}):\n`);
  for (; sent < limit && !stop; sent++) {
    const start = self.clock.now;
    const method = options.has('G') ? 'GET' : 'HEAD';
    const answer = yield* sendRequest(self, address, { method, headers: { host: name } }, undefined, false);
    const took = self.clock.now - start;
    if (typeof answer === 'object') {
      times.push(took);
      const ip = self.space.lookup(address.host)?.[0] ?? '';
      const size = headOf(answer.response, answer.text).length;
      yield* self.print(
        `connected to ${ip}:${address.port} (${size} bytes), seq=${sent} time=${ms(took, 2).padStart(6)} ms ${options.has('s') ? `${answer.response.status} ${reasonOf(answer.response.status)}` : ''}\n`,
      );
    } else
      yield* self.printError(
        answer === 'no such host'
          ? `problem connecting to host: Name or service not known\n`
          : `could not connect (${answer.replace(/^c/, 'C')})\n`,
      );
    const next = start + Number(options.value('i') ?? 1) * second;
    while (sent + 1 < limit && !stop && self.clock.now < next) yield* self.sleep(100 * millisecond);
  }
  const lost = ((sent - times.length) / Math.max(1, sent)) * 100;
  const range = [Math.min(...times), mean(times), Math.max(...times)].map((time) => ms(time, 1)).join('/');
  yield* self.print(
    `--- http://${name}${address.target} ping statistics ---\n${sent} connects, ${times.length} ok, ${lost.toFixed(2)}% failed, time ${ms(self.clock.now - begun, 0)}ms\n${times.length > 0 ? `round-trip min/avg/max = ${range} ms\n` : ''}`,
  );
  return times.length > 0 ? 0 : 127;
});
