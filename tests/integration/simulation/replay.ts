import type { LabRun } from '../../../src/client/run.ts';
import { provide, type Part } from '../../../src/emulator/sim/index.ts';
import type { View } from '../../../src/lab/index.ts';
import type { Browser } from './browser.ts';

/** The volumes of all hosts, which are all that the simulation's commands create. */
export const volumesIn = ({ hosts }: View): string =>
  JSON.stringify(Object.values(hosts).map(({ volumes }) => volumes));

/** The volumes that a grader would find, which replays a run with all code at hand. */
export function replayedVolumes(browser: Browser, { header, lines, now }: LabRun): string {
  const code: Part<unknown> = () => Promise.resolve();
  provide(code, undefined);
  const lab = browser.createLab(header, () => code);
  lab.replay(lines);
  lab.advance(now);
  return volumesIn(lab.view());
}
