import type { KnipConfig } from 'knip';

export default {
  workspaces: {
    '.': {
      entry: [
        'src/{lab,lessons,features/rehearsal/model,emulator/*}/index.ts', // what other layers import
        'content/*/lab.ts',
        'src/lessons/checks/reading/values.ts', // given to the definitions of checks as `is`
        'src/bin/{swarmbox,commands/*}.ts',
        '{content,src/features/*}/pages/**/*.{mdx,astro}',
        'src/lab/worker/worker.ts',
        'src/ui/words/{from-page,rendered-translation}.ts', // put in place by src/ui/words/plugin.ts
        'src/embed/{element/{index,remember}.ts,experiment/figure.tsx,frame/{exercise,frame,missing,reader,recorded}.ts,lab/index.ts,scorm/{make,player}.ts,tools/worker.ts}', // bundled by src/embed/build/scripts.ts
        'src/features/{on-call/embed/{index.tsx,incident-poster.ts},workshop/embed/preview.ts,runnable-docs/embed/{buttons/index.ts,panel/index.ts,dock/{start.ts,index.tsx}}}', // bundled by src/embed/build/scripts.ts
        'src/ui/embedded/environment.ts', // substituted by src/embed/build/scripts.ts
        'src/embed/{frame/Frame.astro,build/text-route.ts,experiment/{ExperimentFrame.astro,run-route.ts}}', // routes of src/embed/build/integration.ts
        'src/ui/offline/worker/index.ts', // bundled by src/publish/astro/write-toolkit.ts
        'src/course/bundle/packaged-course.ts', // put in place by scripts/build/compile.ts
        'src/{site/render/entry.ts,site/ContentPage.astro,publish/astro/dev-site.ts}', // given to Astro by src/publish/astro/integration.ts
        'scripts/{start,build/astro}.mjs',
        'scripts/build/recording-worker.ts', // started by recording-thread.ts
        'scripts/{size/main,stacks/main,test/coverage}.ts',
        'scripts/generate/{daily-schedule,image-table,emulated-doc,schemas,screenshots,power-cut-animation,real-options}.ts',
        'bench/{index,answers,page,map,class,emulator,offline,build,preview,rehearsal,open,visitors,reload,docs-test,tenfold,tenfold-pages,term,why,diagrams,update,replay,first-result,scripts,thinking,verdict}.ts',
        'tests/fuzz/swarm/planted.ts',
        'tests/fuzz/huge/{run,child}.ts',
        'tests/{fuzz,browsers,mutation,tour,conformance/differential,integration/{on-call,why}}/run.ts',
        'tests/tour/{config,tour}.ts', // given to Playwright by run.ts
        'tests/conformance/*.ts',
        'tests/conformance/differential/served.ts',
        'tests/integration/on-call/blind.ts',
        'tests/unit/emulator/programs/debian/record.ts',
        'tests/conformance/deploys/run.ts',
        'tests/integration/rehearsal/deploy/run.ts',
        'tests/integration/classroom/swarm/{run,lesson}.ts',
        'tests/conformance/recorder/lab/main.ts', // started by tests/conformance/recorder/sandbox.ts
        'tests/conformance/course/{run,write-coverage}.ts',
        'tests/promises/released-types.ts', // for the type checker
        'tests/package/{program.ts,page.tsx}', // checked against the installed types
        'src/publish/embeds/astro.ts', // compiled by scripts/build/compile.ts
        'src/embed/page/{index,frameworks}.ts', // compiled by scripts/build/compile.ts
      ],
      project: [
        '{src,content,tests,scripts,bench,lint}/**/*.{ts,tsx,astro,js,mjs}',
        '{content,src/features/*}/pages/**/*.{mdx,astro}',
      ],
    },
  },
  ignoreDependencies: [
    '@astrojs/check', // behind scripts/build/astro.mjs check
    'scorm-again', // served to the browser by tests/e2e/embed/scorm.test.ts
    'pretendard', // imported by a style sheet
  ],
  ignoreBinaries: ['apt-get', 'docker-registry', 'dpkg-deb', 'script', 'setpriv', 'unshare'],
  ignoreExportsUsedInFile: true,
} satisfies KnipConfig;
