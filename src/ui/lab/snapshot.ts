import type { LabController } from '../../client/controller.ts';
import type { DrillRunner } from '../../client/drills/drill-runner.ts';
import type { Snapshot } from '../../client/storage/saved-lab.ts';
import type { Terminals } from '../../client/terminals.ts';
import type { View } from '../../lab/index.ts';
import type { Screen } from './terminal/screen/screen.ts';

/** Differs between builds of the site, because the name of this script has a hash of all that it loads. */
export const build = import.meta.url;

/** A snapshot is stored twice a second while the learner types, so its size is limited. */
const limits = { rows: 100, tasks: 2000 };

/** What the page shows of its lab. A learner who comes back sees this until the replay is done. */
export function takeSnapshot(terminals: Terminals<Screen>, view: View | undefined, drills?: DrillRunner): Snapshot {
  const rows = terminals.opened.flatMap((host) => {
    const screen = terminals.screenOf(host);
    return screen ? [[host, screen.lastRows(limits.rows)] as const] : [];
  });
  return {
    terminals: new Map(rows),
    host: terminals.active,
    view: view && isSmall(view) ? view : undefined,
    test: drills?.stored,
    build,
  };
}

/** Brings back the results of a lab's latest test whenever that lab is reopened. */
export function restoreTests(lab: LabController, drills: DrillRunner): void {
  lab.eachRun(({ recording }) => {
    if (recording?.picture?.build === build) drills.stored = recording.picture.test;
  });
}

const isSmall = ({ swarm, containers }: View): boolean =>
  Math.max(Object.keys(swarm?.tasks ?? {}).length, Object.keys(containers).length) <= limits.tasks;
