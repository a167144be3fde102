import { describe, expect, it } from 'vitest';
import { millisecond, second } from '../../../../src/emulator/sim/index.ts';
import type { Node } from '../../../../src/emulator/swarm/index.ts';
import { Cluster } from './cluster.ts';

type Role = 'worker' | 'manager';

const pair = (): Cluster => {
  const lab = new Cluster(2);
  lab.form();
  return lab;
};

const node = (lab: Cluster, number: number): Node => lab.do(lab.control.get('node', lab.machine(number).member.nodeId));

const setRole = (lab: Cluster, number: number, Role: Role): void => {
  const { id, meta, spec } = node(lab, number);
  lab.do(lab.control.updateNode(id, meta.version, { ...spec, Role }));
};

/** The leader still answers requests and writes. */
const goesOn = (lab: Cluster, name: string): void => {
  lab.create(name);
  lab.settle(name, 1);
};

describe('a role that changes again before the node has adopted it', () => {
  it('cannot be reverted while the node is not yet a member of the raft group', () => {
    const lab = pair();
    setRole(lab, 2, 'manager');
    expect(() => setRole(lab, 2, 'worker')).toThrow("can't find manager in raft memberlist");
    lab.until(() => lab.machine(2).member.isManager);
    goesOn(lab, 'web');
  });

  it('lets a node join the group, leave it and join it again', () => {
    const lab = pair();
    for (let round = 1; round <= 3; round++) {
      setRole(lab, 2, 'manager');
      lab.until(() => node(lab, 2).managerStatus?.reachability === 'reachable');
      goesOn(lab, `come${String(round)}`);
      setRole(lab, 2, 'worker');
      lab.until(() => !lab.machine(2).member.isManager);
      lab.pass(2 * second);
      expect(node(lab, 2).managerStatus).toBeUndefined();
      goesOn(lab, `go${String(round)}`);
    }
  });

  it.each([1, 5, 20, 100, 290, 305, 400])('demoted %d ms after it joined', (delay) => {
    const lab = pair();
    setRole(lab, 2, 'manager');
    lab.until(() => node(lab, 2).managerStatus !== undefined);
    lab.pass(delay * millisecond);
    setRole(lab, 2, 'worker');
    lab.pass(20 * second);
    expect(lab.machine(2).member.isManager).toBe(false);
    expect(node(lab, 2)).toMatchObject({ role: 'worker', status: { state: 'ready' } });
    expect(node(lab, 2).managerStatus).toBeUndefined();
    goesOn(lab, 'web');
  });

  it.each([50, 200, 310, 450])('becomes a manager after a restart %d ms into its promotion', (delay) => {
    const lab = pair();
    setRole(lab, 2, 'manager');
    lab.pass(delay * millisecond);
    lab.machine(2).member.stop();
    lab.pass(3 * second);
    lab.machine(2).member.start();
    lab.until(() => lab.machine(2).member.isManager, 60 * second);
    lab.pass(second);
    expect(node(lab, 2).managerStatus?.reachability).toBe('reachable');
    goesOn(lab, 'web');
  });

  it('a promoted node that the leader cannot reach does not become a manager', () => {
    const lab = new Cluster(2);
    lab.form(1, 1);
    const { member } = lab.machine(2);
    lab.do(
      member.join({
        listenAddress: '0.0.0.0:2377',
        advertiseAddress: '10.9.9.9',
        token: lab.machine(1).member.cluster?.joinTokens.worker ?? '',
        remoteAddresses: [lab.machine(1).address],
        availability: 'active',
      }),
    );
    setRole(lab, 2, 'manager');
    lab.pass(60 * second);
    expect(member.isManager).toBe(false);
    expect(node(lab, 2)).toMatchObject({ status: { state: 'ready' }, managerStatus: undefined });
    goesOn(lab, 'web');
  });

  it('a node demoted while it had no power comes back as a worker', () => {
    const lab = new Cluster(3);
    lab.form(3);
    lab.machine(3).plug.powered = false;
    lab.machine(3).member.stop();
    lab.pass(8 * second);
    setRole(lab, 3, 'worker');
    lab.pass(8 * second);
    expect(node(lab, 3).managerStatus).toBeUndefined();
    lab.machine(3).plug.powered = true;
    lab.machine(3).member.start();
    lab.until(() => node(lab, 3).status.state === 'ready');
    lab.pass(second);
    expect(lab.machine(3).member.isManager).toBe(false);
    expect(node(lab, 3).role).toBe('worker');
    goesOn(lab, 'web');
  });

  it('a manager that still takes a demoted one for a member stays in the group', () => {
    const lab = new Cluster(3);
    lab.form(3);
    const link = lab.fabric.link('host1', 'host2');
    link.cut = true;
    setRole(lab, 3, 'worker');
    lab.pass(100 * millisecond);
    const leader = lab.machine(1);
    leader.plug.powered = false;
    leader.member.powerLost();
    // The demoted node asks to join again, since nobody gives it a worker's certificate.
    lab.pass(60 * second);
    [link.cut, leader.plug.powered] = [false, true];
    leader.member.start();
    lab.pass(60 * second);
    expect([1, 2, 3].map((number) => lab.machine(number).member.isManager)).toEqual([true, true, false]);
    goesOn(lab, 'web');
  });
});

describe('a manager that is removed right after its demotion', () => {
  it('leaves the raft group, so that the others can do without it', () => {
    const lab = new Cluster(3);
    lab.form(3);
    const { nodeId } = lab.machine(1).member;
    // The leader hands over first, and its successor takes it out of the group: the removal comes between the two.
    setRole(lab, 1, 'worker');
    lab.do(lab.machine(2).member.control!.removeNode(nodeId, true));
    lab.pass(20 * second);
    lab.machine(1).member.stop();
    lab.pass(20 * second);
    const { member } = lab.machine(2);
    expect(member.managers.map((each) => each.nodeId)).not.toContain(nodeId);
    const { id, meta, spec } = lab.do(member.control!.get('node', lab.machine(3).member.nodeId));
    lab.do(member.control!.updateNode(id, meta.version, { ...spec, Role: 'worker' }));
    lab.until(() => !lab.machine(3).member.isManager);
  });
});
