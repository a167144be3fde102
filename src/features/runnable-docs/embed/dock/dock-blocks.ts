import { signal } from '@preact/signals';
import { readPage } from '../../../../blocks/machines.ts';
import type { BlockSource } from '../../../../blocks/page.ts';
import type { LabController } from '../../../../client/controller.ts';
import type { LabRun } from '../../../../client/run.ts';
import type { Terminals } from '../../../../client/terminals.ts';
import type { Input } from '../../../../lab/index.ts';
import { terminalOf } from '../../../../lab/script/tabs.ts';
import { endingsIn, idsOf, markFor, type BlockState } from '../../model/block-marks.ts';
import { commandsOf, type Page } from '../../../../blocks/commands.ts';
import type { Replacement } from '../../../../blocks/fill.ts';
import { isDiscouraged } from '../../../../blocks/prose.ts';
import type { Outcome } from '../../../../blocks/outcome.ts';
import { complainsAbout } from '../../model/missed-files.ts';
import { BlockRunner, type Job, type Obstacle, type Result } from '../../model/runner.ts';
import type { LabPage } from '../../../../ui/lab/lab-page.ts';
import type { FromDock } from '../messages.ts';

interface DockJob extends Job {
  readonly id: string;
}

/** What the reader should know about the last block. */
export interface Report {
  readonly replacements?: readonly Replacement[];
  readonly hasFormedSwarm?: boolean;
  /** A command for a container has run on the host of the same name. */
  readonly hasReplacedContainer?: boolean;
  readonly saved?: { readonly path: string; readonly host: string };
  readonly outcome?: Outcome | undefined;
  readonly elsewhere?: Result['elsewhere'];
  /** Something was missing, which an earlier page may create. */
  readonly mayNeedEarlierPage?: boolean;
  /** The block of a file that the command has missed, and that the reader hasn't saved. */
  readonly unsavedFile?: number | undefined;
  /** The host that the page asks for, if the cluster has none of that name. */
  readonly unknownHost?: string | undefined;
}

/** The speed of time while the blocks above are run. */
const catchUpSpeed = 100;

/** Runs the blocks that the reader presses in the dock's lab, and keeps the page informed of their states. */
export class DockBlocks {
  /** The reader has started in the middle of a page, and is asked about the blocks above. */
  readonly offer = signal<{ readonly block: number; readonly above: readonly number[] } | undefined>(undefined);
  readonly obstacle = signal<Obstacle | undefined>(undefined);
  /** The number of blocks above that have yet to run. */
  readonly toCatchUp = signal(0);
  readonly report = signal<Report>({});
  page: Page = [];
  readonly #lab: LabController;
  readonly #editor: LabPage['editor'];
  readonly #upperView: LabPage['layout']['upperView'];
  readonly #tell: (message: FromDock) => void;
  #path = '';
  #ids: readonly string[] = [];
  /** The hosts that the reader has chosen, by the ID of the block, until it has run there. */
  readonly #chosen = new Map<string, string>();
  #runner: BlockRunner<DockJob> | undefined;
  /** Presses that came before the lab was ready. */
  readonly #early: (() => void)[] = [];
  /** Whether the reader has pressed anything on this page, in this run. */
  #hasBegun = false;
  #told = '';

  constructor({ lab, terminals, editor, layout }: LabPage, formsSwarm: boolean, tell: (message: FromDock) => void) {
    this.#editor = editor;
    this.#upperView = layout.upperView;
    this.#lab = lab;
    this.#tell = tell;
    terminals.editKeys = (host, keys) => this.#runner?.editKeys(host, keys) ?? keys;
    lab.eachRun((run) => this.#follow(run, terminals, formsSwarm));
  }

  setPage(path: string, sources: readonly BlockSource[]): void {
    if (path !== this.#path) [this.#hasBegun, this.report.value] = [false, {}];
    [this.#path, this.#ids, this.page] = [path, idsOf(path, sources), readPage(sources)];
    this.offer.value = undefined;
    this.#told = '';
    this.#publish();
  }

  /** Runs a block, or stops it if it's running or waiting. */
  press(block: number, above: readonly number[]): void {
    const runner = this.#runner;
    if (!runner || !this.#lab.isReady) return void this.#early.push(() => this.press(block, above));
    const active = runner.jobs.find(({ id }) => id === this.#ids[block]);
    const endings = endingsIn(this.#lab.lines);
    const isFirst = !this.#hasBegun && !this.#ids.some((id) => endings.has(id));
    this.offer.value = undefined;
    // The editor covers the terminal, and a reader who goes on has finished with it.
    if (!active && this.#upperView.peek() === 'editor') void this.#editor.save();
    this.#upperView.value = 'map';
    if (active) this.#stop(active);
    else if (isFirst && above.length > 0) this.offer.value = { block, above };
    else this.#add(block);
    this.#advance();
  }

  answerOffer(runsAbove: boolean): void {
    const { block, above } = this.offer.value!;
    this.offer.value = undefined;
    for (const each of runsAbove ? above : []) this.#add(each, true);
    this.#add(block);
    this.#advance();
  }

  choose(block: number, host: string): void {
    this.#chosen.set(this.#ids[block] ?? '', host);
    this.#publish();
  }

  /** Sends the command that waits for its placeholders. */
  supply(values: ReadonlyMap<string, string>): void {
    this.#runner?.supply(values);
  }

  interruptObstacle(): void {
    this.#runner?.interruptObstacle();
  }

  /** Stops the block that is running. */
  cancel(): void {
    const [job] = this.#runner?.jobs ?? [];
    if (job) this.#stop(job);
    this.#advance();
  }

  /** Stopping one of the blocks above ends the whole attempt to catch up. */
  #stop(job: DockJob): void {
    const runner = this.#runner!;
    for (const each of job.isUnattended ? runner.jobs.toReversed() : [job]) runner.cancel(each);
  }

  #jobFor(index: number, isUnattended = false): DockJob | undefined {
    const [block, id] = [this.page[index], this.#ids[index]!];
    return block && { id, block, page: this.page, host: this.#chosen.get(id), isUnattended };
  }

  #add(block: number, isUnattended = false): void {
    const job = this.#jobFor(block, isUnattended);
    if (!job || (isUnattended && isDiscouraged(job.block))) return;
    this.#hasBegun = true;
    this.report.value = {};
    this.#runner!.add(job);
  }

  #follow(run: LabRun, terminals: Pick<Terminals, 'show'>, formsSwarm: boolean): void {
    const lab = this.#lab;
    const report = (more: Report): void => void (this.report.value = { ...this.report.peek(), ...more });
    // A terminal that has a screen keeps the size of that. Another's screen will be like the first host's.
    const send = (input: Input): void =>
      void lab.send(
        input.type === 'terminal.open'
          ? { ...input, ...(sizeOf(run, input.terminal) ?? sizeOf(run, terminalOf(lab.hosts[0]!.name))) }
          : input,
      );
    const runner = (this.#runner = new BlockRunner<DockJob>(
      { send, view: () => run.view!, now: () => run.now },
      {
        turnedTo: (tab) => terminals.show(tab),
        filled: (replacements) => report({ replacements }),
        formedSwarm: () => report({ hasFormedSwarm: true }),
        finished: (job, results) => {
          send(markFor(job.id, results));
          this.#chosen.delete(job.id);
          if (job.isUnattended) this.report.value = {};
          else
            report({
              ...reportOf(results),
              mayNeedEarlierPage: this.#mayNeedEarlierPage(job, results),
              unsavedFile: this.#unsavedFile(job, results),
              unknownHost: unknownHostOf(job, run),
            });
        },
      },
      { formsSwarm, isEditing: () => this.#upperView.peek() === 'editor' },
    ));
    [this.#hasBegun, this.offer.value, this.report.value] = [false, undefined, {}];
    run.on('message', (message) => {
      runner.receive(message);
      // The lab ends each batch of messages with the time.
      if (message.type === 'clock') this.#advance();
    });
    run.on('ready', () => {
      this.#advance();
      for (const press of this.#early.splice(0)) press();
    });
  }

  #mayNeedEarlierPage({ block }: DockJob, results: readonly Result[]): boolean {
    const createsServices = commandsOf(this.page.slice(0, this.page.indexOf(block) + 1)).some(({ text }) =>
      /\b(?:service +create|stack +deploy)\b/.test(text),
    );
    const hasBegunHere = [...endingsIn(this.#lab.lines).keys()].every((id) => this.#ids.includes(id));
    const lacksObject = ({ outcome, output }: Result): boolean =>
      outcome === 'failed' &&
      /no such (?:task or service|service|container)|(?:service|node|network|secret|config) \S+ not found|nothing found in stack/i.test(
        output,
      );
    return !createsServices && hasBegunHere && results.some(lacksObject);
  }

  #unsavedFile({ block }: DockJob, results: readonly Result[]): number | undefined {
    const endings = endingsIn(this.#lab.lines);
    const failures = results.filter(({ outcome }) => outcome === 'failed');
    const index = this.page.slice(0, this.page.indexOf(block)).findLastIndex((each, i) => {
      const name = each?.file?.path.split('/').at(-1);
      return name && !endings.has(this.#ids[i]!) && failures.some((result) => complainsAbout(result, name));
    });
    return index < 0 ? undefined : index;
  }

  #advance(): void {
    const runner = this.#runner;
    if (!runner || !this.#lab.isReady) return;
    runner.advance();
    if (JSON.stringify(runner.obstacle) !== JSON.stringify(this.obstacle.peek())) this.obstacle.value = runner.obstacle;
    this.toCatchUp.value = runner.jobs.filter(({ isUnattended }) => isUnattended).length;
    const speed = runner.jobs[0]?.isUnattended ? catchUpSpeed : 1;
    if (speed !== this.#lab.time.speed) this.#lab.time.setSpeed(speed);
    this.#publish();
  }

  #publish(): void {
    const [runner, { run, isReady }] = [this.#runner, this.#lab];
    if (!runner || !run?.view || !isReady) return;
    const { view } = run;
    // Choosing a host for every block is too much work for each tick of the clock.
    const situation = JSON.stringify([
      run.linesWithInFlight().length,
      runner.jobs.map(({ id }) => id),
      runner.isHeldUp,
      view.terminals,
      [...this.#chosen],
      Object.values(view.hosts).map(({ swarm }) => swarm),
    ]);
    if (situation === this.#told) return;
    this.#told = situation;
    const endings = endingsIn(this.#lab.lines);
    const states = this.#ids.map((id, i): BlockState | undefined => {
      const job = this.#jobFor(i);
      const place = runner.jobs.findIndex((each) => each.id === id);
      const ending = place < 0 && !this.#chosen.has(id) ? endings.get(id) : undefined;
      if (!job || (ending && ending.status !== 'idle')) return job && ending;
      return {
        status: place < 0 ? 'idle' : place === 0 && !runner.isHeldUp ? 'running' : 'queued',
        host: runner.hostFor(job),
      };
    });
    this.#tell({ type: 'blocks', path: this.#path, hosts: Object.keys(view.hosts), states });
  }
}

function sizeOf(run: LabRun, terminal: string): { cols: number; rows: number } | undefined {
  const size = run.sizeOf(terminal);
  return size && { cols: size.cols, rows: size.rows };
}

function unknownHostOf({ block: { options }, host: chosen }: DockJob, { view }: LabRun): string | undefined {
  return options.host === undefined || chosen !== undefined || options.host in view!.hosts ? undefined : options.host;
}

function reportOf(results: readonly Result[]): Report {
  const file = results.findLast(({ command, outcome }) => outcome === 'passed' && (!command || command.file));
  return {
    outcome: results.at(-1)?.outcome,
    elsewhere: results.findLast(({ elsewhere }) => elsewhere)?.elsewhere,
    hasReplacedContainer: results.some(({ command }) => command?.written),
    ...(file && { saved: { path: file.typed, host: file.host } }),
  };
}
