import type { ComponentType } from 'preact';
import type { DiagramName, Focus } from '../../lab/index.ts';
import type { Challenge } from '../../lessons/model/challenge.ts';
import type { Lesson } from '../../lessons/model/schema.ts';
import type { LabCapabilities, LabPage } from '../lab/lab-page.ts';
import type { Locale } from '../words/index.ts';
import type { LabEvent } from './messages.ts';
import type { LessonText } from './lesson-text.ts';
import type { PageRequests } from './page-requests.ts';

export type ViewName = 'split' | 'terminal' | 'map';

/** The options that the frame passes to the lab when the reader has pressed the button. */
export interface LabOptions {
  locale: Locale;
  view: ViewName;
  diagram?: DiagramName | undefined;
  focus?: Focus | undefined;
  /** Whether pause, speed and undo are shown. */
  controls: boolean;
  /** The number of every reader's fault, as the page has written it. */
  fault?: string | null;
  /** Whether the lesson exists only in the workshop, so that no address can lead to it. */
  isDraft?: boolean;
  lesson: Lesson | undefined;
  /** Takes the place of a lesson. */
  challenge?: EmbeddedChallenge | undefined;
  /** Takes the place of a lesson. */
  incident?: EmbeddedIncident | undefined;
  /** The lesson's text, if the page has asked for it. */
  text: LessonText | undefined;
  /** The address of the lesson's page on the site, if there is one. */
  lessonPage: string | undefined;
  /** The exercise as JSON text. */
  exercise: string | undefined;
  /** The step to begin with. */
  step: string | undefined;
  /** A lab's script, packed: see fragment.ts. */
  script: string | undefined;
  /** Only if the embedding page stores the lab. */
  memory?: PageMemory | undefined;
  worker: Promise<Worker>;
  /** Starts another worker if the present one no longer answers. */
  startWorker: () => Promise<Worker>;
  tell: (event: LabEvent) => void;
}

export interface PageMemory {
  /** What the page has stored; empty at first. */
  readonly state: string;
  /** The step that the page names, at which a reset starts over. */
  readonly firstStep: string | undefined;
}

export interface EmbeddedChallenge {
  readonly content: Challenge;
  /** The address of the site's troubleshooting guide, if there is one. */
  readonly guidePage: string | undefined;
}

/** What incident.js exports. It adds everything about incidents to the lab, so that other labs don't load it. */
export interface EmbeddedIncident {
  readonly lesson: Lesson;
  readonly capabilities: LabCapabilities;
  /** Call this before the page's lab is opened. */
  readonly attach: (page: LabPage) => RunningIncident;
}

export interface RunningIncident {
  readonly Screen: ComponentType<Pick<LabOptions, 'locale' | 'controls' | 'lessonPage'>>;
  /** Whether the reader has been given a repair, by a hint, by giving up or by the review. */
  readonly isSolutionShown: () => boolean;
  /** Starts the clock, which otherwise waits for the reader's first input. */
  readonly start: () => void;
}

/** The frame's interface to a running lab. */
export interface RunningLab extends PageRequests {
  /** Gives the lab the focus. `isTyping`: the focus goes directly to the terminal's shell. */
  focus: (isTyping: boolean) => void;
  reset: () => void;
  /** @throws Error where there is no such step */
  goTo: (step: string) => void;
  setLocale: (locale: Locale) => void;
  /** Tells the reader that the page no longer stores the lab. */
  warnUnsaved: () => void;
  /** Shows an edited version of the lesson in the same lab. See `LessonRunner.revise` for what may differ. */
  revise: (lesson: Lesson, text: LessonText, locale: Locale) => void;
}

/** The reason why a lab cannot start, in words for the readers and authors of the embedding page. */
export interface Refusal {
  why: string;
  /** One line for each mistake. */
  mistakes: readonly string[];
}

/** The function that lab.js exports to the frame. */
export type StartLab = (options: LabOptions) => Promise<RunningLab | Refusal>;
