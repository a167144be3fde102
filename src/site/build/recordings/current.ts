import type { Recorder } from './recorder.ts';

/*
 * How pages find the recorder of the running build. Astro bundles pages apart from integrations, so the two share no
 * module, only the global object.
 */

const key = Symbol.for('swarmbox.recorder');
const shared = globalThis as { [key]?: Recorder | undefined };

export const currentRecorder = (): Recorder | undefined => shared[key];

export function setCurrentRecorder(recorder: Recorder | undefined): void {
  shared[key] = recorder;
}
