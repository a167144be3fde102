import type { Lesson } from '../../lessons/model/schema.ts';
import { fill, type Locale } from '../../ui/words/index.ts';
import { challengeWords } from '../../ui/words/sections/challenge.ts';

/* Turns authors' titles and file names into text and names that are valid in a package. */

/** Characters that XML 1.0 forbids even as references, and the other control characters. */
const unprintable = /[\p{Cc}\p{Cs}\ufffe\uffff]+/gu;
/** The longest title that SCORM 1.2 allows in a manifest. */
const longestTitle = 200;

/** A title as text for an XML or HTML element, or for an attribute in double quotes. */
export const escapeTitle = (title: string): string =>
  [...title.replace(unprintable, ' ').trim()]
    .slice(0, longestTitle)
    .join('')
    .replaceAll('&', '&amp;')
    .replaceAll('<', '&lt;')
    .replaceAll('>', '&gt;')
    .replaceAll('"', '&quot;');

/** What a learning system lists a lesson as. A challenge is named as one, since its title only tells the symptom. */
export const activityTitle = ({ kind, number, title }: Lesson, locale: Locale): string =>
  kind === 'challenge' ? `${fill(challengeWords[locale].number, { n: number })} · ${title[locale]}` : title[locale];

/** The ASCII letters and digits of a name, in lower case and joined by hyphens. It may be empty. */
export const slugOf = (name: string): string =>
  name
    .toLowerCase()
    .replace(/[^a-z\d]+/g, '-')
    .replace(/^-|-$/g, '')
    .slice(0, 60);

/** An XML identifier for a title. Other letters than ASCII become their code points, so Korean titles differ too. */
export const identifierOf = (title: string): string =>
  slugOf(title.normalize().replace(/(?!\p{ASCII})[\p{L}\p{N}]/gu, (letter) => letter.codePointAt(0)!.toString(36))) ||
  'untitled';

/** The file name of a lesson's page. `index.html` is the package's start page, and no ID contains an underscore. */
export const pageOf = ({ id }: { readonly id: string }): string => `${id === 'index' ? 'index_' : id}.html`;
