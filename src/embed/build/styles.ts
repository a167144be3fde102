import { fileURLToPath } from 'node:url';
import type { Plugin } from 'rolldown';
import { build, normalizePath, type Rolldown } from 'vite';
import { namesScript } from '../../ui/styles/build/css-module.ts';
import { cssModules } from '../../ui/styles/build/plugin.ts';

/* Builds the style sheets of embedded labs from those that their scripts import. */

const root = fileURLToPath(new URL('../../../', import.meta.url));
const sources = (...files: readonly string[]): string[] => files.map((file) => normalizePath(`${root}src/${file}`));

const globals = sources('ui/styles/tokens.css', 'ui/styles/base.css', 'ui/styles/buttons.css');

/** What the server renders before any script runs. */
const poster = sources(
  'ui/controls/status.module.css',
  'ui/embedded/frame.module.css',
  'ui/lab/map/host.module.css',
  'ui/lab/map/machines.module.css',
  'ui/lab/map/shapes/workloads.module.css',
  'ui/lab/map/short-name.module.css',
);

/** The global sheets that a poster can do without. */
const moreGlobals = sources('ui/styles/terminal-colours.css', 'ui/styles/widths.css', 'ui/styles/kbd.css');

/** These arrange a lab beside a text. The dock of runnable docs and a figure have layouts of their own. */
const layout = sources(
  'embed/styles/frame-layout.module.css',
  'embed/styles/frame-lesson.module.css',
  'embed/styles/growing.module.css',
  'embed/styles/reading.module.css',
  'ui/lab/small-lab.module.css',
  'ui/lab/terminal/phone-terminal.module.css',
  'ui/lab/time/small-toolbar.module.css',
  'ui/lab/why/why-layout.module.css',
  'ui/lab/work.module.css',
  'ui/layout/app.module.css',
  'ui/layout/phone.module.css',
);

/** Gives a script the names of a module's classes, and notes each sheet that it imports. */
export const classNames = (sheets: Set<string>): Plugin => ({
  name: 'swarmbox:class-names',
  load: {
    filter: { id: /\.css$/ },
    handler(file) {
      sheets.add(normalizePath(file));
      return { code: file.endsWith('.module.css') ? namesScript(file) : '', moduleType: 'js' };
    },
  },
});

type File = readonly [name: string, content: string | Uint8Array];

/** One file with some sheets, and the files that they refer to. */
async function join(name: string, sheets: readonly string[]): Promise<File[]> {
  const input = '\0sheets';
  const built = await build({
    configFile: false,
    root,
    logLevel: 'warn',
    plugins: [
      cssModules(),
      {
        name: 'swarmbox:sheets',
        resolveId: (id) => (id === input ? id : null),
        load: (id) => (id === input ? sheets.map((file) => `import ${JSON.stringify(file)};`).join('') : null),
      },
    ],
    build: {
      write: false,
      assetsInlineLimit: 0,
      reportCompressedSize: false,
      rolldownOptions: {
        input: { [name.replace('.css', '')]: input },
        checks: { bundlerTimings: false },
        output: { assetFileNames: '[name][extname]' },
      },
    },
    experimental: { renderBuiltUrl: () => ({ relative: true }) },
  });
  const { output } = (Array.isArray(built) ? built[0] : built) as Rolldown.RolldownOutput;
  return output.flatMap((file) => (file.type === 'asset' ? [[file.fileName, file.source] as const] : []));
}

/** @param importedBy the sheets of each script */
export async function buildStyles(importedBy: ReadonlyMap<string, ReadonlySet<string>>): Promise<File[]> {
  /** The sheets of some scripts, in an order that doesn't depend on the bundler's threads. */
  const of = (scripts: readonly string[], loaded: readonly string[] = []): string[] =>
    [...new Set(scripts.flatMap((script) => [...importedBy.get(script)!]))]
      .filter((sheet) => ![...poster, ...layout, ...loaded].includes(sheet))
      .sort();
  const lab = of(['lab.js', 'why.js', 'editor.js', 'reader.js']);
  const files = {
    'frame.css': [...globals, ...poster],
    'lab.css': [...moreGlobals, ...lab],
    'lesson.css': layout,
    'figure.css': [...globals, ...moreGlobals, ...poster, ...of(['figure.js'])],
    'incident.css': of(['incident.js'], lab),
    'dock-lab.css': of(['dock-lab.js'], lab),
    'fonts.css': sources('ui/styles/mono.css'),
  };
  return (await Promise.all(Object.entries(files).map(([name, sheets]) => join(name, sheets)))).flat();
}
