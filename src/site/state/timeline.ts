import { apply } from '../../lab/patch.ts';
import type { View } from '../../lab/index.ts';
import { changesBetween } from '../derived/announced-changes.ts';
import { createWatch, marksIn, type Mark } from '../derived/timeline.ts';
import type { Messages } from '../words/index.ts';
import {
  clock,
  patchesSoFar,
  replay,
  scriptEnd,
  setPaused,
  whenBranching,
  whenChanged,
  whenCreated,
} from './connection.ts';
import { findEarlier } from './earlier-labs.ts';
import { keepEarlier } from './kept-labs.ts';
import { takePicture } from './last-picture.ts';
import { rewindText } from './lesson.ts';
import { labName, labPage } from './page.ts';
import { isByLearner, lines, savedNow, saveScript, stepsIn } from './script.ts';
import type { LastPicture } from './stored-lab.ts';
import { hostOf, stayOnTerminal } from './terminals.ts';

/*
 * The timeline of the lab: what happened when, and the way there. At an earlier moment time stands still, or the script goes
 * on as it was; when the learner does something, the lab goes on from there, and the later part becomes an earlier lab.
 */

type Micros = number;

/** The cluster at a moment, with the events since the one before. */
interface Picture {
  view: View;
  marks: readonly Mark[];
}

const second: Micros = 1_000_000;
/** With one a second these are more than an hour. */
const mostPictures = 5000;
/** In order, at most one a second. */
let pictures: Picture[] = [];
/** What followed before the learner went back. */
let later: readonly Picture[] = [];
let watch: (view: View) => Mark[] = () => [];

function note(view: View): void {
  const marks = watch(view);
  const last = pictures.at(-1)!;
  if (last.view.swarm === view.swarm && last.view.hosts === view.hosts) return;
  if (pictures.length > 1 && view.clock.now - last.view.clock.now < second)
    Object.assign(last, { view, marks: [...last.marks, ...marks] });
  else if (pictures.length < mostPictures) pictures.push({ view, marks });
}

const now = (): Micros => clock.value?.now ?? labPage().header.start;

const allPictures = (): Picture[] => {
  const reached = pictures.at(-1)?.view.clock.now ?? 0;
  return [...pictures, ...later.filter(({ view }) => view.clock.now > Math.max(reached, now()))];
};

whenCreated((first) => {
  later = scriptEnd.value === undefined ? [] : allPictures();
  watch = createWatch(first);
  pictures = [{ view: first, marks: [] }];
  let view = first;
  for (const patches of patchesSoFar) note((view = apply(view, patches)));
});
whenChanged(note);

/** The marks of the timeline in order; the first is before the learner's first action. */
export function timelineMarks(): Mark[] {
  const own = marksIn(lines.value, hostOf);
  const start = own.find(({ kind }) => kind === 'command' || kind === 'action')?.at ?? Infinity;
  return [...own, ...allPictures().flatMap(({ marks }) => marks)]
    .filter(({ at }) => at >= start)
    .sort((a, b) => a.at - b.at);
}

/** The time at which the timeline ends: the present, unless the learner has gone back. */
export const timelineEnd = (): Micros => scriptEnd.value ?? now();

/** The time of the next mark after a moment, or of the last one before it. */
export function nextMark(moment: Micros, way: 1 | -1): Micros | undefined {
  // The latest command may not be in the published script yet.
  saveScript();
  const marks = timelineMarks();
  if (way < 0) return marks.findLast(({ at }) => at < moment)?.at;
  return marks.find(({ at }) => at > moment)?.at ?? timelineEnd();
}

/** What happened between two moments, in words. */
export function happened(from: Micros, to: Micros, t: Messages): string[] {
  const all = allPictures();
  const before = all.findLast(({ view }) => view.clock.now <= from) ?? all[0];
  const after = all.findLast(({ view }) => view.clock.now <= to);
  if (!before || !after) return [];
  const failed = all
    .flatMap(({ marks }) => marks)
    .filter(({ kind, at }) => kind === 'failure' && at > from && at <= to)
    .map(({ text }) => t.said.failed.replace('{name}', text));
  return [...new Set([...failed, ...changesBetween(before.view, after.view, t)])];
}

/** What the page showed when the learner left the present. */
let present: LastPicture | undefined;

/** Shows the lab as it was at a moment, or the present at the end of the timeline. */
export function goTo(moment: Micros): void {
  saveScript();
  const end = timelineEnd();
  const isPast = moment < end;
  if (!isPast && scriptEnd.value === undefined) return;
  if (scriptEnd.value === undefined) present = takePicture();
  const all = lines.value;
  const step = stepsIn(all.filter(({ at }) => at <= moment)).at(-1);
  if (step !== undefined) rewindText(step);
  stayOnTerminal();
  setPaused(isPast);
  const script = { header: labPage().header, lines: all };
  if (isPast) replay(script, moment, end);
  else replay({ ...script, picture: present }, end);
}

// The learner goes on from an earlier moment: what came later stays among the earlier labs.
whenBranching(() => {
  const [all, at] = [lines.value, now()];
  later = [];
  if (!all.some((line) => line.at > at && isByLearner(line))) return;
  const lab = { header: labPage().header, lines: [...all], now: timelineEnd(), saved: savedNow() };
  void keepEarlier(labName(), lab).then(findEarlier);
});
