import { runWithoutLab, type LabRun } from '../../client/run.ts';
import type { LabHeader, LabPort } from '../../lab/index.ts';
import type { LabPage } from '../lab/lab-page.ts';

/** Where a replay gets its recording and its answers. */
export interface ReplayEmulator {
  /** Starts an emulator, unless one is working. */
  readonly run: () => LabRun;
  readonly close: () => void;
}

/** An emulator that only the replay uses. */
export function ownEmulator(header: LabHeader, connect: () => LabPort): ReplayEmulator {
  let started: { port: LabPort; run: LabRun } | undefined;
  const close = (): void => {
    started?.run.end();
    started?.port.close();
    started = undefined;
  };
  const start = (): LabRun => {
    const port = connect();
    started = { port, run: runWithoutLab(header, port) };
    port.listen(({ type }) => type === 'failed' && close());
    return started.run;
  };
  return { run: () => started?.run ?? start(), close };
}

/**
 * The emulator of a page's lab, whose code is already loaded and optimized. One that isn't at rest can't be relied on.
 * @param isBusy whether it has drills to carry out, which a recording would hold up
 */
export function emulatorOf({ lab }: LabPage, isBusy = false): ReplayEmulator {
  const spare = ownEmulator(lab.header, lab.connect);
  return { ...spare, run: () => (lab.isReady && !isBusy ? lab.run! : spare.run()) };
}
