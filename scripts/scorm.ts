/*
 * `npm run build:scorm`: writes course packages of the built site to `scorm/`: one for each lesson and language, and
 * one for the whole course in each language.
 */
import { existsSync, mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { lessons } from '../src/course/loaders.ts';
import { makePackage } from '../src/embed/scorm/package.ts';

const embed = 'dist/embed/v1/';
const out = 'scorm/';

if (!existsSync(`${embed}lab.js`)) {
  console.error('The site is not built: run npm run build first.');
  process.exit(2);
}
rmSync(out, { recursive: true, force: true });
mkdirSync(out);

const read = (file: string): Promise<Uint8Array> => readFile(embed + file);
const course = await Promise.all(Object.values(lessons).map(async (load) => (await load()).default));
const mb = (bytes: number): string => (bytes / 1e6).toFixed(2);
for (const locale of ['ko', 'en'] as const) {
  const write = async (name: string, of: typeof course): Promise<number> => {
    const packed = await makePackage(of, locale, read);
    writeFileSync(`${out}${name}-${locale}.zip`, packed);
    return packed.length;
  };
  const sizes: number[] = [];
  for (const lesson of course) sizes.push(await write(lesson.id, [lesson]));
  const whole = await write('course', course);
  console.log(`${locale}: ${course.length} lessons, ${mb(Math.max(...sizes))} MB at most; the course ${mb(whole)} MB`);
}
