import { loadFile } from './load.ts';
import { framePageId, type FramePage } from './frame-page.ts';
import { isApart, startWorker } from './start-worker.ts';

interface FrameScripts {
  /** The folder of embedded labs. */
  readonly base: URL;
  readonly newWorker: () => Promise<Worker>;
  /** Loads lab.js with its styles, and then these scripts and style sheets. */
  readonly loadLab: (...files: string[]) => Promise<unknown>;
}

/** For a script that takes the place of the poster in a frame, and starts the lab itself. Call it while that script first runs. */
export function frameScripts(): FrameScripts {
  const base = new URL('.', (document.currentScript as HTMLScriptElement).src);
  const { files } = JSON.parse(document.getElementById(framePageId)!.textContent) as FramePage;
  const address = (file: string): string => new URL(`${file}?${files.version}`, base).href;
  return {
    base,
    newWorker: () => startWorker(files.worker && new URL(`../../${files.worker}`, base).href, address('emulator.js')),
    loadLab: (...more) =>
      Promise.all([
        isApart() || loadFile(address('fonts.css')),
        ...['lab.css', 'lab.js', ...more].map((file) => loadFile(address(file))),
      ]),
  };
}
