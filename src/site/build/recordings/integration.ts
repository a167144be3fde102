import { availableParallelism } from 'node:os';
import { fileURLToPath } from 'node:url';
import type { AstroIntegration } from 'astro';
import { contentFolder, CourseError } from '../../../course/index.ts';
import { RecordingCache } from './cache.ts';
import { setCurrentRecorder } from './current.ts';
import { Recorder } from './recorder.ts';
import type { Job } from './worker.ts';

/** One core is left for the bundler. Every thread loads and warms up an emulator of its own, so more than four gain little. */
const threads = Math.min(4, Math.max(1, availableParallelism() - 1));

/** All recordings, in the order in which Astro builds their pages: first the embedded labs, then the texts. */
function allJobs(): Job[] {
  try {
    const outline = contentFolder.outline();
    const jobs = (kind: Job['kind'], ids: readonly string[]): Job[] =>
      ids.map((id) => {
        const { folder, data } = contentFolder.lesson(id, outline);
        return { kind, id, folder, data };
      });
    return [...jobs('clusters', outline.lessons), ...jobs('outputs', [...outline.lessons, ...outline.guides])];
  } catch (error) {
    // The build fails later, with the mistakes of all lessons instead of one.
    if (error instanceof CourseError) return [];
    throw error;
  }
}

/** Runs the lessons for their outputs and pictures while Vite bundles the site. Unchanged lessons come from a cache. */
export function lessonRecordings(): AstroIntegration {
  return {
    name: 'swarmbox:recordings',
    hooks: {
      // The earliest hook: `astro:build:start` comes seconds later.
      'astro:config:setup': ({ command, config, logger }) => {
        if (command !== 'build') return;
        const root = fileURLToPath(config.root);
        const cache = new RecordingCache(fileURLToPath(new URL('recordings', config.cacheDir)), root);
        const recorder = new Recorder(allJobs(), cache, threads);
        setCurrentRecorder(recorder);
        logger.info(`Lessons to run: ${recorder.uncached.join(', ') || 'none'}`);
      },
      'astro:build:generated': () => setCurrentRecorder(undefined),
    },
  };
}
