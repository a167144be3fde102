import '../../styles/slides.css';
import { effect } from '@preact/signals';
import { printedCommands } from '../../../lessons/printed-commands.ts';
import { answered, lookBackAt } from '../../derived/plan-answers.ts';
import type { LessonRunner } from '../../../client/lesson-runner.ts';
import { currentPage } from '../../state/current-page.ts';
import { goBack, goForward } from '../../state/steps.ts';
import type { Locale } from '../../words/index.ts';
import { newsChannel, requestChannel, whenTurned, type SlideNews, type SlideRequest } from '../../state/slides.ts';
import { planWords } from '../../words/sections.ts';

/** Shows the page's lesson as slides: one step at a time in large type, beside its lab. */
export async function startSlides(): Promise<void> {
  document.documentElement.classList.add('slides');
  const { lesson: runner, layout, locale } = await currentPage();
  if (!runner) return;
  layout.fontSize.value = 18;
  // The next lesson and the other language are slides too.
  for (const link of document.querySelectorAll<HTMLAnchorElement>('[data-way-on], [data-language]'))
    link.search = '?slides';
  addWindowLink(locale);
  whenTurned((way) => turn(runner, way));
  const news = newsChannel();
  const tell = (): void => {
    const now = newsNow(runner, locale);
    if (now) news.postMessage(now);
  };
  requestChannel().addEventListener('message', ({ data }: MessageEvent<SlideRequest>) =>
    data === 'news' ? tell() : turn(runner, data),
  );
  effect(tell);
}

/** Goes to another step; after the last one, to the next lesson. */
function turn(runner: LessonRunner, way: 'next' | 'back'): void {
  if (way === 'back') return goBack(runner);
  const isLast = runner.shownStep === runner.lesson.steps.at(-1)?.id;
  if (isLast) document.querySelector<HTMLAnchorElement>('[data-way-on]')?.click();
  else goForward(runner);
}

function newsNow(runner: LessonRunner, locale: Locale): SlideNews | undefined {
  const own = runner.lesson;
  const at = runner.indexOf(runner.shownStep);
  const step = own.steps[at];
  if (!step) return undefined;
  const after = own.steps[at + 1];
  const say = at === 0 ? own.teacherNotes?.[locale] : undefined;
  const lookBack = after ? undefined : lookBackAt(own, locale);
  return {
    lesson: own.title[locale],
    title: step.title[locale],
    at: at + 1,
    all: own.steps.length,
    commands: printedCommands(own, step),
    questions: [
      ...Object.values(step.predictions ?? {}).map((question) => answered(question, locale)),
      ...(lookBack ? [lookBack] : []),
    ],
    ...(say === undefined ? {} : { say }),
    ...(after && { next: textOfStep(after.id) }),
  };
}

/** A step's text as HTML, without what belongs to its own page: scripts, buttons, places to link to. */
function textOfStep(id: string): string {
  const copy = document.getElementById(id)!.cloneNode(true) as HTMLElement;
  for (const each of copy.querySelectorAll('script, template, button, .acts, .eyebrow, .steps, .goal, [popover]'))
    each.remove();
  for (const island of copy.querySelectorAll('astro-island')) island.replaceWith(...island.childNodes);
  for (const each of copy.querySelectorAll('[id]')) each.removeAttribute('id');
  for (const each of copy.querySelectorAll('input')) each.setAttribute('disabled', '');
  return copy.innerHTML;
}

/** Adds a link below the text that opens the teacher's window. */
function addWindowLink(locale: Locale): void {
  const link = document.createElement('a');
  link.className = 'btn s quiet';
  link.href = '../teach/notes/';
  link.target = 'swarmbox-notes';
  link.textContent = planWords[locale].window;
  link.addEventListener('click', (event) => {
    event.preventDefault();
    open(link.href, link.target, 'width=720,height=900');
  });
  document.querySelector('.work .foot')!.prepend(link);
}
