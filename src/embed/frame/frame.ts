import { packedIn, windowNameOf } from '../../ui/embedded/lab-address.ts';
import { diagramNames, focusFrom } from '../../lab/details/names.ts';
import type { Challenge } from '../../lessons/model/challenge.ts';
import type { Lesson } from '../../lessons/model/schema.ts';
import { fill } from '../../i18n/text.ts';
import { jsonIn } from '../../text/json.ts';
import type { LessonText } from '../../ui/embedded/lesson-text.ts';
import type { EmbeddedIncident, RunningLab, StartLab, ViewName } from '../../ui/embedded/options.ts';
import { textLimit } from '../../ui/embedded/messages.ts';
import { isStoredByPage } from '../../ui/embedded/packaged.ts';
import { connect } from './connect.ts';
import { isPosterOf } from './poster.ts';
import type * as ExerciseScript from './exercise.ts';
import type showIncident from '../../features/on-call/embed/incident-poster.ts';
import { loadFile } from '../../ui/embedded/load.ts';
import { framePageId, type FramePage } from '../../ui/embedded/frame-page.ts';
import type { default as showText, Reader } from './reader.ts';
import { isGrowing } from '../../ui/embedded/growing.ts';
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
/** Whether the address contains the exercise. */
const inAddress = lesson === undefined && location.hash.startsWith('#exercise=');

const find = (selector: string): HTMLElement | null => document.querySelector(selector);
const address = (file: string): string => new URL(`${file}?${files.version}`, base).href;
/** Loads scripts and style sheets. It skips the conditions that are false. */
const load = (...names: (string | false | undefined)[]): Promise<unknown> =>
  Promise.all(names.map(async (name) => name && loadFile(address(name))));
/** The address of a file of the site. A course package has no site, which its missing worker shows. */
const onSite = (path?: string): string | undefined =>
  path && files.worker ? new URL(`../../${path}`, base).href : undefined;
const lessonPage = onSite(framePage.page);

/** Tells the reader why the lab cannot start. */
function refuse(why: string): void {
  find('#said')!.textContent = why;
  (find('#run') as HTMLButtonElement).disabled = true;
}

const posters = (): HTMLElement[] => [...document.querySelectorAll<HTMLElement>('[data-poster]')];

/** Like `Promise.withResolvers`, which older browsers lack. */
function deferred<T>(): { promise: Promise<T>; resolve: (value: T) => void } {
  let resolve!: (value: T) => void;
  return { promise: new Promise<T>((each) => (resolve = each)), resolve };
}

class Frame {
  readonly #query = new URLSearchParams(location.search);
  readonly #showTheme = followTheme(this.#query.get('theme') ?? 'auto');
  #script = packedIn(location.hash);
  #step = this.#query.get('step') ?? undefined;
  /** The exercise of the embedding page; undefined until the page sends one. */
  #exercise: string | undefined;
  /** The IDs of its steps. */
  #exerciseSteps: readonly string[] | undefined;
  /** Resolves when the exercise has arrived; undefined if none is expected. */
  readonly #given = this.#query.has('own') || inAddress ? deferred<void>() : undefined;
  /** Resolves when the page has sent what it has stored; undefined if it stores nothing. */
  readonly #restored = this.#query.has('remember') && parent !== self ? deferred<void>() : undefined;
  /** The page sends it again when another tab changes it. */
  #state: string | undefined;
  /** The solved steps of the lab that the page has stored; undefined if it has none. */
  #solved: unknown[] | undefined;
  readonly #firstStep = this.#step;
  /** Why the incident in the address can't be opened. */
  #badIncident: string | undefined;
  #running: Promise<RunningLab | undefined> | undefined;
  #reader: Reader | undefined;
  readonly #hasText = framePage.text && this.#query.get('text') === 'full';
  readonly #begun = deferred<RunningLab>();

  readonly #tell = connect({
    run: ({ line }) => {
      const started = this.#runForPage();
      if (line !== undefined) void started.then((lab) => lab?.type(line));
    },
    exec: async (request) => (await this.#runningLab()).exec(request),
    read: async (request) => (await this.#runningLab()).read(request),
    write: async (request) => (await this.#runningLab()).write(request),
    goal: async (request) => (await this.#begun.promise).goal(request),
    reset: async () => (await this.#running)?.reset(),
    goto: async (request) => {
      if (this.#running) (await this.#running)?.goTo(request.step);
      else if (!this.#chooseStep(request.step)) throw new Error(`no step "${request.step.slice(0, 60)}"`);
    },
    theme: ({ theme }) => {
      this.#query.set('theme', theme);
      this.#showTheme(theme);
    },
    lang: async ({ lang }) => {
      const wanted = /^ko\b/i.test(lang) ? 'ko' : 'en';
      if (this.#running) (await this.#running)?.setLocale(wanted);
      // The poster in the other language is a separate page.
      else if (wanted !== locale) {
        if (this.#step !== undefined) this.#query.set('step', this.#step);
        const page = location.pathname.slice(base.pathname.length).replace(locale, wanted);
        location.replace(new URL(`${page}?${this.#query}${location.hash}`, base));
      }
    },
    script: (request) => {
      if (this.#running) throw new Error('script: the lab runs already');
      const packed = packedIn(`#lab=${request.script}`);
      if (packed === undefined) throw new Error('script: not a recorded lab');
      this.#script = packed;
      this.#showOrigin();
    },
    restore: async ({ state }) => {
      await this.#given?.promise;
      if (this.#running && this.#state !== undefined) return false;
      this.#state = state;
      // See ui/embedded/lab-state.ts.
      const { step, solved } = Object(jsonIn(state)) as Record<string, unknown>;
      if (typeof step === 'string' && this.#chooseStep(step)) {
        this.#solved = [solved].flat();
        this.#showProgress();
        find('#run')!.lastChild!.textContent = w.resume;
      }
      this.#restored?.resolve();
      return true;
    },
    unsaved: async () => (await this.#running)?.warnUnsaved(),
    exercise: (request) => {
      if (lesson !== undefined) throw new Error('exercise: this frame shows a lesson');
      if (this.#running && !(this.#given && this.#exercise === undefined))
        throw new Error('exercise: the lab runs already');
      this.#takeExercise(request.exercise);
    },
  }).tell;

  /** Fills in the poster, once the page has been parsed. */
  open(): void {
    // These frames have a script of their own in place of the poster.
    const other = ['missing', 'preview', 'dock'].find((name) => this.#query.has(name));
    // Until the explanation arrives, the default lab would look like the one that was asked for.
    if (other === 'missing') find('#poster')!.replaceChildren();
    if (other) return void load(`${other}.js`);
    this.#badIncident = swarmboxIncidentPoster?.(locale);
    if (this.#badIncident !== undefined) return this.#tell({ type: 'error', message: this.#badIncident });
    this.#showFirstStep();
    this.#showOrigin();
    const [own, whole] = files.sizes;
    const size = (isApart() || !files.worker ? whole : own) + (isIncident ? files.incidentSize : 0);
    find('#cost')!.textContent = fill(w.cost, { n: size });
    find('#run')!.addEventListener('click', ({ detail }) => void this.#run(detail > 0));
    const full = find('#full') as HTMLAnchorElement;
    // Before the lab starts, the link leads to the lesson's page. An exercise has no such page, so its frame itself
    // opens in a window.
    const fragment = isIncident ? `incident=${encodeURIComponent(this.#query.get('incident')!)}` : (this.#step ?? '');
    if (lessonPage && this.#script === undefined) full.href = `${lessonPage}#${fragment}`;
    else if (parent !== self && !isStoredByPage() && (lesson !== undefined || inAddress)) full.href = location.href;
    else full.hidden = true;
    if (inAddress)
      swarmboxExercise!
        .exerciseIn(location.hash)
        .then((source) => this.#takeExercise(source!))
        .catch(() => {
          // The poster still shows the default lab, which has nothing to do with the link.
          for (const part of document.querySelectorAll<HTMLElement>('#poster > :not(#said), #full'))
            part.style.display = 'none';
          find('#said')!.textContent = w.damagedExercise;
          this.#tell({ type: 'error', message: w.damagedExercise });
        });
    this.#reportHeight();
    if (this.#script !== undefined) return;
    if (this.#query.get('run') === 'visible') this.#runWhenVisible();
    // Without the text, the poster still starts the lab.
    else if (this.#hasText) this.#showText(size).catch(() => undefined);
  }

  async #showText(size: number): Promise<void> {
    await load('lab.css', 'lesson.css', `texts/${locale}/${lesson}.js`, 'reader.js');
    if (this.#running) return;
    const { swarmboxReader } = self as unknown as { swarmboxReader: typeof showText };
    this.#reader = swarmboxReader({
      lessonPage,
      size,
      isKept: this.#restored !== undefined,
      tell: this.#tell,
      chooseStep: (id) => this.#chooseStep(id),
    });
  }

  #reportHeight(): void {
    document.documentElement.classList.toggle('grows', this.#query.get('height') === 'auto');
    const tellWordPress = openToWordPress();
    const heightNow = (): number => Math.ceil(document.body.scrollHeight);
    new ResizeObserver(() => {
      if (this.#running && !isGrowing()) return;
      this.#tell({ type: 'size', height: heightNow() });
      tellWordPress(heightNow());
    }).observe(document.body);
    // Browsers do not call the observer in a frame that is clipped away, as WordPress does until it knows the height.
    addEventListener('load', () => tellWordPress(heightNow()));
  }

  #runWhenVisible(): void {
    const watch = new IntersectionObserver((entries) => {
      if (!entries.some(({ isIntersecting }) => isIntersecting)) return;
      watch.disconnect();
      void this.#run();
    });
    watch.observe(find('#run')!);
  }

  /** Starts the lab for the embedding page. Anyone can write a script into an address: only the reader may start it. */
  #runForPage(): Promise<RunningLab | undefined> {
    if (this.#badIncident !== undefined) throw new Error(this.#badIncident);
    if (this.#script !== undefined && !this.#running)
      throw new Error('run: a recorded lab waits for the reader to press the button');
    void this.#run();
    return this.#running!;
  }

  async #runningLab(): Promise<RunningLab> {
    const lab = await this.#runForPage();
    if (!lab) throw new Error('the lab could not be started');
    return lab;
  }

  #takeExercise(source: string): void {
    if (source.length > textLimit) {
      const problem = `exercise: longer than ${textLimit / 1024} KB`;
      refuse(`${w.mistakes}\n${problem}`);
      throw new Error(problem);
    }
    this.#exercise = source;
    this.#exerciseSteps = swarmboxExercise!.showExercise(source, framePage);
    this.#showFirstStep();
    this.#given?.resolve();
  }

  /** Chooses the step to start at, and shows its poster; false where there is no such step. */
  #chooseStep(id: string): boolean {
    if (lesson === undefined) {
      // An exercise has one poster for all steps. If it hasn't arrived yet, the step is checked when it does.
      if (this.#exerciseSteps?.includes(id) === false) return false;
    } else {
      const chosen = posters().find((poster) => isPosterOf(poster, id));
      if (!chosen) return false;
      for (const poster of posters()) poster.hidden = poster !== chosen;
      this.#reader?.follow();
    }
    this.#step = id;
    this.#showProgress();
    return true;
  }

  /** A poster's goal has no tick, so a note says whether it's solved. */
  #showProgress(): void {
    if (this.#solved)
      find('#note')!.textContent = `${this.#solved.includes(this.#step) ? w.solvedBefore : ''} ${w.continues}`;
  }

  /** Shows the step that the page asked for. If there is none of that name, tells both the reader and the page. */
  #showFirstStep(): void {
    if (!this.#step || this.#chooseStep(this.#step)) return;
    const name = this.#step.slice(0, 60);
    const known = this.#exerciseSteps ?? posters().map(({ dataset }) => dataset['poster']);
    this.#step = undefined;
    find('#said')!.textContent = fill(w.noStep, { name });
    this.#tell({ type: 'error', message: `no step "${name}": ${known.join(', ')}` });
  }

  /** Tells the reader whose lab is in the address, if there is one, and shows its exercise on the poster. */
  #showOrigin(): void {
    const packed = this.#script;
    if (packed === undefined) return;
    const isOwn = window.name === windowNameOf(packed);
    find('#note')!.textContent = isOwn ? `${w.continues} ${w.windowNotKept}` : w.recorded;
    if (isOwn) find('#run')!.lastChild!.textContent = w.resume;
    if (lesson !== undefined) return;
    load('recorded.js')
      .then(() => (self as unknown as { swarmboxRecorded: typeof exerciseOf }).swarmboxRecorded(packed))
      .then((source) => source !== undefined && swarmboxExercise!.showExercise(source, framePage))
      // Pressing the button reports a damaged lab.
      .catch(() => undefined);
  }

  async #run(byPointer = false): Promise<void> {
    if (this.#running) return;
    const button = find('#run') as HTMLButtonElement;
    const said = find('#said')!;
    const pressed = document.activeElement === button;
    button.setAttribute('aria-busy', 'true');
    said.textContent = w.loading;
    this.#running = this.#load().catch((error: unknown) => {
      const { message } = error as Error;
      this.#tell({ type: 'error', message: `the lab could not be loaded: ${message}` });
      said.textContent = `${w.notLoaded}\n${message}`;
      return undefined;
    });
    const lab = await this.#running;
    if (!lab) {
      this.#running = undefined;
      button.removeAttribute('aria-busy');
      return;
    }
    this.#reader?.handOver();
    this.#begun.resolve(lab);
    // The button had the focus and is gone. Give it to the lab, except on touch screens, where that would open the
    // keyboard.
    if (pressed && !matchMedia('(pointer: coarse)').matches) lab.focus(byPointer);
  }

  async #load(): Promise<RunningLab | undefined> {
    const start = (): Promise<Worker> => startWorker(onSite(files.worker) ?? '', address('emulator.js'));
    const worker = start();
    worker.catch(() => undefined);
    await load(
      'lab.css',
      'lesson.css',
      // Sandboxed frames cannot load fonts, which need CORS headers: they use the system's.
      !isApart() && 'fonts.css',
      'lab.js',
      isIncident && 'incident.css',
      lesson && (isIncident ? 'incident.js' : `lessons/${lesson}.js`),
      (this.#hasText || framePage.text === 'always') && `texts/${lesson}.js`,
    );
    if (this.#script === undefined) await this.#given?.promise;
    await this.#restored?.promise;
    const { swarmboxLab, swarmboxLesson, swarmboxChallenge, swarmboxText, swarmboxIncident } = self as unknown as {
      swarmboxLab: StartLab;
      swarmboxLesson?: Lesson;
      swarmboxChallenge?: Challenge;
      swarmboxText?: LessonText;
      swarmboxIncident?: EmbeddedIncident;
    };
    const view = this.#query.get('view') ?? '';
    const started = await swarmboxLab({
      locale,
      view: (/^(?:terminal|map)$/.test(view) ? view : 'split') as ViewName,
      diagram: diagramNames.find((name) => name === this.#query.get('diagram')?.trim().toLowerCase()),
      focus: focusFrom(this.#query.getAll('focus')),
      controls: this.#query.get('controls') !== '0',
      fault: this.#query.get('fault'),
      lesson: swarmboxLesson,
      challenge: swarmboxChallenge && { content: swarmboxChallenge, guidePage: onSite(framePage.guide) },
      incident: swarmboxIncident,
      text: swarmboxText,
      lessonPage,
      exercise: this.#exercise,
      step: this.#step,
      script: this.#script,
      memory: this.#restored && { state: this.#state!, firstStep: this.#firstStep },
      worker,
      startWorker: start,
      tell: this.#tell,
    });
    if (!('why' in started)) return started;
    void worker.then((refused) => refused.terminate());
    const message = [started.why, ...started.mistakes].join('\n');
    this.#tell({ type: 'error', message });
    find('#said')!.textContent = message;
    return undefined;
  }
}

// The embedding page may connect before this one has been parsed.
const frame = new Frame();
document.addEventListener('DOMContentLoaded', () => frame.open());
