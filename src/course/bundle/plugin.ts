import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { normalizePath, type Plugin } from 'vite';
import { filesIn } from '../files/files-in.ts';
import { contentFolder, loadCourse } from '../index.ts';
import { challengeModule, lessonModule } from './module-code.ts';
import type { Outline } from '../read/outline.ts';

const ownFile = (name: string): string => normalizePath(fileURLToPath(new URL(name, import.meta.url)));
const quote = JSON.stringify;

/** The name by which a bundle imports a lesson, guide or challenge. Its last part names the script: `lab.HASH.js`. */
export const moduleName = (kind: 'lesson' | 'challenge', id: string): string => `virtual:${kind}/${id}/lab`;

/** Matches those names, also once they are resolved, and captures the kind and the ID. */
export const modulePattern = /^\0?virtual:(lesson|challenge)\/([\w-]+)\/lab$/;

/**
 * Builds our course into bundles, for Vite and for Rolldown. It parses the lessons' folders, and replaces `loaders.ts`
 * and `built-in.ts`, which would read them at run time.
 *
 * @param withOutputs whether lessons keep the commands of their outputs, as they always do on the server
 */
export function coursePlugin({ withOutputs = false } = {}): Plugin {
  return {
    name: 'swarmbox:course',
    enforce: 'pre',
    resolveId: {
      filter: { id: /^virtual:(lesson|challenge)\// },
      handler: (id) => `\0${id}`,
    },
    load: {
      filter: { id: [modulePattern, /\/src\/course\/(loaders|built-in)\.ts$/] },
      async handler(id, options) {
        const watch = (files: string[]): void => files.forEach((file) => this.addWatchFile(file));
        const [, kind, name = ''] = modulePattern.exec(id) ?? [];
        if (kind === 'lesson') {
          const source = contentFolder.lesson(name);
          watch(filesIn(source.folder));
          return lessonModule(source, withOutputs || options?.ssr === true);
        }
        if (kind === 'challenge') {
          const source = contentFolder.challenge(name);
          watch(filesIn(source.folder));
          return challengeModule(source);
        }
        if (normalizePath(id) === ownFile('../loaders.ts')) {
          watch([join(contentFolder.root, 'course.yaml')]);
          return loadersModule(contentFolder.outline());
        }
        watch(filesIn(contentFolder.root));
        return courseModule();
      },
    },
  };
}

function loadersModule({ lessons, guides, challenges }: Outline): string {
  const table = (kind: 'lesson' | 'challenge', ids: readonly string[]): string =>
    `{ ${ids.map((id) => `${quote(id)}: () => import(${quote(moduleName(kind, id))})`).join(', ')} }`;
  return [
    `export const lessons = ${table('lesson', lessons)};`,
    `export const guides = ${table('lesson', guides)};`,
    `export const challenges = ${table('challenge', challenges)};`,
  ].join('\n');
}

async function courseModule(): Promise<string> {
  const { id, title, description, languages, parts, lessons, guides, challenges, documents, intendedFailures } =
    await loadCourse();
  const imports: string[] = [];
  const list = (kind: 'lesson' | 'challenge', items: readonly { id: string }[]): string => {
    const names = items.map((item) => {
      const name = `item${imports.length}`;
      imports.push(`import ${name} from ${quote(moduleName(kind, item.id))};`);
      return name;
    });
    return `[${names.join(', ')}]`;
  };
  const fields = [
    `...${quote({ id, title, description, languages, parts, isBuiltIn: true })}`,
    'references: new Map(), published: new Map()',
    `lessons: ${list('lesson', lessons)}`,
    `guides: ${list('lesson', guides)}`,
    `challenges: ${list('challenge', challenges)}`,
    `documents: new Map(JSON.parse(${quote(quote([...documents]))}))`,
    `intendedFailures: new Map(${quote([...intendedFailures])})`,
  ];
  return [...imports, `export const course = { ${fields.join(', ')} };`].join('\n');
}
