import { NetError } from '../../net/index.ts';
import { second, sleep, type Cancel, type Co, type Micros } from '../../sim/index.ts';
import type { Admission, Application } from '../ca/server.ts';
import { SwarmError } from '../control.ts';
import { fail } from '../errors.ts';
import type { Peer, Voter } from '../raft/messages.ts';
import { ask, serve, type Caller } from '../rpc.ts';
import type { Scope } from '../scope.ts';

/**
 * How many times a joining node asks for a certificate, and the pause after each failure (models ca DownloadRootCA).
 */
const ATTEMPTS = 5;
const PAUSE = 2 * second;
const CALL_LIMIT = 5 * second;
/** How long a new manager waits for an answer (models raft joinCluster). */
const ENLIST_LIMIT = 10 * second;

/** An attempt to join a swarm. */
export interface JoinRecord {
  /** `IP:port` of the first manager that it asks. */
  readonly address: string;
  /** The role that it got, or why it failed. */
  readonly outcome: 'pending' | 'worker' | 'manager' | 'refused' | 'unanswered' | 'failed';
  /** When it ended, or while it's pending, when it began. */
  readonly at: Micros;
}

export function outcomeOf(error: unknown): JoinRecord['outcome'] {
  const code = error instanceof SwarmError ? error.code : '';
  if (code === 'InvalidArgument') return 'refused';
  return code === 'Unavailable' || code === 'DeadlineExceeded' ? 'unanswered' : 'failed';
}

/** Asks the managers, one after another, for a certificate. Throws the SwarmError of the last attempt. */
export function* apply(caller: Caller, addresses: readonly string[], application: Application): Co<Admission> {
  const nodeId = yield* askAny(caller, addresses, 'certificate', application);
  return (yield* askAny(caller, addresses, 'certificate.status', nodeId)) as Admission;
}

function* askAny(caller: Caller, addresses: readonly string[], call: string, payload: unknown): Co<unknown> {
  for (let attempt = 0; ; attempt++) {
    const address = addresses[attempt % addresses.length] as string;
    try {
      return yield* ask(caller, address, call, payload, CALL_LIMIT);
    } catch (error) {
      yield* sleep(caller.clock, PAUSE);
      if (attempt === ATTEMPTS - 1) throw error instanceof NetError ? dialError(address, error) : error;
    }
  }
}

/** How long the leader waits for the answer of a future manager. */
const HEALTH_LIMIT = 5 * second;
/** How long the answer takes on a network without faults. */
export const HEALTH_CHECK = 1200;

/**
 * Fails unless a future manager answers at its address: one that no message reaches would only cost the raft group its
 * quorum (models raft checkHealth).
 */
export function* checkHealth(caller: Caller, address: string): Co<void> {
  try {
    yield* ask(caller, address, 'health', undefined, HEALTH_LIMIT);
  } catch (error) {
    const cause = error instanceof NetError ? dialError(address, error) : error;
    if (!(cause instanceof SwarmError)) throw cause;
    // gRPC 1.69 says so of a connection that does not come about in time.
    const waited = 'received context error while waiting for new LB policy update: ';
    const { code, text } =
      cause.code === 'DeadlineExceeded' ? new SwarmError(cause.code, `${waited}${cause.message}`) : cause;
    fail(code, `could not connect to prospective new cluster member using its advertised address: ${text}`);
  }
}

interface Enlisting {
  /** Where this node answers the leader until it is a manager. */
  readonly scope: Scope;
  readonly port: number;
  /** The managers to ask, one after another. */
  readonly addresses: () => readonly string[];
  /** Tries again after each failure, until the leader refuses the node for its role. */
  readonly persistent: boolean;
}

/** Asks managers to add this node to the raft group; returns its members. */
export function* enlist(caller: Caller, peer: Peer, options: Enlisting): Co<readonly Voter[]> {
  const { scope, port, addresses, persistent } = options;
  let failed: string | undefined;
  for (let attempt = 0; ; attempt++) {
    const known = addresses();
    const others = known.filter((address) => address !== failed);
    const choice = others.length > 0 ? others : known;
    const address = choice[attempt % choice.length] ?? fail('Unavailable', 'no manager is known');
    let close: Cancel | undefined;
    try {
      close = serve(scope, caller.plug, port, new Map([['health', serving]]), new Map());
      return (yield* ask(caller, address, 'raft.join', peer, ENLIST_LIMIT)) as readonly Voter[];
    } catch (error) {
      const cause = error instanceof NetError ? dialError(address, error) : error;
      if (!(cause instanceof SwarmError)) throw cause;
      if (!persistent) fail('', close ? `can't initialize raft node: ${cause.text}` : cause.text);
      if (cause.code === 'PermissionDenied') throw cause;
      failed = address;
    } finally {
      close?.();
    }
    yield* sleep(caller.clock, second);
  }
}

/** Answers a health check. */
export function* serving(): Co<true> {
  return true;
}

const dialError = (address: string, { fault }: NetError): SwarmError => {
  const cause = fault === 'connection timed out' ? 'i/o timeout' : `connect: ${fault}`;
  return new SwarmError(
    'Unavailable',
    `connection error: desc = "transport: Error while dialing: dial tcp ${address}: ${cause}"`,
  );
};
