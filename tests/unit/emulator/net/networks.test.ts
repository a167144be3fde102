import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import {
  Fabric,
  NetError,
  RoundRobin,
  type Connection,
  type Netns,
  type Station,
} from '../../../../src/emulator/net/index.ts';
import { Clock, run, second, type Co } from '../../../../src/emulator/sim/index.ts';

/** Three machines, each with one container on a common network. */
function wires() {
  const clock = new Clock(0);
  const fabric = new Fabric(clock);
  const names = ['a', 'b', 'c'];
  const machines = names.map((name, n) => fabric.plug(name, `192.168.0.${String(n + 1)}`));
  const segment = fabric.segment('net');
  const stations = machines.map((machine, n): Station => {
    const plug = machine.namespace(`in-${machine.name}`);
    plug.route = (address, port) => {
      const station = segment.at(machine.name, address);
      return station && { to: station.plug, address, port, source: `10.0.0.${String(n + 1)}` };
    };
    const vip = '10.0.0.100';
    const service = { id: 's', name: 'Web', vip, aliases: ['www'], published: new Map<number, number>(), ports: '' };
    const station = {
      id: machine.name,
      plug,
      address: `10.0.0.${String(n + 1)}`,
      names: [`one-${machine.name}`],
      service,
    };
    segment.join(station);
    return station;
  });
  const seen = (from: string): string[] => segment.seen(from).map(({ plug }) => plug.machine);
  return { clock, fabric, machines, segment, stations, seen };
}

function outcome<T>(clock: Clock, co: Co<T>): T | string {
  let result: T | string = 'pending';
  run(clock, co, (end) => {
    result = end.ok ? end.value : end.error instanceof NetError ? end.error.fault : String(end.error);
  });
  clock.advance(clock.now + 30 * second);
  return result;
}

const reached = (clock: Clock, from: Netns, address: string): string => {
  const connection = outcome(clock, from.dial(address, 80));
  return typeof connection === 'string' ? connection : connection.server;
};

describe('a segment', () => {
  it('resolves services and aliases to the virtual address, tasks.NAME and stations to their own, in any case', () => {
    const { segment } = wires();
    expect(segment.resolve('a', 'web')).toEqual(['10.0.0.100']);
    expect(segment.resolve('a', 'WWW')).toEqual(['10.0.0.100']);
    expect(segment.resolve('a', 'tasks.www')).toEqual(['10.0.0.1', '10.0.0.2', '10.0.0.3']);
    expect(segment.resolve('a', 'one-c')).toEqual(['10.0.0.3']);
    expect(segment.resolve('a', 'other')).toEqual([]);
  });

  it('removes a closed namespace at once, on every machine', () => {
    const { stations, seen } = wires();
    stations[1]?.plug.close();
    expect([seen('a'), seen('c')]).toEqual([
      ['a', 'c'],
      ['a', 'c'],
    ]);
  });
});

describe('gossip', () => {
  it('announces a closed namespace, but not those of a machine that loses its power', () => {
    const { clock, machines, stations } = wires();
    const [, one, two] = stations.map(({ plug }) => plug) as [Netns, Netns, Netns];
    const ends: string[] = [];
    for (const plug of [one, two]) {
      const taken: Connection[] = [];
      plug.listen(80, (connection) => taken.push(connection));
      const connection = outcome(clock, stations[0]!.plug.dial(plug === one ? '10.0.0.2' : '10.0.0.3', 80));
      if (typeof connection === 'string') throw new Error(connection);
      connection.onClose(() => ends.push(plug.name));
      if (plug === two) machines[2]!.powered = false;
      taken[0]?.close();
      plug.close();
    }
    clock.advance(clock.now + 30 * second);
    expect(ends).toEqual(['in-b']);
  });

  it('removes a machine without power after 5 s, and its namespaces for good', () => {
    const { clock, machines, seen } = wires();
    const [, b] = machines as [Netns, Netns, Netns];
    b.powered = false;
    clock.advance(4 * second);
    expect(seen('a')).toEqual(['a', 'b', 'c']);
    clock.advance(6 * second);
    expect(seen('a')).toEqual(['a', 'c']);
    b.powered = true;
    clock.advance(7 * second);
    expect([seen('a'), seen('b')]).toEqual([
      ['a', 'c'],
      ['a', 'c'],
    ]);
  });

  it('reaches machines behind a cut link through others, if there is a way', () => {
    const { clock, fabric, seen } = wires();
    fabric.link('a', 'b').cut = true;
    clock.advance(10 * second);
    expect(seen('a')).toEqual(['a', 'b', 'c']);
    fabric.link('c', 'b').cut = true;
    clock.advance(20 * second);
    expect([seen('a'), seen('b')]).toEqual([['a', 'c'], ['b']]);
    fabric.link('c', 'b').cut = false;
    clock.advance(21 * second);
    expect(seen('a')).toEqual(['a', 'b', 'c']);
  });
});

describe('a path', () => {
  it('works exactly if none of its links is cut', async () => {
    const lanes = ['a b', 'a c', 'b a', 'b c', 'c a', 'c b'];
    const cuts = fc.array(fc.constantFrom(...lanes), { maxLength: 3 });
    await fc.assert(
      fc.property(cuts, (cut) => {
        const { clock, fabric, machines, stations } = wires();
        const [a, b] = machines as [Netns, Netns, Netns];
        const far = (stations[2] as Station).plug;
        far.listen(80, () => undefined);
        // b forwards to the container on c.
        b.forward(8080, (source) => ({ to: far, address: '10.0.0.3', port: 80, source }));
        for (const lane of cut) {
          const [from = '', to = ''] = lane.split(' ');
          fabric.impair([fabric.lane(from, to)], { cut: true });
        }
        const needed = ['a b', 'b c', 'c b', 'b a'];
        const open = needed.every((lane) => !cut.includes(lane));
        const end = outcome(clock, a.dial('192.168.0.2', 8080));
        expect(typeof end === 'string' ? end : end.path).toEqual(
          open ? ['a', 'b', 'c', '10.0.0.3'] : 'connection timed out',
        );
      }),
      { numRuns: 60 },
    );
  });

  it('keeps the chosen backend for its connection, even if that does not answer', () => {
    const { clock, fabric, machines, stations } = wires();
    const [a, b] = machines as [Netns, Netns, Netns];
    const turns = new RoundRobin();
    for (const { plug } of stations) plug.listen(80, () => undefined);
    b.forward(80, (source) => {
      const next = turns.next('', stations);
      return next && { to: next.plug, address: next.address, port: 80, source };
    });
    expect([1, 2].map(() => reached(clock, a, '192.168.0.2'))).toEqual(['in-a', 'in-b']);
    fabric.link('b', 'c').cut = true;
    clock.after(5 * second, () => (fabric.link('b', 'c').cut = false));
    expect(reached(clock, a, '192.168.0.2')).toBe('in-c');
  });

  it('is refused, or reset behind a proxy, and reports how far it got', () => {
    const { clock, machines, stations } = wires();
    const [a, b] = machines as [Netns, Netns, Netns];
    const { plug } = stations[1] as Station;
    const next = (proxied: boolean) => (source: string) => ({
      to: plug,
      address: '10.0.0.2',
      port: 80,
      source,
      proxied,
    });
    b.forward(1, next(false));
    b.forward(2, next(true));
    expect([1, 2].map((port) => outcome(clock, a.dial('192.168.0.2', port)))).toEqual([
      'connection refused',
      'connection reset by peer',
    ]);
    expect(outcome(clock, plug.ping('10.0.0.3'))).toEqual({ time: 600, ttl: 64 });
    machines[2]!.powered = false;
    expect(outcome(clock, plug.ping('10.0.0.3'))).toBeUndefined();
  });
});

describe('round robin', () => {
  it('gives all backends the same number of connections, plus or minus one', async () => {
    const stations = wires().stations;
    await fc.assert(
      fc.property(fc.integer({ min: 1, max: 3 }), fc.nat(40), fc.nat(5), (size, count, before) => {
        const turns = new RoundRobin();
        for (let n = 0; n < before; n++) turns.next('', stations);
        const some = stations.slice(0, size);
        const counts = new Map(some.map((station) => [station, 0]));
        for (let n = 0; n < count; n++) {
          const next = turns.next('', some) as Station;
          counts.set(next, (counts.get(next) ?? 0) + 1);
        }
        expect(Math.max(...counts.values()) - Math.min(...counts.values())).toBeLessThanOrEqual(1);
      }),
    );
  });
});
