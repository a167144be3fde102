import { fill } from '../../ui/words/index.ts';
import {
  continuation,
  isDone,
  solvedIn,
  storedLesson,
  type Continuation,
  type LessonState,
} from '../../ui/storage/course-progress.ts';
import { lastLessonKey } from '../../client/storage/progress-store.ts';
import { inCourse } from '../../ui/storage/course-storage.ts';
import { localStore } from '../../ui/storage/safe-store.ts';
import { isOnRoute } from '../routes/remembered.ts';
import { queryOf } from '../routes/route.ts';
import * as css from './course-path.module.css';
import * as frontPageCss from '../../ui/layout/front-page.module.css';
import * as stepBarsCss from '../../ui/lesson/steps/step-bars.module.css';

const linkOf = (id: string): HTMLAnchorElement => document.querySelector(`a[data-id="${CSS.escape(id)}"]`)!;

type ListedLesson = LessonState & { role: string; isCore: boolean; isRequired: boolean };

/** The lessons and projects of a part, with what this browser has stored of them. */
function statesIn(part: Element): ListedLesson[] {
  const all = [...part.querySelectorAll<HTMLElement>('[data-lesson]')].map(({ dataset }) => ({
    ...storedLesson(dataset['id']!, dataset['lesson']!, dataset['steps']!),
    role: dataset['role']!,
    isCore: 'core' in dataset,
    isRequired: !('optional' in dataset),
  }));
  const projects = all.filter(({ role }) => role === 'project');
  const isPassed = projects.length > 0 && projects.every(isDone);
  return all.map((each) => ({ ...each, isOptional: isPassed || !each.isRequired }));
}

/** Where a learner on the core route continues: along it, and then with the lessons that it left out. */
function alongCore(lessons: readonly ListedLesson[], last: string | undefined): Continuation | undefined {
  const route = lessons.filter(({ isCore, role }) => isCore || role === 'primer');
  const rest = lessons.filter(({ isCore, role }) => !isCore && role === 'lesson');
  return continuation(route, last) ?? continuation(rest, undefined);
}

/** Marks finished and started lessons, shows how far the learner is, and lets the first button continue from there. */
export function showProgress(): void {
  const words = document.querySelector<HTMLElement>(`.${css.course}`)!.dataset;
  const lessons = [...document.querySelectorAll(`.${css.course} .${frontPageCss.part}`)].flatMap(statesIn);
  for (const lesson of lessons) {
    const link = linkOf(lesson.id);
    link.removeAttribute('aria-current');
    link.querySelector(`.${frontPageCss.sx}`)!.textContent = '';
    if (!lesson.states) continue;
    const state = isDone(lesson) ? 'done' : 'begun';
    link.className = isDone(lesson) ? `${frontPageCss.done} ${stepBarsCss.done}` : frontPageCss.begun;
    link.querySelector(`.${frontPageCss.sx}`)!.textContent = fill(words[state]!, {
      done: solvedIn(lesson),
      all: lesson.steps.length,
    });
  }
  if (lessons.every(({ states }) => !states)) return;
  document.querySelector('[data-primer]')?.remove();
  showHowFar(
    lessons.filter(({ role, isRequired }) => role === 'lesson' && isRequired),
    lessons.filter(({ role, isRequired }) => role === 'project' && isRequired),
  );
  const button = document.querySelector<HTMLAnchorElement>('[data-continue]')!;
  const last = localStore.readText(inCourse(lastLessonKey));
  const isOnCore = isOnRoute('core') && lessons.some(({ isCore }) => isCore);
  for (const { id, isCore, role } of isOnCore ? lessons : [])
    if (isCore || role === 'primer') linkOf(id).search = queryOf('core');
  const next = (isOnCore ? alongCore(lessons, last) : undefined) ?? continuation(lessons, last);
  const route = document.querySelector<HTMLElement>('[data-resume-route]');
  if (route && isOnRoute('compose')) {
    route.querySelector('span')!.textContent = route.dataset['resumeRoute']!;
    route.classList.add('primary');
    button.classList.remove('primary');
  }
  const { finished, after } = button.dataset;
  if (next) {
    const link = linkOf(next.id);
    const label = `${next.begun ? 'resume' : 'begin'}${link.dataset['role'] === 'project' ? 'Project' : ''}`;
    link.setAttribute('aria-current', 'step');
    link.querySelector(`.${frontPageCss.sx}`)!.textContent ||= words['here']!;
    // A page opens where the learner was, unless the address names one.
    button.href =
      link.href + (next.skipped ? `#${lessons.find(({ id }) => id === next.id)!.steps[next.step - 1]!}` : '');
    button.querySelector('span')!.textContent = fill(button.dataset[label]!, {
      n: link.dataset['number']!,
      step: next.step,
    });
  } else {
    button.href = after!;
    button.querySelector('span')!.textContent = finished!;
  }
}

/** Shows beside the buttons how many lessons are done, as a sentence and as a bar. */
function showHowFar(lessons: readonly LessonState[], projects: readonly LessonState[]): void {
  const box = document.querySelector<HTMLElement>('[data-far]')!;
  const done = lessons.filter(isDone).length;
  const text = done === lessons.length ? box.dataset['all'] : box.dataset['far'];
  const passed = projects.filter(isDone).length;
  const ofProjects = passed > 0 ? `${fill(box.dataset['projects']!, { done: passed, all: projects.length })} · ` : '';
  box.querySelector('p')!.textContent = ofProjects + fill(text!, { done, all: lessons.length });
  for (const [i, mark] of [...box.querySelectorAll('i')].entries())
    mark.className = isDone(lessons[i]!) ? `${frontPageCss.done} ${stepBarsCss.done}` : '';
  box.hidden = false;
}
