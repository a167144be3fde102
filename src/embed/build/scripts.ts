import { createHash } from 'node:crypto';
import { fileURLToPath } from 'node:url';
import { rolldown, type InputOptions, type OutputOptions, type Plugin } from 'rolldown';
import { viteImportGlobPlugin } from 'rolldown/experimental';
import { diagramNames } from '../../lab/details/names.ts';
import { buildStyles, classNames } from './styles.ts';
import { buildWorkers } from './workers.ts';

/*
 * Builds the scripts of embedded labs: classic ones, in one file each. Sandboxed frames and pages from files cannot
 * import modules, which need CORS headers, but classic scripts run everywhere.
 */

const root = fileURLToPath(new URL('../../../', import.meta.url));
const source = (file: string): string => `${root}src/${file}`;

/** Files by their path below `embed/v1/`. */
export type BuiltFiles = ReadonlyMap<string, string | Uint8Array>;

/** Replaces the modules of the site that can't work in a frame. */
const frameEnvironment: Plugin = {
  name: 'swarmbox:frame-environment',
  load: {
    filter: { id: /\/src\/ui\/lab\/(environment|lazy-panes)\.ts$/ },
    handler: () => `export * from ${JSON.stringify(source('ui/embedded/environment.ts'))};`,
  },
};

const optionsFor = (scope: 'page' | 'worker', sheets = new Set<string>()): InputOptions => ({
  plugins: [viteImportGlobPlugin({ root }), ...(scope === 'page' ? [frameEnvironment, classNames(sheets)] : [])],
  cwd: root,
  platform: 'browser',
  // The Markdown parser's build for browsers needs a document, which a worker lacks.
  resolve: { conditionNames: [...(scope === 'worker' ? ['worker'] : []), 'browser', 'import', 'default'] },
  transform: {
    // A classic script has no `import.meta`.
    define: { 'import.meta.url': '""', 'process.env.NODE_ENV': '"production"' },
  },
  checks: { missingNameOptionForIifeExport: false, bundlerTimings: false, ineffectiveDynamicImport: false },
});

interface Script extends Pick<OutputOptions, 'name' | 'exports'> {
  /** Its entry, from `src`. Its exports are assigned to the global variable `name`. */
  readonly input: string;
  /** Whether it takes `sharedModules` from the lab's script. */
  readonly extendsLab?: true;
}

const scripts: Readonly<Record<string, Script>> = {
  'embed.js': { input: 'embed/element/index.ts' },
  'remember.js': { input: 'embed/element/remember.ts', name: 'swarmboxRemember' },
  'frame.js': { input: 'embed/frame/frame.ts' },
  'exercise.js': { input: 'embed/frame/exercise.ts', name: 'swarmboxExercise', exports: 'named' },
  'reader.js': { input: 'embed/frame/reader.ts', name: 'swarmboxReader' },
  'recorded.js': { input: 'embed/frame/recorded.ts', name: 'swarmboxRecorded' },
  'missing.js': { input: 'embed/frame/missing.ts' },
  'preview.js': { input: 'features/workshop/embed/preview.ts' },
  'lab.js': { input: 'embed/lab/index.ts', name: 'swarmboxLab' },
  'incident-poster.js': { input: 'features/on-call/embed/incident-poster.ts', name: 'swarmboxIncidentPoster' },
  'incident.js': { input: 'features/on-call/embed/index.tsx', name: 'swarmboxIncident', extendsLab: true },
  'why.js': { input: 'ui/lab/why/WhyAnswer.tsx', name: 'swarmboxWhy', extendsLab: true },
  'editor.js': { input: 'ui/lab/editor/EditorPane.tsx', name: 'swarmboxEditor', extendsLab: true },
  'diagrams.js': { input: 'ui/lab/diagrams/load.ts', name: 'swarmboxDiagrams' },
  'figure.js': { input: 'embed/experiment/figure.tsx' },
  // A figure only has one diagram, and no room for the others.
  ...Object.fromEntries(
    diagramNames.map((name) => [
      `diagrams/${name}.js`,
      { input: `ui/lab/diagrams/${name}/draw.ts`, name: `swarmboxDiagram.${name}` },
    ]),
  ),
  'blocks.js': { input: 'features/runnable-docs/embed/buttons/index.ts', name: 'swarmboxBlocks' },
  'panel.js': { input: 'features/runnable-docs/embed/panel/index.ts' },
  'dock.js': { input: 'features/runnable-docs/embed/dock/start.ts' },
  'dock-lab.js': { input: 'features/runnable-docs/embed/dock/index.tsx', name: 'swarmboxDock', extendsLab: true },
  'player.js': { input: 'embed/scorm/player.ts' },
  'package.js': { input: 'embed/scorm/make.ts', name: 'swarmboxPackage' },
};

/** Classic scripts can't share chunks, so each one is bundled on its own. It adds its styles to `sheets`. */
async function bundle({ input, extendsLab, ...output }: Script, sheets: Set<string>): Promise<string> {
  const external = extendsLab ? Object.values(sharedModules) : [];
  const built = await rolldown({ ...optionsFor('page', sheets), input: source(input), external });
  const { output: files } = await built.generate({
    format: 'iife',
    codeSplitting: false,
    minify: true,
    comments: { annotation: false },
    globals: sharedGlobalOf,
    ...output,
  });
  await built.close();
  return files[0].code;
}

/** The modules that other scripts take from the lab's script, by their names in lab/shared.ts. */
const sharedModules = {
  preact: /^preact$/,
  hooks: /^preact\/hooks$/,
  jsx: /^preact\/jsx-runtime$/,
  signals: /^@preact\/signals(-core)?$/,
  context: /\/src\/ui\/lab\/context\.tsx$/,
  richText: /\/src\/ui\/controls\/RichText\.tsx$/,
  layout: /\/src\/ui\/embedded\/FrameLayout\.tsx$/,
  framedPage: /\/src\/ui\/embedded\/framed-page\.ts$/,
  panes: /\/src\/ui\/lab\/LabPanes\.tsx$/,
  labMenu: /\/src\/ui\/lab\/LabMenu\.tsx$/,
  whySlot: /\/src\/ui\/lab\/why\/WhySlot\.tsx$/,
  connectPage: /\/src\/ui\/lab\/connect-page\.ts$/,
  liveRegion: /\/src\/ui\/lab\/accessibility\/LiveRegion\.tsx$/,
  diagram: /\/src\/ui\/lab\/diagrams\/DiagramView\.tsx$/,
  phoneInput: /\/src\/ui\/lab\/terminal\/PhoneInput\.tsx$/,
  terminals: /\/src\/ui\/lab\/terminal\/Terminals\.tsx$/,
  tip: /\/src\/ui\/lab\/terminal\/notices\/Tip\.tsx$/,
};
const sharedGlobalOf = (path: string): string =>
  `swarmboxShared.${Object.entries(sharedModules).find(([, pattern]) => pattern.test(path))![0]}`;

export async function buildScripts(): Promise<BuiltFiles> {
  const workers = { lab: source('lab/worker/worker.ts'), tools: source('embed/tools/worker.ts') };
  const sheets = new Map(Object.keys(scripts).map((file) => [file, new Set<string>()]));
  const [ofPages, { emulator, tools }] = await Promise.all([
    Promise.all(
      Object.entries(scripts).map(async ([file, script]) => [file, await bundle(script, sheets.get(file)!)] as const),
    ),
    buildWorkers(workers, optionsFor('worker')),
  ]);
  return new Map([...ofPages, ['tools.js', tools], ['emulator.js', emulator], ...(await buildStyles(sheets))]);
}

/** A short hash of all files. */
export function versionOf(files: BuiltFiles): string {
  const hash = createHash('sha256');
  for (const [name, content] of files) hash.update(name).update(content);
  return hash.digest('hex').slice(0, 8);
}
