import type { Co, Source } from '../../sim/index.ts';
import { inputsOf } from '../buildx/context.ts';
import { valuesText } from '../buildx/build.ts';
import { displayOf, solve } from '../buildx/session.ts';
import { settingsIn, warnOfShortfalls } from '../compose-file/settings.ts';
import { DaemonError, Failure } from '../failure.ts';
import { parseImage } from '../images.ts';
import type { Call, Command } from '../command.ts';
import { eventsOf, type Events } from './events.ts';
import { projectOf, selected, type Project, type ProjectService } from './project.ts';
import { buildKeys } from './keys.ts';
import { absolute } from './model/paths.ts';

/** Whether the engine has the object at a path of its API. */
export function* exists({ api }: Call, path: string): Co<boolean> {
  try {
    yield* api.get(path);
    return true;
  } catch (error) {
    if (error instanceof DaemonError && error.status === 404) return false;
    throw error;
  }
}

export const hasImage = (call: Call, image: string): Co<boolean> => exists(call, `/images/${encodeURI(image)}/json`);

/** Builds the images of services one after the other, with one display for all. */
export function* buildServices(call: Call, services: readonly ProjectService[]): Co<void> {
  const { self, flags } = call;
  const building = services.flatMap((service) =>
    service.spec.build ? [{ ...service, build: service.spec.build }] : [],
  );
  if (building.length === 0) return;
  yield* warnOfShortfalls(
    call,
    building.flatMap(({ name, spec }) => settingsIn(`services.${name}`, spec, buildKeys)),
  );
  if (!flags.is('quiet'))
    yield* self.print(
      'Compose can now delegate builds to bake for better performance.\n To do so, set COMPOSE_BAKE=true.\n',
    );
  const display = displayOf(self, flags.is('quiet') ? 'quiet' : flags.text('progress', 'auto'), self.stdout);
  for (const { name, image, build } of building)
    yield* solve(
      call,
      display,
      function* () {
        const { context, dockerfile = 'Dockerfile', target = '' } = build;
        const file = dockerfile === 'Dockerfile' ? '' : absolute(context, dockerfile);
        const args = Object.entries(build.args ?? {}).map(([key, value]) => `${key}=${value}`);
        return {
          inputs: yield* inputsOf(self, context, file),
          query: {
            t: image,
            buildargs: valuesText([...args, ...flags.all('build-arg')], (key) => self.env.get(key)),
            target,
            nocache: flags.is('no-cache') || build.no_cache === true,
          },
        };
      },
      name,
    );
  yield* display.end();
  const events = eventsOf(self, 'Building');
  for (const { name } of building) yield* events.report({ id: name, status: 'done', state: 'Built' });
  yield* events.end();
}

/** `docker compose build`. */
export const build: Command = function* (call) {
  const project = yield* projectOf(call);
  const services = selected(project, call.args);
  yield* buildServices(call, services);
  if (call.flags.is('push')) yield* pushServices(call, project, services);
};

interface Progress {
  readonly id?: string;
  readonly status?: string;
  readonly error?: string;
}

const over = ['Already exists', 'Pull complete', 'Pushed', 'Layer already exists'];

/** Shows the progress of layers; throws Failure for an error in the stream. */
function* follow(
  stream: Source<Progress>,
  events: Events,
  layer: (id: string) => { id: string; parent?: string },
): Co<void> {
  const shown = new Map<string, string>();
  for (let item = yield* stream.receive(); item !== undefined; item = yield* stream.receive()) {
    const { id, status = '', error } = item;
    if (error !== undefined) throw new Failure(error);
    if (id === undefined || !/^[0-9a-f]{12}$/.test(id) || shown.get(id) === status) continue;
    shown.set(id, status);
    yield* events.report({ ...layer(id), text: status, status: over.includes(status) ? 'done' : 'working' });
  }
}

/** Pulls the images of services. */
export function* pullServices(call: Call, services: readonly ProjectService[], title = 'Running'): Co<void> {
  if (services.length === 0) return;
  const events = eventsOf(call.self, title);
  try {
    for (const { name, image, spec } of services) {
      if (!spec.image) {
        yield* events.report({ id: name, text: 'Skipped - No image to be pulled', status: 'done' });
        continue;
      }
      yield* events.report({ id: name, text: 'Pulling', status: 'working' });
      const ref = parseImage(image);
      try {
        const query = { fromImage: ref.name, tag: ref.digest ?? ref.tag ?? 'latest' };
        const stream = yield* call.api.stream<Progress>('POST', '/images/create', { query });
        yield* follow(stream, events, (id) => ({ id, parent: name }));
      } catch (error) {
        if (!(error instanceof DaemonError)) throw error;
        const [text, status] = spec.build ? (['Warning', 'warning'] as const) : (['Error', 'error'] as const);
        yield* events.report({ id: name, text, status, state: error.reason });
        // If an image cannot be pulled, it can be built.
        if (spec.build) continue;
        throw error;
      }
      yield* events.report({ id: name, text: 'Pulled', status: 'done' });
    }
  } finally {
    yield* events.end();
  }
}

/** `docker compose pull`. */
export const pull: Command = function* (call) {
  const services = selected(yield* projectOf(call), call.args);
  const wanted = services.filter(({ spec }) => !(spec.build && call.flags.is('ignore-buildable')));
  yield* pullServices(call, wanted, 'Pulling');
};

function* pushServices(call: Call, _: Project, services: readonly ProjectService[]): Co<void> {
  const events = eventsOf(call.self, 'Pushing');
  try {
    for (const { name, image, spec } of services) {
      if (!spec.build || !spec.image) {
        yield* events.report({ id: name, text: 'Skipped', status: 'done' });
        continue;
      }
      const ref = parseImage(image);
      const stream = yield* call.api.stream<Progress>('POST', `/images/${encodeURI(ref.name)}/push`, {
        query: { tag: ref.tag ?? 'latest' },
      });
      yield* follow(stream, events, (id) => ({ id: `Pushing ${image}: ${id}` }));
    }
  } finally {
    yield* events.end();
  }
}

/** `docker compose push`: pushes images that have both a build section and a name. */
export const push: Command = function* (call) {
  const project = yield* projectOf(call);
  yield* pushServices(call, project, selected(project, call.args));
};
