import { second, type Micros } from '../../../emulator/sim/index.ts';
import { advanceTo, createLab, runCommand, type Lab, type LabHeader } from '../../../lab/index.ts';
import { withoutSettingWarnings } from '../../../lab/rules/limits.ts';
import { LabRecording } from '../../../lab/why/lab-recording.ts';
import { quoted } from '../../../shell/shell-word.ts';
import { dataOf } from './parse.ts';
import { resolvedFiles, type Variables } from './resolved.ts';
import type { StackContent } from './stack-content.ts';
import { lastUpdateOf, unsettledIn } from './stack-view.ts';
import {
  besideOf,
  clientFilesOf,
  folder,
  supply,
  withoutPlugins,
  write,
  writeClientFiles,
  type Beside,
  type ClientFile,
  type Supplied,
} from './supply/index.ts';
import type { Stack } from './types.ts';

/** Virtual time for which all services must be up before a swarm counts as settled. */
export const steady: Micros = 10 * second;

/** Virtual time without progress after which a deployment that doesn't come up is left as it is. */
export const limit: Micros = 300 * second;

/** How often the whole view is looked at while time passes. */
const lookEvery: Micros = second;

/** The time between two requests to each port. */
export const visitEvery: Micros = second / 2;

/** A lab for a rehearsal, which records its decisions and follows only containers from event to event. */
export const rehearsalLab = (header: LabHeader): Lab =>
  createLab(header, { publishes: 'containers', recorder: new LabRecording(), maxTasks: Infinity });

/** The longest update that is watched to its end. */
export const longest: Micros = 1800 * second;

/** The output of a command. */
export interface Output {
  readonly stdout: string;
  readonly stderr: string;
  readonly exit: number;
}

/** A stack whose files were written to a lab. */
export interface Upload {
  readonly stack: Stack;
  /** The index of its first line in the lab's script. */
  readonly firstLine: number;
  /** What `docker stack config` prints for the files that are deployed; empty if Docker refuses them. */
  readonly printed: string;
  readonly supplied: readonly Supplied[];
}

/** The result of deploying a stack in a lab. */
export interface Deployed {
  /** What `docker stack deploy` printed. */
  readonly output: Output;
  /** The files as the client reads them; empty if it refuses them, and so sends nothing. */
  readonly printed: string;
  readonly supplied: readonly Supplied[];
  /** The env files, configs and secrets that the client needs, but that aren't beside the stack file. */
  readonly missing: readonly ClientFile[];
}

/** A lab in which one stack is deployed and tested, with the commands that a person would run on a manager. */
export class StackLab {
  readonly lab: Lab;
  readonly name: string;
  /** The stacks that `deploy` has written, in order. */
  readonly uploads: Upload[] = [];
  readonly #variables: Variables;
  /** The shell commands that export the user's variables. */
  readonly #exports: string;
  readonly #secret: string | undefined;

  /**
   * @param name the stack's name
   * @param secret the content of all secrets in a copied swarm; undefined where the swarm is invented, and has only what the
   *   stack file expects
   */
  constructor(lab: Lab, name: string, variables: Variables, secret: string | undefined) {
    this.lab = lab;
    this.name = name;
    this.#variables = variables;
    this.#exports = Object.entries(variables)
      .map(([key, value]) => `export ${key}=${quoted(value)}; `)
      .join('');
    this.#secret = secret;
  }

  /** A host with a manager that is on. */
  get manager(): string {
    const machines = [...this.lab.cluster.machines.values()].filter(({ host }) => host.powered);
    return (machines.find(({ engine }) => engine.running && engine.member.isManager) ?? machines[0])?.host.name ?? '';
  }

  async run(line: string): Promise<Output> {
    const exports = `export HOSTNAME=${quoted(this.manager)}; ${this.#exports}`;
    const output = await runCommand(this.lab, this.manager, `cd ${folder}; ${exports}${line}`);
    return { ...output, stderr: withoutSettingWarnings(output.stderr) };
  }

  /** A command from the lab's script, without the user's variables that `run` added to it. */
  withoutVariables(command: string): string {
    return command.replace(`; ${this.#exports}`, '; ');
  }

  /** Writes the files of a stack, and supplies what it expects. */
  async #bring(stack: Stack): Promise<Omit<Deployed, 'output'>> {
    const firstLine = this.lab.script().lines.length;
    const beside: Beside = stack.beside ?? besideOf({});
    const print = async (files: Stack['files']): Promise<Output> => {
      for (const { name, text } of files)
        this.lab.input({ type: 'file.write', host: this.manager, path: `${folder}/${name}`, content: text });
      await advanceTo(this.lab, this.lab.now);
      return await this.run(`docker stack config ${options(stack)}`);
    };
    const variables = { HOME: '/root', USER: 'root', PWD: folder, HOSTNAME: this.manager, ...this.#variables };
    const read = clientFilesOf(resolvedFiles(stack.files, variables));
    const missing = await writeClientFiles(this.lab, this.manager, read, beside);
    const { stdout, exit } = await print(stack.files);
    if (exit !== 0) {
      this.uploads.push({ stack, firstLine, printed: '', supplied: [] });
      return { printed: '', supplied: [], missing };
    }
    const isInvented = this.#secret === undefined;
    // The nodes of an imported swarm have their own plugins.
    const plain = isInvented ? stack.files.map(({ name, text }) => ({ name, ...withoutPlugins(text, variables) })) : [];
    const plugins = plain.flatMap((each) => each.plugins);
    const { stdout: printed } = plugins.length > 0 ? await print(plain) : { stdout };
    const known = await this.#bringSecrets(printed, missing);
    // A mount of the same file must not put the real content of a secret in its place.
    const others: Beside = {
      ...beside,
      file: (path) => (read.some(({ name }) => name === path) ? undefined : beside.file(path)),
    };
    const supplied = await supply(this.lab, this.manager, others, printed, isInvented);
    const stood = plugins.map((name) => ({ kind: 'plugin', name }) as const);
    this.uploads.push({ stack, firstLine, printed, supplied });
    const unchanged = known.map((name) => ({ kind: 'secret-content', name }) as const);
    return { printed: stdout, supplied: [...supplied, ...stood, ...unchanged], missing };
  }

  /**
   * Writes the files of secrets that a copied swarm has, with the content that it has there: nobody can know whether the real
   * one differs from the file. Returns their keys.
   */
  async #bringSecrets(printed: string, missing: readonly ClientFile[]): Promise<string[]> {
    if (this.#secret === undefined || missing.length > 0) return [];
    const names = Object.values(this.lab.view().swarm?.secrets ?? {}).map(({ name }) => name);
    const paths = Object.entries(secretsIn(printed)).flatMap(([key, secret]) =>
      secret?.file !== undefined && names.includes(secret.name ?? `${this.name}_${key}`)
        ? [[key, secret.file] as const]
        : [],
    );
    for (const [, path] of paths) await write(this.lab, path, this.#secret, 0o600, true);
    return paths.map(([key]) => key);
  }

  async deploy(stack: Stack, prune = false): Promise<Deployed> {
    const brought = await this.#bring(stack);
    const command = `docker stack deploy -d ${prune ? '--prune ' : ''}${options(stack)} ${quoted(this.name)}`;
    return { ...brought, output: await this.run(command) };
  }

  /** Lets time pass. */
  async pass(time: Micros): Promise<void> {
    await advanceTo(this.lab, this.lab.now + time);
  }

  /** Lets time pass until the next look at the view, and calls `ask` at each `visitEvery`. */
  async step(ask?: () => void): Promise<void> {
    for (const end = this.lab.now + lookEvery; this.lab.now < end; await this.pass(visitEvery)) ask?.();
  }

  /**
   * Lets time pass until all services of the stack have been up for a while.
   *
   * @param ask called at each `visitEvery`
   * @param ignored services that aren't waited for
   * @returns the time until they were up; undefined: not within the limit
   */
  async settle(ask?: () => void, ignored: readonly string[] = []): Promise<Micros | undefined> {
    const begin = this.lab.now;
    let since: Micros | undefined;
    let progress = begin;
    while (this.lab.now - progress < limit && this.lab.now - begin < longest) {
      const view = this.lab.view();
      progress = Math.max(progress, lastUpdateOf(view, this.name));
      const isUp = unsettledIn(view, this.name).every((service) => ignored.includes(service));
      since = isUp ? (since ?? this.lab.now) : undefined;
      if (since !== undefined && this.lab.now - since >= steady) return since - begin;
      await this.step(ask);
    }
    return undefined;
  }
}

const secretsIn = (printed: string) => (dataOf(printed) as StackContent).secrets ?? {};

const options = (stack: Stack): string => stack.files.map(({ name }) => `-c ${quoted(name)}`).join(' ');
