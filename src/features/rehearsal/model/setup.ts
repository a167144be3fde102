import { runCommand, type Lab, type LabHeader, type OwnImage, type Script } from '../../../lab/index.ts';
import { isStandIn } from '../../../lab/rules/image-names.ts';
import { startImportedSwarm } from '../../../twin/start.ts';
import { isImageName } from './hiding/image-names.ts';
import { hideValuesIn } from './hiding/messages.ts';
import { publicScript } from './hiding/script.ts';
import { checkLimits, checkTasks } from './limits.ts';
import { readFiles, withLineFeeds, type ReadFiles } from './lines.ts';
import { dataOf } from './parse.ts';
import { rehearsalLab, StackLab, type Deployed } from './stack-lab.ts';
import { filledIn, isOwn, repositoryOf, type Beside } from './supply/index.ts';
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
    this.lines = readFiles(input.stack.files);
    this.assumptions = { ...usual, ...input.assumptions };
    const stacks = [input.stack, ...(input.before ? [input.before] : [])];
    const texts = stacks.flatMap(({ files }) => files.map(({ text }) => text));
    this.variables = fillVariables(input);
    const filled = texts.map((text) => filledIn(text, this.variables.values));
    const { hosts, managers, cpus, memory, startsIn } = this.assumptions;
    this.ownImages = ownImages(filled);
    const images = Object.fromEntries(this.ownImages.map((name): [string, OwnImage] => [name, { startsIn }]));
    const size = { hosts, managers, cpus, memory: memory * 1024 ** 3 };
    this.twin = input.swarm === undefined ? undefined : twinOf(input.swarm, { keepValues: true });
    this.#header = { ...(this.twin?.header ?? headerFor(filled.join('\n'), size, 'rehearsal')), own: { images } };
    checkTasks(input, this.variables.values, this.#header);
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

/** The repositories of images in stack files that only their author knows. */
function ownImages(texts: readonly string[]): string[] {
  const services = texts.flatMap((text) => Object.values(dataOf(text).services ?? {}));
  const images = services.flatMap((service) => {
    const image = service?.['image'];
    if (typeof image !== 'string' || !isImageName(image)) return [];
    const name = repositoryOf(image);
    return isOwn(image) || isStandIn(name) ? [name] : [];
  });
  return [...new Set(images)].filter((name) => describable.test(name));
}
