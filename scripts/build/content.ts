/* Makes our course and the manual into pages, as `swarmbox build` does for other courses. */
import { join } from 'node:path';
import { DiskCache } from '../../src/course/files/disk-cache.ts';
import { contentFolder } from '../../src/course/index.ts';
import { CourseReader } from '../../src/publish/course-reader.ts';
import { readManual } from '../../src/publish/manual/read-manual.ts';
import { OutputFolder } from '../../src/publish/output-folder.ts';
import { proveExperiment } from '../../src/course/prove/prove-experiments.ts';
import { ExperimentRecorder } from '../../src/publish/recordings/experiment-recorder.ts';
import { Recorder } from '../../src/publish/recordings/recorder.ts';
import { SiteBuilder } from '../../src/publish/site-builder.ts';
import { loadToolkit, siteFolder } from '../../src/publish/toolkit.ts';
import { makeSite, writeSite } from '../../src/publish/write-site.ts';
import { downloadsOf } from '../../src/site/build/downloads.ts';
import type { Manual } from '../../src/ui/render/manual.ts';
import type { SiteSource } from '../../src/ui/render/site.ts';
import { hashOfInputs } from './inputs.ts';
import { recordingThread } from './recording-thread.ts';

/**
 * Does all that doesn't need the toolkit: reads the manual, parses the lessons that have changed, and starts to play them.
 * @param code the hash of the toolkit's inputs
 * @throws CourseError
 */
export async function readContent(cacheFolder: string, code: string): Promise<SiteSource> {
  const cache = new DiskCache(join(cacheFolder, 'lessons'), code);
  const editions = await new CourseReader(contentFolder.root, { cache }).read();
  const { course } = editions;
  const recorder = new Recorder(
    contentFolder.root,
    new DiskCache(join(cacheFolder, 'recordings'), hashOfInputs('recordings')),
    recordingThread(course),
    new ExperimentRecorder(
      new DiskCache(join(cacheFolder, 'experiments'), hashOfInputs('recordings')),
      proveExperiment,
    ),
  );
  const recordings = recorder.of(course);
  // The page that needs a recording reports its error.
  for (const id of course.published.keys()) recordings.outputsOf(id).catch(() => undefined);
  const { played } = recorder;
  console.log(`Lessons to play: ${played.size === course.published.size ? 'all' : [...played].join(', ') || 'none'}`);
  const [manuals, revision] = [new DiskCache<Manual>(cacheFolder, code), hashOfInputs('manual')];
  const manual = manuals.read('manual', revision) ?? (await readManual());
  manuals.write('manual', revision, manual);
  return { ...editions, recordings, manual, downloads: downloadsOf(course) };
}

export async function writePages(source: SiteSource): Promise<void> {
  const toolkit = await loadToolkit();
  const { files, size } = await writeSite(await makeSite(new SiteBuilder(source, toolkit)), siteFolder, toolkit);
  new OutputFolder(siteFolder).removeAllBut(files);
  console.log(`Wrote the site to dist: ${size}`);
}
