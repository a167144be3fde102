import { second, type Micros } from '../../emulator/sim/index.ts';
import { diagramNames, diagramsFor } from '../details/names.ts';
import { drillBudget } from '../drill/types.ts';
import type { Lab } from '../lab.ts';
import type { ScriptMoment } from '../port.ts';
import { RunRecorder } from './recorder.ts';
import type { RecordingPart } from './types.ts';

/** How much each part after the first covers. */
const partSpan: Micros = 5 * second;
/** The events after which the way to the recording is reported: a few tenths of a second of work. */
const approachEvents = 3000;

/**
 * Records the drill that a script ends with, from where its counting begins. What comes before is recorded for History.
 * Its methods yield the lab as `runProbes` does.
 */
export class DrillRecorder {
  readonly #lab: Lab;
  readonly #start: ScriptMoment;
  readonly #recorder: RunRecorder;
  /** Where the drill is given up, once it has begun. */
  #limit: { readonly at: Micros; readonly steps: number } | undefined;
  #isOpen = false;
  #hasDiverged = false;

  /** @param lab a new lab with the script's header */
  constructor(lab: Lab, start: ScriptMoment) {
    this.#lab = lab;
    this.#start = start;
    this.#recorder = new RunRecorder(lab, diagramsFor('history'));
    lab.output.subscribe(({ type }) => (this.#hasDiverged ||= type === 'diverged'));
    lab.replay(start.script.lines);
  }

  *nextPart(shouldPause: () => boolean): Generator<Lab, RecordingPart> {
    const lab = this.#lab;
    const isFirst = !this.#isOpen;
    if (isFirst && !(yield* this.#approach(shouldPause))) {
      const { script, until } = this.#start;
      const share = Math.min(1, (lab.now - script.header.start) / Math.max(1, until - script.header.start));
      return { content: { share: Math.max(0, share) }, isLast: false, hasDiverged: this.#hasDiverged };
    }
    const from = isFirst ? lab.now : undefined;
    const until = Math.min(from === undefined ? lab.now + partSpan : this.#start.until, this.#limit!.at);
    const stop = (): boolean => this.#isOver || shouldPause();
    while (!this.#isOver && lab.now < until && this.#recorder.advance(until, stop) !== 'reached') yield lab;
    yield* this.#finishInstant();
    const { changes, ...whole } = this.#recorder.take();
    const content = from === undefined ? { until: lab.now, changes } : { ...whole, since: whole.from, from, changes };
    return { content, isLast: this.#isOver, hasDiverged: this.#hasDiverged };
  }

  get #isOver(): boolean {
    const { drill, cluster, now } = this.#lab;
    return drill?.view.end !== undefined || cluster.clock.steps > this.#limit!.steps || now >= this.#limit!.at;
  }

  /** Goes some of the way to where the counting begins, or where the drill ends without that. Returns whether it's there. */
  *#approach(shouldPause: () => boolean): Generator<Lab, boolean> {
    const lab = this.#lab;
    const lastEvent = lab.cluster.clock.steps + approachEvents;
    const isDue = (): boolean => lab.cluster.clock.steps >= lastEvent;
    const stop = (): boolean => isDue() || shouldPause();
    while (!this.#limit && lab.advance(this.#start.script.lines.at(-1)!.at, stop) !== 'reached') {
      yield lab;
      if (isDue()) return false;
    }
    this.#limit ??= { at: lab.now + drillBudget.span, steps: lab.cluster.clock.steps + drillBudget.events };
    const isThere = (): boolean => lab.drill?.view.openedAt !== undefined || this.#isOver;
    while (lab.advance(this.#limit.at, () => isThere() || stop()) !== 'reached' && !isThere()) {
      yield lab;
      if (isDue()) return false;
    }
    yield* this.#finishInstant();
    this.#recorder.switchTo(diagramNames);
    return (this.#isOpen = true);
  }

  /** A lab only publishes its view after the last event of an instant. */
  *#finishInstant(): Generator<Lab, void> {
    while (this.#recorder.advance(this.#lab.now) !== 'reached') yield this.#lab;
  }
}
