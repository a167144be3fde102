import { second, type Micros } from '../../emulator/sim/index.ts';
import { readDetails } from '../details/index.ts';
import type { DiagramName } from '../details/names.ts';
import type { Lab } from '../lab.ts';
import type { FromLab } from '../port.ts';
import { diff } from '../view/patch.ts';
import type { RecordedChange, RecordedCommand, RecordedDetails, RunRecording } from './types.ts';

/** Details can change while the view doesn't, as when a heartbeat is overdue. So they're also read this often. */
const readEvery: Micros = second / 2;

/** Records a lab from its present moment on. Unless it's advanced through `advance`, details are only read when its view changes. */
export class RunRecorder {
  readonly #lab: Lab;
  #diagrams: readonly DiagramName[];
  readonly #start: Omit<RunRecording, 'until' | 'changes'>;
  readonly #changes: RecordedChange[] = [];
  readonly #running = new Map<number, RecordedCommand>();
  #details: RecordedDetails;
  readonly #unsubscribe: () => void;

  constructor(lab: Lab, diagrams: readonly DiagramName[]) {
    this.#lab = lab;
    this.#diagrams = diagrams;
    lab.publishAllChanges();
    this.#details = this.#read();
    this.#start = { from: lab.now, view: lab.view(), details: this.#details };
    this.#unsubscribe = lab.output.subscribe((message) => this.#receive(message));
  }

  /** Like `Lab.advance`. */
  advance(until: Micros, stop?: () => boolean): ReturnType<Lab['advance']> {
    const { from } = this.#start;
    for (;;) {
      const next = from + (Math.floor((this.#lab.now - from) / readEvery) + 1) * readEvery;
      const outcome = this.#lab.advance(Math.min(next, until), stop);
      if (outcome !== 'reached') return outcome;
      this.#add({});
      if (next >= until) return outcome;
    }
  }

  /** Reads the details of these diagrams from now on. */
  switchTo(diagrams: readonly DiagramName[]): void {
    this.#diagrams = diagrams;
    this.#add({});
  }

  /** Hands over the recording so far. Later results lack these changes. */
  take(): RunRecording {
    return { ...this.#start, until: this.#lab.now, changes: this.#changes.splice(0) };
  }

  /** Ends the recording. The lab can go on. */
  finish(): RunRecording {
    this.#unsubscribe();
    return { ...this.#start, until: this.#lab.now, changes: this.#changes };
  }

  #receive(message: FromLab): void {
    if (message.type === 'patch') this.#add({ view: message.patches });
    else if (message.type === 'command') {
      const { id, terminal, host, at, text } = message;
      this.#running.set(id, { id, terminal, host, at, text });
      this.#changes.push({ at, command: this.#running.get(id)! });
    } else if (message.type === 'command.done') {
      const { id, at, exit } = message;
      const begun = this.#running.get(id);
      if (begun) this.#changes.push({ at, command: { ...begun, exit, endedAt: at } });
    }
  }

  #add(change: Pick<RecordedChange, 'view'>): void {
    const before = this.#details;
    const details = diff(before, (this.#details = this.#read()));
    if (change.view ?? details[0])
      this.#changes.push({ at: this.#lab.now, ...change, ...(details.length > 0 && { details }) });
  }

  /** A reader may return the emulator's own objects, which go on changing. */
  #read(): RecordedDetails {
    const all = this.#diagrams.map((name) => [name, readDetails(this.#lab.cluster, name)]);
    return JSON.parse(JSON.stringify(Object.fromEntries(all))) as RecordedDetails;
  }
}
