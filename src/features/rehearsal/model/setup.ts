import {
  runCommand,
  type Lab,
  type LabHeader,
  type OwnImage,
  type OwnRegistries,
  type Script,
} from '../../../lab/index.ts';
import { isStandIn } from '../../../lab/image-names.ts';
import { startImportedSwarm } from '../../../twin/start.ts';
import { isImageName } from './hiding/image-names.ts';
import { hideValuesIn } from './hiding/messages.ts';
import { publicScript } from './hiding/script.ts';
import { readFiles, type ReadFiles } from './lines.ts';
import { limit, rehearsalLab, StackLab, type Output } from './stack-lab.ts';
import { documentOf, filledIn, isOwn, repositoryOf, type Supplied } from './supply/index.ts';
import { headerFor } from './swarm.ts';
import { leftOut, twinOf, type TwinLab } from '../../../twin/index.ts';
import type { Assumptions, RehearsalInput, ServiceChange } from './types.ts';
import { fillVariables, type AssumedVariable, type UnsetVariable, type VariableUse } from './variables.ts';

export const usual: Assumptions = { hosts: 3, managers: 3, cpus: 8, memory: 16, startsIn: 2 };

/** Names of images that the lab can describe. */
const describable = /^[a-z\d][\w./-]*(:\d+\/[\w./-]+)?$/;

/** The result of deploying a stack in a lab. */
export interface Deployed {
  /** Why the client refuses the files; then nothing was sent. */
  readonly refusal?: string;
  /** What `docker stack deploy` printed; nothing if it was not run. */
  readonly output: Output;
  /** The file as the client reads it. */
  readonly printed: string;
  readonly supplied: readonly Supplied[];
}

/** The input and assumptions of a rehearsal. It opens an identical lab for each trial. */
export class RehearsalSetup {
  readonly input: RehearsalInput;
  readonly assumptions: Assumptions;
  readonly lines: ReadFiles;
  readonly showValues: boolean;
  /** Images whose programs the lab does not know. */
  readonly ownImages: readonly string[];
  readonly assumedVariables: readonly AssumedVariable[];
  readonly unsetVariables: readonly UnsetVariable[];
  readonly emptyVariables: readonly VariableUse[];
  readonly namedVariables: readonly string[];
  readonly #variables: Readonly<Record<string, string>>;
  readonly #header: LabHeader;
  readonly #own: OwnRegistries;
  /** The imported swarm. It keeps its values, so that they can be compared; reports and scripts hide them. */
  readonly twin: TwinLab | undefined;
  /** Why the stack that should run before could not be deployed as a whole. */
  beforeRefusal: string | undefined;
  /** What was supplied for that stack, and so is there already for the next one. */
  suppliedBefore: readonly Supplied[] = [];

  constructor(input: RehearsalInput) {
    this.input = input;
    this.showValues = input.showValues ?? false;
    this.lines = readFiles(input.stack.files);
    this.assumptions = { ...usual, ...input.assumptions };
    const stacks = [input.stack, ...(input.before ? [input.before] : [])];
    const texts = stacks.flatMap(({ files }) => files.map(({ text }) => text));
    const { values, assumed, unset, empty, named } = fillVariables(input);
    this.#variables = values;
    this.assumedVariables = assumed;
    this.unsetVariables = unset;
    this.emptyVariables = empty;
    this.namedVariables = named;
    const filled = texts.map((text) => filledIn(text, values));
    const { hosts, managers, cpus, memory, startsIn } = this.assumptions;
    this.ownImages = ownImages(filled);
    const images = Object.fromEntries(this.ownImages.map((name): [string, OwnImage] => [name, { startsIn }]));
    const size = { hosts, managers, cpus, memory: memory * 1024 ** 3 };
    this.#own = { images };
    this.twin = input.swarm === undefined ? undefined : twinOf(input.swarm, { keepValues: true });
    this.#header = this.twin
      ? { ...this.twin.header, own: this.#own }
      : headerFor(filled.join('\n'), size, 'rehearsal', this.#own);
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
  async open(): Promise<StackLab> {
    const { name, before } = this.input;
    const lab = this.twin ? await this.#copy() : await this.#invent();
    const stackLab = new StackLab(lab, name, this.#variables, this.twin && leftOut);
    if (before) {
      const { refusal, supplied } = await stackLab.bring(before);
      this.suppliedBefore = supplied;
      const { stderr, exit } = refusal === undefined ? await stackLab.deploy(before) : { stderr: refusal, exit: 1 };
      if (exit !== 0) this.beforeRefusal = this.quote(stderr.trim()).split('\n').at(-1) ?? '';
      await stackLab.settle(limit);
    }
    return stackLab;
  }

  async deploy(stackLab: StackLab): Promise<Deployed> {
    const brought = await stackLab.bring(this.input.stack);
    const output =
      brought.refusal === undefined
        ? await stackLab.deploy(this.input.stack, this.input.prune)
        : { stdout: '', stderr: '', exit: 0 };
    return { ...brought, output };
  }

  /** A message from Docker or from a task, as the report may show it. */
  quote(message: string): string {
    return this.showValues ? message : hideValuesIn(message, this.namedVariables);
  }

  /** The script of a lab, as the report may contain it. */
  scriptOf(stackLab: StackLab, changes: readonly ServiceChange[]): Script {
    return this.showValues ? stackLab.lab.script() : publicScript(stackLab, this.input.stack, changes);
  }

  /** The tasks of an imported swarm start with the lab. */
  async #copy(): Promise<Lab> {
    const lab = rehearsalLab(this.#header);
    await startImportedSwarm(lab);
    return lab;
  }

  async #invent(): Promise<Lab> {
    const lab = rehearsalLab(this.#header);
    const hosts = [...lab.cluster.machines.keys()];
    const [first = ''] = hosts;
    // A lab's hosts have many images from the start, which real ones would have to pull.
    for (const host of hosts) await runCommand(lab, host, 'docker image prune --all --force');
    // Hosts that constraints name have joined as workers.
    const managers = Object.values(lab.view().hosts).filter(({ swarm }) => swarm.manager).length;
    const missing = Math.min(this.assumptions.managers, hosts.length) - managers;
    if (missing > 0 && !hosts.some((name) => name.startsWith('swarm-worker')))
      await runCommand(lab, first, `docker node promote ${hosts.slice(managers, managers + missing).join(' ')}`);
    return lab;
  }
}

/** The repositories of images in stack files that only their author knows. */
function ownImages(texts: readonly string[]): string[] {
  const images = texts.flatMap((text) => {
    const { services } = (documentOf(text)?.toJS() ?? {}) as { services?: Record<string, { image?: unknown } | null> };
    return Object.values(services ?? {}).flatMap((service) => {
      const image = service?.image;
      if (typeof image !== 'string' || !isImageName(image)) return [];
      const name = repositoryOf(image);
      return isOwn(image) || isStandIn(name) ? [name] : [];
    });
  });
  return [...new Set(images)].filter((name) => describable.test(name));
}
