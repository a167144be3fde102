import { featureNames, featureOf } from '../../course/features.ts';
import type { Course } from '../../course/index.ts';
import type { Mistake } from '../../course/mistakes.ts';
import { mapLanguages } from '../../course/text/translations.ts';
import type { DocumentNode, LessonDocument } from '../../lessons/model/document.ts';
import { folderOf } from '../../lessons/model/folder.ts';
import type { Lesson } from '../../lessons/model/schema.ts';
import { suggest } from '../../text/nearest.ts';
import { pagesOf, type CoursePages } from './optional-pages.ts';
import { glossary } from '../words/glossary.ts';

/* Checks the links and terms in a course's texts against what its site will have. */

const root = 'https://site.invalid/root/';

const parentOf = (page: string): string => page.replace(/[^/]*$/, '');

/** Why a link from a lesson leads nowhere; undefined if it is fine, or leaves the lesson's language or the site. */
function linkProblem(course: CoursePages, pages: readonly string[], from: Lesson, href: string): string | undefined {
  const folder = `${root}language/`;
  const address = new URL(href, `${folder}${folderOf(from)}/`);
  if (!address.href.startsWith(folder)) return undefined;
  const page = address.pathname.slice(new URL(folder).pathname.length).replace(/\/(index\.html)?$/, '');
  const lessons = [...course.lessons, ...course.guides];
  const lesson = lessons.find((each) => folderOf(each) === page);
  if (lesson) return stepProblem(lesson, address.hash.slice(1));
  if (page === '' || pages.includes(page)) return undefined;
  if (pagesOf({ ...course, features: featureNames }).includes(page))
    return `The link "${href}" needs "${featureOf(page)}" among the features in course.yaml.`;
  const name = page.replace(`${folderOf(from)}/`, '');
  const siblings = pages.filter((each) => parentOf(each) === parentOf(name));
  const help = suggest(name, siblings.length > 0 ? siblings : lessons.map(folderOf));
  return `The link "${href}" leads to no page. Link to a lesson as "../ID/". ${help}`;
}

function stepProblem({ id, steps }: Lesson, step: string): string | undefined {
  const ids = steps.map((each) => each.id);
  if (step === '' || ids.includes(step) || steps.some(({ was }) => [was].flat().includes(step))) return undefined;
  return `The lesson "${id}" has no step "${step}". ${suggest(step, ids)}`;
}

function termProblem(id: string): string | undefined {
  const ids = glossary.flatMap(({ terms }) => terms.map((term) => term.id));
  return ids.includes(id) ? undefined : `The glossary has no term "${id}". ${suggest(id, ids)}`;
}

/** @param morePages those that the site has besides the pages of every course */
export function brokenReferences(
  course: CoursePages & Pick<Course, 'references'>,
  morePages: readonly string[] = [],
): Mistake[] {
  const pages = [...new Set([...pagesOf(course), ...morePages])];
  return [...course.lessons, ...course.guides].flatMap((lesson) =>
    (course.references.get(lesson.id) ?? []).flatMap(({ kind, target, file, line }) => {
      const message = kind === 'term' ? termProblem(target) : linkProblem(course, pages, lesson, target);
      return message === undefined ? [] : { file, line, message };
    }),
  );
}

/** Plain Markdown, and our lessons in another course, may link to pages that the site lacks. Such links become plain text. */
export function withoutDeadLinks(course: Course): Course {
  const documents = new Map(course.documents);
  const pages = pagesOf(course);
  for (const lesson of course.isBuiltIn ? [] : [...course.lessons, ...course.guides]) {
    const prune = (nodes: readonly DocumentNode[]): DocumentNode[] =>
      nodes.flatMap((node) => {
        if (typeof node === 'string' || !('children' in node)) return node;
        const href = node.type === 'element' ? node.attributes?.['href'] : undefined;
        const children = prune(node.children);
        return href !== undefined && linkProblem(course, pages, lesson, href) ? children : { ...node, children };
      });
    const pruned = (document: LessonDocument): LessonDocument => ({
      ...document,
      introduction: prune(document.introduction),
      steps: document.steps.map((step) => ({ ...step, body: prune(step.body), afterwards: prune(step.afterwards) })),
      recap: prune(document.recap),
    });
    documents.set(lesson.id, mapLanguages(documents.get(lesson.id)!, pruned));
  }
  return { ...course, documents };
}
