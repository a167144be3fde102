import { hashedKey } from '../../client/storage/hashed-key.ts';

/*
 * On a shared browser, someone else may have signed in meanwhile. The LMS then opens their attempt without asking, so the
 * link to sign in again says whom it expects.
 */

const parameter = 'swarmbox';
const tagOf = (learner: string): string => hashedKey('', [learner]).slice(0, 8);

export function expectingLearner(address: string, learner: string): string {
  const url = new URL(address);
  url.searchParams.set(parameter, tagOf(learner));
  return url.href;
}

/** @param query that of the LMS's page */
export function isOtherLearner(query: string, learner: string): boolean {
  const expected = new URLSearchParams(query).get(parameter);
  return expected !== null && expected !== tagOf(learner);
}
