import { second } from '../../../emulator/sim/index.ts';
import type { Task } from '../../../emulator/swarm/objects.ts';
import { whyNoAddress } from './addresses.ts';
import { anyOf, inRole, lastInputOf, latestFirst, term, type Cause } from '../cause.ts';
import { originOf, stepsOf, type Entry } from '../entries.ts';
import { interruptionsSince, registryOutage, whoStarted, whyDiskFull } from './hosts.ts';
import { byInput, fileChange, isWithin } from './inputs.ts';
import { seconds, type Past } from '../past.ts';
import { gistOf, keyLineOf, tailOf } from '../quotes.ts';
import { missingSecret } from './spec-mistakes.ts';
import { memorySize, programSettings, whoSet, withoutDigest } from './settings.ts';
import { unsetVariablesIn } from './variables.ts';

/* Why a task's container didn't start, or ended. */

const longInterval = 30 * second;

export const factsOf = (past: Past, task: Task) => ({
  task: past.nameOf(task),
  service: task.serviceName,
  host: past.hostOf(task.nodeId),
});

/** Looks at the first task that failed like this one, so that an unrelated later update doesn't get the blame. */
function whoSetUp(past: Past, task: Task, keys: RegExp): Cause[] {
  const isAlike = ({ status, spec }: Task): boolean =>
    status.err === task.status.err &&
    status.state === task.status.state &&
    spec.ContainerSpec?.Image === task.spec.ContainerSpec?.Image;
  const tasks = past.tasksOf(task.serviceId).filter(({ meta }) => meta.createdAt <= task.meta.createdAt);
  const failingVersions = new Set(tasks.filter(isAlike).map(({ specVersion }) => specVersion));
  const first = tasks[tasks.findLastIndex(({ specVersion }) => !failingVersions.has(specVersion)) + 1] ?? task;
  return whoSet(past.atCreationOf(first), task.serviceId, keys);
}

/** What inputs have done to the files that a container sees. */
export function fileChangesFor(past: Past, { about, host, mounts, order }: Entry<'container'>): Cause[] {
  const own = past
    .all('file', about)
    .findLast(({ path, parent }) => parent?.kind !== 'container' && !path.endsWith('_history'));
  return [
    ...(own ? [byInput(past, own, 'container.changed', { host, container: past.containerName(about) })] : []),
    ...fileChange(past, host, ({ path }) => mounts.some(({ Source }) => Source && isWithin(path, Source))).map(
      (edit) => {
        const event = edit.event!;
        if (event.kind !== 'host.written' || event.order < order) return edit;
        const facts = { ...event.facts, container: past.containerName(about) };
        return { ...edit, event: { ...event, kind: 'container.not-restarted' as const, facts } };
      },
    ),
    ...(past.machines.get(host)?.host.diskFull ? whyDiskFull(past, host) : []),
  ];
}

export function whyPaused(past: Past, containerId: string): Cause[] {
  const signal = past.all('signal', containerId).findLast((each) => /STOP|CONT/.test(each.signal));
  const host = past.last('container', containerId)?.host ?? '';
  return signal?.signal === 'SIGSTOP'
    ? [byInput(past, signal, 'container.paused', { host, container: past.containerName(containerId) })]
    : [];
}

/** Notes that a task's first health check is a long way off. */
export function whyUnchecked(past: Past, task: Task): Cause[] {
  const plan = past.last('health-plan', past.last('container', task.id)?.about ?? '');
  if (!plan || plan.delay < longInterval || past.moment.at - plan.at > plan.delay) return [];
  const causes = whoSet(past.atCreationOf(task), task.serviceId, /^Healthcheck/);
  return [past.at(plan).event('health.late', { ...factsOf(past, task), seconds: seconds(plan.delay) }, causes)];
}

/** Why a task's health check fails; empty unless its last run did. */
export function whyUnhealthy(past: Past, task: Task): Cause[] {
  const container = past.last('container', task.id);
  const checks = past.all('health', container?.about ?? '');
  const check = checks.find(({ status }) => status === 'unhealthy') ?? checks.at(-1);
  if (!container || !check || (check.status === 'healthy' && check.failures === 0)) return [];
  const line = keyLineOf(check.output);
  const facts = {
    ...factsOf(past, task),
    id: container.about.slice(0, 12),
    failures: check.failures,
    result: line ? term('printed', { line }) : term('silent'),
    seconds: seconds(check.at - container.at),
  };
  const probe = check.parent;
  const causes = [
    ...(probe ? [{ causes: [], lead: { requestsOf: probe, moment: check } }] : []),
    ...whoSetUp(past, task, /^(Healthcheck|Image|Command|Args|Env)/),
  ];
  const quote = `$ ${check.command.replace(/^\/bin\/sh -c /, '')}\n${tailOf(check.output)}`.trim();
  return [
    past.at(check).event(check.status === 'unhealthy' ? 'health.unhealthy' : 'health.failing', facts, causes, {
      quote,
      taskId: task.id,
    }),
  ];
}

function whyNotStarted(past: Past, task: Task): Cause {
  const work = past.all('agent', task.id);
  const obstacle = work.flatMap((each) => stepsOf(each, 'obstacle')).at(-1);
  const facts = factsOf(past, task);
  const { host } = facts;
  const details = { quote: task.status.err, taskId: task.id };
  const then = past.at(obstacle ?? past.moment);
  switch (obstacle?.lacks) {
    case 'image': {
      const { reason } = obstacle;
      return then.event(
        reason === 'login' ? 'agent.no-login' : 'agent.no-image',
        {
          ...facts,
          image: withoutDigest(task.spec.ContainerSpec?.Image),
          reason,
          pull: term(reason === 'missing' ? 'pull.missing' : 'pull.failed', { error: gistOf(obstacle.error) }),
        },
        [...registryOutage(then), ...whoSetUp(past, task, /^Image/)],
        { ...details, quote: obstacle.error },
      );
    }
    case 'path': {
      const removal = fileChange(
        then,
        host,
        ({ path, change }) => change === 'removed' && isWithin(obstacle.path, path),
      );
      return then.event(
        'agent.no-path',
        { ...facts, path: obstacle.path },
        latestFirst([...removal, ...whoSetUp(past, task, /^Mounts/)]),
        details,
      );
    }
    case 'port': {
      const { port, holder = '' } = obstacle;
      return then.event(
        'agent.port-taken',
        { ...facts, port, container: past.containerName(holder) },
        whoStarted(then, holder),
        details,
      );
    }
    case 'space':
      return then.event('agent.rejected', facts, whyDiskFull(then, host), details);
    case 'address':
      return then.event('agent.rejected', facts, whyNoAddress(then, task.nodeId), details);
    case undefined: {
      const interruption = work[0] ? anyOf(interruptionsSince(past, host, work[0])) : [];
      if (interruption.length > 0) return past.event('agent.lost', facts, interruption, details);
      return past.event(
        'agent.refused',
        { ...facts, error: gistOf(task.status.err) },
        whoSetUp(past, task, programSettings),
        details,
      );
    }
  }
}

/** Why a task failed, was rejected or completed, although Swarm still wanted it to run. */
export function whyContainerEnded(past: Past, task: Task): Cause {
  const container = past.last('container', task.id);
  if (!container) return whyNotStarted(past, task);
  const facts = factsOf(past, task);
  const place = { taskId: task.id };
  const death = past.last('died', container.about);
  const then = past.at(death ?? past.moment);
  const interruptions = interruptionsSince(past, container.host, container);
  if (interruptions.some(({ event }) => then.includes(event!)))
    return then.event('agent.lost', facts, anyOf(interruptions), place);
  if (!death) return whyNotStarted(past, task);

  const [health] = whyUnhealthy(past, task);
  if (health?.event?.kind === 'health.unhealthy') return health;
  const { exit } = death;
  if (past.last('oom', container.about)) {
    const limit = memorySize(
      task.spec.Resources?.Limits?.MemoryBytes || past.machines.get(container.host)!.host.memory,
    );
    return then.event(
      'container.oom',
      { ...facts, limit },
      whoSetUp(past, task, /^(Resources\.Limits\.Memory|Image|Command|Args)/),
      place,
    );
  }
  const signal = then.all('signal', container.about).findLast((each) => /KILL|TERM|QUIT|INT|WINCH/.test(each.signal));
  if (signal && originOf(signal))
    return byInput(past, signal, 'container.signaled', { ...facts, signal: signal.signal, exit }, place);

  const log = past.recording.logs.get(container.about) ?? '';
  const line = keyLineOf(log);
  const image = withoutDigest(task.spec.ContainerSpec?.Image);
  const build = past
    .at(container)
    .inputs('image.define')
    .findLast(({ line: { input } }) => `${image}:`.startsWith(`${input.image}:`));
  const setup = [
    ...whoSetUp(past, task, programSettings),
    ...(build ? [byInput(past, build, 'input.image', { image })] : []),
  ];
  const edits = fileChangesFor(then, container).filter((edit) =>
    setup.every((each) => lastInputOf(each) < lastInputOf(edit)),
  );
  const requests: Cause[] = exit === 0 ? [] : [{ causes: [], lead: { requestsOf: container, moment: death } }];
  return then.event(
    exit === 0 ? 'container.finished' : line ? 'container.crashed' : 'container.exited',
    {
      ...facts,
      exit,
      command: gistOf(container.argv.join(' ')),
      line: line ?? '',
      seconds: seconds(death.at - container.at),
    },
    [
      ...requests,
      ...inRole('suspect', [
        ...missingSecret(then, task),
        ...edits,
        ...unsetVariablesIn(past.atCreationOf(task), task.serviceId),
      ]),
      ...latestFirst(setup),
    ],
    { ...place, quote: tailOf(log) },
  );
}
