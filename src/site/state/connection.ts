import { computed, signal } from '@preact/signals';
import { openLab } from '../../lab/open.ts';
import { apply } from '../../lab/patch.ts';
import type { FromLab, Input, LabHeader, LabPort, Patch, Script, ScriptLine, ToLab, View } from '../../lab/index.ts';
import { labName, labPage } from './page.ts';
import { missing } from './missing-code.ts';
import { isFirstVisit } from './saved-labs.ts';
import { isFirstStepShown, isPlaceKnown, showStep, stepShown, stepWanted } from './steps.ts';
import {
  addToScript,
  endReplay,
  leaveScript,
  noteTime,
  savedScript,
  saveAtClose,
  saveScript,
  startScript,
} from './script.ts';
import type { LastPicture, SavedLab } from './stored-lab.ts';
import { takeLab } from './tabs.ts';

/*
 * The page's connection to the lab: applies patches to the view and passes messages on. The view is all that the page
 * keeps of the cluster.
 */

/** The view to draw: it changes at most once a frame. */
export const view = signal<View | undefined>(undefined);
/** The lab's time (microseconds), and its present speed (0: paused). */
export const clock = signal<{ now: number; rate: number } | undefined>(undefined);
/** The lab's time stands still. */
export const isStopped = computed(() => clock.value?.rate === 0);
/** Why the emulator stopped, if it did. */
export const failure = signal<string | undefined>(undefined);
/** The emulator has not answered for a while: see responsiveness.ts. */
export const silent = signal(false);
/** The speed that the learner chose; pausing does not change it. */
export const speed = signal(1);
export const paused = signal(false);

declare global {
  /** The worker that the page's head has started with a new lab (Head.astro), and its messages so far. */
  var startedLab: { worker: Worker; told: Event[] } | undefined;
}

type Listener<T> = (value: T) => void;

/**
 * The numbers of labs that the page has requested and that have been created. While they differ, messages come from an
 * earlier lab and are ignored.
 */
let labsAsked = 0;
let labsOpened = 0;
/** The page has not yet used the lab that its head has started. */
let isLabNew = false;
/** The mark of the first step, if the step began before the lesson's code was loaded. */
let firstMark: string | undefined;

let port: LabPort | undefined;
/** The last request for a lab, to repeat it once if the emulator does not answer. */
let asked: ToLab | undefined;
let signs = 0;
let latest: View | undefined;
/** The lab's first view. */
let first: View | undefined;
/** The first changes since then, for listeners that are loaded late. */
export const patchesSoFar: (readonly Patch[])[] = [];
const mostPatches = 5000;
/** A rate that the page itself sets: while it prepares a step, or skips time. */
let rateOverride: number | undefined;
const outputs = new Map<string, Listener<string>>();
/** Callbacks for the next output of a terminal. */
const onPrinted = new Map<string, () => void>();
/** Output of terminals that have no screen yet, at most `scrollback` characters each. */
const backlog = new Map<string, string>();
const scrollback = 200_000;
const onLine = new Set<Listener<ScriptLine>>();
const onReplayed = new Set<Listener<View>>();
const onChange = new Set<Listener<View>>();
const onBranch = new Set<() => void>();
type Answer = 'exec.done' | 'request.done' | 'file' | 'folder';
const onAnswer = new Map<Answer, Set<Listener<never>>>();
const onCreate = new Set<Listener<View>>();

const second = 1_000_000;
let lastChange = 0;

/** A script is being replayed to bring the lab back to an earlier state. */
export const replaying = signal(false);
/** The replay led to another state: another version of the emulator has recorded the script. */
export const diverged = signal(false);
let replayUntil = 0;
/** What the lab will look like at the end of the replay, if that is known. */
export const lastPicture = signal<LastPicture | undefined>(undefined);
/** Inputs that wait for the end of the replay: before that, they would change the past. */
let inputsAfter: Input[] = [];
/**
 * The end of the script while the lab shows an earlier moment of it. Later lines come at their times, until the learner does
 * something.
 */
export const scriptEnd = signal<number | undefined>(undefined);
/** The lab follows a script instead of the learner. */
export const isFollowing = (): boolean => replaying.value || scriptEnd.value !== undefined;

/** The finished part of a replay, in percent. */
export function replayedPercent(): number {
  const from = labPage().header.start;
  const now = clock.value?.now ?? from;
  return Math.floor(100 * Math.min(1, (now - from) / Math.max(replayUntil - from, 1)));
}

const scriptOf = (): { name: string; header: LabHeader } => ({ name: labName(), header: labPage().header });

/** Messages that arrived before all listeners were registered. Terminals get their output without waiting for that. */
let held: FromLab[] | undefined = [];
let releaseReplay = (): void => undefined;
const listenersReady = new Promise<void>((resolve) => (releaseReplay = resolve));

/** Whether the page has decided between the new lab and a saved one. */
let isLabChosen = false;
let isListening = false;

/**
 * Called once all listeners are registered: they now receive the messages from the beginning, and a saved script is
 * replayed.
 */
export function startListening(): void {
  isListening = true;
  releaseReplay();
  tellHeld();
}

function chooseLab(): void {
  isLabChosen = true;
  tellHeld();
}

function tellHeld(): void {
  if (!held || !isListening || !isLabChosen) return;
  const messages = held;
  held = undefined;
  messages.forEach(tell);
}

/** The number of the page's present lab. */
export const labNumber = (): number => labsAsked;

/**
 * Opens the page's lab, once: as the learner left it, or a new one.
 *
 * @param onOpened its argument says whether the lab can be used at once, because it is new and needs no preparation
 */
export function openPageLab(onOpened: (usable: boolean) => void): void {
  if (port) return;
  const { startedLab } = globalThis;
  startEmulator(startedLab?.worker);
  if (startedLab) [labsAsked, isLabNew] = [1, true];
  for (const event of startedLab?.told ?? []) startedLab?.worker.dispatchEvent(event);
  document.addEventListener('visibilitychange', () => {
    sendRate();
    if (document.hidden) saveScript();
  });
  addEventListener('pagehide', saveAtClose);
  takeLab(scriptOf().name);
  const openNew = (): void => {
    createLab();
    chooseLab();
    onOpened(beginFirstStep());
  };
  if (isFirstVisit()) return openNew();
  void savedScript(scriptOf(), stepWanted()).then(async (saved) => {
    const { shared } = labPage();
    if (!saved && !shared) return openNew();
    lastPicture.value = saved?.script.picture;
    onOpened(false);
    // Wait for all listeners: each needs every line of the replay.
    await listenersReady;
    held = [];
    chooseLab();
    if (!saved) return restartLab();
    // The first releases stored the step only with the lab.
    // The lesson may have had other steps then, too.
    const step = saved.steps.findLast((id) => document.getElementById(id));
    if (step !== undefined && !isPlaceKnown() && stepWanted() === undefined) showStep(step);
    replay(saved.script, saved.until);
  });
}

/** Starts an emulator, and ends the one before. */
function startEmulator(started?: Worker): void {
  port?.close();
  port = openLab(started);
  port.listen(receive);
  labsOpened = labsAsked;
  signs = 0;
  silent.value = false;
}

/** Notes that the emulator does not answer. If the page has requested a new lab, another emulator opens it at once. */
export function noteSilence(): void {
  if (labsOpened < labsAsked && asked) {
    const again = asked;
    asked = undefined;
    startEmulator();
    labsOpened--;
    post(again);
    sendRate();
  } else silent.value = true;
}

function createLab(): void {
  startScript(scriptOf());
  replaying.value = false;
  lastPicture.value = undefined;
  inputsAfter = [];
  if (isLabNew) {
    isLabNew = false;
    sendRate();
  } else sendLab({ type: 'create', header: labPage().header });
}

/** Begins the first step in a new lab, unless the lesson has to prepare it. Returns whether the lab can be used. */
function beginFirstStep(): boolean {
  const { lesson, prepares } = labPage();
  if (lesson === undefined) return true;
  if (prepares || !isFirstStepShown()) return false;
  const name = `step ${stepShown()}`;
  input({ type: 'mark', name });
  firstMark = name;
  return true;
}

/**
 * Starts the lab again, as the page describes it or as it was shared. The previous lab becomes one of the earlier labs.
 */
export function restartLab(): void {
  const { shared } = labPage();
  leaveScript();
  if (shared) replay(shared.script, shared.until);
  else createLab();
}

/** Makes this tab the one that saves the lab. */
export function continueHere(): void {
  takeLab(scriptOf().name);
  saveScript();
}

/** Starts a new lab and replays a script up to a time. `end`: the script goes on after that, up to this time. */
export function replay({ lines, picture }: Script & Pick<SavedLab, 'picture'>, until: number, end?: number): void {
  startScript(scriptOf(), lines);
  replaying.value = true;
  lastPicture.value = picture;
  replayUntil = until;
  clock.value = undefined;
  const goesOn = end !== undefined;
  sendLab({ type: 'replay', script: { header: labPage().header, lines }, until, goesOn });
  scriptEnd.value = end;
}

/** Makes the present moment the last one of the script. */
export function branch(): void {
  if (scriptEnd.value === undefined || replaying.value) return;
  for (const listener of [...onBranch]) listener();
  post({ type: 'branch' });
  endScript();
  setPaused(false);
}

function endScript(): void {
  scriptEnd.value = undefined;
  endReplay();
}

function sendLab(message: ToLab): void {
  if (silent.value) startEmulator();
  asked = message;
  failure.value = undefined;
  diverged.value = false;
  scriptEnd.value = undefined;
  latest = first = undefined;
  backlog.clear();
  firstMark = undefined;
  isLabNew = false;
  labsAsked++;
  post(message);
  sendRate();
}

/** Sends a message to the lab. */
export function post(message: ToLab): void {
  port?.post(message);
}

/** Sends an input to the lab. */
export function input(message: Input): void {
  if (message.type === 'mark' && message.name === firstMark) {
    firstMark = undefined;
    return;
  }
  if (replaying.value || lastPicture.value) return void inputsAfter.push(message);
  if (message.type !== 'request' || !message.preview) branch();
  post({ type: 'input', input: message });
}

/** The number of messages from the emulator, 0 while it is being downloaded. Also requests another message. */
export function signsOfLife(): number {
  post({ type: 'clock.get' });
  return signs;
}

/** Runs one event while paused. */
export function stepOnce(): void {
  post({ type: 'step' });
}

export function setPaused(value: boolean): void {
  paused.value = value;
  sendRate();
}

export function setSpeed(value: number): void {
  speed.value = value;
  paused.value = false;
  sendRate();
}

/** Whether the page itself sets the rate: events in the meantime are not the learner's doing. */
export const isRateOverridden = (): boolean => rateOverride !== undefined;

/** Sets a rate in place of the learner's, until it is called without one. */
export function overrideRate(rate?: number): void {
  rateOverride = rate;
  sendRate();
}

/** Time stops in a hidden tab, so that the learner misses nothing. */
function sendRate(): void {
  const rate = rateOverride ?? (paused.value || document.hidden ? 0 : speed.value);
  post({ type: 'rate', rate, stopAfterExec: rateOverride !== undefined });
}

/** The newest view, even if it has not been drawn yet. */
export function latestView(): View | undefined {
  return latest;
}

const subscribe = <T>(set: Set<T>, listener: T): (() => void) => {
  set.add(listener);
  return () => set.delete(listener);
};

/** Calls the listener for each change of the view, in order, and once a virtual second. */
export const whenChanged = (listener: Listener<View>): (() => void) => subscribe(onChange, listener);
/** Calls the listener for each answer of a type: to a command, or to a request for a page, a file or a folder. */
export function whenAnswered<T extends Answer>(type: T, listener: Listener<Extract<FromLab, { type: T }>>): () => void {
  let listeners = onAnswer.get(type);
  if (!listeners) onAnswer.set(type, (listeners = new Set()));
  return subscribe(listeners, listener as Listener<never>);
}
/** Calls the listener with the first view of each new lab. */
export const whenCreated = (listener: Listener<View>): (() => void) => {
  if (first) listener(first);
  return subscribe(onCreate, listener);
};

/** Calls the listener for each line that the script gains. */
export const whenScripted = (listener: Listener<ScriptLine>): (() => void) => subscribe(onLine, listener);
/** Calls the listener when a replay has come to its end. */
export const whenReplayed = (listener: Listener<View>): (() => void) => subscribe(onReplayed, listener);

/** Calls the listener before the learner goes on from an earlier moment. */
export const whenBranching = (listener: () => void): (() => void) => subscribe(onBranch, listener);

/** Sets the only listener for a terminal's output, which first gets the earlier output. */
export function attachOutput(terminal: string, listener: Listener<string>): () => void {
  outputs.set(terminal, listener);
  const before = backlog.get(terminal);
  backlog.delete(terminal);
  if (before !== undefined) listener(before);
  return () => outputs.delete(terminal);
}

/** Calls back once, at the terminal's next output. */
export function whenPrinted(terminal: string, then: () => void): void {
  const before = onPrinted.get(terminal);
  onPrinted.set(terminal, () => {
    before?.();
    then();
  });
}

function output(terminal: string, data: string): void {
  const then = onPrinted.get(terminal);
  onPrinted.delete(terminal);
  then?.();
  const listener = outputs.get(terminal);
  if (listener) listener(data);
  else backlog.set(terminal, ((backlog.get(terminal) ?? '') + data).slice(-scrollback));
}

function finishReplay(): void {
  replaying.value = false;
  if (scriptEnd.value === undefined) endReplay();
  lastPicture.value = undefined;
  drawSoon();
  if (latest) for (const listener of [...onReplayed]) listener(latest);
  for (const each of inputsAfter.splice(0)) input(each);
}

function receive(message: FromLab): void {
  signs++;
  if (message.type === 'ready') labsOpened++;
  if (message.type === 'failed') return fail(message);
  if (labsOpened < labsAsked) return;
  if (message.type === 'terminal.output') return output(message.terminal, message.data);
  if (message.type === 'script.line') addToScript(message.line);
  if (message.type === 'clock') noteTime(message.now);
  if (!held) tell(message);
  else if (message.type !== 'clock') held.push(message);
}

function fail({ message, missing: isMissing }: Extract<FromLab, { type: 'failed' }>): void {
  if (isMissing) missing.value = labsOpened > 0 ? 'part' : 'emulator';
  else failure.value = message;
}

/** Passes a message to its listeners. */
function tell(message: FromLab): void {
  switch (message.type) {
    case 'view':
      latest = first = message.view;
      patchesSoFar.length = 0;
      for (const listener of [...onCreate]) listener(first);
      return changed();
    case 'patch':
      if (!latest) return;
      latest = apply(latest, message.patches);
      if (patchesSoFar.length < mostPatches) patchesSoFar.push(message.patches);
      return changed();
    case 'clock':
      clock.value = { now: message.now, rate: message.rate };
      if (replaying.value && message.now >= replayUntil) finishReplay();
      if (message.now >= scriptEnd.value!) endScript();
      if (latest && message.now - lastChange >= second) {
        latest = { ...latest, clock: { ...latest.clock, now: message.now } };
        changed();
      }
      return;
    case 'script.line':
      for (const listener of [...onLine]) listener(message.line);
      return;
    case 'diverged':
      diverged.value = true;
      return;
    case 'exec.done':
    case 'request.done':
    case 'file':
    case 'folder':
      for (const listener of onAnswer.get(message.type) ?? []) listener(message as never);
      return;
  }
}

function changed(): void {
  if (!latest) return;
  lastChange = latest.clock.now;
  for (const listener of [...onChange]) listener(latest);
  isDrawn = false;
  drawSoon();
}

/** Draws the newest view with all that changes at the same moment, without a pause. */
export function drawNow(): void {
  if (!replaying.value) view.value = latest;
}

/**
 * After drawing for some time, the page does not draw for this many times as long. Otherwise it would have no time left
 * with large swarms.
 */
const restAfterDrawing = 8;
/** Milliseconds that fit into a frame. */
const quickFrame = 12;
let isDrawn = true;
let isDrawing = false;

/** Draws the view in the next frame, or after a pause. During a replay, the page keeps the last drawing. */
function drawSoon(): void {
  if (isDrawing || isDrawn || replaying.value) return;
  isDrawing = true;
  requestAnimationFrame((began) => {
    if (replaying.value || !latest) {
      isDrawing = false;
      return;
    }
    isDrawn = true;
    view.value = latest;
    // Runs once the frame is on the screen.
    setTimeout(() => {
      const took = performance.now() - began;
      const rest = took < quickFrame ? 0 : took * restAfterDrawing;
      setTimeout(() => {
        isDrawing = false;
        drawSoon();
      }, rest);
    });
  });
}
