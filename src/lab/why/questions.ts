import type { Node, Task } from '../../emulator/swarm/objects.ts';
import { anyOf, inquiry, inRole, type Cause, type Inquiry } from './cause.ts';
import { whyCommand } from './causes/commands.ts';
import { factsOf } from './causes/containers.ts';
import { hasFailed, stepsOf, type Entry } from './entries.ts';
import { whyAbsent, whyEngineDown } from './causes/hosts.ts';
import { byInput } from './causes/inputs.ts';
import {
  formerNodesOf,
  whoSetAvailability,
  whyAvailable,
  whyNotReady,
  whySilent,
  whyUnavailable,
} from './causes/nodes.ts';
import { whyPartitioned } from './causes/partitions.ts';
import type { Past } from './past.ts';
import { stateName, whyNowhere, whyPlaced } from './causes/placement.ts';
import { managersOf, whyFrozen, whyNoLeader, whyUnreachable } from './causes/quorum.ts';
import { whyCall } from './causes/requests.ts';
import { aboutFailures } from './running-questions.ts';
import { aboutService, aboutUpdate } from './service-questions.ts';
import { isRunning, whyPassedOver } from './causes/services.ts';
import { whoCreated } from './causes/settings.ts';
import { objectOf } from './subjects.ts';
import { isOver, whyCreated, whyTask } from './causes/tasks.ts';
import type { WhyQuestion } from './types.ts';

/* Decides what someone most likely wants to know about a thing, given its state. */

function aboutTask(past: Past, task: Task): Inquiry {
  const cause = whyTask(past, task);
  const ifRunning = cause.event?.kind === 'agent.started' ? 'task.placed' : 'task.troubled';
  const kind = isOver(task) ? 'task.ended' : isRunning(task) ? ifRunning : 'task.waiting';
  const facts = { ...factsOf(past, task), state: stateName(task.status.state) };
  const service = kind === 'task.placed' ? past.get('service', task.serviceId) : undefined;
  return (service && aboutFailures(past, service, [task], facts)) ?? inquiry(kind, facts, cause);
}

/** Why a node has a task. Unless it came from a lost node, that seldom depends on the task that it replaced. */
function whyHosted(past: Past, task: Task): readonly Cause[] {
  if (past.last('placement', task.id)?.task.nodeId) return [whyTask(past, task)];
  const creation = [whyCreated(past, task)];
  const previous = past.last('successor', task.id)?.previous;
  const wasDisplaced = previous && whyUnavailable(past.atCreationOf(task), previous.nodeId, ['drain']).length > 0;
  return whyPlaced(past, task, [
    ...(wasDisplaced ? creation : inRole('context', creation)),
    ...whoCreated(past, task.serviceId),
  ]);
}

function aboutNode(past: Past, node: Node): Inquiry {
  const host = past.hostOf(node.id);
  const is = (state: string, ...causes: Cause[]): Inquiry =>
    inquiry('node.state', { host, state: stateName(state) }, ...causes);
  if (!past.get('node', node.id)) return inquiry('node.outside', { host }, ...whyUnavailable(past, node.id));
  const frozen = whyFrozen(past, node);
  const absence = anyOf(whyAbsent(past, host, node.id));
  // Without a leader, nobody keeps the node's status up to date.
  if (frozen.length > 0) {
    if (absence.length > 0) return inquiry('node.silent', { host }, ...absence, ...inRole('context', frozen));
    const own = node.role === 'manager' ? whyNoLeader(past, node.id) : [];
    return inquiry('node.leaderless', { host }, ...(own.length > 0 ? own : frozen));
  }
  if (node.status.state !== 'ready') return is(node.status.state, ...whyNotReady(past, node));
  const leader = past.hostOf(managersOf(past, node)[0]!);
  const silence = anyOf(node.role === 'manager' ? whyUnreachable(past, leader, node.id) : whySilent(past, node));
  if (silence.length > 0)
    return node.role === 'manager'
      ? is('unreachable', past.event('raft.unreachable', { host }, silence))
      : is('ready', past.event('dispatcher.unaware', { host }, silence));
  if (node.spec.Availability !== 'active') return is(node.spec.Availability, whoSetAvailability(past, node));
  const tasks = past.list('task').filter((task) => task.nodeId === node.id && task.serviceId && isRunning(task));
  const services = past.list('service');
  const [partition] = whyPartitioned(past, [host]);
  if (partition) return inquiry('running.network', { name: host }, partition);
  const former = formerNodesOf(past, node);
  if (former.length > 0) {
    const join = past.versions('node', node.id)[0]!;
    const causes = [...whyAbsent(past.at(join), host, former.at(-1)!.id), byInput(past, join, 'node.joined', { host })];
    return inquiry(
      'node.duplicate',
      { host, n: former.length + 1 },
      past.at(join).event('node.rejoined', { host }, causes),
    );
  }
  for (const service of services) {
    const causes = whyPassedOver(past, service, node);
    if (causes.length > 0) return inquiry('service.uneven', { service: service.spec.Name, host }, ...causes);
  }
  const [reason] = [
    ...tasks.slice(0, 1).flatMap((task) => whyHosted(past, task)),
    ...services.flatMap((service) => whyNowhere(past, service, [node])),
  ];
  if (reason) return inquiry('node.tasks', { host, tasks: tasks.length }, reason);
  return is('ready', past.event('dispatcher.ready', { host }, whyAvailable(past, node)));
}

function aboutHost(past: Past, host: string): Inquiry | undefined {
  if (!past.machines.has(host)) return undefined;
  return inquiry(
    'node.outside',
    { host },
    past.event('host.outside', { host }, inRole('context', whyEngineDown(past, host))),
  );
}

function aboutCall(past: Past, call: Entry | undefined, isWrong = false): Inquiry | undefined {
  if (call?.kind !== 'call') return undefined;
  if (!call.to) return inquiry('request.unsent', {}, past.event('net.bad-address', {}));
  return inquiry(
    isWrong || hasFailed(call) ? 'request.failed' : 'request.answered',
    { target: `${call.to}:${call.port}` },
    whyCall(past, call, isWrong),
  );
}

const aboutVisit = (past: Past, end: Entry<'visited'> | undefined): Inquiry | undefined =>
  end && aboutCall(past.at(end), stepsOf(end.parent, 'call').at(-1), end.failure !== undefined);

function aboutCommand(past: Past, id: number | string): Inquiry | undefined {
  const typed = past.all('typed', 'script').find(({ commandId }) => commandId === id);
  const exec = past.inputs('exec').findLast(({ line }) => line.input.id === id);
  const [command, host] = typed ? [typed, typed.host] : [exec, exec?.line.input.host];
  if (!command || !host) return undefined;
  const end = past.all('finished', 'script').find(({ commandId, order }) => commandId === id && order > command.order);
  const kind = !end ? 'command.waiting' : end.isInterrupted ? 'command.interrupted' : 'command.failed';
  return inquiry(kind, {}, whyCommand(past, command, host, end));
}

/** Undefined if the recording has no such thing. */
export function inquire(past: Past, question: WhyQuestion): Inquiry | undefined {
  switch (question.about) {
    case 'task':
    case 'service':
    case 'update':
    case 'node':
    case 'name': {
      const object = objectOf(past, question);
      if (!object) return question.about === 'name' ? aboutHost(past, question.name.trim()) : undefined;
      if ('slot' in object) return aboutTask(past, object);
      if ('role' in object) return aboutNode(past, object);
      return (question.about === 'update' ? aboutUpdate : aboutService)(past, object);
    }
    case 'request': {
      const end = past.all('request', 'view').find(({ requestId }) => requestId === question.id);
      return end && aboutCall(past.at(end), end.parent);
    }
    case 'visit': {
      const ends = past.all('visited', 'visitors');
      return aboutVisit(
        past,
        question.id === undefined ? ends.at(-1) : ends.find(({ visitId }) => visitId === question.id),
      );
    }
    case 'traffic':
      return aboutVisit(past, past.last('visited', 'traffic'));
    case 'command':
      return aboutCommand(past, question.id);
  }
}
