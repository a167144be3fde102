import { repositoryOf } from '../../../lab/rules/workloads.ts';
import {
  runCommand,
  type EngineChoice,
  type Lab,
  type LabHeader,
  type OwnImage,
  type Script,
} from '../../../lab/index.ts';
import { isStandIn } from '../../../lab/rules/image-names.ts';
import type { Plain } from '../../../lab/script/guards.ts';
import { engineFor, onEngine } from '../../../lab/script/header.ts';
import { startImportedSwarm } from '../../../twin/start.ts';
import { isImageName } from './hiding/image-names.ts';
import { hideValuesIn } from './hiding/messages.ts';
import { publicScript } from './hiding/script.ts';
import { checkLimits, checkTasks } from './limits.ts';
import { readFiles, withLineFeeds, type ReadFiles } from './lines.ts';
import { entriesIn, mappingIn, resolvedFiles } from './resolved.ts';
import { rehearsalLab, StackLab, type Deployed } from './stack-lab.ts';
import { isOwn, nodesToSpread, type Beside } from './supply/index.ts';
import { headerFor } from './swarm.ts';
import { leftOut, twinOf, type TwinLab } from '../../../twin/index.ts';
import type { Assumptions, RehearsalInput, ServiceChange } from './types.ts';
import { fillVariables, type FilledVariables } from './variables.ts';

const usual: Assumptions = { hosts: 3, managers: 3, cpus: 8, memory: 16, startsIn: 2 };

/** Names of images that the lab can describe. */
const describable = /^[a-z\d][\w./-]*(:\d+\/[\w./-]+)?$/;

/** The input and assumptions of a rehearsal. */
export class RehearsalSetup {
  readonly input: RehearsalInput;
  readonly assumptions: Assumptions;
  readonly lines: ReadFiles;
  readonly showValues: boolean;
  /** Images whose programs the lab does not know. */
  readonly ownImages: readonly string[];
  readonly variables: FilledVariables;
  readonly engine: EngineChoice;
  readonly #header: LabHeader;
  /** The imported swarm. It keeps its values, so that they can be compared; reports and scripts hide them. */
  readonly twin: TwinLab | undefined;

  /** @throws LimitError */
  constructor(given: RehearsalInput) {
    const input = {
      ...given,
      stack: withLineFeeds(given.stack),
      ...(given.before && { before: withLineFeeds(given.before) }),
    };
    checkLimits(input);
    this.input = input;
    this.showValues = input.showValues ?? false;
    this.assumptions = { ...usual, ...input.assumptions };
    this.variables = fillVariables(input);
    const { values } = this.variables;
    this.lines = readFiles(input.stack.files, values);
    const next = resolvedFiles(input.stack.files, values);
    const running = input.before && resolvedFiles(input.before.files, values);
    const contents = [...next, ...(running ?? [])];
    const { hosts, managers, cpus, memory, startsIn } = this.assumptions;
    this.ownImages = ownImages(contents);
    const jobs = jobsIn(contents).map((service) => `${input.name}_${service}`);
    const behavior: OwnImage = { startsIn, ...(jobs.length > 0 && { jobs }) };
    const images = Object.fromEntries(this.ownImages.map((name) => [name, behavior]));
    const least = input.assumptions?.hosts ?? Math.max(hosts, nodesToSpread(running ?? next));
    const size = { hosts: least, managers, cpus, memory: memory * 1024 ** 3 };
    this.twin = input.swarm === undefined ? undefined : twinOf(input.swarm, { keepValues: true });
    const header = this.twin?.header ?? headerFor(contents, size, 'rehearsal');
    this.engine = engineOf(header, input.engine);
    this.#header = { ...onEngine(header, this.engine), own: { images } };
    checkTasks(input, values, this.#header);
  }

  /** The size of the invented swarm. */
  get size(): { readonly hosts: number; readonly managers: number } {
    const { length: hosts } = this.#header.topology.hosts;
    return { hosts, managers: Math.min(this.assumptions.managers, hosts) };
  }

  /** Whether the swarm is made up, and has only what the stack file expects. */
  get isInvented(): boolean {
    return this.twin === undefined;
  }

  /** A new lab with what runs before the deployment. */
  async open(): Promise<{ readonly stackLab: StackLab; readonly running?: Deployed }> {
    const { name, before, stack } = this.input;
    const lab = rehearsalLab(this.#header);
    await (this.twin ? startImportedSwarm(lab) : this.#invent(lab));
    const stackLab = new StackLab(lab, name, this.variables.values, this.twin && leftOut);
    if (!before) return { stackLab };
    // The running version is often a lone copy, and the files that it refers to are those of the new one.
    const beside: Beside = {
      file: (path) => before.beside?.file(path) ?? stack.beside?.file(path),
      names: (path) => before.beside?.names(path) ?? stack.beside?.names(path),
    };
    const running = await stackLab.deploy({ ...before, beside });
    await stackLab.settle();
    return { stackLab, running };
  }

  /** A message from Docker or from a task, as the report may show it. */
  quote(message: string): string {
    return this.showValues ? message : hideValuesIn(message, this.variables.named);
  }

  /** The script of a lab, as the report may contain it. */
  scriptOf(stackLab: StackLab, changes: readonly ServiceChange[]): Script {
    return this.showValues ? stackLab.lab.script() : publicScript(stackLab, changes);
  }

  async #invent(lab: Lab): Promise<void> {
    const hosts = [...lab.cluster.machines.keys()];
    const [first = ''] = hosts;
    // A lab's hosts have many images from the start, which real ones would have to pull.
    for (const host of hosts) await runCommand(lab, host, 'docker image prune --all --force');
    // Hosts that constraints name have joined as workers.
    const managers = Object.values(lab.view().hosts).filter(({ swarm }) => swarm.manager).length;
    const missing = Math.min(this.assumptions.managers, hosts.length) - managers;
    if (missing > 0 && !hosts.some((name) => name.startsWith('swarm-worker')))
      await runCommand(lab, first, `docker node promote ${hosts.slice(managers, managers + missing).join(' ')}`);
  }
}

/** The newest engine among the hosts. Those of an imported swarm keep the version that its description names. */
function engineOf({ topology: { hosts } }: LabHeader, chosen: EngineChoice = 29): EngineChoice {
  return hosts.some(({ engine }) => (engine === undefined ? chosen : engineFor(engine)) === 29) ? 29 : 28;
}

/** The repositories of images in stack files that only their author knows. */
function ownImages(contents: readonly Plain[]): string[] {
  const images = entriesIn(contents, 'services').flatMap(([, { image }]) => {
    if (typeof image !== 'string' || !isImageName(image)) return [];
    const name = repositoryOf(image);
    return isOwn(image) || isStandIn(name) ? [name] : [];
  });
  return [...new Set(images)].filter((name) => describable.test(name));
}

/** The services that are jobs. Their own images would otherwise run for ever, as a server's do. */
function jobsIn(contents: readonly Plain[]): string[] {
  const services = entriesIn(contents, 'services');
  return [
    ...new Set(services.flatMap(([name, { deploy }]) => (/job$/.test(String(mappingIn(deploy)['mode'])) ? name : []))),
  ];
}
