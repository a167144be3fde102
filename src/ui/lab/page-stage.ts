import { signal } from '@preact/signals';
import type { LabController } from '../../client/controller.ts';
import type { LessonRunner } from '../../client/lesson-runner.ts';
import type { Announcer } from './accessibility/announcer.ts';
import type { DiagramState } from './diagrams/diagram-state.ts';
import type { Stage } from './diagrams/stage.ts';
import type { WhyState } from './why/why-state.ts';

interface Page extends Pick<Stage, 'locale' | 't'> {
  readonly lab: LabController;
  readonly lesson: LessonRunner | undefined;
  readonly diagrams: DiagramState;
  readonly why: WhyState;
  readonly announcer: Announcer;
}

/** A lab's page as its pictures see it. */
export const stageOf = (page: Page): Stage => ({
  get locale() {
    return page.locale;
  },
  get t() {
    return page.t;
  },
  clock: page.lab.clock,
  get isReady() {
    return page.lab.isReady;
  },
  get layoutKey() {
    return page.lesson?.shownStep;
  },
  subject: page.diagrams.subject,
  pointed: signal(),
  playback: page.diagrams.playback,
  get why() {
    return page.why.isOffered.value ? page.why : undefined;
  },
  showMoment: (...moment) => page.diagrams.showMoment(...moment),
  say: (text) => page.announcer.say(text),
});
