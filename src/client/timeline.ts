import { signal } from '@preact/signals-core';
import type { View } from '../lab/index.ts';
import { second } from '../lab/time.ts';
import type { LabController } from './controller.ts';
import { culpritIn, moments, undoTarget, type Moment, type UndoTarget } from './moments.ts';
import { scriptEnd, type Micros } from './phase.ts';
import type { LabRun } from './run.ts';
import { isByLearner, isSameLab, markedStep } from './script.ts';
import { ShellLog } from './shell-log.ts';
import type { EarlierLab } from './storage/saved-lab.ts';
import { createWatch, marksIn, type TimelineMark } from './timeline-marks.ts';

/** The cluster at one moment, with the events since the sample before. */
interface Sample {
  view: View;
  marks: readonly TimelineMark[];
}

/** At one sample a second, these cover more than an hour of changes. */
const maxSamples = 5000;

/** A lab's history: what happened when, and the ways back to it by the slider, by undo and through earlier labs. */
export class Timeline {
  /** The time from which the clock and the timeline count: the lab's start, or the moment of an incident's report. */
  origin: Micros;
  /** What was just undone. It stays until the learner does something else. */
  readonly undone = signal<UndoTarget | undefined>(undefined);
  readonly #lab: LabController;
  readonly #shells: ShellLog;
  /** The samples of the current run, in order. */
  #samples: Sample[] = [];
  /** The samples from before the learner went back. They cover the part of the script that the run has yet to reach. */
  #ahead: readonly Sample[] = [];
  /** Whether the current run began by setting the learner's work aside, as Reset does. */
  #hasReplacedWork = false;
  #run: LabRun | undefined;
  #known: { source: readonly unknown[]; moments: readonly Moment[] } | undefined;

  constructor(lab: LabController) {
    this.#lab = lab;
    this.#shells = new ShellLog(lab);
    this.origin = lab.header.start;
    lab.eachRun((run) => this.#follow(run));
  }

  /** The time at which the timeline ends: the present, even if the learner has gone back. */
  get end(): Micros {
    const { phase, clock, run, header } = this.#lab;
    if (phase.is === 'replaying') return phase.end ?? phase.until;
    return scriptEnd(phase) ?? clock.value?.now ?? run?.now ?? header.start;
  }

  /** The moment that the lab shows, or the last one that it was asked to go to. */
  get position(): Micros {
    const { phase, clock, queue } = this.#lab;
    const wanted = queue.lastMoment ?? (phase.is === 'replaying' ? phase.until : clock.value?.now);
    return Math.min(wanted ?? Infinity, this.end);
  }

  /** The marks in order, from just before the learner's first action. */
  marks(): TimelineMark[] {
    const own = marksIn(this.#lab.lines, this.moments());
    const prepared = this.#preparedAt();
    const first = own.find(({ kind, at }) => (kind === 'command' || kind === 'action') && at + 1 >= prepared);
    return [...own, ...this.#allSamples().flatMap(({ marks }) => marks)]
      .filter(({ at }) => first && at >= first.at)
      .sort((a, b) => a.at - b.at);
  }

  /** The time of the next mark after a moment, or of the last one before it. */
  nextMark(moment: Micros, direction: 1 | -1): Micros | undefined {
    const marks = this.marks();
    if (direction < 0) return marks.findLast(({ at }) => at < moment)?.at;
    return marks.find(({ at }) => at > moment)?.at ?? this.end;
  }

  /** The cluster at two moments, and the tasks that failed in between. */
  between(from: Micros, to: Micros): { before: View; after: View; failed: string[] } | undefined {
    const all = this.#allSamples();
    const before = all.findLast(({ view }) => view.clock.now <= from) ?? all[0];
    const after = all.findLast(({ view }) => view.clock.now <= to);
    const failed = all
      .flatMap(({ marks }) => marks)
      .flatMap(({ kind, at, text }) => (kind === 'failure' && at > from && at <= to ? [text] : []));
    return before && after && { before: before.view, after: after.view, failed };
  }

  /** Shows the lab as it was at a moment. The end of the timeline leads back to the present. */
  goTo(moment: Micros): void {
    this.#lab.requests.seek(moment >= this.end ? Infinity : Math.max(moment, this.#preparedAt()));
  }

  /** The earliest moment of the learner's own part of the lab. */
  get start(): Micros {
    return Math.max(this.origin, this.#preparedAt());
  }

  /** The moments that the learner can go back to, oldest first. */
  moments(): readonly Moment[] {
    const [{ lines }, { reports }] = [this.#lab, this.#shells];
    // Both lists only grow. The page asks whenever its clock moves, which is far more often.
    const source = [lines, lines.length, reports, reports?.length];
    if (!this.#known?.source.every((each, i) => each === source[i]))
      this.#known = { source, moments: moments(lines, reports) };
    return this.#known.moments;
  }

  /** Where undo would go; undefined if the current step has nothing to undo. */
  undoTarget(): UndoTarget | undefined {
    return undoTarget(this.moments());
  }

  /** Where to go back to if the lab hangs: before what it was working for, which needn't be the last command. */
  culprit(): UndoTarget | undefined {
    const suspect = this.#lab.run?.suspect;
    return (suspect && culpritIn(this.moments(), suspect)) ?? this.undoTarget();
  }

  /** Undoes everything from a target on, by default the current step's last command or action. Returns the target. */
  undo(target = this.undoTarget()): UndoTarget | undefined {
    if (!target) return undefined;
    const { lineCount, promptAt = 0, more } = target;
    const until = Math.max(this.#lab.lines[lineCount]!.at, promptAt);
    // The learner may not have meant to lose the others.
    this.#lab.rewind(lineCount, until, { keepsCopy: more > 0 });
    return (this.undone.value = target);
  }

  /** The earlier labs that this page can open, newest first. */
  get earlierLabs(): EarlierLab[] {
    return this.#lab.autosave.earlier.value.filter(({ lab }) => isSameLab(lab.header, this.#lab.header));
  }

  /** The lab that Reset or a skipped step has just replaced. Undo leads there, but never to a lab that it left itself. */
  get replacedLab(): EarlierLab | undefined {
    const [newest] = this.earlierLabs;
    return this.#hasReplacedWork ? newest : undefined;
  }

  /**
   * When the page handed the lab to the learner: at the last step that began before a terminal was opened. Before
   * that, the page itself was solving earlier steps.
   */
  #preparedAt(): Micros {
    let at = this.#lab.header.start;
    for (const line of this.#lab.lines) {
      if (line.input.type === 'terminal.open') break;
      if (markedStep(line.input, 'step') !== undefined) at = line.at;
    }
    return at;
  }

  #follow(run: LabRun): void {
    const isRestart = run.origin === 'new' || run.origin === 'restore';
    this.#hasReplacedWork = isRestart && (this.#hasReplacedWork || this.#run?.hasWork === true);
    this.#run = run;
    this.undone.value = undefined;
    run.on('line', (line) => {
      if (!run.recording && isByLearner(line)) this.undone.value = undefined;
    });
    this.#ahead = run.origin === 'rewind' ? this.#allSamples() : [];
    const samples: Sample[] = (this.#samples = []);
    let watch: ReturnType<typeof createWatch> | undefined;
    run.on('view', (view) => {
      const marks = (watch ??= createWatch(view))(view);
      const last = samples.at(-1);
      if (last && last.view.swarm === view.swarm && last.view.hosts === view.hosts) return;
      if (last && samples.length > 1 && view.clock.now - last.view.clock.now < second)
        Object.assign(last, { view, marks: [...last.marks, ...marks] });
      else if (samples.length < maxSamples) samples.push({ view, marks });
    });
    run.on('ready', () => {
      if (!run.recording) this.#ahead = [];
    });
  }

  #allSamples(): Sample[] {
    const reached = this.#samples.at(-1)?.view.clock.now ?? 0;
    const { run } = this.#lab;
    const end = run?.recording?.now ?? 0;
    const ahead = this.#ahead.filter(({ view: { clock } }) => clock.now > reached && clock.now <= end);
    return [...this.#samples, ...ahead];
  }
}
