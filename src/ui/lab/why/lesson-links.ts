/** The lessons that answers may link to: JSON in the element `why-lessons`. */
export interface LessonLinks {
  readonly language: string;
  /** By the lessons' IDs. Absent in our own course's frames, whose posters have no room for them. */
  readonly titles?: Readonly<Record<string, string>>;
}

export const lessonLinksId = 'why-lessons';

/** Undefined if the page's course doesn't have that lesson. */
export function lessonLink(
  id: string,
  siteRoot: URL | undefined,
): { title: string | undefined; href: string } | undefined {
  const json = document.getElementById(lessonLinksId)?.textContent;
  if (!json || !siteRoot) return undefined;
  const { language, titles } = JSON.parse(json) as LessonLinks;
  const title = titles?.[id];
  return titles && title === undefined ? undefined : { title, href: new URL(`${language}/${id}/`, siteRoot).href };
}
