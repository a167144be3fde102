import type { View } from '../../lab/index.ts';
import { lastPicture, latestView, view } from './connection.ts';
import { drawn } from './layout.ts';
import { build } from './saved-labs.ts';
import { saveWith } from './script.ts';
import type { Screen } from './screen.ts';
import type { LastPicture } from './stored-lab.ts';
import { activeHost, openedHosts, screenOf } from './terminals.ts';

/*
 * A replay takes a second or more. So a lab is saved with what the page shows of it, and whoever comes back sees that
 * until the replay is done. Nothing is computed from a picture: no check, no transcript.
 */

/** A picture is stored twice a second while the learner types, so it has at most these rows of a terminal, and tasks. */
const most = { rows: 500, tasks: 2000 };

function rowsOf({ terminal }: Screen): string {
  const buffer = terminal.buffer.active;
  const from = Math.max(0, buffer.length - most.rows);
  const rows = Array.from({ length: buffer.length - from }, (_, i) =>
    buffer.getLine(from + i)?.translateToString(true),
  );
  return rows.slice(0, rows.findLastIndex(Boolean) + 1).join('\n');
}

const isSmall = ({ swarm, containers }: View): boolean =>
  Math.max(Object.keys(swarm?.tasks ?? {}).length, Object.keys(containers).length) <= most.tasks;

/** What the page shows of its lab. */
export function takePicture(): LastPicture {
  // At the end of a replay the terminals have not yet drawn all its output.
  if (lastPicture.value) return lastPicture.value;
  const now = latestView();
  const terminals = openedHosts.value.flatMap((host) => {
    const screen = screenOf(host);
    return screen ? [[host, rowsOf(screen)] as const] : [];
  });
  return {
    terminals: new Map(terminals),
    host: activeHost.value,
    // The code with which a challenge hides causes may be loaded after the picture.
    view: now && isSmall(now) ? drawn.value(now) : undefined,
    build,
  };
}

saveWith(takePicture);
lastPicture.subscribe((picture) => {
  // The view of another build may lack fields that the map needs.
  if (picture?.view && picture.build === build) view.value = picture.view;
});
