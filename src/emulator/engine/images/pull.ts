import { ApiError } from '../../api/index.ts';
import { load, millisecond, second, sleep, type Co } from '../../sim/index.ts';
import type { Answer, Call } from '../api/call.ts';
import { durationOf, type Daemon } from '../daemon.ts';
import type { EngineEvent } from '../trace-events.ts';
import { pullError } from './containerd.ts';
import { progressOf, type Report } from './progress.ts';
import { findPublic, isPublic, isUnresolved, publicTags } from './public.ts';
import { withAuth, type Reference } from './reference.ts';
import { RegistryError, requireReference, type Layer, type Offer, type RemoteImage } from './registry.ts';
import { retrying } from './retry.ts';
import { compressedSize, type Image } from './store.ts';
import { counted } from './space.ts';

/** Download speed in bytes of the unpacked layer per millisecond, and the interval between progress reports. */
const bandwidth = 60_000;
const tick = 100 * millisecond;
/** Unpacking speed in bytes per millisecond. */
const unpacking = 100_000;

/** How long the daemon waits for a registry to answer (moby registry's client timeout). */
const timeout = 15 * second;

const elsewhere = () => import('./remote/offer.ts');

/**
 * Waits `low` to `high` milliseconds for an answer of the public registries. Throws ApiError 500 if they cannot be
 * reached.
 */
export function* reachPublic(daemon: Daemon, ref: Pick<Reference, 'domain'>, low: number, high: number): Co<void> {
  if (!daemon.registry.reachable) {
    daemon.clock.trace?.record<EngineEvent>({ kind: 'no-registry' });
    yield* sleep(daemon.clock, timeout);
    const server = ref.domain === 'docker.io' ? 'registry-1.docker.io' : ref.domain;
    throw new RegistryError(
      { kind: 'unreachable' },
      `Get "https://${server}/v2/": net/http: request canceled while waiting for connection (Client.Timeout exceeded while awaiting headers)`,
    );
  }
  yield* sleep(daemon.clock, durationOf(daemon, 'registry', low, high));
}

/**
 * Asks a registry for the image with a name. A public registry answers after `low` to `high` milliseconds, one in the
 * lab over the lab's network.
 *
 * @throws ApiError with the registry's refusal, or 500 if the registry cannot be reached
 */
function* offerOf(daemon: Daemon, ref: Reference, low: number, high: number): Co<Offer> {
  if (!isPublic(daemon, ref)) return yield* (yield* load(elsewhere)).privateOffer(daemon, ref);
  yield* reachPublic(daemon, ref, low, high);
  return { image: yield* findPublic(daemon, ref), fetch: (layer, report) => download(daemon, layer, report) };
}

/** The image with a name at its registry. */
export function* askRegistry(daemon: Daemon, ref: Reference, low: number, high: number): Co<RemoteImage> {
  return (yield* offerOf(daemon, ref, low, high)).image;
}

/** The first step of a pull. Its errors are in the words of the host's image store. */
function* resolve(daemon: Daemon, ref: Reference): Co<Offer> {
  try {
    return yield* offerOf(daemon, ref, 30, 80);
  } catch (error) {
    throw daemon.images.isContainerd ? pullError(ref, error) : error;
  }
}

/** Downloads a layer from a public registry. The lab emulates only the duration. */
function* download(daemon: Daemon, { size }: Layer, report: (current: number) => void): Co<void> {
  const steps = Math.max(1, Math.ceil(size / (bandwidth * 100)));
  for (let step = 1; step <= steps; step++) {
    yield* sleep(daemon.clock, Math.min(tick, (size / bandwidth) * millisecond) * daemon.registry.slowness);
    report(Math.floor((size * step) / steps));
  }
}

/**
 * Pulls an image to this host (models moby distribution/pull_v2). Only layers that the host does not have are
 * downloaded and unpacked.
 *
 * @throws ApiError with the registry's refusal
 */
export function* pullImage(daemon: Daemon, ref: Reference, report: Report): Co<Image> {
  const { image, isNew } = yield* pullTag(daemon, ref, report);
  const name = `${ref.name}${ref.digest ? `@${ref.digest}` : `:${ref.tag ?? 'latest'}`}`;
  finish(daemon, name, ref, isNew, report);
  return image;
}

function finish(daemon: Daemon, name: string, ref: Reference, isNew: boolean, report: Report): void {
  report({ status: `Status: ${isNew ? 'Downloaded newer image' : 'Image is up to date'} for ${name}` });
  daemon.events.emit('image', 'pull', name, { name: ref.name });
}

/** Pulls all tags of a repository. */
function* pullAllTags(daemon: Daemon, ref: Reference, report: Report): Co<void> {
  const tags = isPublic(daemon, ref)
    ? yield* publicTags(daemon, ref)
    : yield* (yield* load(elsewhere)).privateTags(daemon, ref);
  let isNew = false;
  for (const tag of tags) isNew = (yield* pullTag(daemon, { ...ref, tag }, report)).isNew || isNew;
  finish(daemon, ref.name, ref, isNew, report);
}

function* pullTag(daemon: Daemon, ref: Reference, report: Report): Co<{ image: Image; isNew: boolean }> {
  const { image: remote, fetch } = yield* resolve(daemon, ref);
  report({
    status: `Pulling from ${ref.path}`,
    id: ref.digest && ref.tag === undefined ? ref.digest : (ref.tag ?? 'latest'),
  });
  const present = daemon.images.all.find((image) => image.id === daemon.images.idOf(remote));
  const upToDate =
    present?.digests.has(`${ref.name}@${remote.digest}`) &&
    (ref.digest !== undefined || present.tags.has(`${ref.name}:${ref.tag ?? 'latest'}`));
  if (!present) yield* fetchLayers(daemon, remote, fetch, report);
  const image = counted(daemon, () => daemon.images.add(ref, remote));
  report({ status: `Digest: ${remote.digest}` });
  return { image, isNew: !upToDate };
}

function* fetchLayers(daemon: Daemon, remote: RemoteImage, fetch: Offer['fetch'], report: Report): Co<void> {
  // containerd says less about the layers, and counts the bytes that it downloads.
  const { isContainerd } = daemon.images;
  const shown = isContainerd ? compressedSize : (size: number): number => size;
  const missing: Layer[] = [];
  for (const layer of remote.layers) {
    const here = daemon.images.hasLayer(layer);
    if (!here) missing.push(layer);
    if (!here || !isContainerd)
      report({ status: here ? 'Already exists' : 'Pulling fs layer', progressDetail: {}, id: short(layer) });
  }
  // At most three layers are downloaded at a time. They are unpacked in order.
  for (const layer of isContainerd ? [] : missing.slice(3))
    report({ status: 'Waiting', progressDetail: {}, id: short(layer) });
  yield* sleep(daemon.clock, durationOf(daemon, 'registry', 250, 400));
  for (const layer of missing) {
    const id = short(layer);
    const onProgress = (current: number): void => {
      if (daemon.host.diskFull) throw new ApiError(500, noSpaceFor(daemon, layer));
      report({ status: 'Downloading', progressDetail: { current: shown(current), total: shown(layer.size) }, id });
    };
    const say = (status: string): void => report({ status, progressDetail: {}, id });
    yield* retrying(daemon.clock, say, () => fetch(layer, onProgress));
    if (!isContainerd) report({ status: 'Verifying Checksum', progressDetail: {}, id });
    report({ status: 'Download complete', progressDetail: {}, id });
  }
  for (const layer of missing) {
    const id = short(layer);
    report({ status: 'Extracting', progressDetail: { current: layer.size, total: layer.size }, id });
    yield* sleep(daemon.clock, durationOf(daemon, 'extract', 40, 120) + (layer.size / unpacking) * millisecond);
    report({ status: 'Pull complete', progressDetail: {}, id });
  }
}

/** The error if the disk is full. Layers are downloaded into a temporary file, whose name contains a number. */
const noSpaceFor = (daemon: Daemon, { id }: Layer): string =>
  daemon.images.isContainerd
    ? `failed to copy: failed to send write: write /var/lib/containerd/io.containerd.content.v1.content/ingest/${id}/data: no space left on device`
    : `write /var/lib/docker/tmp/GetImageBlob${String(daemon.chance.integer('blob', daemon.host.name, 4_294_967_296))}: no space left on device`;

const short = (layer: Layer): string => layer.id.slice(0, 12);

/** POST /images/create?fromImage=NAME; without a tag or digest, all tags of the repository are pulled. */
export function* pull(daemon: Daemon, { query, headers }: Call): Co<Answer> {
  const tag = query.get('tag');
  const name = query.get('fromImage') ?? '';
  const ref = withAuth(requireReference(tag ? `${name}${tag.startsWith('sha256:') ? '@' : ':'}${tag}` : name), headers);
  if (ref.tag === undefined && ref.digest === undefined)
    return { stream: progressOf(daemon.life, (report) => pullAllTags(daemon, ref, report)) };
  const { life } = daemon;
  yield* resolve(daemon, ref);
  if (life.ended) throw new ApiError(500, 'unexpected EOF');
  const { pulls } = daemon.images;
  pulls.add(ref);
  const stream = progressOf(life, function* (report) {
    try {
      yield* pullImage(daemon, ref, report);
    } finally {
      pulls.delete(ref);
    }
  });
  // A coroutine that is killed skips its `finally`.
  stream.onCancel(() => pulls.delete(ref));
  return { stream };
}

/**
 * GET /distribution/NAME/json: describes the image with a name at its registry. Clients use this to turn tags into
 * digests.
 */
export function* distribution(daemon: Daemon, { id, headers }: Call): Co<Answer> {
  const ref = withAuth(requireReference(id), headers);
  if (isUnresolved(daemon, ref)) throw new ApiError(403, 'errors:\ndenied: requested access to the resource is denied');
  let remote;
  try {
    remote = yield* askRegistry(daemon, ref, 20, 60);
  } catch (error) {
    // The error contains the registry's refusal in another form than the error of a pull.
    if (!(error instanceof ApiError) || error.status === 500) throw error;
    throw new ApiError(
      error.message.startsWith('manifest') ? 404 : 403,
      error.message.replace(/^pull access .*denied: /, 'errors:\ndenied: '),
    );
  }
  const imported = daemon.original?.platformsOf(ref.name, ref.tag ?? 'latest');
  const platforms = imported?.map(({ Architecture = '', OS = '' }) => ({ architecture: Architecture, os: OS })) ??
    remote.definition.platforms ?? [{ architecture: 'amd64', os: 'linux' }];
  return {
    body: {
      Descriptor: { mediaType: 'application/vnd.oci.image.index.v1+json', digest: remote.digest, size: 1_862 },
      Platforms: platforms.map(({ architecture, os }) => ({ architecture, os })),
    },
  };
}
