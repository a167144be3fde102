import type { SpecField } from '../../predicates/spec.ts';
import { condition, option, property, state, type Field, type Subject } from '../subject.ts';
import * as is from '../values.ts';

/** A setting in the service's spec, named after its flag. */
const setting = (path: SpecField, type: is.ValueType<is.Compared | string>, description: string): Field =>
  condition(type, description, ({ name }, value) => [
    'spec',
    name,
    path,
    ...(typeof value === 'string' ? ['=', value] : value),
  ]);

const updateStates = ['updating', 'paused', 'completed', 'rollback_started', 'rollback_paused', 'rollback_completed'];

export const service: Subject = {
  type: is.name,
  description: 'A service. Without other fields: it exists.',
  example: '{ service: shop, running: 6, image: nginx:1.27 }',
  alone: ({ name }) => ['svc', name],
  fields: {
    exists: condition(is.flag, 'The service exists, or does not.', ({ name }, exists) => [
      exists ? 'svc' : 'noSvc',
      name,
    ]),
    running: condition(
      is.either(is.oneOf('all'), is.count),
      'With a number or `all`, the service has converged: its tasks run with its current spec and no update is in progress; a comparison only counts running tasks.',
      ({ name }, value) => {
        if (value === 'all') return ['conv', name];
        return value[0] === '=' ? ['conv', name, value[1]] : ['running', name, ...value];
      },
    ),
    'min-replicas': property(is.minimum, 'The service has converged with at least this many tasks.', 'enough'),
    'stable-for': property(is.seconds, 'The service has stayed converged for this long.', 'stable'),
    'scaled-to-zero': state(is.yes, 'The service is scaled to 0 and its last task has stopped.', 'empty'),
    mode: property(is.oneOf('replicated', 'global', 'replicated-job', 'global-job'), "The service's mode.", 'mode'),
    stack: property(is.name, 'The service was deployed as part of this stack.', 'inStack'),
    completed: property(is.minimum, "This many tasks of the job's latest run have completed.", 'job'),
    reruns: property(is.count, 'How many times the job was run again after its first run.', 'rerun'),

    image: property(is.image, 'Every running task uses this image; the default tag is `latest`.', 'img'),
    'spec-image': setting('image', is.image, 'The spec names this image and tag, whatever the tasks are running.'),
    'single-image': state(is.yes, 'All tasks that are running or starting use the same image.', 'oneImage'),
    update: condition(
      is.oneOf(...updateStates, 'idle'),
      'The state of the latest update; `idle` means that none is in progress or paused.',
      ({ name }, value) => (value === 'idle' ? ['updateOver', name] : ['upd', name, value]),
    ),
    redeployed: condition(
      is.oneOf(true, 'unchanged'),
      'The service was updated or deployed again during the step; with `unchanged`, the last deployment left its spec as it was.',
      ({ name }, value) => [value === 'unchanged' ? 'unaltered' : 'redeployed', name],
    ),
    'zero-downtime': condition(
      is.yes,
      "The step's latest update has ended, and requests sent since its start were answered without a single failure. Visitors count.",
      ({ name, options }) => ['released', name, options['grace-period'] ?? 3, options['proxy'] ?? name],
      { takes: ['grace-period', 'proxy'] },
    ),
    'updated-under-load': condition(
      is.yes,
      "A request was answered while the step's latest update was in progress.",
      ({ name, options }) => ['underLoad', name, options['proxy'] ?? name],
      { takes: ['proxy'] },
    ),
    'grace-period': option(is.seconds, 'How long after the update a failure still counts; the default is `3s`.'),
    proxy: option(is.name, 'The service whose published ports receive the requests, if that is a proxy.'),

    replicas: setting('replicas', is.count, 'The desired number of tasks, whether or not they are running.'),
    label: condition(is.keyValue, 'The service has this label.', ({ name }, pair) => ['has', name, 'label', ...pair]),
    env: condition(is.keyValue, 'The service sets this environment variable.', ({ name }, pair) => [
      'has',
      name,
      'env',
      ...pair,
    ]),
    'restart-condition': setting(
      'restart.condition',
      is.oneOf('none', 'on-failure', 'any'),
      'When a task is restarted.',
    ),
    'restart-delay': setting('restart.delay', is.comparedDuration, 'The delay before a restart.'),
    'restart-max-attempts': setting('restart.maxAttempts', is.count, 'The maximum number of restarts; 0 is no limit.'),
    'update-delay': setting('update.delay', is.comparedDuration, 'The delay between the batches of an update.'),
    'update-parallelism': setting('update.parallelism', is.count, 'How many tasks are updated at once.'),
    'update-order': setting('update.order', is.oneOf('start-first', 'stop-first'), 'The order of an update.'),
    'update-failure-action': setting(
      'update.failureAction',
      is.oneOf('pause', 'continue', 'rollback'),
      'What happens when an update fails.',
    ),
    'limit-memory': setting('limits.memory', is.comparedSize, "The memory limit; `'> 0'` accepts any limit."),
    'reserve-memory': setting('reservations.memory', is.comparedSize, 'The memory reservation.'),
    'health-cmd': setting('health.command', is.text, 'The exact command of the health check.'),
    'health-check': condition(
      is.either(is.yes, is.path),
      "The health check has reached the task's own server, at this path if you give one, and would fail without an answer.",
      ({ name }, value) => ['probes', name, value === true ? undefined : value],
    ),
    'log-rotation': state(is.yes, "The service's log files can't grow without limit.", 'limited'),

    constraint: property(
      is.constraint,
      "The service's constraints, however they are written, allow only nodes that satisfy this one.",
      'only',
    ),
    pinned: state(is.yes, 'The constraints allow exactly one node, and the tasks run there.', 'pinned'),
    evicted: state(is.yes, 'The constraints exclude the nodes where the service ran when the step began.', 'evicted'),
    'replicas-max-per-node': setting('placement.maxPerNode', is.count, 'The maximum number of tasks per node.'),
    'placement-pref': setting(
      'placement.spread',
      is.matching('node label', 'a node label, such as node.labels.rack', /^[^=\s]+$/),
      'The label of the first `spread` preference, such as `node.labels.rack`.',
    ),

    publish: condition(
      is.either(is.oneOf('none'), is.portMapping),
      'The service publishes this port and no other, or no port at all.',
      ({ name, options }, value) =>
        value === 'none' ? ['closed', name] : ['pub', name, value, options['publish-mode']],
      { takes: ['publish-mode'] },
    ),
    'publish-mode': option(is.oneOf('ingress', 'host'), 'How the port is published; the default is `ingress`.'),
    'reachable-on': property(is.port, 'Every Ready node would answer every request to this published port.', 'open'),
    'endpoint-mode': setting('endpoint.mode', is.oneOf('vip', 'dnsrr'), 'How other services find its tasks.'),
    network: property(is.name, 'A running task is attached to this network.', 'joined'),
    'vip-on': property(is.name, 'The service has a virtual IP on this network.', 'vip'),
    'shares-network-with': property(is.name, 'The two services share a network other than `ingress`.', 'together'),
    'isolated-from': property(is.name, 'The two services share no network other than `ingress`.', 'apart'),
    'unique-name': state(is.yes, "No other service uses this service's name as an alias.", 'sole'),
    resolves: condition(
      is.name,
      "In the service's containers, this DNS name leads to one running service and no other.",
      ({ name, options }, value) => ['resolves', name, value, options['to'] ?? value],
      { takes: ['to'] },
    ),
    to: option(is.name, 'The service that the name must lead to; the default is the service of that name.'),
    'connection-survives': condition(
      is.seconds,
      'A connection that the service opened still worked after being idle for this long.',
      ({ name }, value) => ['outlasts', name, value / 60],
    ),
    'alert-firing': property(is.name, 'The service, a Prometheus, has answered that this alert is firing.', 'rang'),

    secret: condition(
      is.name,
      'The service mounts this secret, by default at `/run/secrets/NAME`.',
      ({ name, options }, source) => ['mounted', name, 'secret', source, options['target'] ?? `/run/secrets/${source}`],
      { takes: ['target'] },
    ),
    config: condition(
      is.name,
      'The service mounts this config, by default at `/NAME`.',
      ({ name, options }, source) => ['mounted', name, 'config', source, options['target'] ?? `/${source}`],
      { takes: ['target'] },
    ),
    volume: condition(
      is.name,
      'The service mounts this volume.',
      ({ name, options }, source) => ['mounted', name, 'volume', source, options['target']],
      { needs: ['target'] },
    ),
    bind: condition(
      is.path,
      'The service mounts this path of the host.',
      ({ name, options }, source) => ['mounted', name, 'bind', source, options['target']],
      { needs: ['target'] },
    ),
    target: option(is.path, 'Where the mount appears in the container.'),
    'without-secret': condition(is.name, 'The service does not use this secret.', ({ name }, source) => [
      'without',
      name,
      'secret',
      source,
    ]),
    'without-config': condition(is.name, 'The service does not use this config.', ({ name }, source) => [
      'without',
      name,
      'config',
      source,
    ]),
    'password-in-env': state(is.no, 'No environment variable holds a password.', 'noPasswordInEnv'),
  },
};

/** Tasks that have ended in a state. */
const ended = (taskState: string, label: string): Field =>
  condition(
    is.minimum,
    `This many tasks have ended as \`${label}\` during the step.`,
    ({ name, options }, n) => [options['exited'] ? 'died' : 'hist', name, taskState, n],
    { takes: ['exited'] },
  );

export const tasks: Subject = {
  type: is.name,
  description: 'The tasks of a service, as `docker service ps` lists them.',
  example: "{ tasks: web, node: swarm-worker1, running: '>= 2' }",
  fields: {
    running: condition(
      is.count,
      'How many tasks are running and meant to keep running, whatever their spec.',
      ({ name, options: { node } }, value) => (node ? ['on', name, node, ...value] : ['running', name, ...value]),
      { takes: ['node'] },
    ),
    containers: condition(
      is.count,
      'How many of their containers are really running on a node, even if the managers have given up on them.',
      ({ name, options }, value) => ['bodies', name, options['node'], ...value],
      { needs: ['node'] },
    ),
    node: option(is.host, 'Counts only on this node.'),
    concurrent: property(is.count, 'How many tasks of a job are running at this moment.', 'atOnce'),
    'on-ready-nodes': property(is.number, 'Exactly this many tasks are running on Ready nodes.', 'alive'),
    'per-active-node': property(is.minimum, 'This many tasks run on each node that is Ready and Active.', 'each'),
    'per-ready-node': property(is.minimum, 'This many tasks run on each Ready node, even a drained one.', 'everywhere'),
    balanced: state(is.yes, 'The task counts of the Ready, Active nodes differ by at most one.', 'even'),
    pending: state(is.yes, 'A task is pending because no node is suitable.', 'pending'),
    restarting: state(is.yes, 'A new task is waiting for the restart delay to pass.', 'delayed'),
    healthy: property(is.minimum, 'This many running tasks pass their health check.', 'healthy'),
    unhealthy: property(is.minimum, 'This many tasks have turned unhealthy and stopped during the step.', 'fellIll'),
    complete: ended('complete', 'Complete'),
    failed: ended('failed', 'Failed'),
    rejected: ended('rejected', 'Rejected'),
    shutdown: ended('shutdown', 'Shutdown'),
    exited: option(is.yes, 'Counts only containers that exited, not those that went down with their host or engine.'),
    stopped: state(is.yes, 'The service exists, but no task is running and none will be started.', 'quiet'),
    slots: condition(
      is.count,
      'In how many slots the newest task uses an image, even if that task has failed.',
      ({ name, options }, value) => ['slots', name, options['image'], ...value],
      { needs: ['image'] },
    ),
    image: option(is.image, 'The image whose slots are counted.'),
    kept: condition(
      is.yes,
      'The tasks that were running when the step began are still running.',
      ({ name, options }) => ['kept', name, options['except']],
      { takes: ['except'] },
    ),
    except: option(is.host, 'Ignores the tasks on this node.'),
    moved: state(is.yes, 'Tasks are running, and none on a node that had one when the step began.', 'moved'),
    'replaced-on': property(
      is.host,
      'The tasks that ran on this node when the step began have stopped; learners are not told which node it is.',
      'cured',
    ),
  },
};

export const stack: Subject = {
  type: is.name,
  description: 'A stack. Without other fields: one of its services has converged.',
  example: '{ stack: shop, services: 3 }',
  alone: ({ name }) => ['up', name, 1],
  fields: {
    services: property(is.minimum, "This many of the stack's services have converged.", 'up'),
    redeployed: condition(
      is.name,
      'The stack was deployed again during the step, judging by this service of its file, which nothing else should update.',
      ({ name }, witness) => ['stackDeployed', witness.startsWith(`${name}_`) ? witness : `${name}_${witness}`],
    ),
  },
};
