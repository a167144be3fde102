/** A language that the browser doesn't know gets the rules of English, rather than those of the browser's language. */
export const pluralRules = (language: string): Intl.PluralRules =>
  // oxlint-disable-next-line no-restricted-globals -- only a page's translation has named forms, so no replay depends on this
  new Intl.PluralRules([language, 'en']);

/** The forms in `one=task|other=tasks`. A form without a name has an empty one. */
export const namedForms = (forms: string): [name: string, text: string][] =>
  forms.split('|').map((form) => {
    const [label = '', name = ''] = /^ *([a-z]+) *=/i.exec(form) ?? [];
    return [name, form.slice(label.length).trim()];
  });

/** The form that a language uses for a number, or else `other`. A `#` in it becomes the number. */
export function pluralForm(forms: string, count: string, language: string): string {
  const named = new Map(namedForms(forms));
  const form = named.get(pluralRules(language).select(Number(count))) ?? named.get('other') ?? '';
  return form.split('#').join(count);
}
