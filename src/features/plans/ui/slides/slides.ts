import { effect } from '@preact/signals';
import { printedCommands } from '../../../../lessons/model/printed-commands.ts';
import { answered, lookBackAt } from '../../model/answers.ts';
import type { LessonRunner } from '../../../../client/lesson-runner.ts';
import { currentPage } from '../../../../ui/lab/current-page.ts';
import { goBack, goForward } from '../../../../ui/lesson/steps/steps.ts';
import type { Locale } from '../../../../ui/words/index.ts';
import { pageAddress } from '../../../../ui/layout/site-root.ts';
import { presentation, slidesOf, type FindLiveClass } from './presentation.ts';
import { connectSlides, openTeacherWindow, type SlideNews } from './channels.ts';
import { redirectNextLessonLink, nextLessonLink } from '../../../../ui/lesson/steps/next-lesson-link.ts';
import { agendaWords, planWords } from '../../words/index.ts';
import { hasMoreBelow, markCutCommands, turnPage } from './pages.ts';
import { PlanFollower } from './plan-follower.ts';
import * as commandBlockCss from '../../../../ui/lesson/text/command-block.module.css';
import * as goalCss from '../../../../ui/lesson/goal/goal.module.css';
import * as proseCss from '../../../../ui/lesson/text/prose.module.css';
import * as css from './slides.module.css';
import * as stepBarsCss from '../../../../ui/lesson/steps/step-bars.module.css';
import * as workCss from '../../../../ui/lab/work.module.css';

/** Shows the page's lesson as slides: one step at a time in large type, beside its lab. */
export async function startSlides(findClass: FindLiveClass): Promise<void> {
  document.documentElement.classList.add('slides');
  const { lesson: runner, layout, locale } = await currentPage();
  if (!runner) return;
  layout.fontSize.value = innerHeight > 800 ? 18 : 15;
  // The next lesson and the other language are slides too.
  const onward = nextLessonLink();
  for (const link of document.querySelectorAll<HTMLAnchorElement>(`.${workCss.work} a.btn`))
    if (link.href === onward?.href) link.search = '?slides';
  for (const link of document.querySelectorAll<HTMLAnchorElement>('[data-language]')) link.search = location.search;
  const text = document.querySelector(`.${workCss.work} main > .${workCss.body}`)!;
  text.scrollTo({ top: 0 });
  const plan = followPlan(locale, findClass);
  // A plan's lesson begins at its first step, wherever the teacher stopped while preparing it.
  if (plan && location.hash === '') runner.goTo(runner.lesson.steps[0]!.id);
  addWindowLink(locale);
  addMoreButton(text, locale);
  const tell = connectSlides(
    (to) => turnPage(text, to) || turn(runner, plan, to),
    () => {
      const news = newsNow(runner, locale);
      return news && { ...news, agenda: plan?.shown.value };
    },
  );
  effect(tell);
}

/** Follows the plan if these slides were opened from one, and are those of its current item. */
function followPlan(locale: Locale, findClass: FindLiveClass): PlanFollower | undefined {
  const shown = new URLSearchParams(location.search).get('slides') === 'plan' ? presentation() : undefined;
  if (!shown || new URL(slidesOf(shown.items[shown.at])).pathname !== location.pathname) return undefined;
  const plan = new PlanFollower(shown, findClass);
  effect(() => {
    const { items, at } = plan.shown.value;
    const next = items[at + 1];
    redirectNextLessonLink(slidesOf(next), planWords[locale].next, next?.title[locale] ?? agendaWords[locale].end);
  });
  document.addEventListener('click', (event) => {
    if (!(event.target instanceof Element) || event.target.closest('a')?.href !== nextLessonLink()?.href) return;
    event.preventDefault();
    void plan.turn('next');
  });
  return plan;
}

/** Goes to another step, leaving out those that the plan does; beyond them, to another item or the next lesson. */
function turn(runner: LessonRunner, plan: PlanFollower | undefined, way: 'next' | 'back'): void {
  const { steps } = runner.lesson;
  const shown = plan?.shown.value;
  const planned = shown?.items[shown.at]?.steps;
  const at = runner.indexOf(runner.shownStep);
  const ahead = way === 'next' ? steps.slice(at + 1) : steps.slice(0, at).reverse();
  const target = ahead.find(({ id }) => planned?.includes(id) ?? true);
  if (target && target !== ahead[0]) runner.goTo(target.id);
  else if (target) (way === 'next' ? goForward : goBack)(runner);
  else if (plan) void plan.turn(way);
  else if (way === 'next') document.querySelector<HTMLAnchorElement>('[data-way-on]')?.click();
}

/** Adds a button that shows while the step has another screenful, and leads to it. */
function addMoreButton(text: Element, locale: Locale): void {
  const button = document.createElement('button');
  button.type = 'button';
  button.className = `btn s ${css.moreBelow}`;
  button.textContent = `${planWords[locale].more} ↓`;
  button.addEventListener('click', () => turnPage(text, 'next'));
  const update = (): void => {
    button.hidden = !hasMoreBelow(text);
    markCutCommands(text);
  };
  text.addEventListener('scroll', update);
  const sizes = new ResizeObserver(update);
  for (const each of [text, ...text.children]) sizes.observe(each);
  document.querySelector(`.${workCss.work} .${workCss.foot}`)!.append(button);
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
  for (const each of copy.querySelectorAll(
    `script, template, button, .${commandBlockCss.acts}, .${proseCss.eyebrow}, .${stepBarsCss.steps}, .${goalCss.goal}, [popover]`,
  ))
    each.remove();
  // The teacher gets the answers to the blanks.
  for (const blanks of copy.querySelectorAll('[data-template]'))
    blanks.replaceWith(...blanks.querySelectorAll(':scope > details > :not(summary)'));
  for (const island of copy.querySelectorAll('astro-island')) island.replaceWith(...island.childNodes);
  for (const each of copy.querySelectorAll('[id]')) each.removeAttribute('id');
  for (const each of copy.querySelectorAll('input')) each.setAttribute('disabled', '');
  // A long command scrolls, which has to work with a keyboard too.
  for (const each of copy.querySelectorAll('pre')) each.tabIndex = 0;
  return copy.innerHTML;
}

/** Adds a link below the text that opens the teacher's window. */
function addWindowLink(locale: Locale): void {
  const link = document.createElement('a');
  link.className = 'btn s quiet';
  link.href = pageAddress('teach/notes/');
  link.target = 'swarmbox-notes';
  link.textContent = planWords[locale].window;
  link.addEventListener('click', (event) => {
    event.preventDefault();
    openTeacherWindow();
  });
  document.querySelector(`.${workCss.work} .${workCss.foot}`)!.prepend(link);
}
