import type { Text } from '../../i18n/text.ts';
import type { Predicate } from './predicate.ts';

/** Gives a predicate other words, and optionally another message, where its usual ones say too much or too little. */
export function worded(predicate: Predicate, words: Text, message?: Text): Predicate {
  return {
    ...predicate,
    words,
    begin: (start) => {
      const judge = predicate.begin(start);
      return (moment) => {
        const verdict = judge(moment);
        return verdict.met || !message ? verdict : { met: false, message };
      };
    },
  };
}
