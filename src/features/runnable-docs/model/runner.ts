import type { Block, BlockCommand, BlockFile } from '../../../blocks/page.ts';
import type { Micros } from '../../../emulator/sim/index.ts';
import type { FromLab } from '../../../lab/index.ts';
import { hostForFile, targetsOf, type Situation, type Target } from '../../../blocks/choose-host.ts';
import {
  createsSwarm,
  joined,
  leavesSwarm,
  opensEditor,
  restartsHost,
  runsUntilStopped,
  type Page,
} from '../../../blocks/commands.ts';
import { enterCommand, isAsking, unattended, type EnterLine } from '../../../blocks/terminal/enter-command.ts';
import { fill, type Replacement } from '../../../blocks/fill.ts';
import { leavingHosts, missingSwarm } from '../../../blocks/missing-swarm.ts';
import { second } from '../../../lab/time.ts';
import { Blanks } from './blanks.ts';
import { History } from './history.ts';
import { formingScript } from './form-swarm.ts';
import { isContainerPrompt } from '../../../blocks/host-names.ts';
import {
  hasMissedDownload,
  outcomeOf,
  unansweredRequests,
  type Ending,
  type Outcome,
} from '../../../blocks/outcome.ts';
import { placeholdersIn } from '../../../blocks/placeholders.ts';
import { foreignIds, serviceElsewhere } from '../../../blocks/sample-objects.ts';
import { serviceProblems, withLastingReplicas } from '../../../blocks/service-problems.ts';
import { isAtRest } from './settling.ts';
import { Typists } from './typists.ts';
import type { Typist } from '../../../blocks/terminal/typist.ts';
import { until, wait, type RunnerLab, type Waiting } from '../../../blocks/terminal/waiting.ts';

/** A request to run or save a block. */
export interface Job {
  readonly block: Block;
  readonly page: Page;
  /** The host that the reader has chosen. */
  readonly host?: string | undefined;
  /** Nobody is there to fill in a placeholder, answer a question or stop a command. */
  readonly isUnattended?: boolean;
}

export interface Result extends Ending {
  /** Undefined for a block that is a file. */
  readonly command: BlockCommand | undefined;
  readonly host: string;
  readonly outcome: Outcome;
  /** The command as it was typed, or the path of the file that was saved. */
  readonly typed: string;
  /** What to compare with the page's sample: the output, without the replicas that crash a moment later. */
  readonly stableOutput?: string | undefined;
  readonly replacements?: readonly Replacement[];
  /** The hosts that had to join the page's swarm first. */
  readonly joinedHosts?: readonly string[];
  /** The host on which the page runs it, if it only works on another. */
  readonly movedFrom?: string | undefined;
  /** A service that the page's sample shows on this host, and the hosts that have it in this lab. */
  readonly elsewhere?: ReturnType<typeof serviceElsewhere>;
}

/** What keeps the current job from going on, if the reader should know about it. */
export type Obstacle =
  | { readonly is: 'busy terminal'; readonly tab: string }
  | { readonly is: 'question' }
  | { readonly is: 'reboot' }
  | { readonly is: 'placeholders'; readonly names: readonly string[]; readonly lastValues: readonly string[] };

export interface RunnerEvents<J> {
  /** A terminal is about to be used. */
  readonly turnedTo?: (tab: string) => void;
  readonly filled?: (replacements: readonly Replacement[]) => void;
  readonly formedSwarm?: () => void;
  readonly finished: (job: J, results: readonly Result[]) => void;
}

export interface RunnerOptions {
  /** Whether to form a swarm for the first command that needs one. */
  readonly formsSwarm: boolean;
  /** The time after which an unattended command counts as hanging. */
  readonly timeout?: Micros;
  /** Whether there is no reader at all, who could free a terminal or see a broken service on the map. */
  readonly isTest?: boolean;
  /** Whether the page's editor is open. `vi` returns as soon as it has opened that. */
  readonly isEditing?: () => boolean;
}

/** A reader takes some time between two blocks, and pages rely on that: a node that has left is `Down` by then. */
const readingTime = 20 * second;
/** The time that the swarm gets to begin with what a command has asked for, and to finish it, before the next command. */
const [reactionTime, settlingTime] = [second / 4, 30 * second];

/** How often a running command is looked at, to see whether it needs the reader. */
const glance = second / 4;

/** Runs the blocks of a page, one after another. The dock and `swarmbox test` both use it. */
export class BlockRunner<J extends Job = Job> {
  /** The first is being carried out. */
  jobs: readonly J[] = [];
  obstacle: Obstacle | undefined;
  readonly #typists: Typists;
  readonly #lab: RunnerLab;
  readonly #events: RunnerEvents<J>;
  readonly #options: RunnerOptions;
  readonly #history = new History();
  #hadSwarm = false;
  /** The commands with which hosts have left the swarm. */
  readonly #leaves: { readonly text: string; readonly host: string }[] = [];
  #isForming = false;
  #work: Waiting<Result[]> | undefined;
  /** The typist of the current job, and whether a command of that job is in its terminal. */
  #typist: Typist | undefined;
  #isTyping = false;
  readonly #blanks = new Blanks();
  /** Whether the reader has just pressed Run, and so has abandoned whatever they had begun to type. */
  #isFresh = false;
  /** When the last command ended, and whether the swarm was at rest before it. */
  #last: { readonly at: Micros; readonly wasSettled: boolean } | undefined;

  constructor(lab: RunnerLab, events: RunnerEvents<J>, options: RunnerOptions) {
    this.#lab = lab;
    this.#events = events;
    this.#options = options;
    this.#typists = new Typists(lab);
  }

  /** Whether the current job waits for a terminal that something else is using. */
  get isHeldUp(): boolean {
    return this.obstacle?.is === 'busy terminal' && !this.#isTyping;
  }

  /** Takes each message of the lab, also during a replay. It never sends anything: `advance` does. */
  receive(message: FromLab): void {
    this.#typists.receive(message);
    const hasFormed = message.type === 'exec.done';
    if (hasFormed) this.#isForming = false;
    this.#history.isOurSwarm ||= hasFormed && message.stdout.includes('Swarm initialized');
    this.#hadSwarm ||= hasFormed || (message.type === 'command' && createsSwarm(message.text));
    if (message.type === 'command' && leavesSwarm(message.text)) this.#leaves.push(message);
  }

  /** Goes on as far as possible. Call it whenever the lab has sent messages, or its clock has moved. */
  advance(): void {
    for (let job = this.jobs[0]; job; job = this.jobs[0]) {
      const step = (this.#work ??= this.#carryOut(job)).next();
      if (!step.done) return;
      this.#drop(job);
      this.#events.finished(job, step.value);
    }
  }

  /** Adds a job to the queue. It replaces one that waits for the reader to fill in a placeholder. */
  add(job: J): void {
    if (this.obstacle?.is === 'placeholders') this.cancel(this.jobs[0]!);
    if (this.jobs.length === 0) [this.#isFresh, this.#last] = [true, undefined];
    this.jobs = [...this.jobs, job];
  }

  /** Takes a job out of the queue, and interrupts its command. */
  cancel(job: J): void {
    if (job === this.jobs[0] && this.#isTyping) this.#typist!.interrupt();
    this.#drop(job);
  }

  /** Interrupts whatever keeps the terminal busy that the current job waits for. */
  interruptObstacle(): void {
    if (this.obstacle?.is === 'busy terminal') this.#typist!.interrupt();
  }

  /** Sends the line that waits for its placeholders, with a value for each. */
  supply(values: ReadonlyMap<string, string>): void {
    if (this.obstacle?.is === 'placeholders') this.#typist!.replace(this.#blanks.lineWith(values));
  }

  /** The keys to send when the reader types in a terminal. */
  editKeys(tab: string, keys: string): string {
    return this.obstacle?.is === 'placeholders' && tab === this.#typist!.tab ? this.#blanks.editKeys(keys) : keys;
  }

  /** The host on which a job would begin now. */
  hostFor({ block, page, host }: Job): string {
    const [[first], situation] = [block.commands, this.#situation(page)];
    return first ? targetsOf(first, block, situation, host)[0]!.host : hostForFile(block, situation, host);
  }

  #situation(page: Page): Situation {
    return { page, view: this.#lab.view(), places: this.#typists.places };
  }

  #drop(job: J): void {
    if (job === this.jobs[0]) [this.#work, this.obstacle, this.#isTyping] = [undefined, undefined, false];
    this.jobs = this.jobs.filter((other) => other !== job);
  }

  *#carryOut(job: J): Waiting<Result[]> {
    const { block, page, host, isUnattended } = job;
    if (isUnattended && this.#last) yield* wait(this.#lab, readingTime);
    if (block.file) return [yield* this.#save(block.file, hostForFile(block, this.#situation(page), host), undefined)];
    const results: Result[] = [];
    this.#blanks.beginBlock();
    for (const command of block.commands) {
      if (this.#last) {
        yield* until(() => this.#lab.now() >= this.#last!.at + reactionTime);
        if (this.#last.wasSettled) yield* wait(this.#lab, settlingTime, () => isAtRest(this.#lab.view()));
      }
      const joinedHosts = yield* this.#formSwarm(command, page);
      for (const target of targetsOf(command, block, this.#situation(page), host)) {
        const result = command.file
          ? yield* this.#save(command.file, target.host, command)
          : yield* this.#run(command, target, job);
        results.push({ ...result, joinedHosts, movedFrom: target.movedFrom });
        this.#history.add(command, result);
        if (result.outcome === 'stopped') return results;
      }
    }
    return results;
  }

  /** Returns the hosts that it has added to a swarm which the page has created. */
  *#formSwarm(command: BlockCommand, page: Page): Waiting<string[]> {
    const view = this.#lab.view();
    const left = new Set(this.#leaves.flatMap(({ text, host }) => leavingHosts(text, host, view)));
    const needed = this.#options.formsSwarm && missingSwarm(command, page, view, { hadSwarm: this.#hadSwarm, left });
    if (!needed) return [];
    this.#isForming = true;
    this.#lab.send({
      type: 'exec',
      id: `swarm ${this.#lab.now()}`,
      host: needed.manager.name,
      command: formingScript(needed),
    });
    yield* until(() => !this.#isForming);
    yield* wait(this.#lab, reactionTime);
    this.#events.formedSwarm?.();
    return this.#history.isOurSwarm ? [] : needed.joins.map(({ host }) => host);
  }

  /**
   * Waits until a terminal is free and at the target, which may mean leaving `ssh` or a container. Undefined if the host
   * is off, or if a test would wait forever.
   */
  *#reach(target: Target): Waiting<Typist | undefined> {
    if (!this.#lab.view().hosts[target.host]!.powered) return undefined;
    const typist = (this.#typist = this.#typists.nearest(target));
    const { tab, shell } = typist;
    this.#events.turnedTo?.(tab);
    if (this.#isFresh && typist.hasAnswered && !typist.isReady) typist.interrupt();
    this.#isFresh = false;
    for (;;) {
      yield* wait(this.#lab, second, () => typist.isReady);
      this.obstacle = { is: 'busy terminal', tab };
      yield* wait(this.#lab, this.#options.isTest ? settlingTime : Infinity, () => typist.isReady);
      this.obstacle = undefined;
      if (!typist.isReady) return undefined;
      if (typist.isAt(target) || shell.placeIn(this.#lab.view()).enteredBy === undefined) return typist;
      typist.enter('exit');
    }
  }

  *#save({ path, content }: BlockFile, host: string, command: BlockCommand | undefined): Waiting<Result> {
    const { shell } = (yield* this.#reach({ host, isInContainer: false })) ?? {};
    if (!shell) return { command, host, outcome: 'no terminal', typed: path, output: '' };
    const absolute = path
      .replace(/^~(?=\/)/, '/root')
      .replace(/^(?!\/)(?:\.\/)?/, `${shell.directory.replace(/\/$/, '')}/`);
    this.#lab.send({ type: 'file.write', host, path: absolute, content });
    return { command, host, outcome: 'passed', typed: absolute, output: '' };
  }

  *#run(command: BlockCommand, target: Target, job: J): Waiting<Result> {
    const { host } = target;
    const { text, replacements } = this.#blanks.reuse(fill({ command, page: job.page, view: this.#lab.view(), host }));
    const notRun = (outcome: Outcome): Result => ({ command, host, outcome, typed: text, output: '' });
    if (this.#history.isExample(text, host)) return notRun('not needed');
    // A host must not get what was meant for a container, such as `rm -rf` or `exit`.
    if (isContainerPrompt(command.prompt) && !target.isInContainer) return notRun('not in container');
    const blanks = [...placeholdersIn(text).map((each) => each.text), ...foreignIds(text, this.#lab.view())];
    if (blanks.length > 0 && job.isUnattended) return notRun('has placeholder');
    if (opensEditor(text) && job.isUnattended) return notRun('asks');

    const typist = yield* this.#reach(target);
    if (!typist) return notRun('no terminal');
    if (replacements.length > 0) this.#events.filled?.(replacements);
    const [before, began] = [this.#lab.view(), this.#lab.now()];
    this.#isTyping = true;
    const holdsUpOthers = (): boolean =>
      runsUntilStopped(text) && (this.jobs.length > 1 || command !== job.block.commands.at(-1));
    const enterLine = job.isUnattended
      ? unattended(text, typist, this.#lab, this.#options.timeout ?? 600 * second, this.#history.unlockKey)
      : (line: string) => this.#enterForReader(line, blanks, typist, holdsUpOthers);
    const ending = yield* enterCommand(blanks.length > 0 ? joined(text) : text, typist, enterLine);
    this.#isTyping = false;
    yield* until(() => !this.#options.isEditing?.());
    if (restartsHost(text)) {
      // The prompt is back before Docker has started.
      this.obstacle = { is: 'reboot' };
      yield* wait(this.#lab, readingTime);
      this.obstacle = undefined;
    }
    this.#last = { at: this.#lab.now(), wasSettled: isAtRest(before) };
    const requests = this.#lab.view().requests.filter(({ at }) => at >= began);
    const outcome = hasMissedDownload(text, requests)
      ? 'not emulated'
      : outcomeOf(ending, command, job.block, this.#history.hasDone(command, job.page));
    const isChecked = this.#options.isTest && outcome === 'passed';
    const warning = isChecked
      ? (unansweredRequests(text, host, requests) ?? (yield* serviceProblems(text, before, this.#lab)))
      : undefined;
    const stableOutput = isChecked ? yield* withLastingReplicas(text, ending.output, this.#lab) : undefined;
    const elsewhere = serviceElsewhere(command, host, this.#lab.view());
    return { command, host, typed: text, ...ending, stableOutput, outcome, replacements, warning, elsewhere };
  }

  /** A line with a placeholder is only typed, and the reader sends it. */
  *#enterForReader(
    line: string,
    blanks: readonly string[],
    typist: Typist,
    holdsUpOthers: () => boolean,
  ): ReturnType<EnterLine> {
    const names = [...new Set(blanks)].filter((name) => line.includes(name));
    if (names.length === 0) typist.enter(line);
    else {
      const { commands } = typist.shell;
      typist.propose(line, this.#blanks.propose(line, names));
      this.obstacle = { is: 'placeholders', names, lastValues: names.map((name) => this.#blanks.lastValue(name)) };
      yield* until(() => typist.hasAnswered || typist.shell.commands > commands);
      this.obstacle = undefined;
      this.#blanks.learn(typist.shell.command);
    }
    for (let waited = 0; !typist.hasAnswered; waited += glance) {
      yield* wait(this.#lab, glance, () => typist.hasAnswered);
      if (isAsking(typist.shell.output)) this.obstacle = { is: 'question' };
      else
        this.obstacle = waited >= 3 * second && holdsUpOthers() ? { is: 'busy terminal', tab: typist.tab } : undefined;
    }
    this.obstacle = undefined;
    return undefined;
  }
}
