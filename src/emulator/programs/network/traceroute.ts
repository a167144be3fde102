import { NetError } from '../../host/index.ts';
import { millisecond, second } from '../../sim/index.ts';
import { isBusybox } from '../shared/busybox.ts';
import { Failure, program, readOptions } from '../shared/options.ts';

/** The initial time to live of a packet, and the largest that is tried. */
const [LIFE, HOPS] = [64, 30];

const PROBES = 3;

/** Prints the routers on the way to a host. Their number comes from a ping's answer. */
export const main = program(function* (self) {
  // The probes are always ICMP over IPv4.
  const options = yield* readOptions(self, 'n m|max-hops= w|wait= q|queries=', { inert: 'I|icmp 4', status: 2 });
  const probes = Number(options.value('q') ?? PROBES);
  if (!(probes >= 1 && probes <= 10)) throw new Failure('no more than 10 probes per hop', 2);
  const [name] = options.operands;
  if (name === undefined) throw new Failure('usage: traceroute [-n] [-m HOPS] [-w SECONDS] HOST');
  const busybox = isBusybox(self);
  const [address] = self.space.lookup(name) ?? [];
  if (address === undefined)
    throw new Failure(
      busybox
        ? `bad address '${name}'`
        : `${name}: Name or service not known\nCannot handle "host" cmdline arg \`${name}' on position 1 (argc 1)`,
      2,
    );
  const hops = Number(options.value('m') ?? HOPS);
  yield* self.print(
    `traceroute to ${name} (${address}), ${String(hops)} hops max, ${busybox ? '46' : '60'} byte packets\n`,
  );
  const line = (n: number, who: string, times: readonly number[]): string =>
    `${String(n).padStart(2)}  ${who}${times.map((time) => `  ${(time / millisecond).toFixed(3)} ms`).join('')}\n`;
  const shown = (ip: string, called: string): string => (options.has('n') ? ip : `${called} (${ip})`);
  const silence = Number(options.value('w') ?? 5) * second;
  const times: number[] = [];
  let routers = 0;
  try {
    for (let n = 0; n < probes; n++) {
      const answer = yield* self.ping(name);
      if (!answer) break;
      times.push(answer.time);
      routers = LIFE - answer.ttl;
    }
  } catch (error) {
    if (!(error instanceof NetError)) throw error;
    if (error.fault === 'network is unreachable') throw new Failure('connect: Network is unreachable');
    yield* self.print(line(1, shown(address, name), []).replace('\n', '  !H  !H  !H\n'));
    return 0;
  }
  const gateway = [...self.space.interfaces.values()].find((each) => each.gateway)?.gateway ?? '';
  if (times.length === 0) {
    for (let n = 1; n <= hops; n++) {
      yield* self.sleep(silence);
      yield* self.print(`${String(n).padStart(2)} ${' *'.repeat(probes)}\n`);
    }
    return 0;
  }
  if (routers > 0)
    yield* self.print(
      line(
        1,
        shown(gateway, gateway),
        times.map((time) => Math.round(time / 10)),
      ),
    );
  if (routers < hops) yield* self.print(line(routers + 1, shown(address, name), times));
  return 0;
});
