import { toApiError } from '../../../emulator/engine/api/errors.ts';
import { anyOf, type Cause } from '../cause.ts';
import { stepsOf, type Entry } from '../entries.ts';
import { registryOutage, whoStarted, whyAbsent, whyDiskFull } from './hosts.ts';
import { byInput } from './inputs.ts';
import { whoSetRole } from './nodes.ts';
import type { Past } from '../past.ts';
import { whyNoLeader } from './quorum.ts';
import { whyRequestsFailed } from './requests.ts';

/** The status with which an engine says that it can't act as a manager. */
const unavailable = 503;
const invalid = 400;

function obstaclesOf(past: Past, request: Entry<'api'>): Cause[] {
  const { host } = request;
  const [outage] = stepsOf(request, 'no-registry');
  const obstacle = stepsOf(request, 'obstacle').at(-1);
  if (outage) return registryOutage(past.at(outage));
  if (obstacle?.lacks === 'space') return whyDiskFull(past, host);
  const refusal = stepsOf(request, 'closed-port').at(-1);
  if (refusal && request.path === '/swarm/join') {
    const { machine } = refusal.server;
    return [
      past.at(refusal).event('port.no-manager', { host: machine, port: refusal.port }, anyOf(whyAbsent(past, machine))),
    ];
  }
  if (obstacle?.lacks !== 'port' || !obstacle.holder) return whyRequestsFailed(past, request);
  const { port, holder } = obstacle;
  return [past.event('port.taken', { host, port, container: past.containerName(holder) }, whoStarted(past, holder))];
}

/** The change that stored a secret or config, if a request tried to update it. */
function whyImmutable(past: Past, { id, path }: Entry<'api'>): Cause[] {
  const [first] = [...past.versions('secret', id), ...past.versions('config', id)];
  if (!first || !path.endsWith('/update')) return [];
  const facts = { type: first.change.kind, name: first.change.after!.spec.Name };
  return [past.event('stack.immutable', facts, [byInput(past, first, 'stack.stored', facts)])];
}

function whyUnattached(past: Past, request: Entry<'api'>): Cause[] {
  const asked = stepsOf(request, 'unattached')[0]?.network;
  const network = past
    .list('network')
    .find(({ id, spec }) => !spec.Attachable && (id === asked || spec.Name === asked));
  return network
    ? [byInput(past, past.versions('network', network.id)[0]!, 'net.unattachable', { network: network.spec.Name })]
    : [];
}

/** Why a request to the Engine API failed, or hasn't been answered. */
export function whyRefused(past: Past, request: Entry<'api'>): Cause[] {
  const { host, result } = request;
  const control = stepsOf(request, 'control').at(-1);
  const quorum = control && !control.result?.ok ? whyNoLeader(past.at(control), control.nodeId, control.log) : [];
  const causes = control ? quorum : obstaclesOf(past, request);
  if (!result || result.ok || quorum.length > 0) return causes;
  const { status, message } = toApiError(result.error);
  causes.push(...whyUnattached(past, request));
  if (status === invalid) causes.push(...whyImmutable(past, request));
  if (status === unavailable && !control && causes.length === 0) {
    const membership = past.last('membership', host);
    const isWorker = membership?.state === 'member' && past.get('node', membership.nodeId)?.role === 'worker';
    causes.push(
      ...(!membership
        ? [past.event('host.outside', { host })]
        : isWorker
          ? [past.event('engine.worker', { host }, whoSetRole(past, membership.nodeId))]
          : anyOf(whyAbsent(past, host))),
    );
  }
  return [past.event('engine.refused', { host, message: message.replace(/rpc error: .*? desc = /, '') }, causes)];
}
