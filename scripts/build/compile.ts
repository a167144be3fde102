/*
 * `node scripts/build/compile.ts`: compiles the command-line tools and the library into lib/, as JavaScript for the oldest
 * Node that the package supports. Other packages are compiled in, so that the package has no dependencies.
 */
import { appendFileSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { build } from 'rolldown';
import { viteImportGlobPlugin } from 'rolldown/experimental';
import { dts } from 'rolldown-plugin-dts';
import { course } from '../../src/course/built-in.ts';
import { courseFile, courseToJson } from '../../src/course/bundle/course-json.ts';

rmSync('lib/esm', { recursive: true, force: true });

await build({
  // Threads load the file of their module, so it must not be merged with the command's.
  input: {
    swarmbox: 'src/bin/swarmbox.ts',
    library: 'src/library/index.ts',
    astro: 'src/publish/embeds/astro.ts',
    threads: 'src/features/rehearsal/cli/trial-threads.ts',
    proofs: 'src/bin/shared/proof-threads.ts',
    files: 'src/features/classroom/cli/file-threads.ts',
    grading: 'src/features/classroom/cli/grading-thread.ts',
  },
  plugins: [
    viteImportGlobPlugin(),
    {
      name: 'swarmbox:packaged-course',
      load: {
        filter: { id: /\/src\/course\/(built-in|loaders)\.ts$/ },
        handler: () => "export * from './bundle/packaged-course.ts';",
      },
    },
  ],
  platform: 'node',
  // The `main` of jsonc-parser is a UMD module, whose `require` calls can't be bundled.
  resolve: { alias: { 'jsonc-parser': 'jsonc-parser/lib/esm/main.js' } },
  transform: { target: 'node26' },
  output: {
    dir: 'lib/esm',
    // Keep all files in one folder, as deep as src/bin: the tools find other files by relative paths.
    chunkFileNames: '[name]-[hash].js',
    minify: true,
  },
});
writeFileSync(`lib/esm/${courseFile}`, courseToJson(course));

await build({
  input: { embed: 'src/embed/page/index.ts' },
  platform: 'browser',
  output: { dir: 'lib/esm' },
});

await build({
  input: { library: 'src/library/index.ts', embed: 'src/embed/page/index.ts', astro: 'src/publish/embeds/astro.ts' },
  external: ['astro'],
  plugins: [dts({ dtsOnly: true })],
  checks: { bundlerTimings: false },
  output: { dir: 'lib/esm' },
});

const [, frameworks] = readFileSync('src/embed/page/frameworks.ts', 'utf8').split(/(?=^declare global)/m);
appendFileSync('lib/esm/embed.d.ts', `\n${frameworks}`);
