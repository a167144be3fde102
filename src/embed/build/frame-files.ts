import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import type { FrameFiles } from '../../ui/embedded/frame-page.ts';
import { versionOf, type BuiltFiles } from './scripts.ts';

/**
 * What frames need to know about the built scripts.
 *
 * @param site the folder with the site's other scripts
 */
export function frameFiles(files: BuiltFiles, site: string): FrameFiles {
  const [worker = ''] = globSync('_astro/worker-*.js', { cwd: site });
  // The files that the worker loads unasked: see scripts/build/worker-chunks.ts.
  const parts = globSync('_astro/{worker,emulator,commands,programs,images}-*.js', { cwd: site });
  const size = (contents: readonly (string | Uint8Array)[]): number =>
    Math.round(contents.reduce((sum, content) => sum + gzipSync(content).length, 0) / 1000);
  const both = ['lab.js', 'diagrams.js', 'lab.css', 'lesson.css'].map((name) => files.get(name)!);
  return {
    version: versionOf(files),
    worker,
    sizes: [
      size([...both, ...parts.map((name) => readFileSync(join(site, name)))]),
      size([...both, files.get('emulator.js')!]),
    ],
    incidentSize: size([files.get('incident.js')!, files.get('incident.css')!]),
  };
}
