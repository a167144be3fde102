import { answerWords } from '../words/sections.ts';
import type { Edition } from './edition.ts';
import type { Site } from './site.ts';

/** A link to a page that answers a common question. */
export interface AnswerLink {
  readonly href: string;
  readonly name: string;
  /** One sentence on what the page answers. */
  readonly about: string;
}

const pages = [
  ['guide/common-errors', 'errors'],
  ['guide/diagnosis', 'diagnosis'],
  ['swarm-vs-kubernetes', 'comparison'],
  ['compose-to-stack', 'compose'],
  ['engine-29', 'engine'],
] as const;

/** The links to our answers. The sites of other authors' courses have none. */
export function answerLinks(site: Site, course: Edition): AnswerLink[] {
  if (!site.isBuiltIn) return [];
  return pages.map(([page, key]) => ({ href: course.href(`${page}/`), ...answerWords[course.locale][key] }));
}
