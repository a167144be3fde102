import { condition, option, property, state, type Subject } from '../subject.ts';
import * as is from '../values.ts';

const version = is.matching('version', 'an engine version, such as 28.2.2', /^\d+\.\d+\.\d+$/);

export const node: Subject = {
  type: is.host,
  description: 'A node, as `docker node ls` lists it.',
  example: '{ node: swarm-worker1, availability: drain }',
  fields: {
    role: property(is.oneOf('manager', 'worker'), 'The host has joined a swarm in this role.', 'role'),
    status: condition(is.oneOf('ready', 'down', 'unknown', 'disconnected'), "The node's status.", ({ name }, value) => [
      'node',
      name,
      'STATUS',
      value,
    ]),
    availability: condition(is.oneOf('active', 'pause', 'drain'), "The node's availability.", ({ name }, value) => [
      'node',
      name,
      'AVAILABILITY',
      value,
    ]),
    label: property(is.keyValue, 'The node has this label.', 'label'),
    leader: state(is.no, 'The swarm has a leader, and it is another node.', 'otherLeader'),
    idle: state(is.yes, 'No task is running on the node or assigned to it.', 'idle'),
    listed: property(is.number, 'How many rows of `docker node ls` have this hostname; 0 once it is removed.', 'rows'),
    rejoined: state(is.yes, 'The host has joined as a new node during the step, and is Ready.', 'renewed'),
    'engine-version': condition(version, 'The node runs this Docker version, if it is Ready.', ({ name }, value) => [
      'upgraded',
      value,
      false,
      name,
    ]),
  },
};

export const host: Subject = {
  type: is.host,
  description: 'A machine of the lab, whether or not it is in a swarm.',
  example: '{ host: swarm-worker1, engine: stopped }',
  fields: {
    power: condition(is.oneOf('off'), 'The host is switched off.', ({ name }) => ['off', name]),
    engine: condition(
      is.oneOf('stopped', 'locked'),
      'The host is on, but Docker was stopped or is waiting for `docker swarm unlock`.',
      ({ name }, value) => [value === 'stopped' ? 'halted' : 'locked', name],
    ),
    'disk-full': state(is.no, "The host's disk has free space.", 'room'),
    bind: condition(
      is.path,
      'A running container mounts this path of the host.',
      ({ name, options }, source) => ['bound', name, source, options['target']],
      { needs: ['target'] },
    ),
    target: option(is.path, 'Where the mount appears in the container.'),
  },
};

const settings = {
  'worker-token': 'workerToken',
  'manager-token': 'managerToken',
  'task-history-limit': 'taskHistory',
  autolock: 'autolock',
} as const;

export const swarm: Subject = {
  description: 'The swarm as a whole. It has no name, so its fields go inside it.',
  example: 'swarm: { managers: 3, ready: 5 }',
  fields: {
    active: condition(is.yes, 'A swarm exists, and a manager answers.', () => ['swarm']),
    ready: condition(is.either(is.oneOf('all'), is.number), 'Exactly this many nodes are Ready, or all.', (_, value) =>
      value === 'all' ? ['allReady'] : ['ready', value],
    ),
    managers: condition(
      is.either(is.oneOf('odd'), is.count),
      'How many managers are reachable; `odd` means that all of them are, and that their number is odd.',
      (_, value) => (value === 'odd' ? ['oddManagers'] : ['managers', value[1], value[0]]),
    ),
    'stopped-managers': condition(
      is.minimum,
      'Docker is not running on this many managers.',
      ({ options }, n) => ['stoppedManagers', n, ...((options['among'] as string[] | undefined) ?? [])],
      { takes: ['among'] },
    ),
    among: option(is.hostList, 'The hosts to count; the default is those that are managers when the step begins.'),
    'active-workers': condition(is.hostList, 'The availability of these workers is `active`.', (_, hosts) => [
      'workersTakeTasks',
      ...hosts,
    ]),
    leader: condition(is.flag, 'The swarm has a leader, or has none.', (_, has) => [has ? 'leader' : 'noLeader']),
    autolock: condition(is.flag, 'Autolock is on, or off.', (_, on) => ['cluster', 'autolock', '=', on ? 1 : 0]),
    'task-history-limit': condition(is.count, 'How many tasks the swarm keeps per slot.', (_, value) => [
      'cluster',
      'taskHistory',
      ...value,
    ]),
    changed: condition(
      is.oneOf(...(Object.keys(settings) as (keyof typeof settings)[])),
      'This join token or setting has changed during the step.',
      (_, value) => ['changed', settings[value]],
    ),
    'services-kept': condition(is.yes, 'No service that existed when the step began was removed.', () => [
      'sameServices',
    ]),
    'engine-version': condition(
      version,
      'Every Ready node runs this Docker version.',
      ({ hosts, options }, value) => {
        const except = (options['except'] as string[] | undefined) ?? [];
        return ['upgraded', value, except.length > 0, ...hosts.filter((each) => !except.includes(each))];
      },
      { takes: ['except'] },
    ),
    except: option(is.hostList, 'Ignores these hosts.'),
  },
};
