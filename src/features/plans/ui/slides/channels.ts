import type { Agenda } from '../../model/agenda.ts';
import type { Answered } from '../../model/answers.ts';
import { pageAddress } from '../../../../ui/layout/site-root.ts';
import { acrossProfiles } from '../../../../ui/storage/course-storage.ts';

/* What the slides and the teacher's window tell each other. Both are pages of one browser, so no server is needed. */

/** The slide that is shown, and what the teacher should know about it. */
export interface SlideNews {
  readonly lesson: string;
  readonly title: string;
  /** The slide's place, from 1, and how many there are. */
  readonly at: number;
  readonly all: number;
  readonly say?: string;
  /** The commands of the slide, one a line. */
  readonly commands: string;
  readonly questions: readonly Answered[];
  /** The next slide as HTML, without its controls; absent on the last one. */
  readonly next?: string;
  /** The plan that the slides follow. */
  readonly agenda?: Agenda | undefined;
}

/** What the teacher's window asks for: the news, or another slide. */
export type SlideRequest = 'news' | 'next' | 'back';

/** One channel for requests and one for answers: a window does not hear itself, but it would hear another one. */
export const newsChannel = (): BroadcastChannel => new BroadcastChannel(acrossProfiles('swarmbox:slides'));
export const requestChannel = (): BroadcastChannel => new BroadcastChannel(acrossProfiles('swarmbox:slide-requests'));

/** Calls back when a key turns the slides: arrows, or Page Up and Page Down as presenters' remote controls send them. */
export function whenTurned(then: (way: 'next' | 'back') => void): void {
  document.addEventListener('keydown', (event) => {
    const way = ({ ArrowRight: 'next', PageDown: 'next', ArrowLeft: 'back', PageUp: 'back' } as const)[event.key];
    const isPlain = !event.altKey && !event.ctrlKey && !event.metaKey && !event.shiftKey;
    // Terminals, fields, the map and wide outputs have a use for these keys.
    const isFree = !(event.target instanceof Element && event.target.matches('input, textarea, select, pre'));
    if (!way || !isPlain || !isFree || event.defaultPrevented) return;
    event.preventDefault();
    then(way);
  });
}

/**
 * Connects a page of slides to the keys and to the teacher's window.
 * @returns a function that tells the teacher's window about the current slide
 */
export function connectSlides(turn: (way: 'next' | 'back') => void, newsNow: () => SlideNews | undefined): () => void {
  const news = newsChannel();
  const tell = (): void => {
    const now = newsNow();
    if (now) news.postMessage(now);
  };
  whenTurned(turn);
  requestChannel().addEventListener('message', ({ data }: MessageEvent<SlideRequest>) =>
    data === 'news' ? tell() : turn(data),
  );
  return tell;
}

export const openTeacherWindow = (): void =>
  void open(pageAddress('teach/notes/'), 'swarmbox-notes', 'width=720,height=900');
