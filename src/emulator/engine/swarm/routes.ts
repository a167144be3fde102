import { ApiError, type ClusterSpec } from '../../api/index.ts';
import { run, sleep, wait, type Co } from '../../sim/index.ts';
import { parseSubnet } from '../../swarm/allocator/subnet.ts';
import { SwarmError } from '../../swarm/control.ts';
import { JOIN_TIMEOUT } from '../../swarm/member.ts';
import type { Cluster, Node } from '../../swarm/objects.ts';
import { objectBody } from '../api/body.ts';
import { versionOf } from '../api/parameters.ts';
import { flag } from '../api/query.ts';
import type { Answer, Call, Route } from '../api/call.ts';
import { durationOf, type Daemon } from '../daemon.ts';
import { checkDataPath, resolveAdvertise, resolveForJoin, resolveListen, resolveRemote } from './addresses.ts';
import { beginSwarm, joinSwarm } from './forming.ts';
import { presentSwarm } from './present.ts';
import { isEmpty, shaped } from './shape.ts';
import { texts } from './membership.ts';

interface InitBody {
  ListenAddr?: string;
  AdvertiseAddr?: string;
  DataPathAddr?: string;
  DataPathPort?: number;
  DefaultAddrPool?: string[] | null;
  SubnetSize?: number;
  ForceNewCluster?: boolean;
  Spec?: Partial<ClusterSpec>;
  AutoLockManagers?: boolean;
  Availability?: string;
}

interface JoinBody {
  ListenAddr?: string;
  AdvertiseAddr?: string;
  DataPathAddr?: string;
  RemoteAddrs?: string[] | null;
  JoinToken?: string;
  Availability?: string;
}

const joinTimeout =
  'Timeout was reached before node joined. The attempt to join the swarm will continue in the background. Use the "docker info" command to see the current swarm status of your node.';

/** POST /swarm/init and its neighbours (models moby daemon/cluster/swarm.go). */
export function routes(daemon: Daemon): Route[] {
  const { member } = daemon.swarm;

  function* init(call: Call): Co<Answer> {
    const body = objectBody<InitBody>(call, 'swarm.InitRequest');
    if (member.state !== 'inactive') {
      if (!body.ForceNewCluster) throw new ApiError(503, texts.alreadyMember);
      if (!member.isManager) throw new ApiError(503, texts.worker);
    }
    const listenAddress = resolveListen(daemon.host, body.ListenAddr);
    // A new cluster made of an old one keeps the address that its nodes know.
    const own = member.managers.find(({ nodeId }) => nodeId === member.nodeId)?.addr;
    const advertiseAddress =
      (body.AdvertiseAddr ? undefined : own) ?? resolveAdvertise(daemon.host, body.AdvertiseAddr, listenAddress);
    checkDataPath(daemon.host, body.DataPathAddr);
    const pools = body.DefaultAddrPool ?? [];
    const subnetSize = body.SubnetSize || 24;
    for (const pool of pools) {
      const subnet = parseSubnet(pool);
      if (!subnet) throw new ApiError(400, `invalid CIDR address: ${pool}`);
      if (subnet.prefix > subnetSize)
        throw new ApiError(400, `invalid CIDR: "${pool}". Subnet size is too small for pool: ${subnetSize}`);
    }
    if (subnetSize > 29) throw new ApiError(400, `subnet size is out of range: ${subnetSize}`);
    const port = body.DataPathPort || 4789;
    if (port < 1024 || port > 49_151)
      throw new ApiError(400, `Datapath port number is not in valid range (1024-49151) : ${port}`);
    const spec = body.Spec ?? {};
    checkSpec(spec);
    const nodeId = yield* beginSwarm(
      daemon,
      {
        listenAddress,
        advertiseAddress,
        dataPathPort: port,
        // The built-in pool is named where none was given; the command line gives an empty list.
        ...(body.DefaultAddrPool ? { defaultAddressPool: pools } : {}),
        subnetSize,
        forceNewCluster: body.ForceNewCluster ?? false,
        availability: availability(body.Availability),
      },
      (current) => mergeSpec(current, spec),
      body.AutoLockManagers,
    );
    return { body: nodeId, headers: { 'content-type': 'application/json' } };
  }

  function* join(call: Call): Co<Answer> {
    const body = objectBody<JoinBody>(call, 'swarm.JoinRequest');
    if (member.state !== 'inactive') throw new ApiError(503, texts.alreadyMember);
    const remotes = body.RemoteAddrs ?? [];
    if (remotes.length === 0) throw new ApiError(400, 'at least 1 RemoteAddr is required to join');
    const token = body.JoinToken ?? '';
    if (token !== '' && !/^SWMTKN-[12]-[0-9a-z]{50}-[0-9a-z]{25}$/.test(token) && !/^SWMTKN-2-1-/.test(token))
      throw new ApiError(400, 'invalid join token');
    const listenAddress = resolveListen(daemon.host, body.ListenAddr);
    const advertised = resolveForJoin(daemon.host, body.AdvertiseAddr, listenAddress);
    checkDataPath(daemon.host, body.DataPathAddr);
    const joining = joinSwarm(daemon, {
      listenAddress,
      ...advertised,
      token,
      remoteName: remotes[0]!.replace(/^[^:]*$/, '$&:2377'),
      remoteAddresses: remotes.map((remote) => resolveRemote(daemon.host, remote)),
      availability: availability(body.Availability),
    });
    yield* wait<void>((resume) => {
      const cancel = daemon.clock.after(JOIN_TIMEOUT, () => resume.error(new ApiError(503, joinTimeout)));
      run(daemon.clock, joining, (outcome) => {
        cancel();
        if (outcome.ok) resume.value();
        else resume.error(outcome.error);
      });
      return undefined;
    });
    return { status: 200 };
  }

  function* leave(call: Call): Co<Answer> {
    if (member.state === 'inactive') throw new ApiError(503, texts.notMember);
    if (!flag(call.query, 'force')) {
      if (member.state === 'locked')
        throw new ApiError(
          503,
          'Swarm is encrypted and locked. Please unlock it first or use `--force` to ignore this message.',
        );
      if (member.isManager) throw new ApiError(503, yield* leaveWarning());
    }
    yield* member.leave();
    yield* sleep(daemon.clock, durationOf(daemon, 'leave', 850, 1100));
    return { status: 200 };
  }

  /** What leaving would do to the swarm, in the daemon's words. */
  function* leaveWarning(): Co<string> {
    const start = 'You are attempting to leave the swarm on a node that is participating as a manager. ';
    const tail =
      'The only way to restore a swarm that has lost consensus is to reinitialize it with `--force-new-cluster`. Use `--force` to suppress this message.';
    const general = start + tail;
    let nodes: readonly Node[];
    try {
      nodes = yield* daemon.swarm.control().list('node');
    } catch (error) {
      // Without a quorum nobody can say how many there are.
      if (error instanceof SwarmError) return general;
      throw error;
    }
    const managers = nodes.filter((node) => node.managerStatus);
    const reachable = managers.filter((node) => node.managerStatus?.reachability === 'reachable').length;
    if (managers.length <= 1)
      return `${start}Removing the last manager erases all current state of the swarm. Use \`--force\` to ignore this message. `;
    const unreachable = managers.length - reachable;
    if (reachable - 2 <= unreachable)
      return `${start}Removing this node leaves ${reachable - 1} managers out of ${managers.length}. Without a Raft quorum your swarm will be inaccessible. ${tail}`;
    return general;
  }

  function* cluster(): Co<Cluster> {
    const [found] = yield* daemon.swarm.control().list('cluster');
    if (!found) throw new ApiError(503, texts.preparing);
    return found;
  }

  function* update(call: Call): Co<Answer> {
    const spec = objectBody<Partial<ClusterSpec>>(call, 'swarm.Spec');
    const version = versionOf(call.query, 'swarm');
    const control = daemon.swarm.control();
    const current = yield* cluster();
    checkSpec(spec);
    yield* control.updateCluster(version, mergeSpec(current.spec, spec), {
      workerToken: flag(call.query, 'rotateWorkerToken'),
      managerToken: flag(call.query, 'rotateManagerToken'),
      unlockKey: flag(call.query, 'rotateManagerUnlockKey'),
    });
    return { status: 200 };
  }

  function* unlock(call: Call): Co<Answer> {
    const { UnlockKey = '' } = objectBody<{ UnlockKey?: string }>(call, 'swarm.UnlockRequest');
    if (member.state === 'inactive') throw new ApiError(503, texts.notMember);
    if (member.state !== 'locked') throw new ApiError(409, 'swarm is not locked');
    if (!/^SWMKEY-1-[A-Za-z0-9+/]{43}$/.test(UnlockKey)) throw new ApiError(400, 'invalid key string');
    try {
      yield* member.unlock(UnlockKey);
    } catch (error) {
      if (error instanceof SwarmError && error.code === 'InvalidArgument')
        throw new ApiError(401, 'swarm could not be unlocked: invalid key provided');
      throw error;
    }
    return { status: 200 };
  }

  return [
    [
      'GET',
      '/swarm',
      function* () {
        return { body: presentSwarm(yield* cluster()) };
      },
    ],
    ['POST', '/swarm/init', init],
    ['POST', '/swarm/join', join],
    ['POST', '/swarm/leave', leave],
    ['POST', '/swarm/update', update],
    ['POST', '/swarm/unlock', unlock],
    [
      'GET',
      '/swarm/unlockkey',
      function* () {
        return { body: { UnlockKey: (yield* cluster()).unlockKey ?? '' } };
      },
    ],
  ];
}

function availability(text: string | undefined): 'active' | 'pause' | 'drain' {
  const value = text || 'active';
  if (value === 'active' || value === 'pause' || value === 'drain') return value;
  throw new ApiError(400, `invalid Availability: "${value}"`);
}

/** What the daemon itself refuses, and what is not emulated. */
function checkSpec({ Name, CAConfig }: Partial<ClusterSpec>): void {
  if (Name && Name !== 'default') throw new ApiError(400, 'swarm spec must be named "default"');
  if (CAConfig?.ExternalCAs?.length) throw new ApiError(501, 'external CAs are not emulated');
  if (CAConfig?.SigningCACert || CAConfig?.SigningCAKey)
    throw new ApiError(501, 'CA certificates from outside are not emulated');
}

/** What a request leaves out keeps its value (models moby convert.MergeSwarmSpecToGRPC). */
const mergeSpec = (base: ClusterSpec, given: Partial<ClusterSpec>): ClusterSpec =>
  shaped(merge(base, given), 'swarm.Spec') as unknown as ClusterSpec;

/** Merges the sections: a given value that is not zero replaces the stored one. */
function merge(base: ClusterSpec, given: Partial<ClusterSpec>): ClusterSpec {
  const result: Record<string, unknown> = { ...base };
  for (const [key, value] of Object.entries(given)) {
    if (value === undefined || value === null || value === '' || (key === 'Labels' && isEmpty(value))) continue;
    const old = result[key];
    const section = typeof value === 'object' && typeof old === 'object' && key !== 'Labels';
    result[key] = section ? { ...old, ...nonZero(value) } : value;
  }
  return result as unknown as ClusterSpec;
}

/** Zero means "not given" except where the API has a pointer or a boolean. */
function nonZero(section: object): Record<string, unknown> {
  const pointers = ['TaskHistoryRetentionLimit', 'KeepOldSnapshots', 'AutoLockManagers'];
  return Object.fromEntries(
    Object.entries(section).filter(
      ([key, value]) =>
        value !== undefined && value !== null && (pointers.includes(key) || (value !== 0 && value !== '')),
    ),
  );
}
