import { resolve } from 'node:path';
import { normalizePath, type Plugin } from 'vite';

/** Has `npm run dev` read our course again, and reload its pages, when a file in `content/` is added, changed or removed. */
export function watchContent(): Plugin {
  const content = `${normalizePath(resolve('content'))}/`;
  const course = normalizePath(resolve('src/course/built-in.ts'));
  return {
    name: 'swarmbox:watch-content',
    apply: 'serve',
    hotUpdate: {
      // Astro's own handler must see the course among the changed modules.
      order: 'pre',
      handler({ file, modules }) {
        if (!file.startsWith(content)) return undefined;
        return [...modules, ...(this.environment.moduleGraph.getModulesByFile(course) ?? [])];
      },
    },
  };
}
