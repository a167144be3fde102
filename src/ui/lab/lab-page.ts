import { crashNotesFor } from './crash-notes.ts';
import { signal } from '@preact/signals';
import type { ComponentType } from 'preact';
import { CommandQueue } from './terminal/command-queue.ts';
import { LabController } from '../../client/controller.ts';
import type { LabOptions } from '../../client/lab-options.ts';
import { ClockNote } from '../../client/clock-note.ts';
import { FastForward } from '../../client/fast-forward.ts';
import { LessonRunner, type FirstStep } from '../../client/lesson-runner.ts';
import { whenCodeIsMissing } from '../../client/missing-code.ts';
import { sendMissingVisitors } from '../../client/missing-visitors.ts';
import type { LabStore } from '../../client/storage/lab-store.ts';
import { ProgressStore } from '../../client/storage/progress-store.ts';
import { Terminals } from '../../client/terminals.ts';
import { Timeline } from '../../client/timeline.ts';
import type { DiagramName, Focus, HostSpec, Input, View } from '../../lab/index.ts';
import type { Challenge } from '../../lessons/model/challenge.ts';
import type { Lesson } from '../../lessons/model/schema.ts';
import type { Walkthrough } from '../../lessons/run/walkthrough.ts';
import type { Locale, Messages } from '../words/index.ts';
import { commonWords } from '../words/sections/common.ts';
import { Advice } from './terminal/notices/advice.ts';
import { Announcer } from './accessibility/announcer.ts';
import { BrowserPane } from './browser/browser-pane.ts';
import { ChallengeAttempt } from '../challenge/challenge.ts';
import { DrawnView } from './drawn-view.ts';
import { Editor } from './editor/editor.ts';
import { Faults } from './map/faults.ts';
import type { Thing } from './map/model/things.ts';
import { Layout } from './layout.ts';
import { DiagramState } from './diagrams/diagram-state.ts';
import type { Stage } from './diagrams/stage.ts';
import { stageOf } from './page-stage.ts';
import type { Screen } from './terminal/screen/screen.ts';
import { partMissing } from '../offline/protocol.ts';
import { OwnFiles } from '../project/own-files.ts';
import type { TestedWork } from '../project/tested-work.ts';
import { SafeStore } from '../storage/safe-store.ts';
import { restoreTests, takeSnapshot } from './snapshot.ts';
import { Transcript } from './terminal/transcript.ts';
import { LastCommands } from './why/last-commands.ts';
import { WhyState, type WhyAccess } from './why/why-state.ts';

/** What a learner can do with a lab and see of it. By default, that's everything. */
export interface LabCapabilities {
  readonly canUndo?: boolean;
  /** Whether the map has tools for faults. A host's power, cable and availability can always be changed. */
  readonly canInjectFaults?: boolean;
  /** Whether the time bar can pause, step and show the timeline. */
  readonly canControlTime?: boolean;
  /** Whether there is a browser pane, in which published ports open. */
  readonly hasBrowser?: boolean;
  /** Whether ports have a button that sends visitors. A lesson sends its own, so by default it has none. */
  readonly canSendVisitors?: boolean;
  /** Whether there are Why? buttons at first. */
  readonly canExplain?: WhyAccess;
  /** Removes from a view what the learner has to find out. */
  readonly hideCauses?: (view: View) => View;
}

/** What differs between lessons, challenges, the playground, the home page, embeds and the class board. */
export interface LabPageOptions extends LabOptions {
  readonly locale: Locale;
  readonly lesson?: { readonly content: Lesson; readonly first: FirstStep; readonly challenge?: Challenge } | undefined;
  /** Inputs that each new lab gets first, before the set-up of a lesson. */
  readonly setup?: readonly Input[] | undefined;
  /** Where the lesson's progress is kept, if not with the labs. */
  readonly progress?: ProgressStore | undefined;
  readonly capabilities?: LabCapabilities | undefined;
  /** The diagram to show at first, whatever the step asks for. */
  readonly diagram?: DiagramName | undefined;
  readonly focus?: Focus | undefined;
}

/**
 * The state of a page with a lab: the lab's controller, and the panes and helpers around it. Constructing one starts
 * nothing. Components get it from `useLab`.
 */
export class LabPage {
  readonly #locale = signal<Locale>('en');
  readonly store: LabStore;
  readonly lab: LabController;
  readonly terminals: Terminals<Screen>;
  readonly commands: CommandQueue;
  readonly timeline: Timeline;
  readonly fastForward: FastForward;
  readonly clockNote: ClockNote;
  readonly lesson: LessonRunner | undefined;
  readonly challenge: ChallengeAttempt | undefined;
  /** Only in a project. */
  readonly ownFiles: OwnFiles | undefined;
  readonly #testedWork = signal<TestedWork | undefined>(undefined);
  readonly layout = new Layout();
  readonly drawn: DrawnView;
  readonly announcer: Announcer;
  readonly transcript: Transcript;
  readonly advice: Advice;
  readonly editor: Editor;
  readonly browser: BrowserPane;
  readonly faults: Faults;
  readonly why: WhyState;
  readonly diagrams: DiagramState;
  readonly stage: Stage;
  readonly lastCommands: LastCommands;
  /** The checks of each step in words. They are written when the site is built, and the goal boxes enter them here. */
  readonly checkTexts = new Map<string, readonly string[]>();
  /** A further section of the Share dialog, which a feature's script can set. */
  readonly shareSection = signal<ComponentType<{ locale: Locale; t: Messages }> | undefined>(undefined);
  /** A further control in the editor's bar, which a feature can set. The open file's text includes unsaved edits. */
  readonly fileAction = signal<ComponentType<{ path: string; text: string }> | undefined>(undefined);
  /** The commands in a thing's popover. Their code arrives after the first prompt. */
  readonly thingCommands = signal<ComponentType<{ thing: Thing }> | undefined>(undefined);
  /** A script or style sheet of the page itself could not be fetched. The emulator's code is in `lab.download`. */
  readonly isPartMissing = signal(false);
  readonly capabilities: Required<LabCapabilities>;
  readonly #setup: readonly Input[];
  #isOpen = false;

  constructor({ locale, lesson, setup = [], progress, capabilities, diagram, focus, ...options }: LabPageOptions) {
    const lab = (this.lab = new LabController({ crashNotes: crashNotesFor(options.name), ...options }));
    const t = (): Messages => this.t;
    this.locale = locale;
    this.store = options.store;
    this.#setup = setup;
    this.capabilities = {
      canUndo: true,
      canInjectFaults: true,
      canControlTime: true,
      canExplain: 'as the lesson allows',
      hasBrowser: !lab.isReadOnly,
      canSendVisitors: lesson === undefined && !lab.isReadOnly,
      hideCauses: (view) => this.challenge?.hideCauses(view) ?? view,
      ...capabilities,
    };
    this.drawn = new DrawnView(lab);
    this.terminals = new Terminals(lab);
    this.commands = new CommandQueue(lab, this.terminals);
    this.timeline = new Timeline(lab);
    this.lesson =
      lesson &&
      new LessonRunner(
        lab,
        lesson.content,
        progress ?? new ProgressStore(this.store.values),
        lesson.first,
        this.timeline,
      );
    this.announcer = new Announcer(lab, this.lesson, t, () => Boolean(this.layout.mapCover.peek()));
    this.clockNote = new ClockNote(lab);
    this.fastForward = new FastForward(lab, (hasSettled, idleFor) => {
      if (idleFor === undefined) this.announcer.say(hasSettled ? t().settled : t().notSettled);
      else this.clockNote.show('skippedIdly', idleFor / 1000);
    });
    this.transcript = new Transcript(lab, this.terminals);
    // The map must not lag behind what the terminal says.
    this.transcript.onCommand(() => this.drawn.drawNow());
    this.challenge =
      lesson?.challenge &&
      new ChallengeAttempt(lesson.challenge, lab, this.lesson!, this.transcript, new SafeStore(this.store.values));
    this.ownFiles = lesson?.content.project && new OwnFiles(lesson.content, new SafeStore(this.store.values));
    const project = lab.isReadOnly ? undefined : lesson?.content.project;
    // Only projects need its code. The page reports it if that can't be fetched.
    if (project)
      import('../project/tested-work.ts').then(
        ({ TestedWork }) => (this.#testedWork.value = new TestedWork(this, project.folder)),
        () => undefined,
      );
    this.editor = new Editor(lab, this.layout, this.announcer, t);
    this.advice = new Advice(this);
    this.browser = new BrowserPane(lab, locale);
    this.faults = new Faults(lab, this.commands, this.announcer, t);
    this.why = new WhyState(lab, this.timeline, this.lesson, this.capabilities.canExplain);
    this.lastCommands = new LastCommands(lab);
    this.diagrams = new DiagramState(lab, this.lesson, this.why, this.lastCommands, this.transcript, {
      diagram,
      focus,
    });
    this.stage = stageOf(this);
    lab.eachRun((run) => this.layout.watchMap(run));
    whenCodeIsMissing(lab, () => globalThis.dispatchEvent?.(new Event(partMissing)));
    if (!this.lesson) return;
    sendMissingVisitors(lab, this.lesson);
    restoreTests(lab, this.lesson.drills);
  }

  /** An embedding page can change it, which redraws the components that have read it. */
  get locale(): Locale {
    return this.#locale.value;
  }

  set locale(locale: Locale) {
    this.#locale.value = locale;
  }

  /** Only in a project, once its code has arrived. */
  get testedWork(): TestedWork | undefined {
    return this.#testedWork.value;
  }

  get hosts(): readonly HostSpec[] {
    return this.lab.hosts;
  }

  /** The words of the interface. */
  get t(): Messages {
    return commonWords[this.locale];
  }

  /** False while a component is rendered without a lab: when the site is built, and during hydration. */
  get isOpen(): boolean {
    return this.#isOpen;
  }

  /** Whether a reload would bring back the lab and the progress, as of the last attempt to save them. */
  get isStored(): boolean {
    const { autosave, run } = this.lab;
    if (this.store.isTemporary) return !run?.hasWork && this.editor.unsaved.value.size === 0;
    const problem = autosave.problem.value ?? this.lesson?.progress.store.problem.value;
    return !problem && !autosave.isTooLarge.value && !autosave.isOpenElsewhere.value;
  }

  /** Opens the lab as the learner left it, or a new one. */
  open({ isFirstVisit = false } = {}): Promise<void> {
    this.#isOpen = true;
    return this.lab.open({
      isFirstVisit,
      accepts: (saved) => this.lesson?.accepts(saved) ?? true,
      setUp: (view) => this.#setUp(view),
      snapshot: () =>
        takeSnapshot(this.terminals, this.lab.run?.view && this.asShown(this.lab.run.view), this.lesson?.drills),
    });
  }

  /** A view as the learner may see it. Challenges and incidents hide the causes of their faults. */
  asShown(view: View): View {
    return this.capabilities.hideCauses(view);
  }

  *#setUp(view: View): Walkthrough {
    let now = view;
    for (const input of this.#setup) now = yield { type: 'send', input };
    if (this.lesson) yield* this.lesson.setUp(now, this.ownFiles?.setup(this.lesson.lesson.setup ?? []));
  }
}
