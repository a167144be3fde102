/* The names that a course's files and folders may have. */

/** A language, perhaps with a script or a region: `de`, `zh-Hans`, `pt-BR`, `es-419`. */
export const isTextFile = (name: string): boolean =>
  /^[a-z]{2,3}(-[A-Za-z]{4})?(-([A-Za-z]{2}|\d{3}))?\.mdx$/.test(name);

/** The name that a file in a lesson's folder was probably meant to have; undefined if nothing seems wrong with it. */
export function intendedName(name: string): string | undefined {
  const [, base = '', extension = ''] = /^(.*?)\.(mdx?|ya?ml)(?:\.txt)?$/i.exec(name) ?? [];
  if (/^y/i.test(extension)) {
    const meant = /^labs?$/i.test(base) ? 'lab.yaml' : /^tests?$/i.test(base) ? 'tests.yaml' : undefined;
    return meant === name ? undefined : meant;
  }
  const text = `${base.replace('_', '-').replace(/^[^-]*/, (language) => language.toLowerCase())}.mdx`;
  return text !== name && /^[a-z]{2}\b/.test(text) && isTextFile(text) ? text : undefined;
}
