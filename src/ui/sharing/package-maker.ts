import type { Lesson } from '../../lessons/model/schema.ts';
import type { Locale } from '../words/index.ts';

/**
 * The function that `embed/v1/package.js` defines in the page: see src/embed/scorm. It takes a lesson, or the JSON text of
 * an exercise.
 */
type MakePackage = (lesson: Lesson | string, locale: Locale, embed: string) => Promise<Uint8Array<ArrayBuffer>>;

/**
 * Loads the script that makes course packages.
 *
 * @param embed the address of the folder of embedded labs
 */
export async function packageMaker(embed: string): Promise<MakePackage> {
  const global = globalThis as unknown as { swarmboxPackage?: MakePackage };
  if (!global.swarmboxPackage)
    await new Promise((done, failed) => {
      const script = document.createElement('script');
      script.src = `${embed}package.js`;
      script.onload = done;
      script.onerror = failed;
      document.head.append(script);
    });
  return global.swarmboxPackage!;
}
