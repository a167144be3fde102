import { loadScript, loadStyles } from './load.ts';
import { framePageId, type FramePage } from './frame-page.ts';
import { isApart, startWorker } from './start-worker.ts';

interface FrameScripts {
  /** The folder of embedded labs. */
  readonly base: URL;
  readonly newWorker: () => Promise<Worker>;
  /** Loads lab.js with its styles, and then the script and style sheet of each name. */
  readonly loadLab: (...extensions: string[]) => Promise<unknown>;
}

/** For a script that takes the place of the poster in a frame, and starts the lab itself. Call it while that script first runs. */
export function frameScripts(): FrameScripts {
  const base = new URL('.', (document.currentScript as HTMLScriptElement).src);
  const { files } = JSON.parse(document.getElementById(framePageId)!.textContent) as FramePage;
  const address = (file: string): string => new URL(`${file}?${files.version}`, base).href;
  return {
    base,
    newWorker: () => startWorker(files.worker && new URL(`../../${files.worker}`, base).href, address('emulator.js')),
    loadLab: (...extensions) =>
      Promise.all([
        isApart() || loadStyles(address('fonts.css')),
        ...['lab', ...extensions].flatMap((name) => [
          loadStyles(address(`${name}.css`)),
          loadScript(address(`${name}.js`)),
        ]),
      ]),
  };
}
