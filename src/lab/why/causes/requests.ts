import type { Task } from '../../../emulator/swarm/objects.ts';
import { browserName } from '../../traffic/browser-name.ts';
import { inRole, type Cause } from '../cause.ts';
import { factsOf, whyPaused } from './containers.ts';
import { whyJustEnded, whyNoRoute, whyPortClosed, whyUnresolved } from './discovery.ts';
import { hasFailed, isProbe, stepsOf, type Entry } from '../entries.ts';
import { linkFaults, whyOff } from './hosts.ts';
import { hopsOf, maskingOf, missingBackends, whyDropped } from './packets.ts';
import { seconds, type Past } from '../past.ts';
import { keyLineOf, tailOf } from '../quotes.ts';
import { whyUnrouted } from './routes.ts';
import { whoSet } from './settings.ts';
import { ignoredAddress } from './spec-mistakes.ts';
import { expiredConnection, suspects } from './suspects.ts';
import { whyCreated } from './tasks.ts';

/** The namespaces that took part in answering a request. */
const serversOf = (call: Entry): string[] => [
  ...stepsOf(call, 'flow').flatMap(({ flow }) => flow.legs.at(-1)?.to.name ?? []),
  ...stepsOf(call, 'call').flatMap(serversOf),
];

/** Why a task that isn't listening got a connection. */
function whySentThere(past: Past, task: Task, container: Entry<'container'>): Cause[] {
  const end = whyJustEnded(past, task);
  if (end.length > 0 || past.last('health-plan', container.about)) return end;
  const causes = [
    ...whoSet(past.atCreationOf(task), task.serviceId, /^Healthcheck/),
    ...inRole('context', [whyCreated(past, task)]),
  ];
  const [word = 'NONE'] = task.spec.ContainerSpec?.Healthcheck?.Test ?? [];
  const kind = ['NONE', 'CMD', 'CMD-SHELL'].includes(word) ? 'health.none' : 'health.ignored';
  return [past.at(container).event(kind, { ...factsOf(past, task), word }, causes, { taskId: task.id })];
}

function whyRefused(past: Past, refusal: Entry<'closed-port'>, { from, flow }: Entry<'flow'>): Cause {
  const { server, port, listening } = refusal;
  if (server === server.root) return whyPortClosed(past, server.name, port);
  const task = past.taskIn(server.name);
  const container = past.last('container', server.name);
  // The mesh's own namespace refuses connections from when the last task has left until the port is closed.
  if (!container) return whyPortClosed(past, server.machine, port);
  const facts = {
    container: past.containerName(server.name),
    ...(past.recording.entries('died', server.name).length === 0 && { id: server.name.slice(0, 12) }),
    host: server.machine,
    port,
    listening: listening.map(String),
    seconds: seconds(refusal.at - container.at),
  };
  const place = { taskId: task?.id };
  if (server === from && !isProbe(refusal))
    return past.event('port.loopback', facts, suspects(past, [from.name]), place);
  if (listening.length === 0)
    return past.event(
      server === from ? 'health.too-early' : 'port.closed',
      facts,
      task && server !== from ? whySentThere(past, task, container) : [],
      {
        ...place,
        quote: tailOf(past.recording.logs.get(server.name) ?? ''),
      },
    );
  if (server === from) return past.event('health.wrong-port', facts, [], place);
  const isPublished = flow.legs.some(({ to }) => to === to.root);
  const causes =
    task && isPublished
      ? whoSet(past.atCreationOf(task), task.serviceId, /^(Ports|Image)/)
      : suspects(past, [from.name]);
  return past.event(
    isPublished ? 'port.wrong' : 'port.misdialed',
    { ...facts, client: past.containerName(from.name) },
    causes,
    place,
  );
}

/** Why an activity's own last connection, or look-up, failed in the network. Undefined if it didn't. */
function networkFailure(now: Past, activity: Entry): Cause | undefined {
  const lookup = stepsOf(activity, 'lookup').findLast((step) => now.includes(step));
  const sent = stepsOf(activity, 'flow').findLast((step) => now.includes(step));
  if (lookup?.found.length === 0 && lookup.order > (sent?.order ?? 0)) {
    const cause = whyUnresolved(now.at(lookup), lookup.from, lookup.name);
    return cause.event?.kind === 'dns.unknown'
      ? { ...cause, causes: suspects(now.at(lookup), [lookup.from.name]) }
      : cause;
  }
  if (!sent) return undefined;
  const since = activity.steps.filter(({ order }) => order > sent.order);
  if (since.some(({ kind }) => kind === 'response')) return undefined;
  const past = now.at(sent);
  const refusal = since.find((step) => step.kind === 'closed-port');
  const drop = since.find((step) => step.kind === 'drop');
  const cause = refusal
    ? whyRefused(now.at(refusal), refusal, sent)
    : drop
      ? whyDropped(now.at(drop), drop.blocker)
      : sent.flow.state === 'SYN_SENT'
        ? whyUnanswered(past, sent)
        : undefined;
  const client = past.taskIn(sent.from.name);
  if (
    !cause ||
    lookup?.source !== 'hosts' ||
    !client?.spec.ContainerSpec?.Hosts?.some((line) => line.split(' ').includes(lookup.name))
  )
    return cause;
  const facts = { client: past.nameOf(client), host: sent.from.machine, name: lookup.name, address: sent.address };
  return {
    ...cause,
    causes: [
      now.at(lookup).event('dns.pinned', facts, whoSet(past.atCreationOf(client), client.serviceId, /^Hosts/)),
      ...cause.causes,
    ],
  };
}

/** Why a first packet got nowhere, although nothing dropped it. */
function whyUnanswered(past: Past, { from, address, flow }: Entry<'flow'>): Cause {
  const host = [...past.machines.values()].find((machine) => machine.host.address === address)?.host.name;
  // Machines outside the cluster can't reach a host whose links are all cut.
  const lanes =
    flow.legs.length > 0 || !host
      ? flow.legs.map(({ lane }) => lane)
      : [...past.machines.keys()].map((to) => ({ from: host, to }));
  const faults = lanes.flatMap((lane) => linkFaults(past, lane.from, lane.to));
  return faults.length > 0
    ? past.event('net.unreached', { host: host ?? flow.legs.at(-1)!.to.machine }, faults)
    : whyNoRoute(past, from, address);
}

/** What the server did with a request that reached it. */
function whyAnswered(now: Past, call: Entry<'call'>, sent: Entry<'flow'>, isWrong: boolean): Cause {
  const { name: id, machine: host } = sent.flow.legs.at(-1)!.to;
  const response = stepsOf(call, 'response').findLast(({ order }) => order > sent.order);
  const past = now.at(response ?? call.steps.at(-1)!);
  const task = past.taskIn(id);
  const facts = { container: past.containerName(id), id: id.slice(0, 12), host, status: response?.status ?? 0 };
  const log = stepsOf(call, 'output')
    .map(({ text }) => text)
    .join('');
  const details = { taskId: task?.id, quote: tailOf(log) || response?.text };
  const [distrust] = stepsOf(call, 'untrusted');
  if (distrust) return past.event('net.untrusted', { ...facts, reason: distrust.reason }, suspects(past, [id]));
  const [unrouted] = stepsOf(call, 'unrouted');
  if (unrouted)
    return past.event('proxy.unrouted', { ...facts, url: unrouted.url }, whyUnrouted(past, id, unrouted.url), {
      ...details,
      quote: tailOf(past.recording.logs.get(id) ?? ''),
    });
  if (response && !hasFailed(call)) {
    const passedOn = stepsOf(call, 'call')
      .filter((each) => stepsOf(each, 'response').at(-1)?.text === response.text)
      .slice(-1);
    const onward = passedOn.map((each) => whyCall(now, each));
    return past.event(
      isWrong ? 'program.unexpected' : onward.length > 0 ? 'program.relayed' : 'program.answered',
      facts,
      isWrong
        ? [...suspects(past, serversOf(call)), ...inRole('context', onward)]
        : [...ignoredAddress(past, task, call), ...onward],
      { ...details, quote: response.text },
    );
  }
  const failed = stepsOf(call, 'call').findLast(hasFailed);
  if (failed)
    return response ? past.event('program.error', facts, [whyCall(now, failed)], details) : whyCall(now, failed);
  if (!response) {
    const [expired] =
      now.last('expired', call.from.name)?.parent === call ? expiredConnection(now, call.from.name) : [];
    if (expired) return expired;
    const slowLinks = sent.flow.legs.flatMap(({ lane }) => linkFaults(past, lane.from, lane.to));
    const reasons = [whyPaused(past, id), slowLinks, whyOff(now, host), task ? whyJustEnded(now, task) : []];
    return past.event('program.silent', facts, past.orUnknown(reasons.find((each) => each.length > 0) ?? []), details);
  }
  // For a request's own mistake, such as a missing page, the log only repeats the status.
  const line = response.status === 404 ? undefined : keyLineOf(log);
  return past.event(
    line ? 'program.logged' : 'program.error',
    { ...facts, line: line ?? '' },
    // If a server has never changed, a missing page is more likely the request's mistake.
    suspects(past, serversOf(call), line).filter(
      ({ event }) => response.status !== 404 || !/created|started/.test(event!.kind),
    ),
    details,
  );
}

/** What's wrong with an address that was entered in the browser, if anything is. */
function addressMistake(past: Past, call: Entry<'call'>): Cause | undefined {
  const { from, to } = call;
  if (from.name !== browserName) return undefined;
  const address = [...past.machines.values()][0]!.host.address;
  const [sent] = stepsOf(call, 'flow');
  if (!sent) return whyUnresolved(past, from, to);
  return sent.flow.legs.at(-1)?.to === from ? past.event('net.own-machine', { name: to, address }) : undefined;
}

/**
 * The way of a request, and why it ended as it did.
 * @param isWrong whoever sent it expected another response, even if its status is fine
 */
export function whyCall(now: Past, call: Entry<'call'>, isWrong = false): Cause {
  const past = now.at(call);
  const { from, to, port } = call;
  const target = `${to}:${port}`;
  const start =
    from.name === browserName
      ? past.event('net.visited', { target })
      : past.event('net.sent', { client: past.containerName(from.name), host: from.machine, target });
  const flows = stepsOf(call, 'flow');
  const sent = flows.findLast((each) => each.from === from);
  const hops = sent ? hopsOf(past, sent.flow) : [];
  const end =
    addressMistake(past, call) ??
    networkFailure(now, call) ??
    (sent ? whyAnswered(now, call, sent, isWrong) : past.event('unknown.cause', {}));
  const isFine = !isWrong && !hasFailed(call) && /answered|relayed/.test(end.event?.kind ?? '');
  if (!isFine) return { call, causes: [end, ...inRole('context', isProbe(call) ? hops : [start, ...hops])] };
  const asides = inRole('context', [...maskingOf(past, sent!.flow), ...missingBackends(past, sent!.flow)]);
  return { call, causes: [...inRole('context', [start]), { ...end, causes: [...end.causes, ...hops, ...asides] }] };
}

/** Why the last request of a program failed; empty if it didn't. */
export function whyRequestsFailed(past: Past, activity: Entry): Cause[] {
  const call = stepsOf(activity, 'call').findLast((step) => past.includes(step));
  const cause = call && hasFailed(call) ? whyCall(past, call) : networkFailure(past, activity);
  return cause ? [cause] : [];
}
