import type { Micros } from '../../emulator/sim/index.ts';
import type { Recorder } from '../cluster.ts';
import { Lab, type LabOptions, type Replayable } from '../lab.ts';
import type { Drill, LabHeader, ProbeResult, Script, ScriptMoment } from '../port.ts';
import type { DrillRecorder } from '../recording/drill.ts';
import type { RecordingPart } from '../recording/types.ts';
import { inSlices } from './pace.ts';

/** Works on scripts that a page plays or tests without running them. Nothing is loaded or replayed until it asks. */
export class WatchedScripts {
  readonly #options: LabOptions;
  /** The unfinished recordings. One only advances while its next part is wanted. */
  #recorders = new Map<number, DrillRecorder>();
  #asked: (Replayable & { readonly json: string; now: Micros }) | undefined;

  constructor(options: LabOptions) {
    this.#options = options;
  }

  /** Resolves to undefined if the recording fails, or is forgotten meanwhile. */
  async nextPart(id: number, start: ScriptMoment): Promise<RecordingPart | undefined> {
    const recorders = this.#recorders;
    const part = await inSlices(
      async (shouldPause) => {
        const { DrillRecorder } = await import('../recording/drill.ts');
        if (!recorders.has(id)) recorders.set(id, new DrillRecorder(this.#blankLab(start.script.header), start));
        return recorders.get(id)!.nextPart(shouldPause);
      },
      () => this.#recorders === recorders,
    );
    if (!part || part.isLast) recorders.delete(id);
    return part;
  }

  /** Carries out a drill from the script's latest request for one. Resolves to undefined if that fails. */
  drill(script: Script, drill: Drill): Promise<ProbeResult | undefined> {
    const lab = this.labAt({ script, until: Infinity });
    const always = (): boolean => true;
    return inSlices(
      async (shouldPause) => (await import('./probe-drill.ts')).probeDrill(lab, drill, undefined, shouldPause, always),
      always,
    );
  }

  /** What Why? needs of a moment. A later moment of the same script is the same object, so its copy only has to catch up. */
  labAt({ script, until }: ScriptMoment): Replayable {
    const json = JSON.stringify(script);
    if (this.#asked?.json === json && this.#asked.now <= until) return Object.assign(this.#asked, { now: until });
    const lab = {
      json,
      now: until,
      script: () => ({ ...script, lines: script.lines.filter(({ at }) => at <= lab.now) }),
      blankCopy: (recorder?: Recorder) => this.#blankLab(script.header, recorder),
    };
    return (this.#asked = lab);
  }

  forget(): void {
    this.#recorders = new Map();
    this.#asked = undefined;
  }

  #blankLab(header: LabHeader, recorder?: Recorder): Lab {
    return new Lab(header, { ...this.#options, publishes: false, recorder });
  }
}
