import { expect, it } from 'vitest';
import { Fabric } from '../../../../src/emulator/net/index.ts';
import { Chance, Clock, run, second, type Settled } from '../../../../src/emulator/sim/index.ts';
import type { Connection } from '../../../../src/emulator/net/index.ts';
import { ClientConn } from '../../../../src/emulator/swarm/rpc.ts';
import { Scope } from '../../../../src/emulator/swarm/scope.ts';

it('fails calls at once after a refused attempt until the next attempt succeeds', () => {
  const clock = new Clock(0);
  const fabric = new Fabric(clock);
  const [agent, manager] = [fabric.plug('agent', '10.0.0.1'), fabric.plug('manager', '10.0.0.2')];
  const conn = new ClientConn(
    new Scope(clock),
    { plug: agent, clock, identity: () => undefined },
    '10.0.0.2:2377',
    new Chance('conn'),
  );
  const call = (): Settled<Connection> | undefined => {
    let outcome: Settled<Connection> | undefined;
    run(clock, conn.connection(), (came) => (outcome = came));
    clock.advance(clock.now + second / 10);
    return outcome;
  };
  expect(call()).toMatchObject({ ok: false, error: { message: 'connection refused' } });
  manager.listen(2377, () => undefined);
  expect(call()?.ok).toBe(false);
  clock.advance(1.3 * second); // The next attempt comes after 0.8 to 1.2 s.
  expect(call()?.ok).toBe(true);
});
