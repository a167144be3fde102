import { packedIn, windowNameOf } from '../../ui/embedded/fragment.ts';
import type { Challenge } from '../../lessons/model/challenge.ts';
import type { Lesson } from '../../lessons/model/schema.ts';
import { fill } from '../../ui/words/index.ts';
import type { LessonText } from '../../ui/embedded/lesson-text.ts';
import type { EmbeddedIncident, RunningLab, StartLab, ViewName } from '../../ui/embedded/options.ts';
import { textLimit } from '../../ui/embedded/messages.ts';
import { connect } from './connect.ts';
import type * as ExerciseScript from './exercise.ts';
import type showIncident from '../../features/on-call/embed/incident-poster.ts';
import { loadScript, loadStyles } from '../../ui/embedded/load.ts';
import { framePageId, type FramePage } from '../../ui/embedded/frame-page.ts';
import type exerciseOf from './recorded.ts';
import { followTheme } from '../../ui/embedded/theme.ts';
import { openToWordPress } from './wordpress.ts';
import { isApart, startWorker } from '../../ui/embedded/start-worker.ts';

/*
 * The script of a frame until the reader presses its button: it shows the poster of the right step, talks to the
 * embedding page, and loads the lab. Nothing here touches the browser's storage, which throws in sandboxed frames.
 */

const base = new URL('.', (document.currentScript as HTMLScriptElement).src);
const framePage = JSON.parse(document.getElementById(framePageId)!.textContent) as FramePage;
const { locale, words: w, lesson, files } = framePage;
/** Only where the frame shows no lesson. */
const { swarmboxExercise } = self as unknown as { swarmboxExercise?: typeof ExerciseScript };
/** Only where the frame shows an incident. */
const { swarmboxIncidentPoster } = self as unknown as { swarmboxIncidentPoster?: typeof showIncident };
const isIncident = swarmboxIncidentPoster !== undefined;
const query = new URLSearchParams(location.search);
const showTheme = followTheme(query.get('theme') ?? 'auto');

let script = packedIn(location.hash);
let step = query.get('step') ?? undefined;
/** The exercise of the embedding page; undefined until the page sends one. */
let exercise: string | undefined;
/** The IDs of its steps. */
let exerciseSteps: readonly string[] | undefined;
let giveExercise = (): void => undefined;
/** Whether the address contains the exercise. */
const inAddress = lesson === undefined && location.hash.startsWith('#exercise=');
const given = query.has('own') || inAddress ? new Promise<void>((resolve) => (giveExercise = resolve)) : undefined;
/** Why the incident in the address can't be opened. */
let badIncident: string | undefined;
let running: Promise<RunningLab | undefined> | undefined;
let begin: (lab: RunningLab) => void;
const begun = new Promise<RunningLab>((resolve) => (begin = resolve));

const find = (selector: string): HTMLElement | null => document.querySelector(selector);
const address = (file: string): string => new URL(`${file}?${files.version}`, base).href;
/** The address of a file of the site. A course package has no site, which its missing worker shows. */
const onSite = (path?: string): string | undefined =>
  path && files.worker ? new URL(`../../${path}`, base).href : undefined;
const lessonPage = onSite(framePage.page);

/** Starts the lab for the embedding page. Anyone can write a script into an address: only the reader may start it. */
function runForPage(): Promise<RunningLab | undefined> {
  if (badIncident !== undefined) throw new Error(badIncident);
  if (script !== undefined && !running) throw new Error('run: a recorded lab waits for the reader to press the button');
  void run();
  return running!;
}

async function runningLab(): Promise<RunningLab> {
  const lab = await runForPage();
  if (!lab) throw new Error('the lab could not be started');
  return lab;
}

const { tell } = connect({
  run: ({ line }) => {
    const started = runForPage();
    if (line !== undefined) void started.then((lab) => lab?.type(line));
  },
  exec: async (request) => (await runningLab()).exec(request),
  read: async (request) => (await runningLab()).read(request),
  write: async (request) => (await runningLab()).write(request),
  goal: async (request) => (await begun).goal(request),
  reset: async () => (await running)?.reset(),
  goto: async (request) => {
    if (running) (await running)?.goTo(request.step);
    else if (!chooseStep(request.step)) throw new Error(`no step "${request.step.slice(0, 60)}"`);
  },
  theme: ({ theme }) => {
    query.set('theme', theme);
    showTheme(theme);
  },
  lang: async ({ lang }) => {
    const wanted = /^ko\b/i.test(lang) ? 'ko' : 'en';
    if (running) (await running)?.setLocale(wanted);
    // The poster in the other language is a separate page.
    else if (wanted !== locale) {
      if (step !== undefined) query.set('step', step);
      const page = location.pathname.slice(base.pathname.length).replace(locale, wanted);
      location.replace(new URL(`${page}?${query}${location.hash}`, base));
    }
  },
  script: (request) => {
    if (running) throw new Error('script: the lab runs already');
    const packed = packedIn(`#lab=${request.script}`);
    if (packed === undefined) throw new Error('script: not a recorded lab');
    script = packed;
    showOrigin();
  },
  exercise: (request) => {
    if (lesson !== undefined) throw new Error('exercise: this frame shows a lesson');
    if (running && !(given && exercise === undefined)) throw new Error('exercise: the lab runs already');
    takeExercise(request.exercise);
  },
});

function takeExercise(source: string): void {
  if (source.length > textLimit) {
    const problem = `exercise: longer than ${textLimit / 1024} KB`;
    refuse(`${w.mistakes}\n${problem}`);
    throw new Error(problem);
  }
  exercise = source;
  exerciseSteps = swarmboxExercise!.showExercise(source, framePage);
  showFirstStep();
  giveExercise();
}

/** Tells the reader why the lab cannot start. */
function refuse(why: string): void {
  find('#said')!.textContent = why;
  (find('#run') as HTMLButtonElement).disabled = true;
}

const posters = (): HTMLElement[] => [...document.querySelectorAll<HTMLElement>('[data-poster]')];

/** Chooses the step to start at, and shows its poster; false where there is no such step. */
function chooseStep(id: string): boolean {
  if (lesson === undefined) {
    // An exercise has one poster for all steps. If it hasn't arrived yet, the step is checked when it does.
    if (exerciseSteps?.includes(id) === false) return false;
  } else {
    const chosen = posters().find(({ dataset }) =>
      [dataset['poster'], ...(dataset['was']?.split(' ') ?? [])].includes(id),
    );
    if (!chosen) return false;
    for (const poster of posters()) poster.hidden = poster !== chosen;
  }
  step = id;
  return true;
}

/** Shows the step that the page asked for. If there is none of that name, tells both the reader and the page. */
function showFirstStep(): void {
  if (!step || chooseStep(step)) return;
  const name = step.slice(0, 60);
  const known = exerciseSteps ?? posters().map(({ dataset }) => dataset['poster']);
  step = undefined;
  find('#said')!.textContent = fill(w.noStep, { name });
  tell({ type: 'error', message: `no step "${name}": ${known.join(', ')}` });
}

/** Tells the reader whose lab is in the address, if there is one, and shows its exercise on the poster. */
function showOrigin(): void {
  const packed = script;
  if (packed === undefined) return;
  find('#note')!.textContent = window.name === windowNameOf(packed) ? w.continues : w.recorded;
  if (lesson !== undefined) return;
  loadScript(address('recorded.js'))
    .then(() => (self as unknown as { swarmboxRecorded: typeof exerciseOf }).swarmboxRecorded(packed))
    .then((source) => source !== undefined && swarmboxExercise!.showExercise(source, framePage, true))
    // Pressing the button reports a damaged lab.
    .catch(() => undefined);
}

async function run(byPointer = false): Promise<void> {
  if (running) return;
  const button = find('#run') as HTMLButtonElement;
  const said = find('#said')!;
  const pressed = document.activeElement === button;
  button.setAttribute('aria-busy', 'true');
  said.textContent = w.loading;
  running = load().catch(() => {
    tell({ type: 'error', message: 'the lab could not be loaded' });
    said.textContent = w.notLoaded;
    return undefined;
  });
  const lab = await running;
  if (!lab) {
    running = undefined;
    button.removeAttribute('aria-busy');
    return;
  }
  begin(lab);
  // The button had the focus and is gone. Give it to the lab, except on touch screens, where that would open the
  // keyboard.
  if (pressed && !matchMedia('(pointer: coarse)').matches) lab.focus(byPointer);
}

async function load(): Promise<RunningLab | undefined> {
  const start = (): Promise<Worker> => startWorker(onSite(files.worker) ?? '', address('emulator.js'));
  const worker = start();
  worker.catch(() => undefined);
  const hasLongText = query.get('text') === 'full';
  await Promise.all([
    loadStyles(address('lab.css')),
    // Sandboxed frames cannot load fonts, which need CORS headers: they use the system's.
    isApart() || loadStyles(address('fonts.css')),
    loadScript(address('lab.js')),
    isIncident && loadStyles(address('incident.css')),
    lesson && loadScript(address(isIncident ? 'incident.js' : `lessons/${lesson}.js`)),
    (hasLongText ? framePage.text : framePage.text === 'always') && loadScript(address(`texts/${lesson}.js`)),
    script === undefined && given,
  ]);
  const { swarmboxLab, swarmboxLesson, swarmboxChallenge, swarmboxText, swarmboxIncident } = self as unknown as {
    swarmboxLab: StartLab;
    swarmboxLesson?: Lesson;
    swarmboxChallenge?: Challenge;
    swarmboxText?: LessonText;
    swarmboxIncident?: EmbeddedIncident;
  };
  const view = query.get('view') ?? '';
  const started = await swarmboxLab({
    locale,
    view: (/^(?:terminal|map)$/.test(view) ? view : 'split') as ViewName,
    controls: query.get('controls') !== '0',
    lesson: swarmboxLesson,
    challenge: swarmboxChallenge && { content: swarmboxChallenge, guidePage: onSite(framePage.guide), hasLongText },
    incident: swarmboxIncident,
    text: swarmboxText,
    lessonPage,
    exercise,
    step,
    script,
    worker,
    startWorker: start,
    tell,
  });
  if (!('why' in started)) return started;
  void worker.then((refused) => refused.terminate());
  const message = [w[started.why], ...started.mistakes].join('\n');
  tell({ type: 'error', message });
  find('#said')!.textContent = message;
  return undefined;
}

document.addEventListener('DOMContentLoaded', () => {
  // These frames have a script of their own in place of the poster.
  const other = ['missing', 'preview', 'dock'].find((name) => query.has(name));
  if (other) return void loadScript(address(`${other}.js`));
  badIncident = swarmboxIncidentPoster?.(locale);
  if (badIncident !== undefined) return tell({ type: 'error', message: badIncident });
  showFirstStep();
  showOrigin();
  const [own, whole] = files.sizes;
  find('#cost')!.textContent = fill(w.cost, { n: (isApart() ? whole : own) + (isIncident ? files.incidentSize : 0) });
  find('#run')!.addEventListener('click', ({ detail }) => void run(detail > 0));
  const full = find('#full') as HTMLAnchorElement;
  // Before the lab starts, the link leads to the lesson's page. An exercise has no such page, nor has a lesson in a course
  // package: there the frame itself opens in a window.
  const fragment = isIncident ? `incident=${encodeURIComponent(query.get('incident')!)}` : (step ?? '');
  if (lessonPage && script === undefined) full.href = `${lessonPage}#${fragment}`;
  else if (parent !== self && (lesson !== undefined || inAddress)) full.href = location.href;
  else full.hidden = true;
  if (inAddress)
    swarmboxExercise!
      .exerciseIn(location.hash)
      .then((source) => takeExercise(source!))
      .catch(() => refuse(w.damaged));
  const tellWordPress = openToWordPress();
  const heightNow = (): number => Math.ceil(document.body.scrollHeight);
  new ResizeObserver(() => {
    if (running) return;
    tell({ type: 'size', height: heightNow() });
    tellWordPress(heightNow());
  }).observe(document.body);
  // Browsers do not call the observer in a frame that is clipped away, as WordPress does until it knows the height.
  addEventListener('load', () => tellWordPress(heightNow()));
  if (query.get('run') !== 'visible' || script !== undefined) return;
  const watch = new IntersectionObserver((entries) => {
    if (!entries.some(({ isIntersecting }) => isIntersecting)) return;
    watch.disconnect();
    void run();
  });
  watch.observe(find('#run')!);
});
