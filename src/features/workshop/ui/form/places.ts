import { fill } from '../../../../i18n/text.ts';
import type { Locale } from '../../../../ui/words/index.ts';
import { mistakes as en } from '../../../../validation/words/en.ts';
import { mistakes as ko } from '../../../../validation/words/ko.ts';
import { mistakeLine, type Mistake } from '../../../../validation/mistake.ts';
import { workshopWords, type WorkshopWords } from '../../words/index.ts';

/** A place in the JSON, such as `steps[0].solution[1]`, in the words of the form. What the form lacks keeps its name. */
export function placeInWords(place: string, w: WorkshopWords): string {
  const [, step, field, entry, rest] = /^(?:steps\[(\d+)\]\.?)?(\w+)?(?:\[(\d+)\])?\.?(.*)$/.exec(place) ?? [];
  const name = field !== undefined && Object.hasOwn(w.places, field) ? w.places[field as 'setup'] : undefined;
  if (step === undefined && name === undefined) return place;
  const numbered = (words: string, index: string): string => fill(words, { n: Number(index) + 1 });
  const isCheck = field === 'checks' && entry !== undefined;
  return [
    step !== undefined && numbered(w.step, step),
    isCheck ? numbered(w.numbered.check, entry) : (name ?? field),
    !isCheck && entry !== undefined && numbered(w.numbered.action, entry),
    rest,
  ]
    .filter(Boolean)
    .join(', ');
}

/** A mistake of `readExercise` in a language, with its place in words. */
export const mistakeInForm = (mistake: Mistake, locale: Locale): string =>
  mistakeLine(mistake, { en, ko }[locale], (place) => placeInWords(place, workshopWords[locale]));
