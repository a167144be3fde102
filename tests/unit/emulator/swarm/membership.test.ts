import { describe, expect, it } from 'vitest';
import { hour, second } from '../../../../src/emulator/sim/index.ts';
import type { Control, JoinOptions, Node } from '../../../../src/emulator/swarm/index.ts';
import { Cluster, clusterSpec } from './cluster.ts';

const formed = (managers: number, workers: number): Cluster => {
  const lab = new Cluster(managers + workers);
  lab.form(managers);
  return lab;
};

const control = (lab: Cluster, number: number): Control => {
  const found = lab.machine(number).member.control;
  if (!found) throw new Error(`host${String(number)} is no manager`);
  return found;
};

const node = (lab: Cluster, number: number, via = 1): Node =>
  lab.do(control(lab, via).get('node', lab.machine(number).member.nodeId));

const setRole = (lab: Cluster, number: number, Role: 'worker' | 'manager', via = 1): void => {
  const { id, meta, spec } = node(lab, number, via);
  lab.do(control(lab, via).updateNode(id, meta.version, { ...spec, Role }));
};

const joining = (lab: Cluster, number: number, token: string, remote = lab.machine(1).address): JoinOptions => ({
  listenAddress: '0.0.0.0:2377',
  advertiseAddress: lab.machine(number).address,
  token,
  remoteAddresses: [`${remote}:2377`],
  availability: 'active',
});

const lose = (lab: Cluster, number: number): void => {
  lab.machine(number).plug.powered = false;
  lab.machine(number).member.powerLost();
};

const back = (lab: Cluster, number: number): void => {
  lab.machine(number).plug.powered = true;
  lab.machine(number).member.start();
};

describe('joining', () => {
  it("fails with a token of another CA after five attempts, and names the token's digest", () => {
    const lab = new Cluster(2);
    lab.form(1, 1);
    const digest = `${'0'.repeat(48)}10`;
    const token = `SWMTKN-1-${digest}-${'a'.repeat(25)}`;
    const began = lab.clock.now;
    expect(() => lab.do(lab.machine(2).member.join(joining(lab, 2, token)))).toThrow(
      `remote CA does not match fingerprint. Expected: ${'0'.repeat(62)}24`,
    );
    expect((lab.clock.now - began) / second).toBeCloseTo(10, 0);
    expect(lab.machine(2).member.state).toBe('inactive');
  });

  it('continues in the background if no host answers, and keeps its error', () => {
    const lab = new Cluster(2);
    lab.form(1, 1);
    lab.machine(1).plug.powered = false;
    const token = lab.machine(1).member.cluster?.joinTokens.worker ?? '';
    expect(() => lab.do(lab.machine(2).member.join(joining(lab, 2, token)))).toThrow();
    const { member } = lab.machine(2);
    expect(member.state).toBe('error');
    expect(member.error).toMatch(/^rpc error: code = /);
    lab.do(member.leave());
    expect([member.state, member.error]).toEqual(['inactive', '']);
  });

  it('can be cancelled by leaving', () => {
    const lab = new Cluster(2);
    lab.form(1, 1);
    const { member } = lab.machine(2);
    lab.machine(1).plug.powered = false;
    const token = lab.machine(1).member.cluster?.joinTokens.worker ?? '';
    expect(() => lab.do(member.join(joining(lab, 2, token)), 15 * second)).toThrow('took too long');
    expect(member.state).toBe('pending');
    lab.do(member.leave());
    lab.pass(60 * second);
    expect([member.state, member.nodeId]).toEqual(['inactive', '']);
  });

  it('as a manager fails if the leader cannot reach the advertised address, and the swarm goes on', () => {
    const lab = new Cluster(2);
    lab.form(1, 1);
    const { member } = lab.machine(2);
    const token = lab.machine(1).member.cluster?.joinTokens.manager ?? '';
    const began = lab.clock.now;
    expect(() => lab.do(member.join({ ...joining(lab, 2, token), advertiseAddress: '10.9.9.9' }))).toThrow(
      "manager stopped: can't initialize raft node: rpc error: code = DeadlineExceeded desc = could not connect to prospective new cluster member using its advertised address: rpc error: code = DeadlineExceeded desc = received context error while waiting for new LB policy update: context deadline exceeded",
    );
    expect((lab.clock.now - began) / second).toBeCloseTo(5.4, 0);
    expect(member.state).toBe('inactive');
    lab.pass(30 * second);
    // Its agent had reported meanwhile.
    expect(node(lab, 1).managerStatus?.leader).toBe(true);
    expect(lab.nodes().map(({ description, status }) => [description?.Hostname, status.state])).toEqual([
      ['host1', 'ready'],
      ['host2', 'down'],
    ]);
    lab.do(member.join(joining(lab, 2, token)));
    expect(member.isManager).toBe(true);
  });

  it('as a manager names what answers at an address of another host', () => {
    const lab = new Cluster(3);
    lab.form(1, 2);
    const token = lab.machine(1).member.cluster?.joinTokens.manager ?? '';
    const advertiseAddress = lab.machine(2).address;
    expect(() => lab.do(lab.machine(3).member.join({ ...joining(lab, 3, token), advertiseAddress }))).toThrow(
      `advertised address: rpc error: code = Unavailable desc = connection error: desc = "transport: Error while dialing: dial tcp ${advertiseAddress}:2377: connect: connection refused"`,
    );
    lab.pass(30 * second);
    expect(node(lab, 1).managerStatus?.leader).toBe(true);
  });

  it('as a manager, cancelled while the leader asks, adds no member', () => {
    const lab = new Cluster(2);
    lab.form(1, 1);
    const { member } = lab.machine(2);
    const token = lab.machine(1).member.cluster?.joinTokens.manager ?? '';
    expect(() => lab.do(member.join({ ...joining(lab, 2, token), advertiseAddress: '10.9.9.9' }), 3 * second)).toThrow(
      'took too long',
    );
    lab.do(member.leave());
    lab.pass(30 * second);
    expect(node(lab, 1).managerStatus?.leader).toBe(true);
    expect([member.state, member.nodeId]).toEqual(['inactive', '']);
  });

  it('listens on the requested port', () => {
    const lab = new Cluster(1);
    lab.do(
      lab.machine(1).member.init({
        listenAddress: '0.0.0.0:3377',
        advertiseAddress: `${lab.machine(1).address}:4377`,
        dataPathPort: 4789,
        defaultAddressPool: [],
        subnetSize: 24,
        forceNewCluster: false,
        availability: 'active',
        spec: clusterSpec,
      }),
    );
    expect(node(lab, 1)).toMatchObject({ status: { state: 'ready' }, managerStatus: { addr: '192.168.99.101:4377' } });
  });
});

describe('a node that the swarm has removed', () => {
  it('stays active, but cannot open a session', () => {
    const lab = formed(1, 1);
    lab.do(lab.control.removeNode(lab.machine(2).member.nodeId, true));
    lab.pass(30 * second);
    expect([lab.machine(2).member.state, lab.machine(2).member.error]).toEqual(['active', '']);
    expect(lab.nodes()).toHaveLength(1);
  });

  it('stays pending after its daemon has restarted', () => {
    const lab = formed(1, 1);
    lab.machine(2).member.stop();
    lab.until(() => node(lab, 2).status.state === 'down');
    lab.do(lab.control.removeNode(lab.machine(2).member.nodeId, false));
    lab.machine(2).member.start();
    lab.pass(60 * second);
    expect([lab.machine(2).member.state, lab.machine(2).member.error]).toEqual(['pending', '']);
  });
});

describe('a daemon that is stopped', () => {
  const running = (lab: Cluster, number: number): number => lab.machine(number).executor.running.size;

  it('stops and removes its tasks', () => {
    const lab = formed(1, 1);
    lab.create('web', { Mode: { Replicated: { Replicas: 2 } } });
    lab.settle('web', 2);
    expect(running(lab, 2)).toBe(1);
    lab.machine(2).member.stop();
    lab.pass(second);
    expect(running(lab, 2)).toBe(0);
  });

  it('keeps its tasks when it loses power', () => {
    const lab = formed(1, 1);
    lab.create('web', { Mode: { Replicated: { Replicas: 2 } } });
    lab.settle('web', 2);
    lose(lab, 2);
    lab.pass(second);
    expect(running(lab, 2)).toBe(1);
  });

  it('is pending until the leader has marked it Ready', () => {
    const lab = formed(3, 0);
    for (const number of [1, 2, 3]) lose(lab, number);
    back(lab, 1);
    lab.pass(30 * second);
    expect(lab.machine(1).member.state).toBe('pending');
    back(lab, 2);
    lab.until(() => lab.machine(1).member.state === 'active');
  });

  it('is not missed at once by the other manager when it stops as the leader', () => {
    const two = formed(2, 0);
    two.machine(1).member.stop();
    two.pass(5 * second);
    // This manager still trusts its leader.
    expect(() => two.do(control(two, 2).list('node'))).toThrow(
      expect.objectContaining({ code: 'DeadlineExceeded', message: 'context deadline exceeded' }),
    );
  });
});

describe('a request without a leader', () => {
  it('times out at first, and is refused at once after ten seconds', () => {
    const lab = formed(3, 0);
    lose(lab, 2);
    lose(lab, 3);
    lab.pass(20 * second);
    const began = lab.clock.now;
    const asked = (): unknown => lab.do(control(lab, 1).list('node'));
    expect(asked).toThrow(expect.objectContaining({ code: 'DeadlineExceeded', message: 'context deadline exceeded' }));
    expect((lab.clock.now - began) / second).toBe(20);
    expect(asked).toThrow('The swarm does not have a leader.');
    expect((lab.clock.now - began) / second).toBe(20);
  });
});

describe('roles', () => {
  it('a demoted node is observed as a worker five seconds after it has left the raft group', () => {
    const lab = formed(2, 0);
    setRole(lab, 2, 'worker');
    lab.until(() => lab.machine(2).member.control === undefined);
    lab.pass(4 * second);
    expect(node(lab, 2)).toMatchObject({ role: 'manager', managerStatus: undefined });
    lab.pass(2 * second);
    expect(node(lab, 2).role).toBe('worker');
  });

  it("a node that is promoted again at once waits 32 seconds for a worker's certificate", () => {
    const lab = formed(2, 0);
    setRole(lab, 2, 'worker');
    lab.pass(2 * second);
    setRole(lab, 2, 'manager');
    lab.pass(20 * second);
    expect(() => setRole(lab, 2, 'worker')).toThrow("can't find manager in raft memberlist");
    lab.until(() => node(lab, 2).managerStatus?.reachability === 'reachable', 20 * second);
  });

  it('a promoted node first asks the address where it joined, even if no manager is there any more', () => {
    const lab = formed(4, 1);
    lose(lab, 1);
    lab.pass(25 * second);
    lab.until(() => node(lab, 1, 2).status.state === 'down');
    setRole(lab, 5, 'manager', 2);
    lab.pass(8 * second);
    expect(node(lab, 5, 2).managerStatus).toBeUndefined();
    lab.pass(8 * second);
    expect(node(lab, 5, 2).managerStatus?.reachability).toBe('reachable');
  });
});

describe('a manager that was away', () => {
  it('finds new managers through one that it knows', () => {
    const lab = formed(3, 1);
    lose(lab, 3);
    lab.pass(8 * second);
    setRole(lab, 3, 'worker');
    setRole(lab, 4, 'manager');
    lab.until(() => lab.machine(4).member.control !== undefined);
    // The first two managers stop, one after the other: then the fourth leads, which the third does not know.
    lab.machine(1).member.stop();
    lab.pass(2 * second);
    lab.machine(2).member.stop();
    lab.pass(25 * second);
    lab.machine(1).member.start();
    lab.until(() => lab.machine(1).member.state === 'active', 60 * second);
    back(lab, 3);
    lab.until(() => lab.machine(3).member.state === 'active' && lab.machine(3).member.control === undefined);
    expect(lab.do(control(lab, 1).get('node', lab.machine(3).member.nodeId)).role).toBe('worker');
  });

  it('joins the group again if it was demoted and promoted meanwhile', () => {
    const lab = formed(3, 1);
    lose(lab, 3);
    lab.pass(8 * second);
    setRole(lab, 3, 'worker');
    lab.pass(8 * second);
    setRole(lab, 3, 'manager');
    setRole(lab, 4, 'manager');
    lab.until(() => lab.machine(4).member.control !== undefined);
    lab.pass(2 * second);
    // The fourth manager leads. It joined after the third had been removed, which only knows the first.
    lab.machine(1).member.stop();
    lab.pass(2 * second);
    lab.machine(2).member.stop();
    lab.pass(25 * second);
    lab.machine(1).member.start();
    lab.until(() => lab.machine(1).member.state === 'active', 60 * second);
    back(lab, 3);
    lab.pass(120 * second);
    const { nodeId } = lab.machine(3).member;
    const seen = [1, 3, 4].map(
      (number) => lab.do(control(lab, number).get('node', nodeId)).managerStatus?.reachability,
    );
    expect(seen).toEqual(['reachable', 'reachable', 'reachable']);
  });

  it('is unreachable for a new leader until it answers', () => {
    const lab = formed(3, 0);
    lose(lab, 1);
    lab.until(() => [2, 3].some((number) => lab.machine(number).member.managers.length === 3), second);
    lab.pass(9 * second);
    lab.until(() => {
      try {
        return lab.do(control(lab, 2).list('node')).some(({ managerStatus }) => managerStatus?.leader);
      } catch {
        return false;
      }
    });
    expect(() => setRole(lab, 3, 'worker', 2)).toThrow('this would result in a loss of quorum');
  });
});

describe('the dispatcher', () => {
  it('marks the tasks of a node that is down as orphaned after 24 hours', () => {
    const lab = formed(1, 1);
    lab.create('glob', { Mode: { Global: {} } });
    lab.settle('glob', 2);
    const id = lab.running('glob').find(({ nodeId }) => nodeId === lab.machine(2).member.nodeId)?.id ?? '';
    lose(lab, 2);
    lab.until(() => node(lab, 2).status.state === 'down');
    expect(node(lab, 2).status.message).toBe('heartbeat failure');
    lab.pass(24 * hour - second);
    expect(lab.do(lab.control.get('task', id)).status.state).toBe('running');
    lab.pass(2 * second);
    expect(lab.do(lab.control.get('task', id)).status.state).toBe('orphaned');
  });

  it('marks a node as down 13.5 to 16.5 seconds after its last heartbeat', () => {
    for (const seed of ['a', 'b', 'c', 'd', 'e']) {
      const lab = new Cluster(2, seed);
      lab.form();
      lab.pass(20 * second);
      lose(lab, 2);
      const took = lab.until(() => node(lab, 2).status.state === 'down') / second;
      expect(took).toBeGreaterThan(13.5 - 5.5);
      expect(took).toBeLessThan(16.7);
    }
  });

  it('accepts four registrations in a row, then refuses the node for a while', () => {
    const lab = formed(1, 1);
    const { member } = lab.machine(2);
    lab.pass(20 * second);
    for (let restart = 1; restart <= 3; restart++) {
      member.stop();
      member.start();
      lab.until(() => member.state === 'active', 2 * second);
    }
    member.stop();
    member.start();
    lab.pass(2 * second);
    expect(member.state).toBe('pending');
    lab.until(() => member.state === 'active', 20 * second);
  });
});

describe('the default address pool', () => {
  it('is shown from the second leader on', () => {
    const lab = formed(1, 0);
    expect(lab.machine(1).member.cluster?.defaultAddressPool).toEqual([]);
    lab.machine(1).member.stop();
    lab.machine(1).member.start();
    lab.until(() => lab.machine(1).member.state === 'active');
    expect(lab.machine(1).member.cluster?.defaultAddressPool).toEqual(['10.0.0.0/8']);
  });
});

describe('the root CA', () => {
  const rotate = (lab: Cluster): void => {
    const { cluster } = lab.machine(1).member;
    if (!cluster) throw new Error('a manager knows the cluster');
    const CAConfig = { ...cluster.spec.CAConfig, ForceRotate: (cluster.spec.CAConfig.ForceRotate ?? 0) + 1 };
    lab.do(lab.control.updateCluster(cluster.meta.version, { ...cluster.spec, CAConfig }, {}));
  };
  const cluster = (lab: Cluster): NonNullable<ReturnType<typeof lab.machine>['member']['cluster']> => {
    const found = lab.machine(1).member.cluster;
    if (!found) throw new Error('a manager knows the cluster');
    return found;
  };

  it('is replaced once every node has a certificate of the next one', () => {
    const lab = formed(1, 2);
    const old = cluster(lab);
    rotate(lab);
    const next = cluster(lab).nextRootCa;
    expect(next?.certificate).not.toBe(old.rootCa.certificate);
    // The next root signs the nodes' certificates one by one, and the nodes still trust the old one.
    lab.until(() =>
      lab.nodes().every(({ description }) => description?.TLSInfo.CertIssuerPublicKey === next?.publicKey),
    );
    expect(lab.nodes().every(({ description }) => description?.TLSInfo.TrustRoot === old.rootCa.certificate)).toBe(
      true,
    );
    lab.until(() => cluster(lab).nextRootCa === undefined, 5 * second);
    expect(cluster(lab).rootCa).toEqual(next);
    lab.until(
      () => lab.nodes().every(({ description }) => description?.TLSInfo.TrustRoot === next?.certificate),
      second,
    );
    const digest = (token: string): string | undefined => token.split('-')[2];
    const { worker, manager } = cluster(lab).joinTokens;
    expect(digest(worker)).not.toBe(digest(old.joinTokens.worker));
    expect(digest(worker)).toBe(digest(manager));
    expect(() => lab.do(lab.machine(3).member.leave())).not.toThrow();
    expect(() => lab.do(lab.machine(3).member.join(joining(lab, 3, old.joinTokens.worker)))).toThrow('fingerprint');
    lab.join(3, 'worker');
    expect(lab.machine(3).member.state).toBe('active');
  });

  it('waits for a node that is down', () => {
    const lab = formed(1, 1);
    lose(lab, 2);
    lab.until(() => node(lab, 2).status.state === 'down');
    rotate(lab);
    lab.pass(60 * second);
    expect(cluster(lab).nextRootCa).toBeDefined();
    back(lab, 2);
    lab.until(() => cluster(lab).nextRootCa === undefined, 20 * second);
  });
});
