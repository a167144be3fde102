import type { ImageConfig, TreeSource } from '../../../host/index.ts';
import { sleep, type Co } from '../../../sim/index.ts';
import { durationOf, type Daemon } from '../../daemon.ts';
import { contentId, makeImage } from '../make.ts';
import type { Layer, RemoteImage } from '../registry.ts';
import type { Image } from '../store.ts';
import { baseFiles, resolveBase, type Base } from './bases.ts';
import { cacheOf, tookBefore } from './cache.ts';
import { baseChecks, fileChecks, heeded, stageChecks, type Warning } from './checks.ts';
import type { Dockerfile } from './dockerfile.ts';
import { takenFrom } from './mounts.ts';
import { globalsOf, planStage, type StagePlan, type BuildStep } from './plan.ts';
import { BuildProblem, suggestion } from './problem.ts';
import type { Reporter } from './report.ts';
import { stagesFor, type Node } from './stages.ts';
import { perform, type Places } from './steps.ts';

/** The options of a build, without the Dockerfile and the context. */
export interface BuildOptions {
  readonly buildArgs: Readonly<Record<string, string>>;
  readonly labels: Readonly<Record<string, string>>;
  readonly target: string;
  readonly noCache: boolean;
  readonly pull: boolean;
  /** The network mode of RUN: `default`, `host` or `none`. */
  readonly network: string;
  /** Lines for /etc/hosts while a RUN is executed, as `name:address`. */
  readonly hosts: readonly string[];
}

/** The build context: the files that COPY and ADD can copy. */
export interface Context {
  /** Reads .dockerignore, which happens after the base images are known. */
  readonly ignore: () => Co<void>;
  /** Transfers the files at these paths from the client. */
  readonly load: (paths: readonly string[]) => Co<TreeSource>;
}

type Entry = NonNullable<RemoteImage['history']>[number];

/** A stage that is being built. */
interface State {
  readonly source: TreeSource;
  /** The cache key: it describes everything up to the present step. */
  readonly key: string;
  readonly layers: readonly Layer[];
  readonly history: readonly Entry[];
}

const nothing: TreeSource = {};
const scratch = 'scratch';

/**
 * Builds an image from a Dockerfile (models buildkit's dockerfile frontend and its solver; but stages run one after the
 * other). The image has no name yet.
 * @throws BuildProblem with the text after `failed to solve: `
 */
export function* solve(
  daemon: Daemon,
  file: Dockerfile,
  context: Context,
  options: BuildOptions,
  report: Reporter,
): Co<Image> {
  const warn = (warnings: readonly Warning[]): void => {
    const { left, problem } = heeded(warnings, file.check);
    report.warn(left);
    if (problem) throw problem;
  };
  warn([...fileChecks(file), ...baseChecks(file, globalsOf(file, {}))]);
  const globals = globalsOf(file, options.buildArgs);
  const { nodes, undeclared } = stagesFor(file, options.target, globals);
  const names = nodes.map(({ stage }) => stage.name).filter((name) => name !== '');
  const bases = new Map<string, Base>();
  for (const { text, lines } of nodes.flatMap(imagesOf))
    if (!bases.has(text))
      bases.set(text, yield* resolveBase(daemon, report, text, { lines, pull: options.pull, stages: names }));
  yield* context.ignore();

  const plans = new Map<Node, StagePlan>();
  for (const node of nodes) {
    const below = node.below && (plans.get(node.below) as StagePlan);
    const config = bases.get(node.base)?.remote.definition.config ?? {};
    const base = below ?? { config, args: new Map<string, string>() };
    const plan = planStage(node.stage, base, { escape: file.escape, globals, buildArgs: options.buildArgs });
    plans.set(node, plan);
    warn(stageChecks(node.stage, base.config.Shell !== undefined, isPlaced(node.below)));
    warn(plan.missing.map((each) => undefinedVariable(each, plan)));
  }
  warn(
    undeclared
      .filter(({ node }) => nodes.includes(node))
      .map(({ name, node: { stage } }) => {
        const meant = suggestion(name, [...globals.keys()]);
        return `UndefinedArgInFrom: FROM argument '${name}' is not declared${meant} (line ${stage.from.lines[0]})`;
      }),
  );

  const titles = titlesOf(nodes, plans, bases);
  const instructions = nodes.reduce((sum, node) => sum + 1 + (plans.get(node) as StagePlan).steps.length, 0);
  report.expect(titles.steps, file.globals.length + instructions);
  const places: Places = { context: nothing, stages: new Map(), images: new Map() };
  const files = new Map<string, TreeSource>();
  for (const [text, base] of bases) {
    const source = yield* baseFiles(daemon, report, base, titles.bases.get(text) ?? `FROM ${base.name}`);
    files.set(text, source);
    places.images.set(text, source);
  }
  const wanted = nodes.flatMap((node) => contextPaths(plans.get(node) as StagePlan));
  if (wanted.length > 0) places.context = yield* context.load(wanted);

  const states = new Map<Node, State>();
  for (const node of nodes) {
    let state = (node.below && states.get(node.below)) ?? startOf(bases.get(node.base), files.get(node.base));
    report.stage(node.stage.from.original, state.key === scratch ? '' : state.key);
    for (const [from, source] of node.sources) places.stages.set(from, states.get(source)?.source ?? nothing);
    for (const step of (plans.get(node) as StagePlan).steps)
      state = yield* take(daemon, state, step, places, options, report);
    states.set(node, state);
  }
  const last = nodes.at(-1) as Node;
  const { config } = plans.get(last) as StagePlan;
  const labels = Object.keys(options.labels).length > 0 ? { Labels: { ...config.Labels, ...options.labels } } : {};
  return finish(daemon, { ...config, ...labels }, states.get(last) as State);
}

/** Whether a stage or one of its base stages sets the working directory. */
const isPlaced = (node: Node | undefined): boolean =>
  node !== undefined && (node.stage.steps.some(({ name }) => name === 'WORKDIR') || isPlaced(node.below));

/** The images that a stage refers to: its base, and those from which it copies. */
function imagesOf({ stage, base, below, sources }: Node): { text: string; lines: readonly [number, number] }[] {
  const copied = stage.steps.flatMap((step) =>
    takenFrom(step).flatMap((text) => (sources.has(text) ? [] : [{ text, lines: step.lines }])),
  );
  return below || base === scratch ? copied : [{ text: base, lines: stage.from.lines }, ...copied];
}

function undefinedVariable({ name, line }: StagePlan['missing'][number], { config, args }: StagePlan): string {
  const known = [...(config.Env ?? []).map((pair) => pair.split('=', 1)[0] as string), ...args.keys()];
  const meant = suggestion(name, known).replace('mean ', 'mean $');
  return `UndefinedVar: Usage of undefined variable '$${name}'${meant} (line ${line})`;
}

/** `[builder 2/4] RUN …`: steps are numbered within their stage, where the base image is step 1. */
function titlesOf(
  nodes: readonly Node[],
  plans: ReadonlyMap<Node, StagePlan>,
  bases: ReadonlyMap<string, Base>,
): { steps: { step: BuildStep; label: string }[]; bases: Map<string, string> } {
  const named = new Map<string, string>();
  const steps = nodes.flatMap((node) => {
    const working = (plans.get(node) as StagePlan).steps.filter(({ work }) => work);
    const base = node.below ? undefined : bases.get(node.base);
    const total = working.length + (base ? 1 : 0);
    const prefix = (index: number): string =>
      `[${node.label ? `${node.label} ` : ''}${String(index).padStart(String(total).length)}/${total}] `;
    if (base && !named.has(node.base)) named.set(node.base, `${prefix(1)}FROM ${base.name}`);
    return working.map((step, i) => ({
      step,
      label: `${prefix(i + (base ? 2 : 1))}${step.onBuild ? 'ONBUILD ' : ''}${step.title}`,
    }));
  });
  return { steps, bases: named };
}

const contextPaths = ({ steps }: StagePlan): string[] =>
  steps.flatMap(({ work }) => {
    if (work?.kind === 'copy') return work.copying.from === undefined ? work.copying.sources : [];
    const mounts = work?.kind === 'run' ? work.command.mounts : [];
    return mounts.filter(({ type, from }) => type === 'bind' && from === undefined).map(({ source }) => source);
  });

function startOf(base: Base | undefined, source: TreeSource = nothing): State {
  if (!base) return { source, key: scratch, layers: [], history: [] };
  const { id, layers, history, definition } = base.remote;
  const created = definition.created ?? 0;
  return {
    source,
    key: id,
    layers,
    history: (history ?? layers.map(({ createdBy, size }) => ({ createdBy, size, comment: '' }))).map((each) => ({
      created,
      ...each,
    })),
  };
}

function* take(
  daemon: Daemon,
  state: State,
  step: BuildStep,
  places: Places,
  options: BuildOptions,
  report: Reporter,
): Co<State> {
  const { work, createdBy, lines } = step;
  const task = report.step(step);
  const fail = (message: string, shown = message): BuildProblem => {
    task.done({ error: shown });
    return new BuildProblem(message, lines);
  };
  if (!work) {
    const key = contentId('step', JSON.stringify([state.key, state.history.length, createdBy]));
    const cached = tookBefore(daemon, key) && !options.noCache;
    if (!cached) task.start();
    task.done({ id: key, cached });
    if (createdBy === '') return state;
    return { ...state, history: [...state.history, { createdBy, size: 0, comment }] };
  }
  const job = perform(daemon, state.source, work, places, options, fail);
  const key = contentId('step', JSON.stringify([state.key, job.material]));
  const cache = cacheOf(daemon);
  let found = options.noCache ? undefined : cache.get(key);
  if (found) {
    found.used = daemon.clock.now;
    found.uses++;
    task.done({ cached: true, id: found.layer.id });
  } else {
    if (daemon.host.diskFull) throw fail(`mkdir /var/lib/docker/overlay2/${key.slice(0, 25)}: no space left on device`);
    task.start();
    const { source, size } = yield* job.run(task.print);
    const created = daemon.clock.now;
    const layer = { id: contentId('layer', `${key} ${created}`), size, createdBy };
    found = { source, created, layer, description: step.title, used: created, uses: 1 };
    cache.set(key, found);
    task.done({ id: found.layer.id });
  }
  const { layer, source, created } = found;
  return {
    source,
    // The key depends on the content of the files, not on their time.
    key,
    layers: [...state.layers, layer],
    history: [...state.history, { createdBy, size: layer.size, comment, created }],
  };
}

const comment = 'buildkit.dockerfile.v0';

/**
 * Creates the image. An instruction that only changes the configuration gets the time of the last new layer before it,
 * or of the first new layer if there is none (models moby builder-next/exporter writer.go).
 */
function finish(daemon: Daemon, config: ImageConfig, { source, layers, history }: State): Image {
  const first = history.findIndex(({ created }) => created === undefined);
  const next = history.slice(Math.max(first, 0)).find(({ created }) => created !== undefined);
  let time = next?.created ?? history[first - 1]?.created ?? daemon.clock.now;
  const complete = history.map((each, i) => {
    if (each.created !== undefined && i >= first) time = each.created;
    return { created: time, ...each };
  });
  return makeImage(daemon, { config, source, layers, created: time, history: complete });
}

/** Waits for work of the builder that takes `low` to `high` milliseconds. */
export function* moment(daemon: Daemon, low: number, high: number): Co<void> {
  yield* sleep(daemon.clock, durationOf(daemon, 'build', low, high));
}
