import { ApiError } from '../../api/index.ts';
import { imageBytes } from '../../host/image-bytes.ts';
import { load, sleep, type Co } from '../../sim/index.ts';
import { Filters } from '../api/parameters.ts';
import { untilOf } from '../api/until.ts';
import { flag } from '../api/query.ts';
import type { Answer, Call, Route } from '../api/call.ts';
import { durationOf, type Daemon } from '../daemon.ts';
import { descriptorOf, manifestsOf } from './containerd.ts';
import { inspect } from './inspect.ts';
import { isSomebodys, refusalOf, searchPublic } from './public.ts';
import { progressOf } from './progress.ts';
import { distribution, pull, reachPublic } from './pull.ts';
import { basic, familiar, parseReference, withAuth } from './reference.ts';
import { requireReference } from './registry.ts';
import { removeImage } from './remove.ts';
import type { Image } from './store.ts';

const known = ['before', 'dangling', 'label', 'reference', 'since', 'until'];

/** /images and /distribution (models moby daemon/images and api/server/router/image). */
export function routes(daemon: Daemon): Route[] {
  /** A GET route about one image. */
  const look = (path: string, answer: (image: Image, call: Call) => unknown): Route => [
    'GET',
    `/images/{id*}${path}`,

    function* (call) {
      return { body: answer(daemon.images.get(call.id), call) };
    },
  ];

  return [
    [
      'GET',
      '/images/json',

      function* (call) {
        return { body: list(daemon, call) };
      },
    ],
    ['POST', '/images/prune', (call) => prune(daemon, call)],
    [
      'POST',
      '/commit',
      function* (call) {
        const { commitContainer } = yield* load(() => import('./commit.ts'));
        return yield* commitContainer(daemon, call);
      },
    ],
    [
      'POST',
      '/build',
      function* (call) {
        const { buildImage } = yield* load(() => import('./build/route.ts'));
        return yield* buildImage(daemon, call);
      },
      true,
    ],
    [
      'POST',
      '/build/prune',
      function* ({ query }) {
        const { pruneCache } = yield* load(() => import('./build/cache.ts'));
        const gone = pruneCache(daemon, flag(query, 'all'));
        const SpaceReclaimed = gone.reduce((sum, { Size }) => sum + Size, 0);
        return { body: { CachesDeleted: gone.length > 0 ? gone.map(({ ID }) => ID) : null, SpaceReclaimed } };
      },
    ],
    look('/json', (image, call) => inspect(daemon, image, call)),
    look('/history', history),
    [
      'POST',
      '/images/{id*}/tag',

      function* ({ id, query }) {
        const image = daemon.images.get(id);
        const ref = requireReference(`${query.get('repo') ?? ''}:${query.get('tag') || 'latest'}`);
        daemon.images.tag(image, familiar(ref));
        daemon.events.emit('image', 'tag', image.id, { name: familiar(ref) });
        return { status: 201 };
      },
    ],
    [
      'DELETE',
      '/images/{id*}',

      function* ({ id, query }) {
        return { body: removeImage(daemon, id, flag(query, 'force')) };
      },
    ],
    [
      'POST',
      '/images/create',
      (call) => (call.query.get('fromImage') ? pull(daemon, call) : importing(daemon, call)),
      true,
    ],
    ['POST', '/images/{id*}/push', (call) => push(daemon, call), true],
    ['GET', '/images/search', (call) => search(daemon, call), true],
    ['GET', '/images/get', ({ query }) => save(daemon, query.all('names'))],
    ['GET', '/images/{id*}/get', ({ id }) => save(daemon, [id])],
    ['POST', '/images/load', (call) => loading(daemon, call)],
    ['POST', '/auth', (call) => logIn(daemon, call), true],
    ['GET', '/distribution/{id*}/json', (call) => distribution(daemon, call), true],
  ];
}

function list(daemon: Daemon, { query, version }: Call): unknown[] {
  const { images } = daemon;
  const filters = new Filters(query, known);
  filters.check('dangling', ['true', 'false', '1', '0'], (value) => `invalid filter 'dangling=[${value}]'`);
  /** If the list is filtered by reference, only the matching names are shown. */
  const named = (tags: Iterable<string>): string[] =>
    [...tags].filter((tag) => filters.any('reference', (pattern) => matchesReference(tag, pattern))).sort();
  const newestFirst = [...daemon.images.all].sort((a, b) => b.created - a.created);
  return newestFirst
    .filter(
      (image) =>
        (!filters.has('reference') || named([...image.tags, ...images.digestsOf(image)]).length > 0) &&
        filters.any('dangling', (value) => ['true', '1'].includes(value) === (image.tags.size === 0)) &&
        filters.labels('label', image.remote.definition.config.Labels ?? {}) &&
        filters.any('before', (name) => image.created < daemon.images.get(name).created) &&
        filters.any('since', (name) => image.created > daemon.images.get(name).created),
    )
    .map((image) => {
      const users = daemon.containers.all.filter((container) => container.image === image).map(({ id }) => id);
      return {
        Containers: version >= 51 ? users.length : -1,
        Created: Math.floor(image.created / 1_000_000),
        Id: image.id,
        Labels: image.remote.definition.config.Labels ?? (images.isContainerd ? {} : null),
        ParentId: '',
        ...(images.isContainerd && { Descriptor: descriptorOf(image) }),
        ...(images.isContainerd && flag(query, 'manifests') && { Manifests: manifestsOf(image, users) }),
        RepoDigests: images.isContainerd
          ? images.digestsOf({ ...image, tags: new Set(named(image.tags)) })
          : named(image.digests),
        RepoTags: named(image.tags),
        SharedSize: -1,
        Size: images.diskUsage(image.remote.size),
      };
    });
}

/** Checks the reference filter: a pattern for the name, with or without its tag or digest. */
function matchesReference(tag: string, pattern: string): boolean {
  const glob = new RegExp(
    `^${pattern
      .replace(/[.+^${}()|\\]/g, '\\$&')
      .replaceAll('*', '[^/]*')
      .replaceAll('?', '[^/]')}$`,
  );
  return glob.test(tag) || [/@.*/, /(:[^:/]+)?(@.*)?$/].some((end) => glob.test(tag.replace(end, '')));
}

/** The entries of `docker history`, the newest first. Only the newest has the image's ID and names. */
function history(image: Image): unknown[] {
  const { history: recorded, layers } = image.remote;
  const entries: NonNullable<typeof recorded> = recorded ?? layers.map((layer) => ({ ...layer, comment: '' }));
  // A catalogue image's layers are named after its command, which has no size in a real history.
  const shown = entries.flatMap((entry, i) => {
    if (entry.size === 0 || !entry.createdBy.startsWith('CMD ')) return [entry];
    const layer = { ...entry, createdBy: 'COPY / / # buildkit' };
    return entries[i + 1]?.createdBy === entry.createdBy ? [layer] : [layer, { ...entry, size: 0 }];
  });
  return shown.reverse().map(({ createdBy, size, created = image.created, comment }, i) => ({
    Comment: comment ?? 'buildkit.dockerfile.v0',
    Created: Math.floor(created / 1_000_000),
    CreatedBy: createdBy,
    Id: i === 0 ? image.id : '<missing>',
    Size: size,
    Tags: i === 0 && image.tags.size > 0 ? [...image.tags].sort() : null,
  }));
}

/** Removes images without a name that no container uses; with `dangling=false` all unused images. */
function* prune(daemon: Daemon, { query }: Call): Co<Answer> {
  const filters = new Filters(query, ['dangling', 'label', 'label!', 'until']);
  const all = filters.get('dangling').some((value) => ['false', '0'].includes(value));
  const used = new Set(daemon.containers.all.map(({ image }) => image));
  const until = untilOf(filters, daemon.clock.now);
  const unused = daemon.images.all.filter(
    (image) =>
      !used.has(image) &&
      // containerd goes by when it got an image, not by when that was built.
      (daemon.images.isContainerd ? (image.stored ?? daemon.host.bootedAt) : image.created) <= until &&
      (all || image.tags.size === 0) &&
      filters.prunes(image.remote.definition.config.Labels),
  );
  const before = imageBytes(daemon.host);
  const deleted = unused.flatMap((image) => [
    ...(daemon.images.isContainerd && image.tags.size === 0 ? [{ Untagged: image.id }] : []),
    ...removeImage(daemon, image.id, true),
  ]);
  const gone = new Set(deleted.flatMap((each) => ('Deleted' in each ? [each.Deleted] : [])));
  const layers = new Map(
    unused.flatMap(({ remote }) => remote.layers.map((layer) => [`sha256:${layer.id}`, layer.size])),
  );
  const SpaceReclaimed = daemon.images.isContainerd
    ? before - imageBytes(daemon.host)
    : [...layers].reduce((sum, [id, size]) => sum + (gone.has(id) ? size : 0), 0);
  daemon.events.pruned('image', SpaceReclaimed);
  return { body: { ImagesDeleted: deleted.length > 0 ? deleted : null, SpaceReclaimed } };
}

const bundle = () => import('./bundle.ts');

/** Pushes an image; without a tag, all tags of the repository. */
function* push(daemon: Daemon, { id, query, headers }: Call): Co<Answer> {
  const tag = query.get('tag');
  const ref = withAuth(requireReference(tag ? `${id}:${tag}` : id), headers);
  if (ref.digest) throw new ApiError(400, 'cannot push a digest reference');
  const { pushImage } = yield* load(() => import('./remote/push.ts'));
  return { stream: progressOf(daemon.life, (report) => pushImage(daemon, ref, report)) };
}

const tar = { 'content-type': 'application/x-tar' };

function* save(daemon: Daemon, names: readonly string[]): Co<Answer> {
  const { saveImages } = yield* load(bundle);
  return { headers: tar, body: saveImages(daemon, names) };
}

const textOf = (body: unknown): string => (typeof body === 'string' ? body : '');

function* loading(daemon: Daemon, { query, body }: Call): Co<Answer> {
  const { loadImages } = yield* load(bundle);
  const quiet = !query.has('quiet') || flag(query, 'quiet');
  return { stream: progressOf(daemon.life, (report) => loadImages(daemon, textOf(body), quiet, report)) };
}

function* importing(daemon: Daemon, { query, body }: Call): Co<Answer> {
  const from = query.get('fromSrc') ?? '';
  if (from !== '-') throw new ApiError(501, 'importing from a URL is not emulated by Swarmbox');
  const repo = query.get('repo') ?? '';
  const tag = query.get('tag') || 'latest';
  const ref = repo === '' ? undefined : requireReference(/:[^/]+$/.test(repo) ? repo : `${repo}:${tag}`);
  const { importImage } = yield* load(bundle);
  const id = yield* importImage(daemon, textOf(body), ref, query.all('changes'));
  return {
    stream: progressOf(daemon.life, function* (report) {
      report({ status: id });
    }),
  };
}

/** GET /images/search: Docker Hub's repositories (models moby registry/search.go). */
function* search(daemon: Daemon, { query }: Call): Co<Answer> {
  const filters = new Filters(query, ['is-automated', 'is-official', 'stars']);
  const limit = Number(query.get('limit') ?? 0) || 25;
  if (limit < 1 || limit > 100) throw new ApiError(400, `limit ${limit} is outside the range of [1, 100]`);
  for (const stars of filters.get('stars'))
    if (!/^[+-]?\d+$/.test(stars))
      throw new ApiError(
        400,
        `invalid filter 'stars=${stars}': strconv.Atoi: parsing ${JSON.stringify(stars)}: invalid syntax`,
      );
  const term = query.get('term') ?? '';
  const ref = parseReference('docker.io/library/x');
  if (ref) yield* reachPublic(daemon, ref, 300, 700);
  const least = Math.max(0, ...filters.get('stars').map(Number));
  const truth = (key: string): boolean | undefined =>
    filters.has(key) ? filters.get(key).some((value) => ['1', 'true', 't'].includes(value.toLowerCase())) : undefined;
  const found = truth('is-automated') ? [] : yield* searchPublic(daemon, term.replace(/^library\//, ''));
  const official = truth('is-official');
  return {
    body: found
      .slice(0, limit)
      .filter((each) => each.stars >= least && (official === undefined || each.official === official))
      .map(({ name, about, stars, official: is }) => ({
        star_count: stars,
        is_official: is,
        name,
        is_automated: false,
        description: about,
      })),
  };
}

/**
 * POST /auth: logs in at a registry of the lab, or at a private registry outside. Docker Hub's accounts are not
 * emulated.
 */
function* logIn(daemon: Daemon, { body }: Call): Co<Answer> {
  const { serveraddress = '', username = '', password = '' } = (body ?? {}) as Record<string, string | undefined>;
  const domain = serveraddress.replace(/^https?:\/\//, '').replace(/\/.*$/, '');
  if (/(^|\.)docker\.io$/.test(domain) || domain === '') {
    yield* sleep(daemon.clock, durationOf(daemon, 'registry', 300, 700));
    throw new ApiError(501, 'accounts at Docker Hub are not emulated by Swarmbox; pulling needs none');
  }
  const auth = basic(username, password);
  if (isSomebodys(daemon, domain)) {
    yield* reachPublic(daemon, { domain }, 300, 700);
    if (refusalOf(daemon, domain, auth) !== undefined)
      throw new ApiError(500, `login attempt to https://${domain}/v2/ failed with status: 401 Unauthorized`);
    return { body: { Status: 'Login Succeeded', IdentityToken: '' } };
  }
  const { Session } = yield* load(() => import('./remote/session.ts'));
  yield* (yield* Session.open(daemon, domain, auth)).logIn();
  return { body: { Status: 'Login Succeeded', IdentityToken: '' } };
}
