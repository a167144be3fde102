import type { Co } from '../../sim/index.ts';
import { DaemonError, Failure } from '../failure.ts';
import { inspect } from '../inspect.ts';
import { pathOf } from '../service/find.ts';
import type { Call, Command } from '../command.ts';

/** The Go types of the answers, by kind. */
const types: Readonly<Record<string, string>> = {
  container: 'container.InspectResponse',
  image: 'image.InspectResponse',
  network: 'network.Inspect',
  volume: 'volume.Volume',
  service: 'swarm.Service',
  task: 'swarm.Task',
  node: 'swarm.Node',
  secret: 'swarm.Secret',
  config: 'swarm.Config',
};

/** The API path of each kind, in the order in which `docker inspect` without `--type` searches them. */
const kinds: Readonly<Record<string, (call: Call, name: string) => Co<unknown>>> = {
  container: ({ api, flags }, name) => api.get(pathOf('containers', name, '/json'), { size: flags.is('size') }),
  image: ({ api }, name) => api.get(`/images/${encodeURI(name)}/json`),
  network: ({ api }, name) => api.get(pathOf('networks', name)),
  volume: ({ api }, name) => api.get(pathOf('volumes', name)),
  service: ({ api }, name) => api.get(pathOf('services', name), { insertDefaults: true }),
  task: ({ api }, name) => api.get(pathOf('tasks', name)),
  node: ({ api }, name) => api.get(pathOf('nodes', name)),
  plugin: ({ api }, name) => api.get(pathOf('plugins', name, '/json')),
  secret: ({ api }, name) => api.get(pathOf('secrets', name)),
  config: ({ api }, name) => api.get(pathOf('configs', name)),
};

/** `docker inspect` for any kind of object; prints the object of the first kind in which the name exists. */
export const inspectAny: Command = function* (call) {
  const type = call.flags.text('type');
  if (call.flags.has('type') && type === '')
    throw new Failure(
      'type is empty: must be one of "config", "container", "image", "network", "node", "plugin", "secret", "service", "task", "volume"',
    );
  const find = Object.hasOwn(kinds, type) ? kinds[type] : undefined;
  if (type !== '' && !find)
    throw new Failure(
      `unknown type: ${JSON.stringify(type)}: must be one of ${Object.keys(kinds)
        .sort()
        .map((each) => JSON.stringify(each))
        .join(', ')}`,
    );
  const kindOf = new Map<unknown, string>();
  const search = function* (name: string): Co<unknown> {
    const [kind, answer] = find ? [type, yield* find(call, name)] : yield* findAny(call, name);
    kindOf.set(answer, kind);
    return answer;
  };
  yield* inspect(call, search, { struct: (answer) => types[kindOf.get(answer) ?? ''] ?? '', raw: true });
};

function* findAny(call: Call, name: string): Co<readonly [kind: string, answer: unknown]> {
  for (const [kind, find] of Object.entries(kinds)) {
    try {
      return [kind, yield* find(call, name)];
    } catch (error) {
      if (!(error instanceof DaemonError) || !mayBeElsewhere(error)) throw error;
    }
  }
  throw new Failure(`Error: No such object: ${name}`);
}

/** Whether an error means that the object does not exist here, or that this node cannot know. */
const mayBeElsewhere = ({ status, reason }: DaemonError): boolean =>
  [400, 404, 500, 501].includes(status) || (status === 503 && reason.includes('not a swarm manager'));
