import { signal } from '@preact/signals';
import type { Input, LabHeader, ScriptLine } from '../../lab/index.ts';
import { sameLab } from './same-lab.ts';
import { loadLab, notStored, saveLab, setAside, type SavedLab } from './saved-labs.ts';
import type { LastPicture } from './stored-lab.ts';
import { takenElsewhere } from './tabs.ts';

/* The lab's script, which is saved in the browser as it grows, so that learners find their cluster again. */

/** The inputs to the lab so far, in order. */
export const lines = signal<readonly ScriptLine[]>([]);

/**
 * Whether the learner made an input, instead of a step's preparation or the page, which opens terminals and published
 * ports.
 */
export const isByLearner = ({ input }: ScriptLine): boolean =>
  !/^(exec|mark|terminal\.(open|resize|close))$/.test(input.type) && !(input.type === 'request' && input.preview);

/** Milliseconds of real time. */
const saveInterval = 500;
/** A longer script is not saved: replaying it would take longer than starting again. */
const limits = { lines: 20_000, time: 6 * 3_600_000_000 };

/** The lab has exceeded the limits: the last saved state is kept, and further inputs are not saved. */
export const isPastLimits = signal(false);

let name = '';
let header: LabHeader | undefined;
let timer: ReturnType<typeof setTimeout> | undefined;
let recorded: ScriptLine[] = [];
/** Grows with each lab, also after a reload. */
let labNumber = 0;
let now = 0;
/**
 * Whether the saved lab is this one. Otherwise it may belong to another version of the lesson, in another folder of the
 * same server: it is kept until the learner works on this lab.
 */
let isSaved = false;
/**
 * No lab is saved under this name, as far as this tab knows. Then there is none to move among the earlier labs first. A
 * page that is closed while it moves one would also lose the present lab.
 */
let isFree = false;
takenElsewhere.subscribe((taken) => (isFree &&= !taken));
/** Whether the learner has worked on this lab. */
let isTouched = false;
/**
 * Inputs, as JSON, that the page has sent to prepare a step, in the order in which they return as lines of the script.
 */
let preparations: string[] = [];
/**
 * The script that is being replayed. Until the end of the replay the saved script is kept, since the new one has only
 * its beginning.
 */
let replayed: readonly ScriptLine[] | undefined;

let lastSaved = 0;

/** The time for a lab's `saved`. It differs from all earlier ones, since earlier labs are stored by it. */
export const savedNow = (): number => (lastSaved = Math.max(lastSaved + 1, Date.now()));

let takePicture: (() => LastPicture) | undefined;

/** From now on, each save has the picture that this function returns. */
export function saveWith(picture: () => LastPicture): void {
  takePicture = picture;
}

let saving: Promise<unknown> = Promise.resolve();

/** Settles when the latest save has succeeded or failed. */
export const whenStored = (): Promise<unknown> => saving;

/** Starts the script of a new lab. With `from`, the lab replays these lines until `endReplay`. */
export function startScript(of: { name: string; header: LabHeader }, from?: readonly ScriptLine[]): void {
  ({ name, header } = of);
  replayed = from;
  recorded = [];
  lines.value = from ?? [];
  isTouched = false;
  preparations = [];
  labNumber = Math.max(labNumber + 1, Date.now());
  now = header.start;
  isPastLimits.value = false;
  clearTimeout(timer);
  timer = undefined;
}

/** Ends the replay: from now on the script is saved. */
export function endReplay(): void {
  replayed = undefined;
  saveScript();
}

/** Called when a new lab replaces the saved one, which becomes an earlier lab unless another tab has saved it. */
export function leaveScript(): void {
  if (isTouched) saveScript();
  if (!isSaved || takenElsewhere.value) return;
  isSaved = false;
  isFree = true;
  saving = setAside(name);
}

/** Notes that the saved lab is the next one to be opened. */
export function noteSaved(): void {
  isSaved = true;
}

/** Notes an input that prepares a step, so that it does not count as the learner's work. */
export function notePreparation(input: Input): void {
  preparations.push(JSON.stringify(input));
}

/** Adds an input that has reached the lab. */
export function addToScript(line: ScriptLine): void {
  recorded.push(line);
  const at = preparations.length > 0 ? preparations.indexOf(JSON.stringify(line.input)) : -1;
  preparations.splice(0, at + 1);
  if (!isTouched && at < 0 && isByLearner(line)) {
    isTouched = true;
    // Another lab may be saved under this name. Moving it also opens the database, for which a page that is being
    // closed would not wait.
    if (!isSaved && !isFree && !replayed && !takenElsewhere.value) saving = setAside(name);
  }
  timer ??= setTimeout(saveScript, saveInterval);
}

/** The lab's script so far; undefined during a replay. */
export const presentScript = ():
  { lab: number; header: LabHeader; lines: readonly ScriptLine[]; now: number } | undefined =>
  header && !replayed ? { lab: labNumber, header, lines: recorded, now } : undefined;

/** Notes the lab's time, which is saved with the script. */
export function noteTime(at: number): void {
  now = at;
}

/** Saves the script of a page that is being closed. */
export const saveAtClose = (): void => saveScript(true);

/** Publishes the script, and saves it if the learner has made an input. */
export function saveScript(isClosing = false): void {
  clearTimeout(timer);
  timer = undefined;
  if (!header || recorded.length === 0) return;
  // During a replay, publish the whole script: if a command stops the emulator again, the learner must be able to go
  // back to before it.
  lines.value = replayed ?? [...recorded];
  if (replayed || takenElsewhere.value) return;
  if (!isTouched) {
    // The learner has undone all inputs.
    if (isSaved) leaveScript();
    return;
  }
  isPastLimits.value = recorded.length > limits.lines || now - header.start > limits.time;
  if (isPastLimits.value) return;
  isSaved = true;
  saving = saveLab(name, { header, lines: recorded, now, saved: savedNow(), picture: takePicture?.() }, isClosing);
}

/**
 * The saved script of a page's lab, the time up to which it ran, and the last step that began. Undefined where none is
 * saved, where it belongs to another lab, or where the wanted step never began in it.
 */
export async function savedScript(
  of: { name: string; header: LabHeader },
  wanted: string | undefined,
): Promise<{ script: SavedLab; until: number; steps: readonly string[] } | undefined> {
  const saved = await loadLab(of.name);
  isFree = !saved && !notStored.value;
  if (!saved || !sameLab(saved.header, of.header)) return undefined;
  const steps = stepsIn(saved.lines);
  if (wanted !== undefined && !steps.includes(wanted)) return undefined;
  // Earlier releases also saved labs without any input by the learner.
  if (!saved.lines.some(isByLearner)) return undefined;
  isSaved = true;
  return { script: saved, until: Math.max(saved.now, saved.lines.at(-1)?.at ?? 0), steps };
}

/** The steps that began in a lab, in order. */
export const stepsIn = (script: readonly ScriptLine[]): string[] =>
  script.flatMap(({ input }) =>
    input.type === 'mark' && input.name.startsWith('step ') ? [input.name.slice('step '.length)] : [],
  );
