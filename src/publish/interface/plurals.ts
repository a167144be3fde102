import { namedForms, pluralRules } from '../../i18n/plurals.ts';

/* Plurals with named forms, as authors write them: `{n|one=шаг|few=шага|other=шагов}`. */

const plural = /\{(\w+)\|([^}]*)\}/g;
const allForms = ['zero', 'one', 'two', 'few', 'many', 'other'] as const;

const formsOf = (language: string): string[] =>
  allForms.filter((form) => pluralRules(language).resolvedOptions().pluralCategories.includes(form));

const namesIn = (forms: string): string[] => namedForms(forms).map(([name]) => name);
const isNamed = (forms: string): boolean => allForms.some((form) => namesIn(forms).includes(form));
const sampleFor = (language: string): string => `{n|${formsOf(language).join('=…|')}=…}`;

/** Writes the language into each plural with named forms, so that `fill` knows its rules wherever the string goes. */
export const withPluralRules = (template: string, language: string): string =>
  template.replace(plural, (whole, name: string, forms: string) =>
    isNamed(forms) ? `{${name}@${language}|${forms}}` : whole,
  );

/** Explains what's wrong with a translation's plurals; undefined if nothing is. */
export function pluralProblem(template: string, language: string): string | undefined {
  for (const [whole, , forms = ''] of template.matchAll(plural)) {
    const names = namesIn(forms);
    if (!isNamed(forms) && names.length <= 2) continue;
    if (forms.includes('{')) return "A plural can't contain a placeholder. Write # for the number.";
    if (names.includes('')) return `Name each form of ${whole}, as in ${sampleFor(language)}.`;
    const known = formsOf(language);
    const unknown = names.find((name) => !known.includes(name));
    if (unknown) return `This language has no plural form "${unknown}". Choose from: ${known.join(', ')}.`;
    if (new Set(names).size < names.length) return `${whole} has the same form twice.`;
    if (!names.includes('other')) return `${whole} needs the form "other", for all remaining numbers.`;
  }
  return undefined;
}

/** Lines that tell a translator which forms their language has, and for which numbers. */
export function pluralHelp(language: string): string[] {
  const forms = formsOf(language).filter((form) => form !== 'other');
  if (forms.length === 0) return ['Your language has no plural forms, so replace all of that with one word.'];
  const rules = pluralRules(language);
  const numbers = [...Array(102).keys(), 1_000_000, 1.5];
  const examplesOf = (form: string): number[] => numbers.filter((n) => rules.select(n) === form).slice(0, 4);
  return [
    `To follow your language's rules, name the forms: ${sampleFor(language)}. They're for numbers such as these:`,
    ...forms.map((form) => `  ${form}: ${examplesOf(form).join(', ')}`),
    '  other: all numbers that you give no form for',
  ];
}
