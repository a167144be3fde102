/* Makes our course and the manual into pages, as `swarmbox build` does for other courses. */
import { join } from 'node:path';
import { DiskCache } from '../../src/course/files/disk-cache.ts';
import { contentFolder } from '../../src/course/index.ts';
import { CourseReader } from '../../src/publish/course-reader.ts';
import { readManual } from '../../src/publish/manual/read-manual.ts';
import { OutputFolder } from '../../src/publish/output-folder.ts';
import { Recorder } from '../../src/publish/recordings/recorder.ts';
import { SiteBuilder } from '../../src/publish/site-builder.ts';
import { loadToolkit, siteFolder } from '../../src/publish/toolkit.ts';
import { writeSite } from '../../src/publish/write-site.ts';
import { downloadsOf } from '../../src/site/build/downloads.ts';
import type { SiteSource } from '../../src/ui/render/site.ts';
import { hashOfInputs } from './inputs.ts';

/**
 * Does all that doesn't need the toolkit: reads the manual, and parses and plays the lessons that have changed.
 * @throws CourseError
 */
export async function readContent(cacheFolder: string): Promise<SiteSource> {
  const cache = new DiskCache(join(cacheFolder, 'lessons'), hashOfInputs('toolkit'));
  const editions = await new CourseReader(contentFolder.root, { cache }).read();
  const { course } = editions;
  const recorder = new Recorder(
    contentFolder.root,
    new DiskCache(join(cacheFolder, 'recordings'), hashOfInputs('recordings')),
  );
  const recordings = recorder.of(course);
  for (const id of course.published.keys()) await recordings.outputsOf(id);
  const { played } = recorder;
  console.log(`Lessons played: ${played.size === course.published.size ? 'all' : [...played].join(', ') || 'none'}`);
  return { ...editions, recordings, manual: await readManual(), downloads: downloadsOf(course) };
}

export async function writePages(source: SiteSource): Promise<void> {
  const toolkit = await loadToolkit();
  const { files, size } = await writeSite(new SiteBuilder(source, toolkit), siteFolder, toolkit);
  new OutputFolder(siteFolder).removeAllBut(files);
  console.log(`Wrote the site to dist: ${size}`);
}
