import { createHash } from 'node:crypto';
import { fileURLToPath } from 'node:url';
import { rolldown, type InputOptions, type OutputOptions } from 'rolldown';
import { build, type Rolldown } from 'vite';
import { contentFolder } from '../../course/index.ts';
import { coursePlugin, moduleName } from '../../course/bundle/plugin.ts';
import { buildWorkers } from './workers.ts';

/*
 * Builds the scripts of embedded labs: classic ones, in one file each. Sandboxed frames and pages from files cannot
 * import modules, which need CORS headers, but classic scripts run everywhere.
 */

const root = fileURLToPath(new URL('../../../', import.meta.url));
const inEmbed = (file: string): string => `${root}src/embed/${file}`;
const inFeatures = (file: string): string => `${root}src/features/${file}`;

/** Files by their path below `embed/v1/`. */
export type BuiltFiles = ReadonlyMap<string, string | Uint8Array>;

const optionsFor = (scope: 'page' | 'worker'): InputOptions => ({
  plugins: [coursePlugin()],
  cwd: root,
  platform: 'browser',
  // Frames get the styles of the site's components from the sheets in styles/.
  moduleTypes: { '.css': 'empty' },
  // The Markdown parser's build for browsers needs a document, which a worker lacks.
  resolve: { conditionNames: [...(scope === 'worker' ? ['worker'] : []), 'browser', 'import', 'default'] },
  transform: {
    // A classic script has no `import.meta`.
    define: { 'import.meta.url': '""', 'process.env.NODE_ENV': '"production"' },
  },
  checks: { missingNameOptionForIifeExport: false, bundlerTimings: false },
});

/** Builds a script that assigns its exports to a global variable. */
async function script(input: string, output: OutputOptions = {}, external: RegExp[] = []): Promise<string> {
  const built = await rolldown({ ...optionsFor('page'), input, external });
  const { output: files } = await built.generate({
    format: 'iife',
    codeSplitting: false,
    minify: true,
    comments: { annotation: false },
    ...output,
  });
  await built.close();
  return files[0].code;
}

/** A style sheet with its imports, and the files that it refers to. */
async function styles(input: string): Promise<(readonly [string, string | Uint8Array])[]> {
  const built = await build({
    configFile: false,
    root,
    logLevel: 'warn',
    build: {
      write: false,
      assetsInlineLimit: 0,
      reportCompressedSize: false,
      rolldownOptions: { input, output: { assetFileNames: '[name][extname]' } },
    },
    experimental: { renderBuiltUrl: () => ({ relative: true }) },
  });
  const { output } = (Array.isArray(built) ? built[0] : built) as Rolldown.RolldownOutput;
  return output.flatMap((file) => (file.type === 'asset' ? [[file.fileName, file.source] as const] : []));
}

/** A lesson's script uses the copies of these modules in the lab's script, which provides them as global variables. */
const lessonParts = /\/src\/lessons\/(index|checks\/definitions\/index|formats\/data)\.ts$/;
const globalOf = (path: string): string => (path.includes('/checks/') ? 'swarmboxChecks' : 'swarmboxLessons');

/** The modules that the scripts of incidents, the dock and Why? take from the lab's script, by their names in lab/shared.ts. */
const sharedModules = {
  preact: /^preact$/,
  hooks: /^preact\/hooks$/,
  jsx: /^preact\/jsx-runtime$/,
  signals: /^@preact\/signals(-core)?$/,
  context: /\/src\/ui\/lab\/context\.tsx$/,
  richText: /\/src\/ui\/controls\/RichText\.tsx$/,
  layout: /\/src\/ui\/embedded\/FrameLayout\.tsx$/,
  framedPage: /\/src\/ui\/embedded\/framed-page\.ts$/,
  fileEditor: /\/src\/ui\/embedded\/FileEditor\.tsx$/,
  connectPage: /\/src\/ui\/lab\/connect-page\.ts$/,
  liveRegion: /\/src\/ui\/lab\/accessibility\/LiveRegion\.tsx$/,
  diagram: /\/src\/ui\/embedded\/FramedDiagram\.tsx$/,
  phoneInput: /\/src\/ui\/lab\/terminal\/PhoneInput\.tsx$/,
  terminals: /\/src\/ui\/lab\/terminal\/Terminals\.tsx$/,
  tip: /\/src\/ui\/lab\/terminal\/notices\/Tip\.tsx$/,
};
const sharedGlobalOf = (path: string): string =>
  `swarmboxShared.${Object.entries(sharedModules).find(([, pattern]) => pattern.test(path))![0]}`;

export async function buildScripts(): Promise<BuiltFiles> {
  const files = new Map<string, string | Uint8Array>();
  files.set('embed.js', await script(inEmbed('element/index.ts')));
  files.set('frame.js', await script(inEmbed('frame/frame.ts')));
  files.set('exercise.js', await script(inEmbed('frame/exercise.ts'), { name: 'swarmboxExercise', exports: 'named' }));
  files.set(
    'recorded.js',
    await script(inEmbed('frame/recorded.ts'), { name: 'swarmboxRecorded', exports: 'default' }),
  );
  files.set('missing.js', await script(inEmbed('frame/missing.ts')));
  files.set('preview.js', await script(inFeatures('workshop/embed/preview.ts')));
  files.set('lab.js', await script(inEmbed('lab/index.ts'), { name: 'swarmboxLab', exports: 'default' }));
  files.set(
    'incident-poster.js',
    await script(inFeatures('on-call/embed/incident-poster.ts'), {
      name: 'swarmboxIncidentPoster',
      exports: 'default',
    }),
  );
  const asIncident = { name: 'swarmboxIncident', exports: 'default', globals: sharedGlobalOf } as const;
  files.set(
    'incident.js',
    await script(inFeatures('on-call/embed/index.tsx'), asIncident, Object.values(sharedModules)),
  );
  const asWhy = { ...asIncident, name: 'swarmboxWhy' };
  files.set('why.js', await script(`${root}src/ui/lab/why/WhyAnswer.tsx`, asWhy, Object.values(sharedModules)));
  files.set('diagrams.js', await script(`${root}src/ui/lab/diagrams/load.ts`, { name: 'swarmboxDiagrams' }));
  const inDocs = (file: string): string => inFeatures(`runnable-docs/embed/${file}`);
  files.set('blocks.js', await script(inDocs('buttons/index.ts'), { name: 'swarmboxBlocks', exports: 'default' }));
  files.set('panel.js', await script(inDocs('panel/index.ts')));
  files.set('dock.js', await script(inDocs('dock/start.ts')));
  const asDock = { name: 'swarmboxDock', exports: 'default', globals: sharedGlobalOf } as const;
  files.set('dock-lab.js', await script(inDocs('dock/index.tsx'), asDock, Object.values(sharedModules)));
  files.set('player.js', await script(inEmbed('scorm/player.ts')));
  files.set('package.js', await script(inEmbed('scorm/make.ts'), { name: 'swarmboxPackage', exports: 'default' }));
  const workers = { lab: `${root}src/lab/worker/worker.ts`, tools: inEmbed('tools/worker.ts') };
  const { emulator, tools } = await buildWorkers(workers, optionsFor('worker'));
  files.set('tools.js', tools).set('emulator.js', emulator);
  const asLesson = { name: 'swarmboxLesson', exports: 'default', globals: globalOf } as const;
  const asChallenge = { ...asLesson, name: 'swarmboxChallenge' };
  const { lessons, challenges } = contentFolder.outline();
  for (const id of lessons)
    files.set(`lessons/${id}.js`, await script(moduleName('lesson', id), asLesson, [lessonParts]));
  for (const id of challenges)
    files.set(`lessons/${id}.js`, await script(moduleName('challenge', id), asChallenge, [lessonParts]));
  const sheets = ['frame', 'lab', 'fonts'].map((name) => inEmbed(`styles/${name}.css`));
  for (const sheet of [...sheets, inFeatures('on-call/embed/incident.css'), inDocs('dock/dock-lab.css')])
    for (const [file, content] of await styles(sheet)) files.set(file, content);
  return files;
}

/** A short hash of all files. */
export function versionOf(files: BuiltFiles): string {
  const hash = createHash('sha256');
  for (const [name, content] of files) hash.update(name).update(content);
  return hash.digest('hex').slice(0, 8);
}
