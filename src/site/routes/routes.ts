import { withRole } from '../../lessons/model/roles.ts';
import type { Lesson } from '../../lessons/model/schema.ts';
import type { Edition } from '../../ui/render/edition.ts';
import { homeWords } from '../../ui/words/sections/home.ts';
import { menuWords } from '../../ui/words/sections/menu.ts';
import { siteLinkWords } from '../../ui/words/sections/site-link.ts';
import { composeLessons } from './compose.ts';
import { queryOf, type RouteId } from './route.ts';

export interface Route {
  readonly id: RouteId;
  readonly name: string;
  /** The path of the page that lists its lessons. */
  readonly page: string;
  readonly lessons: readonly Lesson[];
  /** A lesson that leads to it, without being one of its own. */
  readonly primer?: Lesson | undefined;
  /** Where its last lesson leads. */
  readonly end: { readonly path: string; readonly way: string; readonly title: string };
}

function coreRoute(course: Edition): Route[] {
  const { core: lessons, locale } = course;
  const w = homeWords[locale].core;
  const rest = withRole(course.lessons, 'lesson').find((lesson) => !lessons.includes(lesson));
  const end = rest
    ? { path: `${rest.id}/`, way: w.rest, title: rest.title[locale] }
    : { path: '#course', way: menuWords[locale].lessons, title: course.title };
  const [primer] = withRole(course.lessons, 'primer');
  return lessons.length > 0 ? [{ id: 'core', name: w.name, page: '#course', lessons, primer, end }] : [];
}

function composeRoute(course: Edition): Route {
  const { links } = siteLinkWords[course.locale];
  return {
    id: 'compose',
    name: links.fromCompose.name,
    page: 'from-compose/',
    lessons: composeLessons.map((id) => course.lesson(id)),
    end: { path: 'rehearse/', way: homeWords[course.locale].route.yourApp, title: links.rehearse.name },
  };
}

export const routesOf = ({ course, site }: App.Locals): Route[] => [
  ...coreRoute(course),
  ...(site.isBuiltIn ? [composeRoute(course)] : []),
];

/** Where a newcomer begins, which is on the core route if the course has one. */
export function beginningOf({ core, lessons }: Edition): { first: Lesson; query: string } {
  const first = core[0] ?? withRole(lessons, 'lesson')[0] ?? lessons[0]!;
  return { first, query: core.length > 0 ? queryOf('core') : '' };
}
