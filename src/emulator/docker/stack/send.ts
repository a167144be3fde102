import type { Config, Network, Secret, Service, ServiceSpec } from '../../api/index.ts';
import type { Co } from '../../sim/index.ts';
import type { Api } from '../api.ts';
import type { Call } from '../command.ts';
import type { Compose } from '../compose-file/index.ts';
import { DaemonError, Failure, messageOf } from '../failure.ts';
import { byName } from '../format/sort.ts';
import { pinImage } from '../service/create.ts';
import { pathOf, putService } from '../service/find.ts';
import type { Composer } from './file.ts';
import { ofStack, remove } from './list.ts';
import { noteDeployment } from './record.ts';

/* Makes the objects of a stack in the swarm what its file says, one kind after the other. */

/** A stack that is being deployed. */
export interface Target {
  readonly call: Call;
  readonly compose: Composer;
  readonly stack: string;
  readonly file: Compose;
  /** When the registry is asked for an image's digest. */
  readonly resolve: 'always' | 'changed' | 'never';
}

/** The objects of the stack that exist. */
const existing = <T>({ call, stack }: Target, path: string): Co<T[]> =>
  call.api.get<T[]>(path, { filters: ofStack({}, stack) });

/** An object by its name; undefined if there is none. */
function* find<T>(api: Api, path: string, name: string): Co<T | undefined> {
  try {
    return yield* api.get<T>(pathOf(path, name));
  } catch (error) {
    if (error instanceof DaemonError && error.status === 404) return undefined;
    throw error;
  }
}

/** Sends a request. Its error begins with what failed: `failed to create network web_default`. */
function* send<T>(action: 'create' | 'update', object: string, request: Co<T>): Co<T> {
  try {
    return yield* request;
  } catch (error) {
    if (!(error instanceof Failure)) throw error;
    throw new Failure(`failed to ${action} ${object}: ${messageOf(error)}`);
  }
}

/** Removes the stack's services that are not in the file. */
export function* prune(target: Target): Co<void> {
  const { call, compose, stack, file } = target;
  const wanted = new Set(Object.keys(file.services).map((name) => compose.scoped(stack, name)));
  const services = yield* existing<Service>(target, '/services');
  for (const { ID, Spec } of byName(services, ({ Spec }) => Spec.Name))
    if (!wanted.has(Spec.Name)) yield* remove(call, 'service', ID, Spec.Name);
}

/** Creates the networks that are missing. One that exists stays as it is, even if the file has changed. */
export function* sendNetworks(target: Target): Co<void> {
  const { call, compose, stack, file } = target;
  const { own, external } = compose.networksOf(stack, file);
  for (const name of external) if (!compose.isBuiltIn(name)) yield* checkExternal(call.api, name);
  const known = (yield* existing<Network>(target, '/networks')).map(({ Name }) => Name);
  for (const network of own.filter(({ Name }) => !known.includes(Name))) {
    const object = `network ${network.Name}`;
    yield* call.self.print(`Creating ${object}\n`);
    yield* send('create', object, call.api.post('/networks/create', network));
  }
}

/** Throws Failure for a network that services of a swarm cannot use. */
function* checkExternal(api: Api, name: string): Co<void> {
  const network = yield* find<Network>(api, 'networks', name);
  if (network?.Scope === 'swarm') return;
  const problem = network
    ? `it is not in the right scope: ${JSON.stringify(network.Scope)} instead of "swarm"`
    : 'could not be found. You need to create a swarm-scoped network before the stack is deployed';
  throw new Failure(`network ${JSON.stringify(name)} is declared as external, but ${problem}`);
}

/** Creates the secrets or configs, or updates them, which the engine refuses if their content has changed. */
export function* sendFiles({ call, compose, stack, file }: Target, kind: 'secret' | 'config'): Co<void> {
  const { self, api } = call;
  const path = `${kind}s` as const;
  for (const spec of yield* compose.payloadsOf(call, stack, file[path])) {
    const object = `${kind} ${spec.Name}`;
    const old = yield* find<Secret | Config>(api, path, spec.Name);
    if (old) {
      const query = { version: old.Version.Index };
      yield* send('update', object, api.post(pathOf(path, old.ID, '/update'), spec, query));
    } else {
      yield* self.print(`Creating ${object}\n`);
      yield* send('create', object, api.post(`/${path}/create`, spec));
    }
  }
}

/** Creates or updates the services; returns their IDs in the order of the file. */
export function* sendServices(target: Target): Co<string[]> {
  const { call, compose, stack, file } = target;
  const specs = yield* compose.servicesOf(call, stack, file);
  const known = new Map((yield* existing<Service>(target, '/services')).map((each) => [each.Spec.Name, each]));
  const at = call.self.clock.now;
  const sent: Sent[] = [];
  for (const spec of specs.values()) sent.push(yield* sendService(target, spec, known.get(spec.Name)));
  noteDeployment(call, { sent: { at, services: sent.map(({ spec }) => spec) } });
  return sent.map(({ id }) => id);
}

interface Sent {
  readonly id: string;
  readonly spec: ServiceSpec;
}

function* sendService(target: Target, wanted: ServiceSpec, old: Service | undefined): Co<Sent> {
  const { self, api, flags } = target.call;
  const object = `service ${wanted.Name}`;
  yield* self.print(old ? `Updating ${object} (id: ${old.ID})\n` : `Creating ${object}\n`);
  const keeps = old !== undefined && keepsImage(target, wanted, old);
  const next = old ? successor(wanted, old, keeps) : wanted;
  const { spec, warning } = yield* pinImage(target.call, next, target.resolve !== 'never' && !keeps);
  // The nodes pull the image with the client's login.
  const login = flags.is('with-registry-auth') ? yield* api.authFor(spec.TaskTemplate.ContainerSpec?.Image ?? '') : {};
  // The client drops the warnings about a service that it creates (recording 172).
  if (!old) {
    const { ID } = yield* send('create', object, api.post<{ ID: string }>('/services/create', spec, {}, login));
    return { id: ID, spec };
  }
  const warnings = yield* send('update', object, putService(api, { ...old, Spec: spec }, {}, login));
  for (const line of [...warnings, warning]) if (line) yield* self.printError(`${line}\n`);
  return { id: old.ID, spec };
}

/** Whether the service stays at the digest of its last deployment, because the file still names the same image. */
const keepsImage = ({ compose, resolve }: Target, { TaskTemplate }: ServiceSpec, { Spec }: Service): boolean =>
  resolve !== 'always' && TaskTemplate.ContainerSpec?.Image === Spec.Labels[compose.imageLabel];

/** The new spec of a service. Its tasks are replaced only if the file has changed. */
function successor(wanted: ServiceSpec, { Spec }: Service, keepsImage: boolean): ServiceSpec {
  const task = wanted.TaskTemplate;
  const { ContainerSpec: before, ForceUpdate } = Spec.TaskTemplate;
  const image = keepsImage && before?.Image !== undefined ? { Image: before.Image } : {};
  return {
    ...wanted,
    TaskTemplate: { ...task, ContainerSpec: { ...task.ContainerSpec, ...image }, ForceUpdate },
  };
}
