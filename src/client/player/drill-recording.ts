import { batch, signal } from '@preact/signals-core';
import type { ScriptMoment } from '../../lab/index.ts';
import type { RecordingPart } from '../../lab/recording/types.ts';
import { isOfOtherVersion } from '../../lab/script/header.ts';
import type { Micros } from '../phase.ts';
import type { LabRun } from '../run.ts';
import { RecordedRun } from './recorded-run.ts';

/** The recording of the drill that a script ends with. It's fetched in parts, so it can be played before it's complete. */
export class DrillRecording {
  /** The script, and the moment from which it's played. */
  readonly start: ScriptMoment;
  /** When the drill ends, if that was known beforehand. */
  readonly end: Micros | undefined;
  /** Undefined until it has reached the moment from which it's played. */
  readonly run = signal<RecordedRun | undefined>(undefined);
  /** Until then, how much of the way there is done, from 0 to 1. Undefined before the emulator's first report. */
  readonly approach = signal<number | undefined>(undefined);
  readonly hasFailed = signal(false);
  /** The replay may differ from what its sender saw. */
  readonly hasDiverged = signal(false);
  #last: Promise<void> | undefined;

  constructor(start: ScriptMoment, end?: Micros) {
    this.start = start;
    this.end = end;
  }

  /** Has an emulator go on with the recording, until that is complete, has failed, or is no longer watched. */
  record(emulator: Pick<LabRun, 'recordingPart'>, isWatched: () => boolean): Promise<void> {
    const fetchParts = async (): Promise<void> => {
      this.hasFailed.value = false;
      while (isWatched() && !this.run.peek()?.isComplete && !this.hasFailed.peek()) {
        const part = await emulator.recordingPart(this.start);
        if (part) batch(() => this.#add(part));
        else this.hasFailed.value = true;
      }
    };
    return (this.#last = this.#last?.then(fetchParts) ?? fetchParts());
  }

  #add({ content, isLast, hasDiverged }: RecordingPart): void {
    if ('share' in content) return void (this.approach.value = content.share);
    const unfinished = isLast ? undefined : { expectedEnd: this.end };
    this.run.value = new RecordedRun(
      'view' in content ? content : { ...content, before: this.run.peek()! },
      unfinished,
    );
    this.hasDiverged.value = hasDiverged || isOfOtherVersion(this.start.script.header);
  }
}
