import { ApiError, type BuildItem, type BuildSource } from '../../../api/index.ts';
import type { TreeSource } from '../../../host/index.ts';
import { unpackArchive, type ArchiveEntry } from '../../../host/archives/tar.ts';
import type { Co } from '../../../sim/index.ts';
import { progressOf } from '../progress.ts';
import { flag, type Query } from '../../api/query.ts';
import type { Answer, Call } from '../../api/call.ts';
import type { Daemon } from '../../daemon.ts';
import { announce, nameImage } from '../make.ts';
import type { Reference } from '../reference.ts';
import { requireReference } from '../registry.ts';
import type { Image } from '../store.ts';
import { classicProblem, classicReporter } from './classic.ts';
import { parseDockerfile, type Dockerfile } from './dockerfile.ts';
import { ignoreRules, type Ignored } from './ignore.ts';
import { BuildProblem } from './problem.ts';
import type { Reporter } from './report.ts';
import { moment, solve, type BuildOptions, type Context } from './solve.ts';
import { traceReporter } from './trace.ts';
import { transferSize } from './transfer.ts';
import { wantedFiles } from './wanted.ts';

/** The content of a client's request: the build context, and the Dockerfile, which may come separately. */
interface Sent {
  readonly context: TreeSource;
  readonly definition: TreeSource;
  /** Name of the Dockerfile within `definition`. */
  readonly filename: string;
}

/**
 * POST /build. With `version=2` the answer is BuildKit's progress, and the archive contains the directories `context/`
 * and `dockerfile/`, which BuildKit gets through its client session. Otherwise the answer is that of the older builder,
 * for clients without buildx.
 */
export function* buildImage(daemon: Daemon, { query, body }: Call): Co<Answer> {
  const buildKit = query.get('version') === '2';
  const names = (query.get('t') ?? '')
    .split(',')
    .filter((name) => name !== '')
    .map(requireReference);
  const entries = typeof body === 'string' ? unpackArchive(body) : [];
  if (!entries) throw new ApiError(400, 'Error processing tar file(exit status 1): archive/tar: invalid tar header');
  const sent = sentOf(entries, query.get('dockerfile') || 'Dockerfile', buildKit);
  const options = optionsOf(query);
  const quiet = flag(query, 'q');
  const work = function* (push: (item: BuildItem) => void): Co<void> {
    const say = (stream: string): void => (quiet ? undefined : push({ stream }));
    const report = buildKit
      ? traceReporter(daemon.clock, daemon.chance, push)
      : classicReporter(daemon.chance, quiet ? () => undefined : push);
    const file = yield* definitionOf(daemon, sent, report);
    const image = yield* solve(daemon, file, contextOf(daemon, sent, report, query), options, report);
    report.made(image.id);
    yield* exportImage(daemon, image, names, report);
    push({ ...(buildKit ? { id: 'moby.image.id' } : {}), aux: { ID: image.id } });
    if (buildKit) return;
    say(`Successfully built ${image.id.slice(7, 19)}\n`);
    for (const { name, tag = 'latest' } of names) say(`Successfully tagged ${name}:${tag}\n`);
    if (quiet) push({ stream: `${image.id}\n` });
  };
  return { stream: progressOf(daemon.life, work, (error) => failureOf(error, sent, buildKit)) };
}

function failureOf(error: unknown, { definition, filename }: Sent, buildKit: boolean): BuildItem {
  if (!(error instanceof ApiError)) throw error;
  const problem = error instanceof BuildProblem ? error : new BuildProblem(error.message);
  const shown = buildKit ? { message: problem.message } : classicProblem(problem);
  const data = textOf(definition, filename);
  const sources: BuildSource[] = problem.lines && data !== undefined ? [{ filename, data, lines: problem.lines }] : [];
  return { error: shown.message, errorDetail: { ...shown, ...(buildKit && sources.length > 0 ? { sources } : {}) } };
}

function sentOf(entries: readonly ArchiveEntry[], path: string, buildKit: boolean): Sent {
  const below = (folder: string): TreeSource =>
    treeOf(
      entries.flatMap((entry) =>
        entry.name.startsWith(folder) ? [{ ...entry, name: entry.name.slice(folder.length) }] : [],
      ),
    );
  if (buildKit) return { context: below('context/'), definition: below('dockerfile/'), filename: path };
  const context = treeOf(entries.map((entry) => ({ ...entry, name: entry.name.replace(/^\.\//, '') })));
  return { context, definition: context, filename: path.replace(/^\.?\//, '') };
}

/** The files of a build context as an image contains them: all belong to root. */
const treeOf = (entries: readonly ArchiveEntry[]): TreeSource =>
  Object.fromEntries(
    entries
      .filter(({ name }) => name !== '' && name !== '.')
      .sort((a, b) => (a.name < b.name ? -1 : 1))
      .map(({ name, kind, mode, content, target }) => [
        `/${name}`,
        kind === 'directory'
          ? { directory: true as const, mode }
          : kind === 'symlink'
            ? { link: target }
            : { content, mode },
      ]),
  );

function textOf(tree: TreeSource, name: string): string | undefined {
  const entry = tree[`/${name}`];
  return typeof entry === 'object' && 'content' in entry ? entry.content : undefined;
}

function* definitionOf(daemon: Daemon, { definition, filename }: Sent, report: Reporter): Co<Dockerfile> {
  const task = report.task(`[internal] load build definition from ${filename}`);
  task.start();
  const wanted = [filename, `${filename}.dockerignore`, ...(filename === 'Dockerfile' ? ['dockerfile'] : [])];
  const files = Object.entries(definition).filter(([path]) => wanted.includes(path.slice(1)));
  const line = task.line('transferring dockerfile:', { current: transferSize(Object.fromEntries(files)) });
  yield* moment(daemon, 3, 9);
  line.end();
  task.done();
  const text =
    textOf(definition, filename) ?? (filename === 'Dockerfile' ? textOf(definition, 'dockerfile') : undefined);
  if (text === undefined)
    throw new BuildProblem(`failed to read dockerfile: open ${filename}: no such file or directory`);
  const file = parseDockerfile(text);
  if (file.syntax) yield* frontend(daemon, file.syntax, report);
  return file;
}

/**
 * With `# syntax=docker/dockerfile:1`, BuildKit fetches a frontend image. That frontend does the same as the built-in
 * one.
 */
function* frontend(daemon: Daemon, syntax: string, report: Reporter): Co<void> {
  const { domain, path, tag = 'latest' } = requireReference(syntax);
  const name = `docker-image://${domain}/${path}:${tag}`;
  const metadata = report.task(`resolve image config for ${name}`);
  metadata.start();
  yield* moment(daemon, 500, 1100);
  metadata.done();
  report.task(`${name}@sha256:${daemon.chance.hex('frontend', 'dockerfile')}`).done({ cached: true });
}

/** The last context by name. Only files that differ from it are transferred. */
const contexts = new WeakMap<Daemon, Map<string, TreeSource>>();

function contextOf(daemon: Daemon, sent: Sent, report: Reporter, query: Query): Context {
  const known = contexts.get(daemon) ?? new Map<string, TreeSource>();
  contexts.set(daemon, known);
  const own = textOf(sent.definition, `${sent.filename}.dockerignore`);
  let ignored: Ignored = ignoreRules(own ?? '');
  return {
    *ignore() {
      if (own !== undefined) return;
      const text = textOf(sent.context, '.dockerignore');
      const task = report.task('[internal] load .dockerignore');
      task.start();
      const file = text === undefined ? {} : { '/.dockerignore': { content: text } };
      const line = task.line('transferring context:', { current: transferSize(file) });
      yield* moment(daemon, 2, 7);
      line.end();
      task.done();
      ignored = ignoreRules(text ?? '');
    },
    *load(paths) {
      const task = report.task('[internal] load build context');
      task.start();
      const files = wantedFiles(sent.context, paths, ignored);
      const key = query.get('remote') ?? '';
      const before = known.get(key) ?? {};
      const same = (path: string): boolean => JSON.stringify(before[path]) === JSON.stringify(files[path]);
      const line = task.line('transferring context:', { current: transferSize(files, same) });
      yield* moment(daemon, 5, 25);
      line.end();
      task.done();
      known.set(key, { ...before, ...files });
      return files;
    },
  };
}

function* exportImage(daemon: Daemon, image: Image, names: readonly Reference[], report: Reporter): Co<void> {
  const task = report.task('exporting to image');
  task.start();
  const layers = task.line('exporting layers');
  yield* moment(daemon, 15, 60);
  layers.end();
  const { isContainerd } = daemon.images;
  const written = isContainerd
    ? [`exporting manifest ${image.id}`, `exporting config ${image.remote.id}`]
    : [`writing image ${image.id}`];
  for (const text of written) task.line(text).end();
  for (const ref of names) {
    const name = `${ref.domain}/${ref.path}${ref.tag ? `:${ref.tag}` : isContainerd ? ':latest' : ''}`;
    const line = task.line(`naming to ${name}`);
    nameImage(daemon, image, ref);
    line.end();
    if (isContainerd) task.line(`unpacking to ${name}`).end();
  }
  announce(daemon, image);
  task.done();
}

function optionsOf(query: Query): BuildOptions {
  return {
    buildArgs: valuesOf(query, 'buildargs'),
    labels: valuesOf(query, 'labels'),
    target: query.get('target') ?? '',
    noCache: flag(query, 'nocache'),
    pull: flag(query, 'pull'),
    network: query.get('networkmode') || 'default',
    hosts: (query.get('extrahosts') ?? '').split(',').filter((host) => host !== ''),
  };
}

/** A JSON object of texts, without its null values. */
function valuesOf(query: Query, name: string): Record<string, string> {
  const text = query.get(name) ?? '';
  if (text === '') return {};
  try {
    const values = JSON.parse(text) as Record<string, string | null>;
    return Object.fromEntries(Object.entries(values).flatMap(([key, value]) => (value === null ? [] : [[key, value]])));
  } catch {
    throw new ApiError(400, `error reading ${name}: invalid character in JSON`);
  }
}
