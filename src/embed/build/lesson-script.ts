import type { PublishedLesson } from '../../lessons/formats/data.ts';

const quote = JSON.stringify;

/**
 * The content of `lessons/ID.js`, which hands a lesson's data to the lab's script. It is a script, because sandboxed frames
 * and pages from files cannot fetch JSON.
 */
export function lessonScript(id: string, published: PublishedLesson): string {
  // If lab.js didn't load, the frame reports that.
  const built = `self.swarmboxBuildLesson?.(${quote(id)},JSON.parse(${quote(quote(published))}))`;
  return 'challenge' in published
    ? `self.swarmboxChallenge=${built}.challenge`
    : `self.swarmboxLesson=${built}.content`;
}
