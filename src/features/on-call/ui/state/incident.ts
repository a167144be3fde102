import { batch, computed, signal } from '@preact/signals';
import type { LabController } from '../../../../client/controller.ts';
import type { Micros } from '../../../../client/phase.ts';
import type { LabRun } from '../../../../client/run.ts';
import { isByLearner } from '../../../../client/script.ts';
import type { SavedLab } from '../../../../client/storage/saved-lab.ts';
import { incidentStep, type Incident } from '../../model/incident.ts';
import type { IncidentOutcome } from '../../model/result.ts';
import { ActivityLog } from '../../model/debrief/activity-log.ts';
import { hintCount, mapMark, whyMark, type ActivityRecord } from '../../model/debrief/activity.ts';
import { debriefOf, type Debrief } from '../../model/debrief/debrief.ts';
import { resolvedAt } from '../../model/end-time.ts';
import type { ScriptLine, TrafficView } from '../../../../lab/index.ts';
import { second } from '../../../../lab/time.ts';
import { SideEffectCheck } from './side-effect-check.ts';

/** An attempt at the moment when it ended. Whatever happens in the lab afterwards doesn't change it. */
export interface EndedIncident extends IncidentOutcome {
  readonly incident: Incident;
  readonly record: ActivityRecord;
  /** From the page to the mark that ended the attempt. Unlike `took`, it tells two attempts with the same repair apart. */
  readonly lasted: Micros;
  readonly traffic: TrafficView | undefined;
  readonly debrief: () => Debrief;
  /** It starts when a page first asks it to. */
  readonly sideEffects: SideEffectCheck;
  /** The script, up to the mark that ended the attempt. */
  readonly lab: SavedLab;
}

/** `opening`: the lab is being set up or restored. `ready`: the clock waits for the learner's first input. */
export type IncidentStatus = 'opening' | 'ready' | 'working' | 'resolved' | 'gave up';

const waitTime = 30 * second;
/** The time that a shell gets to print its prompt while the lab is paused. */
const promptTime = second / 10;

/**
 * A learner's work on an incident, in a lab that runs `incident.lesson`. Everything is computed from the lab's script,
 * so a reload brings back the time, the hints and the result. Construct it before the lab is opened.
 */
export class IncidentAttempt {
  readonly incident: Incident;
  readonly #lab: LabController;
  readonly #record;
  readonly #traffic = signal<TrafficView | undefined>(undefined);
  readonly #ended = signal<EndedIncident | undefined>(undefined);
  readonly #hasStarted = signal(false);
  readonly #lineCount = signal(0);
  readonly #status = computed((): IncidentStatus => {
    if (this.ended) return this.ended.resolved ? 'resolved' : 'gave up';
    if (!this.#lab.isReady) return 'opening';
    return this.#hasStarted.value ? 'working' : 'ready';
  });
  readonly #sinceReport = computed(() => {
    const { phase, clock } = this.#lab;
    const now = phase.is === 'replaying' ? phase.until : (clock.value?.now ?? 0);
    return this.#hasStarted.value ? Math.floor(Math.max(0, now - (this.record.pagedAt ?? now)) / second) * second : 0;
  });
  /** The latest time that the lab was asked to run to. */
  #target: Micros = 0;
  #origin: LabRun['origin'] | undefined;
  /** The hints of this page's unfinished attempts, in case storage has refused their labs. */
  readonly #abandoned = new Set<string>();

  constructor(incident: Incident, lab: LabController) {
    this.incident = incident;
    this.#lab = lab;
    this.#record = signal(new ActivityLog(incident.faults).record);
    lab.eachRun((run) => this.#follow(run));
  }

  get status(): IncidentStatus {
    return this.#status.value;
  }

  /** How much of a new lab's set-up is done, from 0 to 1; undefined at any other time. Each of its actions is one line. */
  get setUpShare(): number | undefined {
    if (this.#lab.phase.is !== 'preparing') return undefined;
    const { setup = [], steps } = this.incident.lesson;
    return Math.min(1, this.#lineCount.value / (setup.length + (steps[0]?.setup?.length ?? 0) + 1));
  }

  /** What the learner has done so far, including the hints that they have opened. */
  get record(): ActivityRecord {
    return this.#record.value;
  }

  /** Undefined until the lab is ready. */
  get traffic(): TrafficView | undefined {
    return this.#traffic.value;
  }

  get ended(): EndedIncident | undefined {
    return this.#ended.value;
  }

  /** The lab's time since the report, rounded down to a second. */
  get sinceReport(): Micros {
    return this.#sinceReport.value;
  }

  /** The time on the learner's clock, which stops at the end. */
  get elapsed(): Micros {
    return this.ended?.took ?? this.sinceReport;
  }

  /** Starts the clock, unless it has been started before. The learner's first input does this too. */
  start(): void {
    const { run, isReady, time } = this.#lab;
    if (!run || !isReady || this.#hasStarted.peek()) return;
    run.hasWork = true;
    batch(() => {
      this.#hasStarted.value = true;
      time.setPaused(false);
    });
    this.#repeatHints();
  }

  /** Lets 30 seconds pass at once, on the clock and in the cluster. */
  wait(): void {
    const { run, isReady } = this.#lab;
    if (!run || !isReady) return;
    this.start();
    this.#advanceTo(Math.max(run.now, this.#target) + waitTime);
  }

  /** @param level from 1 to 3 */
  openHint(fault: number, level: number): void {
    this.#mark(`hint ${fault}.${level}`);
  }

  /** Opens a closed map, which counts as a hint. */
  openMap(): void {
    this.#mark(mapMark);
  }

  /** Unlocks Why?, which counts as a hint. */
  openWhy(): void {
    this.#mark(whyMark);
  }

  giveUp(): void {
    this.#mark('gave up');
  }

  /** Starting over doesn't make anyone forget a hint, so the script gets those of the attempts that were left unfinished. */
  #repeatHints(): void {
    const marksOf = (lines: readonly ScriptLine[]): string[] =>
      lines.flatMap(({ input }) => (input.type === 'mark' ? input.name : []));
    const earlier = this.#lab.autosave.earlier.peek().map(({ lab }) => marksOf(lab.lines));
    const ended = earlier.findIndex((marks) => marks.includes('gave up') || marks.includes(`goal ${incidentStep}`));
    const hints = [...earlier.slice(0, ended < 0 ? undefined : ended).flat(), ...this.#abandoned];
    const own = marksOf(this.#lab.lines);
    for (const name of new Set(hints))
      if (name.startsWith('hint ') && !own.includes(name)) this.#lab.send({ type: 'mark', name });
  }

  #mark(name: string): void {
    if (this.status !== 'ready' && this.status !== 'working') return;
    this.start();
    this.#lab.send({ type: 'mark', name });
  }

  #advanceTo(until: Micros): void {
    this.#target = Math.max(this.#target, until);
    this.#lab.advanceTo(this.#target);
  }

  #follow(run: LabRun): void {
    const lab = this.#lab;
    const log = new ActivityLog(this.incident.faults);
    // A saved lab may turn up after a new one has begun, whose pause must not stop its clock.
    const wasWaiting = this.#origin === 'new' && !this.#hasStarted.peek();
    this.#origin = run.origin;
    this.#target = 0;
    if (this.#ended.peek()) this.#abandoned.clear();
    batch(() => {
      this.#record.value = log.record;
      this.#lineCount.value = 0;
      this.#traffic.value = this.#ended.value = undefined;
      this.#hasStarted.value = run.origin !== 'new';
      if (run.origin === 'new' || wasWaiting) lab.time.setPaused(run.origin === 'new');
    });
    run.on('message', (message) => {
      log.receive(message);
      this.#update(run, log.record);
    });
    run.on('line', (line) => {
      if (line.input.type === 'mark' && isByLearner(line)) this.#abandoned.add(line.input.name);
      if (!lab.isReady) return void (this.#lineCount.value = run.lines.length);
      if (isByLearner(line)) this.start();
      else if (line.input.type === 'terminal.open' && lab.time.isPaused) this.#advanceTo(line.at + promptTime);
    });
    run.on('ready', () => {
      this.#update(run, log.record);
      if (run.origin === 'switch' && !log.record.end) this.#repeatHints();
    });
  }

  #update(run: LabRun, record: ActivityRecord): void {
    const { pagedAt, end } = record;
    const traffic = run.view?.traffic;
    batch(() => {
      this.#record.value = record;
      if (this.#lab.isReady) this.#traffic.value = traffic;
      if (!end || pagedAt === undefined || this.#ended.peek()) return;
      this.#ended.value = this.#endOf(run, record, end, pagedAt);
    });
  }

  #endOf(run: LabRun, record: ActivityRecord, end: NonNullable<ActivityRecord['end']>, pagedAt: Micros): EndedIncident {
    const { incident } = this;
    const { resolved } = end;
    const traffic = run.view?.traffic;
    const lab = { header: run.header, lines: [...run.lines], now: end.at };
    const stoppedAt = resolved && run.view ? resolvedAt(incident, lab, run.view) : end.at;
    // An attempt ends after it was paged, when the simulated users have long been there.
    const debrief = (): Debrief => debriefOf(incident, record, traffic!, stoppedAt)!;
    const outcome = { resolved, took: stoppedAt - pagedAt, lasted: end.at - pagedAt, hints: hintCount(record) };
    const sideEffects = new SideEffectCheck(debrief, lab, this.#lab.connect);
    return { ...outcome, incident, record, traffic, lab, debrief, sideEffects };
  }
}
