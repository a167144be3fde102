import type { Co } from '../../sim/index.ts';
import { DaemonError } from '../failure.ts';
import { pathOf } from '../service/find.ts';
import type { Call, Command } from '../command.ts';
import { containersOf, serviceName, type Listed } from './containers.ts';
import { fullName, usedNetworks } from './create.ts';
import { eventsOf, type Events } from './events.ts';
import { projectOf, selected, type Project } from './project.ts';
import { warn } from './warn.ts';
import { together } from './together.ts';
import { orphansOf, patience, remove, start as startOne, stop as stopOne } from './up.ts';

/**
 * Containers of the services of a command line, in the order of their dependencies. @param run whether to include
 * containers of `run`
 */
export function* chosen(call: Call, project: Project, run = false): Co<Listed[]> {
  const all = yield* containersOf(call, project.name, true, run);
  return selected(project, call.args).flatMap(({ name }) => all.filter((each) => serviceName(each) === name));
}

/**
 * `docker compose down`: containers, networks, and with `-v` volumes. Networks that are still in use are kept, as after
 * `down SERVICE` (models docker/compose down).
 */
export const down: Command = function* (call) {
  const { self, flags } = call;
  const project = yield* projectOf(call);
  const events = eventsOf(self, 'Running');
  const all = flags.is('remove-orphans');
  const left = all ? orphansOf(project, yield* containersOf(call, project.name, true, true)) : [];
  const containers = [...(yield* chosen(call, project, all)), ...left];
  yield* together(call, project, containers, (container) => remove(call, container, events), true);
  const { networks, volumes } = project.compose;
  const own = usedNetworks(project).filter((key) => !networks[key]?.external);
  for (const key of own) yield* drop(call, 'networks', 'Network', fullName(project, 'networks', key), events);
  if (flags.has('rmi'))
    for (const { image, spec } of project.services)
      if (flags.text('rmi') === 'all' || !spec.image) yield* drop(call, 'images', 'Image', image, events);
  if (flags.is('volumes'))
    for (const [key, { external }] of Object.entries(volumes))
      if (!external) yield* drop(call, 'volumes', 'Volume', fullName(project, 'volumes', key), events);
  yield* events.end();
  if (containers.length === 0 && own.length === 0)
    yield* warn(call, `Warning: No resource found to remove for project ${JSON.stringify(project.name)}.`);
};

/** Removes an object if it exists. */
function* drop(
  { api }: Call,
  kind: 'networks' | 'volumes' | 'images',
  what: string,
  name: string,
  events: Events,
): Co<void> {
  const path = kind === 'images' ? `/images/${encodeURI(name)}` : pathOf(kind, name);
  const id = `${what} ${name}`;
  try {
    yield* api.get(kind === 'images' ? `${path}/json` : path);
    yield* events.report({ id, status: 'working', state: 'Removing' });
    yield* api.delete(path);
    yield* events.report({ id, status: 'done', state: 'Removed' });
  } catch (error) {
    if (!(error instanceof DaemonError)) throw error;
    if (error.status === 404) return;
    yield* events.report({ id, status: 'warning', state: 'Resource is still in use' });
  }
}

/** A command that runs an action for each container and shows it as progress of the project. */
const each = (work: (call: Call, container: Listed, events: Events) => Co<void>, backwards = false): Command =>
  function* (call) {
    const project = yield* projectOf(call);
    const containers = yield* chosen(call, project);
    const events = eventsOf(call.self, 'Running');
    yield* together(call, project, containers, (container) => work(call, container, events), backwards);
    yield* events.end();
  };

export const start = each(startOne);
export const stop = each(stopOne, true);
export const restart = each(function* (call, container, events) {
  const id = `Container ${(container.Names[0] ?? '').slice(1)}`;
  yield* events.report({ id, status: 'working', state: 'Restarting' });
  yield* call.api.post(pathOf('containers', container.Id, '/restart'), undefined, patience(call));
  yield* events.report({ id, status: 'done', state: 'Started' });
});
